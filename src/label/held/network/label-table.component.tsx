import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { shownStateNames } from '../../candidature/candidatures/shown-state.messages.ts';
import { Cited } from '../../core/citation.component.tsx';
import { Day } from '../../core/day.component.tsx';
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

/** Whether it has the label, in a few words. */
export function standingName(
  { standing, historical }: Pick<LabelRow, 'standing' | 'historical'>,
  lang: Lang,
): string {
  if (standing.kind !== 'past_term') return labelsWords[standing.kind][lang];
  return shownStateNames[historical ? 'expired_historical' : 'expired'][lang];
}

/** Whether the state's name neither repeats nor contradicts the badge. */
function addsToBadge({ kind, state }: LabelRow['standing']): boolean {
  if (kind === 'past_term') return state === 'in_audit';
  return state !== 'labelled_trial' || kind === 'perhaps';
}

/** Candidatures as they stood on a day. */
export function LabelTable({
  visit,
  rows,
  caption,
  succeeded,
}: Props & { readonly succeeded?: ReadonlySet<string> }) {
  const { lang } = visit;
  const w = inLang(labelsWords, lang);
  const dayCell =
    (end: 'since' | 'until') =>
    ({ standing, ended }: LabelRow) =>
      standing.kind === 'without' ? (
        ended && <Day visit={visit} date={ended[end]} />
      ) : (
        <Day visit={visit} date={'since' in standing ? standing[end] : null} />
      );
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
              {row.kind && <span lang="fr"> ({row.kind})</span>}
              {row.outsideCall && ` (${w.outside})`}
              {row.thematic && ` (${w.thematic})`}
            </>
          ),
        },
        {
          head: w.standing,
          cell: ({ slug, standing, historical }) => (
            <>
              <span class="badge" data-tone={labelTones[standing.kind]}>
                {standingName({ standing, historical: historical && !succeeded?.has(slug) }, lang)}
              </span>
              {standing.state !== null && addsToBadge(standing) && (
                <p class="muted">{shownStateNames[standing.state][lang]}</p>
              )}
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

type RenewalTableProps = Omit<Props, 'caption'> & { readonly labels: readonly LabelRow[] };

/** Renewal requests, each with the label that it is for. */
export function RenewalTable({ visit, rows, labels }: RenewalTableProps): VNode {
  const { lang } = visit;
  const w = inLang(labelsWords, lang);
  const link = (row: LabelRow | undefined): VNode | undefined =>
    row && <a href={visit.href(`/candidatures/${row.slug}`)}>{row.title[lang]}</a>;
  return (
    <DataTable
      caption={w.renewals}
      hideCaption
      rows={rows}
      columns={[
        { head: w.request, cell: link },
        { head: w.renewed, cell: (row) => link(labels.find((one) => one.slug === row.renewal?.of)) },
        {
          head: w.standing,
          cell: ({ renewal, standing: { state } }) =>
            state && shownStateNames[renewal?.granted ? 'renewal_granted' : state][lang],
        },
      ]}
    />
  );
}
