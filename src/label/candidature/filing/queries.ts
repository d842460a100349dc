import { isDeepStrictEqual } from 'node:util';
import {
  type CitedFigure,
  type Commitment,
  figuresOf,
  findFigures,
  type IndicatorFigures,
} from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { findScope } from '#people/public.ts';
import { withLateFiling } from '../../call/calls/late-filing.queries.ts';
import { type CallDoor, depositDoor } from '../../call/calls/opening-period.rules.ts';
import { lastEdition } from '../../call/calls/queries.ts';
import type {
  DepositCommitment,
  DepositFigure,
  DepositRecommendation,
  DepositVote,
  DraftToFreeze,
} from '../../model/deposit-content.rules.ts';
import { draftFingerprint, frozenFingerprint } from '../../model/deposit-content.rules.ts';
import type { InstructionTables } from '../../model/examination.tables.ts';
import { isDeclared } from '../../model/governance.rules.ts';
import { chosenLabel } from '../../model/label-request.rules.ts';
import type { Plan } from '../../model/plan.rules.ts';
import { filedQuestionnaire } from '../../model/questionnaire.rules.ts';
import { type AnswerBlock, blocksOf, planPrefix, type RichAnswer } from '../../model/rich-answer.rules.ts';
import { namedPlaces } from '../candidatures/corrections.queries.ts';
import { findDeposit, lastDeposit } from '../candidatures/deposits.queries.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { renewalDeadline } from '../candidatures/renewal.queries.ts';
import { citedResolutions } from '../commitments/resolutions.queries.ts';
import { dossierCommitments, isCounted } from '../commitments/status.queries.ts';
import { readDraft, type SavedAnswer, type SavedDraft } from '../dossier/draft.queries.ts';
import { readOverview } from '../dossier/embeds/overview.queries.ts';
import { coverAmong, readAssets } from '../dossier/embeds/queries.ts';
import { withEmbeds } from '../dossier/embeds/resolve.queries.ts';
import { isCountedMinimum } from '../dossier/figures/counts.rules.ts';
import { countedFigures } from '../dossier/figures/queries.ts';
import { findGovernance } from '../dossier/governance/queries.ts';
import { projectSummary } from '../letters/model/queries.ts';
import { lettersToPrint } from '../letters/pairs/queries.ts';
import type { SignedLetter } from '../letters/queries.ts';
import { filedPlan } from '../plan/filed.rules.ts';
import { readPlan } from '../plan/queries.ts';
import { earlierValues } from './earlier-values.rules.ts';

/** The recommendations still open, with the team's answer: what the next deposit lists (LBL-10). Unanswered: `how` is null. */
export async function openRecommendations(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
): Promise<readonly DepositRecommendation[]> {
  const rows = await ctx.db
    .withTables<InstructionTables>()
    .selectFrom('label.request as request')
    .innerJoin('label.request_turn as turn', 'turn.request_id', 'request.id')
    .select(['request.id', 'request.number', 'request.state', 'turn.kind', 'turn.said'])
    .where('request.candidature_id', '=', candidatureId)
    .where('request.reason', '=', 'recommendation')
    .where('request.state', '<>', 'resolved')
    .orderBy('request.number')
    .orderBy('turn.number')
    .execute();
  return [...Map.groupBy(rows, (row) => row.id).values()].map((turns) => {
    const answer = turns.findLast(({ kind }) => ['explained', 'promised', 'corrected'].includes(kind));
    const answered = turns[0]?.state !== 'asked' && answer !== undefined;
    return {
      number: turns[0]?.number ?? 0,
      asked: turns.flatMap((turn) => (turn.kind === 'asked' ? [turn.said] : [])).join('\n\n'),
      how: !answered ? null : answer.kind === 'explained' ? 'explained' : 'corrected',
      answer: answered ? answer.said : '',
    };
  });
}

/** The draft with everything that filing it would freeze. */
export interface Filing {
  readonly draft: SavedDraft;
  readonly toFreeze: DraftToFreeze;
  /** The draft's answers with their pictures and blocks. */
  readonly answers: readonly (SavedAnswer & { readonly rich?: RichAnswer })[];
  /** The letters in force, whole. */
  readonly signed: readonly SignedLetter[];
}

