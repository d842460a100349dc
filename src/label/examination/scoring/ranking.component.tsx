import type { VNode } from 'preact';
import {
  abstentionsColumn,
  criterionColumns,
  numberColumn,
  passMarkColumn,
  rankingDefinition,
  scoreColumns,
  scoreText,
  sharedJuryWords,
} from '#jury/parts.tsx';
import { type DossierFigures, hundredths, shownFigures } from '#jury/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { List, ListColumn } from '#kit/lists/list.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { stepActions } from '../../candidature/candidatures/selection.component.ts';
import { labelRequestWords } from '../../core/label-request.messages.ts';
import { stateNames } from '../../core/messages.ts';
import { instructionWords } from '../../core/office.messages.ts';
import { mayKeepJury } from '../../core/office.permissions.ts';
import { takesReviews } from '../../model/candidature-states.rules.ts';
import { namedCriteria, passMarksOf } from '../../model/score-scale.rules.ts';
import type { JuryDossier, ReviewedJurySession } from '../jury/sessions.queries.ts';
import { rankingExportNames, requestExportNames } from './export-names.rules.ts';
import type { Ranking, RankingRow } from './ranking.queries.ts';
import { requestColumns } from './request-columns.component.tsx';
import { juryResultsWords } from './results.messages.ts';
import type { RankedDossier } from './results.queries.ts';
import { reviewWords } from './review.messages.ts';

type Props = { readonly visit: Visit; readonly jury: ReviewedJurySession; readonly results: Ranking };

/** The authority reads a dossier's scores once the committee has finished with it. */
export function showsScores({ viewer }: Visit, { state }: Pick<JuryDossier, 'state'>): boolean {
  return mayKeepJury(viewer) || !takesReviews(state);
}

/** A session's ranking: the columns of every jury, with the adjusted scores. */
export function sessionRanking({ visit, jury, results }: Props): List<RankingRow> {
  const { lang } = visit;
  const [w, office] = [inLang(juryResultsWords, lang), inLang(instructionWords, lang)];
  const groups = results.calibration?.groups ?? [];
  const rows = results.rows.filter((one) => showsScores(visit, one));
  return {
    path: `/jury/${jury.slug}/resultats`,
    title: sharedJuryWords.ranking[lang],
    fileName: `classement-${jury.slug}`,
    exportNames: { ...rankingExportNames, ...requestExportNames },
    count: (count) => office.count(formatNumber(count, lang), count > 1),
    rows,
    key: (row) => row.slug,
    name: (row) => row.title[lang],
    empty: { title: w.nobody, text: w.nobodyHint },
    actions: mayKeepJury(visit.viewer)
      ? stepActions(visit, ['avis', 'decision', 'signature'], jury.slug)
      : [],
    sections: sectionsOf(visit, results, rows),
    columns: [
      {
        id: 'dossier',
        head: w.dossier,
        type: 'text',
        value: (row) => row.title[lang],
        cell: (row) => <a href={visit.href(`/instruction/${row.slug}`)}>{row.title[lang]}</a>,
      },
      groups.length > 1 && {
        ...numberColumn<RankedDossier>('experts', w.group, (row) => row.group || null),
        exportOnly: true,
      },
      {
        ...numberColumn<RankingRow>(
          'rang_label',
          labelRequestWords.rankInLabel[lang],
          (row) => row.labelRank,
        ),
        exportOnly: !rows.some((row) => row.label),
      },
      ...scoreColumns(lang),
      {
        id: 'etat',
        head: office.state,
        type: 'text',
        value: (row) => stateNames[row.state][lang],
        exported: (row) => rankingExportNames.etat.values[row.state][lang],
      },
      ...requestColumns(lang, results),
      ...adjustedColumns(lang),
      ...criterionColumns(
        lang,
        results.weights.map((one) => ({ ...one, name: one.key })),
      ),
      passMarkColumn(lang, passMarksOf(jury.content)),
      abstentionsColumn(lang),
    ],
  };
}

