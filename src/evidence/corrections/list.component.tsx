import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { correctionWords } from './messages.ts';
import type { Correction } from './rules.ts';

interface LinkProps {
  readonly visit: Visit;
  readonly path: string;
  /** Tells the links of a list apart. Read aloud, not shown. */
  readonly about: string;
  readonly label?: 'edit' | 'editOrWithdraw' | 'withdraw' | 'restore';
}

/** The link from a row to its correction form. */
export function CorrectionLink({ visit, path, about, label = 'edit' }: LinkProps): VNode {
  return (
    <a class="no-print" href={visit.href(path)}>
      {correctionWords[label][visit.lang]}
      <span class="visually-hidden"> ({about})</span>
    </a>
  );
}

interface ListProps {
  readonly visit: Visit;
  readonly corrections: readonly Correction[];
  /** Links each one to its form, where a withdrawal is undone. */
  readonly mayEdit: boolean;
  readonly caption?: 'corrections' | 'withdrawals';
}

/** Dates and reasons, without the former values. Nothing is drawn when there is no correction. */
export function Corrections({ visit, corrections, mayEdit, caption = 'corrections' }: ListProps): VNode {
  const { lang } = visit;
  const w = inLang(correctionWords, lang);
  return (
    <DataTable
      caption={w[caption]}
      rows={corrections}
      columns={[
        {
          head: w.item,
          text: true,
          cell: ({ title, formPath }) =>
            mayEdit ? <a href={visit.href(formPath)}>{title[lang]}</a> : title[lang],
        },
        { head: w.date, cell: (one) => formatDay(one.at, lang) },
        { head: w.action, cell: (one) => w[one.action] },
        { head: w.reason, text: true, cell: (one) => one.reason },
      ]}
    />
  );
}
