import type { DossierFigures, DossierResult, ReviewLine } from '#jury/public.ts';
import { pointsOf, type ScoreScale } from '#jury/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import type { ReviewedJurySession } from '../jury/sessions.queries.ts';
import { juryResultsWords } from './results.messages.ts';
import type { ReadResults } from './results.queries.ts';
import { reviewWords } from './review.messages.ts';

const tenths: Readonly<Record<Lang, Intl.NumberFormat>> = {
  fr: new Intl.NumberFormat('fr-FR', { minimumFractionDigits: 1, maximumFractionDigits: 1 }),
  en: new Intl.NumberFormat('en-GB', { minimumFractionDigits: 1, maximumFractionDigits: 1 }),
};

/** A mean to one decimal (J7.8: with few opinions the second says nothing); « – » for one that is not known. */
export function meanSaid(mean: number | null, lang: Lang): string {
  return mean === null ? '–' : tenths[lang].format(mean);
}

/** « 3,5 sur 5 », « ne se prononce pas », or that there is no score yet. */
export function scoreSaid(line: Pick<ReviewLine, 'stance' | 'score'>, scale: ScoreScale, lang: Lang): string {
  if (line.stance === 'none') return reviewWords.noOpinionShort[lang];
  if (line.score === null) return reviewWords.noScoreYet[lang];
  const points = formatNumber(pointsOf(line.score, scale), lang);
  return reviewWords.outOf[lang](points, formatNumber(scale.max, lang));
}

type Props = { readonly visit: Visit; readonly jury: ReviewedJurySession; readonly results: ReadResults };

/** Raw scores beside calibrated ones with their interval, best first; one table a group where groups cannot be compared (JRY-15). */
export function JuryFigures({ visit, jury, results }: Props) {
  const w = inLang(juryResultsWords, visit.lang);
  const { calibration } = results;
  if (!calibration) return null;
  const without = results.dossiers.filter((one) => one.figures === null);
  return (
    <section aria-labelledby="figures">
      <h2 id="figures">{w.figures}</h2>
      {!calibration.identifiable && <Notice kind="warning" title={w.apart} text={w.apartHint} />}
      {calibration.groups.map((group, rank) => (
        <GroupTable
          key={group.dossiers[0]}
          visit={visit}
          jury={jury}
          rows={results.dossiers.filter((one) => group.dossiers.includes(one.id))}
          caption={calibration.identifiable ? null : w.groupOf(rank + 1, group.experts.join(', '))}
        />
      ))}
      {without.length > 0 && (
        <p>
          {w.noFigure}
          {visit.lang === 'fr' ? '\u00a0: ' : ': '}
          {without.map((one) => titleOf(jury, one.id, visit)).join(', ')}.
        </p>
      )}
      {calibration.notes
        .filter((note) => note.code !== 'GROUPS_APART')
        .map((note) => (
          <p key={note.code} class="muted">
            {note[visit.lang]}
          </p>
        ))}
    </section>
  );
}

type GroupProps = {
  readonly visit: Visit;
  readonly jury: ReviewedJurySession;
  readonly rows: readonly DossierResult[];
  /** Null where there is but one group: the heading says enough. */
  readonly caption: string | null;
};

function GroupTable({ visit, jury, rows, caption }: GroupProps) {
  const { lang } = visit;
  const w = inLang(juryResultsWords, lang);
  const read = rows.flatMap(({ id, figures }) => (figures ? [{ ...figures, id }] : []));
  read.sort((a, b) => a.rawRank - b.rawRank || (a.id < b.id ? -1 : 1));
  return (
    <DataTable
      caption={caption ?? `${w.raw}, ${w.calibrated}`}
      hideCaption={caption === null}
      rows={read}
      columns={[
        { head: w.dossier, cell: (one) => titleOf(jury, one.id, visit) },
        { head: w.counted, num: true, cell: (one) => one.reviews },
        { head: w.raw, num: true, cell: (one) => meanSaid(one.raw, lang) },
        { head: w.rawRank, num: true, cell: (one) => one.rawRank },
        { head: w.calibrated, num: true, cell: (one) => meanSaid(one.calibrated, lang) },
        {
          head: w.interval,
          num: true,
          cell: ({ low, high }) => (low === null ? '–' : w.fromTo(meanSaid(low, lang), meanSaid(high, lang))),
        },
        { head: w.rank, num: true, cell: (one) => rankSaid(one, lang) },
      ]}
    />
  );
}

/** The calibrated rank, with those that intervals leave open: « 2 (1 à 3) ». */
function rankSaid({ rank, rankLow, rankHigh }: DossierFigures, lang: Lang): string {
  if (rank === null) return '–';
  if (rankLow === rankHigh) return String(rank);
  return `${rank} (${juryResultsWords.fromTo[lang](String(rankLow), String(rankHigh))})`;
}

/** The means by criterion, with their weight; what nobody scored is « – ». */
export function JuryCriteria({ visit, jury, results }: Props) {
  const { lang } = visit;
  const w = inLang(juryResultsWords, lang);
  if (!results.calibration) return null;
  return (
    <section aria-labelledby="criteria">
      <h2 id="criteria">{w.perCriterion}</h2>
      <p class="muted">{w.perCriterionNote}</p>
      <div class="table-scroll">
        <table class="table" data-narrow="cards">
          <thead>
            <tr>
              <th scope="col">{w.dossier}</th>
              {results.weights.map(({ key, weight }) => (
                <th key={key} scope="col" class="num">
                  {key} <br />
                  <small class="muted">{w.weight(formatNumber(weight, lang))}</small>
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {results.dossiers.map((one) => (
              <tr key={one.id}>
                <th scope="row">{titleOf(jury, one.id, visit)}</th>
                {one.criteria.map(({ criterion, mean }) => (
                  <td key={criterion} class="num" data-label={criterion}>
                    {meanSaid(mean, lang)}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </section>
  );
}

/** What calibration flags (J7.10): ranks that move, experts far from the others, dossiers on which they disagree. */
export function JuryWatch({ visit, jury, results }: Props) {
  const { lang } = visit;
  const w = inLang(juryResultsWords, lang);
  const { calibration } = results;
  if (!calibration) return null;
  const signed = (offset: number) => `${offset > 0 ? '+' : '−'}${meanSaid(Math.abs(offset), lang)}`;
  const said = [
    ...results.dossiers.flatMap(({ id, figures }) =>
      (figures?.flags ?? []).map((flag) =>
        w[flag](titleOf(jury, id, visit), figures?.rawRank ?? 0, figures?.rank ?? 0),
      ),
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