/** Reads what filing would freeze now: the summary page shows it, and the act of filing reads it again. */
export async function readFiling(ctx: Ctx, candidature: Candidature): Promise<Filing> {
  const filing = await readWrittenPart(ctx, candidature);
  return { ...filing, toFreeze: { ...filing.toFreeze, overview: await readOverview(ctx, candidature) } };
}

/**
 * The same for a transaction that holds the candidature. Nothing is cached there, so counting the directory takes seconds. The counts of
 * `earlier`, which was read just before the transaction, are kept unless the draft has changed since.
 */
export async function readHeldFiling(ctx: Ctx, candidature: Candidature, earlier: Filing): Promise<Filing> {
  const counted = blocksOf(earlier).filter(({ id }) => !id.startsWith(planPrefix));
  const filing = await readWrittenPart(ctx, candidature, counted);
  const toFreeze = { ...filing.toFreeze, overview: earlier.toFreeze.overview };
  return isDeepStrictEqual(toFreeze, earlier.toFreeze)
    ? { ...filing, toFreeze }
    : readFiling(ctx, candidature);
}

/** The same without the first page, which takes long to count. `knownBlocks` are not counted again. */
export async function readWrittenPart(
  ctx: Ctx,
  candidature: Candidature,
  knownBlocks: readonly AnswerBlock[] = [],
  isNeeded?: (blockId: string) => boolean,
): Promise<Filing & { readonly draftPlan: Plan }> {
  const draft = await readDraft(ctx, candidature.id);
  const { chosen, counted } = await chosenFigures(ctx, candidature.id, draft);
  const territory = await findScope(ctx, 'territory', candidature.organisationId);
  const slugs = chosen.map((one) => one.indicator.slug);
  const recorded = territory && slugs.length > 0 ? await figuresOf({ ...ctx, territory }, slugs) : [];
  const letters = await lettersToPrint(ctx, candidature.id);
  const governance = (await findGovernance(ctx, candidature.id))?.content ?? null;
  const { slug, version, content } = candidature.call;
  const answers = await withEmbeds(ctx, candidature, draft.answers, [], knownBlocks, isNeeded);
  const draftPlan = await readPlan(ctx, candidature.id);
  return {
    draftPlan,
    draft,
    answers,
    signed: letters,
    toFreeze: {
      candidature: candidature.slug,
      carrier: candidature.carrier,
      title: candidature.title,
      ...(await namedPlaces(ctx, candidature.id)),
      summary: await projectSummary(ctx, candidature),
      call: { slug, version, content },
      answers,
      cover: coverAmong(await readAssets(ctx, candidature.id)),
      figures: draft.figures,
      chosen: chosen.map((one) => ({
        ...withEarlierValues(one, [
          ...recorded,
          ...counted.map(({ indicator, figure }) => ({ indicator, figures: [figure] })),
        ]),
        ...(counted.includes(one) && one.figure.note && { note: one.figure.note }),
      })),
      pieces: draft.pieces,
      blanks: draft.blanks,
      waivers: draft.waivers,
      letters: letters.map(({ id, structureName, version, signedAt, sha256 }) => ({
        id,
        structure: structureName,
        version,
        signedAt: signedAt.toISOString(),
        sha256,
      })),
      commitments: await filedCommitments(ctx, candidature),
      questionnaire: draft.questionnaire ? filedQuestionnaire(draft.questionnaire) : null,
      recommendations: await openRecommendations(ctx, candidature.id),
      governance: governance !== null && isDeclared(governance) ? governance : null,
      plan: filedPlan(draftPlan),
      label: chosenLabel(content, candidature.variant),
    },
  };
}

/** The figures that the draft presents, and all those that it keeps for itself. */
async function chosenFigures(
  ctx: Ctx,
  candidatureId: string,
  draft: SavedDraft,
): Promise<Record<'chosen' | 'counted', CitedFigure[]>> {
  const ids = draft.figures.flatMap((one) => one.figureId ?? []);
  const counted = await countedFigures(ctx, candidatureId);
  const chosen = [...(await findFigures(ctx, ids)), ...counted.filter((one) => ids.includes(one.figure.id))];
  return { chosen, counted };
}

