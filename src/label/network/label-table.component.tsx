import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Cited } from '../core/citation.component.tsx';
import { Day } from '../core/day.component.tsx';
import { stateNames } from '../core/messages.ts';
import type { LabelRow } from './labels.queries.ts';
import { labelsWords } from './messages.ts';

type Props = {
  readonly visit: Visit;
  readonly rows: readonly LabelRow[];
  readonly caption: string;
};

/** The tone of a badge that says what a label was on a day. */
export const labelTones = {
  held: 'success',
  suspended: 'warning',
  perhaps: 'blank',
  past_term: 'info',
  undated: 'blank',
  without: 'todo',
} as const;

/** Candidatures as they stood on a day. */
export function LabelTable({ visit, rows, caption }: Props) {
  const { lang } = visit;
  const w = inLang(labelsWords, lang);
  const dayCell =
    (end: 'since' | 'until') =>
    ({ standing }: LabelRow) =>
      standing.kind !== 'without' && <Day visit={visit} date={'since' in standing ? standing[end] : null} />;
  return (
    <DataTable
      caption={caption}
      hideCaption
      scroll
      rows={rows}
      columns={[
        {
          head: w.territory,
          cell: (row) => (
            <>
              <a href={visit.href(`/candidatures/${row.slug}`)}>{row.title[lang]}</a>
              {row.outsideCall && ` (${w.outside})`}
              {row.thematic && ` (${w.thematic})`}
            </>
          ),
        },
        {
          head: w.standing,
          cell: ({ standing }) => (
            <>
              <span class="badge" data-tone={labelTones[standing.kind]}>
                {w[standing.kind]}
              </span>
              {standing.state !== null && <p class="muted">{stateNames[standing.state][lang]}</p>}
            </>
          ),
        },
        { head: w.since, cell: dayCell('since') },
        { head: w.until, cell: dayCell('until') },
        { head: w.source, cell: (row) => <Cited visit={visit} sources={row.sources} /> },
      ]}
    />
  );
}
