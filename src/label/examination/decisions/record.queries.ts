import { sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { type Call, editionAt } from '../../call/calls/queries.ts';
import { type Deposit, findDeposit, listDeposits } from '../../candidature/candidatures/deposits.queries.ts';
import { isExampleLabel } from '../../candidature/candidatures/example-label.queries.ts';
import { candidatureHistory, type RecordedStep } from '../../candidature/candidatures/history.queries.ts';
import {
  type Candidature,
  candidatureOf,
  selectCandidatures,
} from '../../candidature/candidatures/queries.ts';
import type { AdviceContent } from '../../model/advice.rules.ts';
import type { Filled } from '../../model/deposit-content.rules.ts';
import { givenAdvices, type OutsideAdvice, outsideAdvices } from '../committee/advice.queries.ts';
import { type FirstDraft, firstDraft, outcomesFor } from './decision.rules.ts';
import { type DecisionWaits, decisionWaits } from './decision-signing.rules.ts';
import {
  type Appeal,
  chainFor,
  type Decision,
  type DecisionFile,
  decidedStates,
  presentText,
  readDecisions,
  reportsOf,
  standingOf,
  writtenChains,
} from './queries.ts';

/** Something that the filed version leaves blank, with its reason, or that the Mission did not ask for (null). */
export interface OpenPoint {
  readonly key: string;
  readonly name: Said;
  readonly blank: string | null;
}

/** What a decision rests on: the last filed version, what it leaves open, the last advice. Null: not recorded here. */
export interface DecisionRecord {
  readonly deposit: Deposit | null;
  readonly open: readonly OpenPoint[];
  readonly advice: RecordedStep | null;
  /** What the committee wrote in it; null when it was not written here. */
  readonly written: AdviceContent | null;
  /** The last advice, when it was given outside Totem. */
  readonly outside?: OutsideAdvice | undefined;
}

export async function decisionRecord(
  ctx: Pick<Ctx, 'db'>,
  candidature: Candidature,
): Promise<DecisionRecord> {
  const last = (await listDeposits(ctx, candidature.id)).at(-1);
  const deposit = last ? await findDeposit(ctx, candidature.id, last.number) : null;
  const history = await candidatureHistory(ctx, candidature.id);
  const advice = history.findLast((item) => item.kind === 'known' && item.step.event === 'advice_given');
  const outside = (await outsideAdvices(ctx, candidature.id)).find(
    (one) => advice?.kind === 'known' && one.step === advice.step.number,
  );
  return {
    outside,
    deposit,
    open: deposit ? openPoints(candidature, deposit) : [],
    advice: advice?.kind === 'known' ? advice.step : null,
    written: outside
      ? null
      : ((await givenAdvices(ctx, { candidatureId: candidature.id }))[0]?.content ?? null),
  };
}

/** The request that a renewal signed at this moment answered. */
export async function renewalFiledBefore(
  ctx: Pick<Ctx, 'db'>,
  label: Candidature,
  at: Date,
): Promise<Pick<Candidature, 'id'> | null> {
  const { rows } = await sql<{ id: string }>`
    select r.candidature_id as id from label.renewal as r join label.deposit using (candidature_id)
    where r.renews = ${label.id} and deposit.at <= ${at} order by deposit.at desc limit 1`.execute(ctx.db);
  return rows[0] ?? null;
}

export interface CallAtSubmission {
  readonly call: Call;
  readonly submittedAt: Date;
}

/** The version of the call in force at the first submission. Null if it is the one under which the draft was opened. */
export async function callAtSubmission(
  ctx: Pick<Ctx, 'db'>,
  { id, call: opened }: Candidature,
): Promise<CallAtSubmission | null> {
  const [first] = await listDeposits(ctx, id);
  if (!first) return null;
  const call = await editionAt(ctx, opened.slug, first.at);
  return call && call.version > opened.version ? { call, submittedAt: first.at } : null;
}

function openPoints({ call }: Candidature, { content }: Deposit): OpenPoint[] {
  const { criteria, indicators, pieces } = call.content;
  const names = new Map<string, Said>([
    ...criteria.flatMap((one) => one.questions).map(({ key, ask }) => [key, ask] as const),
    ...indicators.map(({ key, name }) => [key, name] as const),
    ...pieces.map(({ slot, name }) => [slot, name] as const),
  ]);
  const point = (key: string, filled: Filled<unknown>): OpenPoint[] => {
    if ('given' in filled) return [];
    const name = names.get(key) ?? { fr: key, en: key };
    return [{ key, name, blank: 'blank' in filled ? filled.blank : null }];
  };
  return [
    ...content.answers.flatMap(({ question, answer }) => point(question, answer)),
    ...content.figures.flatMap(({ indicator, figure }) => point(indicator, figure)),
    ...content.pieces.flatMap(({ slot, piece }) => point(slot, piece)),
  ];
}

export interface DecisionLine {
  readonly candidature: Candidature;
  /** Null where nothing is being decided, though something may be. */
  readonly waits: DecisionWaits | null;
  /** Made in time and not answered yet. */
  readonly appeals: readonly Appeal[];
  readonly draft: Decision | undefined;
}

/** Every candidature that the authority decides on, suspends, or is asked to think again about; facts of the past left out. */
export async function listDecisionFiles(
  ctx: Pick<Ctx, 'db' | 'now'>,
  onlySlug = '',
): Promise<DecisionLine[]> {
  const rows = await selectCandidatures(ctx)
    .$if(onlySlug !== '', (query) => query.where('candidature.slug', '=', onlySlug))
    .where('candidature.standing', '<>', 'historical')
    .where(sql<boolean>`not ${isExampleLabel('candidature')}`)
    .where('candidature.state', 'in', [
      ...decidedStates,
      'refused',
      'co_construction',
      'not_confirmed',
      'back_in_play',
      'expired',
      'closed',
    ])
    .execute();
  const candidatures = rows.map(candidatureOf);
  const decisions = await readDecisions(
    ctx,
    candidatures.map((one) => one.id),
  );
  const chains = await writtenChains(ctx);
  const lines: DecisionLine[] = [];
  for (const candidature of candidatures) {
    const own = decisions.filter((one) => one.candidatureId === candidature.id);
    const draft = own.find((one) => one.state !== 'taken');
    const awaited = candidature.state === 'advised' || draft !== undefined;
    const standing = draft ? standingOf(draft, candidature, await reportsOf(ctx, candidature)) : null;
    const steps = chainFor(chains, candidature.call.slug);
    lines.push({
      draft,
      candidature,
      waits: awaited ? decisionWaits(standing, steps, ctx.now()) : null,
      appeals: own.flatMap((one) => one.appeals).filter((one) => one.standing === 'in_time' && !one.answer),
    });
  }
  return lines.filter(
    ({ candidature, appeals }) => decidedStates.includes(candidature.state) || appeals.length > 0,
  );
}

/** What the form of a decision opens with: the saved draft, or else the committee's opinion. Null without either. */
export function startingText(
  { candidature, draft }: DecisionFile,
  { written, outside }: DecisionRecord,
): FirstDraft | null {
  if (draft) return presentText(draft);
  const opinion = written ?? outside;
  // The opinion was on the application: it says nothing of what an audit found.
  return opinion && candidature.state === 'advised' ? firstDraft(opinion, outcomesFor(candidature)) : null;
}