function withEarlierValues(cited: CitedFigure, recorded: readonly IndicatorFigures[]): DepositFigure {
  const { indicator, figure } = cited;
  const others = recorded
    .filter((one) => one.indicator.slug === indicator.slug)
    .flatMap((one) => one.figures)
    .filter((one) => one.replacedBy === null);
  const earlier = earlierValues(figure, others).map((one) => frozenFigure({ indicator, figure: one }));
  return { ...frozenFigure(cited), ...(earlier.length > 0 && { earlier }) };
}

/** A figure of evidence as a filed text keeps it. */
export function frozenFigure({ indicator, figure }: CitedFigure): DepositFigure {
  const { id, value, precision, text, perimeter, source, asOf, mark } = figure;
  return {
    id,
    value,
    precision,
    text,
    unit: figure.unit ?? indicator.unit,
    perimeter,
    source: source && { name: `${source.publisher}, ${source.title.fr}`, url: source.url },
    asOf,
    mark,
    ...(figure.definition && { definition: figure.definition }),
    ...(figure.places && { places: figure.places }),
    ...(figure.shortPerimeter && { shortPerimeter: figure.shortPerimeter }),
    ...(isCountedMinimum(figure) && { isMinimum: true }),
  };
}

async function filedCommitments(ctx: Ctx, candidature: Candidature): Promise<DepositCommitment[]> {
  const commitments = await dossierCommitments(ctx, candidature.id);
  const resolutions = await citedResolutions(
    ctx,
    candidature,
    commitments.filter((one) => [one, ...one.events].some(({ resolutionId }) => resolutionId)),
  );
  return commitments.filter(isCounted).map((one) => {
    const frozen = frozenCommitment(one);
    if (one.reservation) return { ...frozen, votes: [] };
    // An amount that was set later may have its own resolution.
    const amount = one.events.findLast(({ kind }) => kind === 'amount_set');
    const own = resolutions.get(one.id);
    if (own?.changedFrom)
      return { ...frozen, votes: [{ ...frozenVote(own.vote), changedFrom: own.changedFrom }] };
    const cited = [own, amount?.amountCents === one.now.amountCents ? resolutions.get(amount.id) : undefined];
    const votes = [...new Set(cited.flatMap((each) => (each?.isConfirmed ? each.vote : [])))];
    return votes.length > 0 ? { ...frozen, votes: votes.map(frozenVote) } : frozen;
  });
}

function frozenVote({ number, assembly, date }: DepositVote): DepositVote {
  return { number: number && { text: number.text }, assembly: { name: assembly.name }, date };
}

function frozenCommitment({ id, wording, owner, kind, now, target }: Commitment): DepositCommitment {
  const amountCents = now.amountCents === null ? null : String(now.amountCents);
  return {
    id,
    wording: { fr: wording.fr, en: wording.en ?? null },
    owner,
    kind,
    amountCents,
    due: now.due,
    ...(target && { target }),
  };
}

/** Whether a submission of this candidature, received at this instant, is in time. */
export async function filingDoor(
  ctx: Pick<Ctx, 'db'>,
  candidature: Candidature,
  at: Date,
): Promise<CallDoor> {
  const { slug } = candidature.call;
  const door = depositDoor(candidature, at, await lastEdition(ctx, slug));
  // Opening a label's renewal lets its request in until the day that the office set, whatever the call's dates.
  const until =
    door.kind === 'open' || candidature.renews === null
      ? null
      : await renewalDeadline(ctx, candidature.renews);
  if (until !== null && civilDay(at) <= until) return { kind: 'open', until };
  return withLateFiling(ctx, door, { slug, organisationId: candidature.organisationId, at });
}

/** The number of the last filed version, if filing again would give the same. */
export async function unchangedVersion(
  ctx: Ctx,
  candidature: Candidature,
  read?: Filing['toFreeze'],
): Promise<number | null> {
  const number = await lastDeposit(ctx, candidature.id);
  const last = number === null ? null : await findDeposit(ctx, candidature.id, number);
  if (!last) return null;
  const toFreeze = read ?? (await readFiling(ctx, candidature)).toFreeze;
  const isSame =
    // A first page is no change from a version that could not have one.
    frozenFingerprint(last.content) ===
      draftFingerprint(last.content.overview ? toFreeze : { ...toFreeze, overview: [] }) &&
    isDeepStrictEqual(last.content.summary ?? null, toFreeze.summary ?? null);
  return isSame ? number : null;
}
