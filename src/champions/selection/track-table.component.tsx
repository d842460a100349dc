import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { type Column, DataTable } from '#kit/ui/data-table.tsx';
import type { Decision } from '../evaluator/select.rules.ts';
import type { FactName } from '../metrics/catalogue.rules.ts';
import type { Measure } from '../metrics/measure.rules.ts';
import { factText, knownText } from '../metrics/messages.ts';
import { criterionText } from '../rule-sets/messages.ts';
import type { Criterion } from '../rule-sets/rule-set.rules.ts';
import { distanceText, outcomeNames, selectionWords, verdictNames } from './messages.ts';
import { resultWords } from './result.messages.ts';
import type { ResultRow, TrackResult } from './result.rules.ts';

interface Props {
  readonly lang: Lang;
  readonly id: string;
  readonly result: TrackResult;
  /** The selected companies of this page. */
  readonly rows: readonly ResultRow[];
  readonly company: (decision: Decision) => VNode;
  /** Null where the reader may see nothing of this company. */
  readonly measure: (decision: Decision, fact: FactName) => Measure | null;
}

/** One track's companies with the figures that decided. The cut-off and the next companies end its last page. */
export function TrackTable({ lang, id, result, rows, company, measure }: Props): VNode {
  const w = inLang(selectionWords, lang);
  const { track, facts, selected, next, isRankSecret } = result;
  const figureColumn = (fact: FactName): Column<ResultRow> => ({
    head: track.criteria.find((one) => one.fact === fact)?.label?.[lang] ?? factText(fact, lang),
    num: true,
    cell: ({ decision }) => {
      const shown = measure(decision, fact);
      return shown ? <Figure lang={lang} fact={fact} measure={shown} /> : '—';
    },
  });
  const outcome = (row: ResultRow): VNode => (
    <Outcome
      lang={lang}
      row={row.gap && !measure(row.decision, row.gap.fact) ? { ...row, gap: null } : row}
    />
  );
  const columns = [
    track.ranking !== undefined &&
      !isRankSecret && { head: w.rank, cell: (row: ResultRow) => row.rank ?? '—' },
    { head: w.company, rowHeader: true, cell: (row: ResultRow) => company(row.decision) },
    ...facts.map(figureColumn),
    { head: w.result, cell: outcome },
  ].filter((column) => column !== false);
  const line = rows.at(-1) === selected.at(-1) && cutOffText(result, lang);
  const heading = line && (
    <tr class="cut-off">
      <th scope="rowgroup" colSpan={columns.length}>
        {line}
      </th>
    </tr>
  );
  return (
    <DataTable
      id={id}
      caption={track.title[lang]}
      note={rulesText(result, lang)}
      dense
      rows={rows}
      groups={
        heading
          ? [
              { heading: null, rows },
              { heading, rows: next },
            ]
          : undefined
      }
      columns={columns}
    />
  );
}

function rulesText({ track, isRankSecret }: TrackResult, lang: Lang): string {
  const w = inLang(selectionWords, lang);
  const by = track.ranking?.by;
  const own = track.criteria.find((one) => one.fact === by && !one.test);
  const condition = (one: Criterion): string => {
    const text = criterionText(one, lang, one === own ? ', ' : undefined);
    return one.alternative ? `${text} (${w.alternative.toLowerCase()} ${one.alternative})` : text;
  };
  const ranking = by && resultWords.rankedBy[lang] + w.colon + (own ? condition(own) : factText(by, lang));
  const others = track.criteria.filter((one) => one !== own).map(condition);
  return [ranking, ...others, isRankSecret && w.secretRank].filter(Boolean).join(' · ');
}

/** Null where a track without a limit on places has nobody to show under it. */
function cutOffText({ track, selected, next }: TrackResult, lang: Lang): string | null {
  const w = inLang(resultWords, lang);
  const places = track.ranking?.places;
  if (places) return w.placesTaken(formatNumber(selected.length, lang), formatNumber(places, lang));
  if (selected.length === 0) return w.nobody;
  return next.length > 0 ? w.cutOff : null;
}

/** A value that unfolds to its sources. */
function Figure({ lang, fact, measure }: { lang: Lang; fact: FactName; measure: Measure }): VNode {
  const w = inLang(selectionWords, lang);
  const { value, sources, confidential } = measure;
  const text = knownText(fact, measure, lang);
  if (value === null && !sources) return <span class="muted">{confidential ? w.confidential : text}</span>;
  const label = resultWords.teamOnlyFigure[lang];
  const figure = (
    <>
      {confidential && <span class="padlock" role="img" aria-label={label} title={label} />}
      {text}
    </>
  );
  if (!sources) return figure;
  return (
    <details class="result-figure">
      <summary>{figure}</summary>
      <p>{w.source + w.colon + sources.join(', ')}</p>
    </details>
  );
}

const verdictTones = { in: 'success', undecided: 'warning', out: undefined } as const;

function Outcome({ lang, row: { decision, outcome, gap } }: { lang: Lang; row: ResultRow }): VNode {
  const w = inLang(selectionWords, lang);
  const { verdict } = decision;
  const isElsewhere = verdict === 'in' && outcome !== 'admitted' && outcome !== 'promoted';
  // Another track leaves it undecided, which would read as this one's result.
  const isOpenElsewhere = verdict === 'undecided' && outcome !== 'tied';
  const distance = gap && distanceText(gap.fact, gap.distance, lang);
  const reason = outcome === 'unmet' ? resultWords.belowThreshold : outcomeNames[outcome];
  return (
    <>
      {!isOpenElsewhere && (
        <span class="badge" data-tone={verdictTones[verdict]}>
          {(isElsewhere ? resultWords.selectedElsewhere : verdictNames[verdict])[lang]}
        </span>
      )}{' '}
      {outcome !== 'admitted' && (
        <span class="muted">
          {reason[lang]}
          {distance && ` (${w.distance.toLowerCase()}${w.colon}${distance})`}
        </span>
      )}
    </>
  );
}