/** One section for each label asked for, and for each group of experts that is ranked apart. */
function sectionsOf(
  visit: Visit,
  { calibration }: Ranking,
  rows: readonly RankingRow[],
): List<RankingRow>['sections'] {
  const { lang } = visit;
  const w = inLang(juryResultsWords, lang);
  const groups = calibration?.groups ?? [];
  const sections = groups.map(({ experts }, index) => ({
    id: `groupe${index + 1}`,
    caption: mayKeepJury(visit.viewer) ? w.groupOf(index + 1, experts.join(', ')) : `${w.group} ${index + 1}`,
  }));
  const byGroup =
    groups.length > 1
      ? {
          all: [...sections, { id: 'groupe0', caption: w.noFigure }],
          of: (row: RankingRow) => `groupe${row.group}`,
        }
      : undefined;
  if (!rows.some((row) => row.label)) return byGroup;
  const idOf = (row: RankingRow): string =>
    ['classement', row.label?.key, byGroup?.of(row)].filter(Boolean).join('-');
  const captionOf = (row: RankingRow): string => {
    const label = (row.label?.name ?? labelRequestWords.notChosen)[lang];
    const group = byGroup?.all.find((one) => one.id === byGroup.of(row));
    return group ? `${label} – ${group.caption}` : label;
  };
  const captions = new Map(rows.map((row) => [idOf(row), captionOf(row)]));
  const all = [...captions].map(([id, caption]) => ({ id, caption }));
  return { all: all.sort((a, b) => a.caption.localeCompare(b.caption, lang)), of: idOf };
}

function adjustedColumns(lang: Lang): ListColumn<RankedDossier>[] {
  const w = inLang(juryResultsWords, lang);
  return [
    numberColumn('corrigee', w.calibrated, ({ figures }) => figures?.calibrated ?? null),
    {
      id: 'intervalle',
      head: w.interval,
      type: 'text',
      sortable: false,
      value: ({ figures }) =>
        figures && figures.low !== null
          ? w.fromTo(scoreText(figures.low, lang), scoreText(figures.high, lang))
          : null,
    },
    {
      ...numberColumn<RankedDossier>('rang_corrige', w.rank, ({ figures }) => figures?.rank ?? null),
      cell: ({ figures }) => (figures ? rankSaid(figures, lang) : '–'),
    },
  ];
}

/** The ranking's list, with what must be known to read it. */
export function JuryFigures({
  visit: { lang },
  jury,
  results,
  list,
}: Props & { readonly list: VNode | null }): VNode | null {
  const w = inLang(juryResultsWords, lang);
  const { calibration } = results;
  if (!calibration) return null;
  return (
    <section aria-labelledby="figures">
      <h2 id="figures">{w.figures}</h2>
      {!calibration.identifiable && <Notice kind="warning" title={w.apart} text={w.apartHint} />}
      {list}
      <ul class="prose muted">
        {namedCriteria(jury.content, lang).map(({ key, name }) => (
          <li key={key}>{name}</li>
        ))}
      </ul>
      <p class="muted">{rankingDefinition(lang, results.scale, reviewWords.noOpinion[lang])}</p>
      {calibration.notes
        .filter((note) => note.code !== 'GROUPS_APART')
        .map((note) => (
          <p key={note.code} class="muted">
            {note[lang]}
          </p>
        ))}
    </section>
  );
}

/** The calibrated rank, with those that intervals leave open: « 2 (1 à 3) ». */
function rankSaid({ rank, rankLow, rankHigh }: DossierFigures, lang: Lang): string {
  if (rank === null) return '–';
  if (rankLow === rankHigh) return String(rank);
  return `${rank} (${juryResultsWords.fromTo[lang](String(rankLow), String(rankHigh))})`;
}

/** What calibration flags (J7.10): ranks that move, experts far from the others, dossiers on which they disagree. */
export function JuryWatch({ visit, jury, results }: Props) {
  const { lang } = visit;
  const w = inLang(juryResultsWords, lang);
  const { calibration } = results;
  if (!calibration) return null;
  const signed = (offset: number) =>
    `${offset > 0 ? '+' : '−'}${scoreText(hundredths(Math.abs(offset)), lang)}`;
  const said = [
    ...[...shownFigures(results, results.scale).values()].flatMap(({ id, flags, rawRank, rank }) =>
      flags.map((flag) => w[flag](titleOf(jury, id, visit), rawRank, rank ?? 0)),
    ),
    ...calibration.experts
      .filter((one) => one.flags.includes('FAR_FROM_CONSENSUS'))
      .map((one) => w.FAR_FROM_CONSENSUS(one.id, signed(one.offset))),
  ];
  return (
    <section aria-labelledby="watch">
      <h2 id="watch">{w.watch}</h2>
      {said.length === 0 ? (
        <p>{w.watchNone}</p>
      ) : (
        <ul class="prose">
          {said.map((one) => (
            <li key={one}>{one}</li>
          ))}
        </ul>
      )}
    </section>
  );
}

export function titleOf(jury: ReviewedJurySession, slug: string, visit: Visit): string {
  return jury.dossiers.find((one) => one.slug === slug)?.title[visit.lang] ?? slug;
}
