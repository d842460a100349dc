import type { VNode } from 'preact';
import type { Said } from '#kit/base/i18n.ts';
import { type Cents, formatAmount, sumCents } from '#kit/base/money.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { callWords } from '../calls/messages.ts';
import { fundingWords } from '../core/messages.ts';
import { type Application, presentName } from '../model/application.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';
import { bulkWords } from './messages.ts';

export interface ShownRow {
  readonly application: Application;
  readonly cents?: Cents;
  readonly fault?: Said | null;
}

interface Props {
  readonly visit: Visit;
  readonly caption: string;
  readonly note?: string;
  readonly rows: readonly ShownRow[];
}

/** Applications with the amount that each gets, or with the reason why it is not decided. A long table is folded. */
export function Rows({ visit, caption, note, rows }: Props): VNode {
  const { lang } = visit;
  const hasFaults = rows.some((one) => one.fault);
  const total = hasFaults ? 0n : sumCents(rows.map((one) => one.cents ?? 0n));
  // Real and practice amounts are never added together.
  const hasTotal =
    total > 0n && new Set(rows.map((one) => one.application.call.envelope.standing)).size === 1;
  const title = hasTotal ? `${caption}. ${bulkWords.total[lang](formatAmount(total, lang))}` : caption;
  const isLong = rows.length > 10;
  const table = (
    <DataTable
      caption={title}
      hideCaption={isLong}
      note={note}
      rows={rows}
      columns={[
        {
          head: fundingWords.project[lang],
          cell: ({ application }) => (
            <a href={visit.href(applicationPath(application.id))}>{application.title}</a>
          ),
        },
        { head: fundingWords.beneficiary[lang], cell: (one) => presentName(one.application) },
        {
          head: callWords.asked[lang],
          num: true,
          cell: (one) => formatAmount(one.application.askedCents, lang),
        },
        total > 0n && {
          head: fundingWords.amount[lang],
          num: true,
          cell: (one) => formatAmount(one.cents ?? null, lang),
        },
        hasFaults && { head: bulkWords.cause[lang], text: true, cell: (one) => one.fault?.[lang] },
      ]}
    />
  );
  if (!isLong) return table;
  return (
    <details>
      <summary>{title}</summary>
      {table}
    </details>
  );
}
