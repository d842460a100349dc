import { addPiece } from '#evidence/writes.ts';
import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import { hidden } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { holdCandidature } from '../../candidature/candidatures/locks.queries.ts';
import { tellTeam } from '../../candidature/candidatures/notifications.queries.ts';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { storeRecommendations } from '../../candidature/candidatures/request-storage.actions.ts';
import { takeStep } from '../../candidature/candidatures/steps.actions.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { signature } from '../../core/permissions.ts';
import type { DecisionOutcome } from '../../model/advice.rules.ts';
import type { ChainAnswer } from '../../model/approval-chain.rules.ts';
import type { DecisionTables } from '../../model/decision.tables.ts';
import { nextActNumber } from './act-number.queries.ts';
import { actSlot, actSubject, type DraftedAct, type KeptAct, letterSlot } from './decision.rules.ts';
import { isLast, type SignFault, signFaults } from './decision-signing.rules.ts';
import { exceedsLimit, lockLabelLimit } from './label-limit.queries.ts';
import { letterMail, type MailPlace, takenMail } from './mail.messages.ts';
import { decisionName } from './names.messages.ts';
import { type SignerNotice, tellNextSigner } from './next-signer.actions.ts';
import {
  type Decision,
  type DecisionFile,
  findDecisionFile,
  presentText,
  type SavedText,
  signaturesBy,
  standingOf,
} from './queries.ts';
import { noticeWords } from './team.messages.ts';

export interface SignInput {
  readonly slug: string;
  /** The version of the text that was read: another one is not signed by surprise. */
  readonly version: number;
  readonly answer: ChainAnswer;
  readonly comment: string;
  readonly place: MailPlace;
  readonly next: SignerNotice;
}

export type SignRefusal = SignFault | 'LABEL_LIMIT' | 'TEXT_CHANGED' | 'SIGNED_ALREADY';
type Signed = { readonly decisionId: string; readonly taken: readonly KeptAct[] | null };

interface PreparedAct extends DraftedAct {
  /** Set on an act that gives the label. */
  readonly freezeBaseline?: ((tx: Tx) => Promise<void>) | undefined;
}

/** Writes the act down as files, kept, before it exists: a screen lends it, since paper is markup. */
export type KeepAct = (
  file: DecisionFile,
  decision: Decision,
  /** The application that the act cites, where it is not the label's own: a renewal request. */
  application?: Candidature,
) => Promise<PreparedAct>;

/**
 * Answers a draft decision at the step of the chain that waits: approved, or back to its writer. The last approval takes the
 * decision: the candidature moves by the table of steps, the act is kept with its print in the journal, and the team is told.
 */
export async function signDecision(
  ctx: Ctx,
  viewer: Viewer,
  input: SignInput,
  keep: KeepAct,
): Promise<Result<Signed, SignRefusal>> {
  const file = found(await findDecisionFile(ctx, input.slug));
  const judged = judge(ctx, viewer, file, input);
  if (!judged.ok) return judged;
  const drafted = judged.value.last ? await keep(file, judged.value.draft) : null;
  const signed = await recordAnswer(ctx, viewer, input, { file, judged: judged.value, drafted });
  // Another act took the number while this one was drawn: it is drawn again with the next.
  if (!signed.ok && drafted !== null && (await nextActNumber(ctx)) > drafted.number)
    return signDecision(ctx, viewer, input, keep);
  return signed;
}

interface Prepared {
  readonly file: DecisionFile;
  readonly judged: Judged;
  /** Null unless this answer takes the decision. */
  readonly drafted: PreparedAct | null;
}

function recordAnswer(
  ctx: Ctx,
  viewer: Viewer,
  input: SignInput,
  { file, judged, drafted }: Prepared,
): Promise<Result<Signed, SignRefusal>> {
  const { candidature } = file;
  return runAction<Signed, SignRefusal>(ctx, {
    allowed: hidden(officePermissions, 'instruction.read'),
    once: null,
    events: ({ decisionId, taken }) =>
      taken === null
        ? { event: 'decision.prepared', subject: `label/decision/${decisionId}` }
        : {
            event: 'decision.taken',
            subject: `label/candidature/${candidature.id}`,
            data: { sha256: Object.fromEntries(taken.map((one) => [one.lang, one.sha256])) },
          },
    work: async (tx) => {
      await lockLabelLimit(tx, candidature);
      await holdCandidature(tx, candidature.id);
      // Judged again on what is held: an answer of the candidate or a colleague's signature may have come meanwhile.
      const again = judge(
        ctx,
        viewer,
        found(await findDecisionFile({ db: readOnly(tx) }, input.slug)),
        input,
      );
      if (!again.ok) return again;
      // The act that was drawn tells the same as what is held.
      if (told(again.value) !== told(judged)) return refuse('TEXT_CHANGED');
      const { draft } = again.value;
      const grants = drafted !== null && presentText(draft).outcome === 'labelled';
      if (grants && (await exceedsLimit({ db: readOnly(tx) }, candidature))) return refuse('LABEL_LIMIT');
      await sign(tx, ctx, viewer, draft, input);
      if (drafted === null && input.answer === 'approved')
        await tellNextSigner(tx, ctx.now(), viewer, { candidatureId: candidature.id, draft }, input.next);
      if (drafted === null) return ok({ decisionId: draft.id, taken: null });
      const moved = await take(tx, ctx, viewer, { file, draft, drafted, place: input.place });
      return moved ? ok({ decisionId: draft.id, taken: drafted.files }) : refuse('OUTCOME_NOT_POSSIBLE');
    },
    constraints: {
      decision_signature_mandate: 'SIGNED_ALREADY',
      decision_signature_once: 'TEXT_CHANGED',
      decision_act_number: 'TEXT_CHANGED',
    },
  });
}

function judge(
  ctx: Ctx,
  viewer: Viewer,
  { draft, candidature, reports }: DecisionFile,
  input: SignInput,
): Result<Judged, SignRefusal> {
  if (!draft) return refuse('NOT_OPEN');
  const standing = standingOf(draft, candidature, reports);
  if (presentText(draft).version !== input.version) return refuse('TEXT_CHANGED');
  const faults = signFaults(standing, viewer.acting, input, ctx.now());
  if (faults.length > 0) return refuse(...faults);
  if (input.answer === 'approved' && signaturesBy(draft, viewer.personId).length > 0)
    return refuse('SIGNED_ALREADY');
  return ok({ draft, reports, last: input.answer === 'approved' && isLast(standing) });
}

interface Judged extends Pick<DecisionFile, 'reports'> {
  readonly draft: Decision;
  readonly last: boolean;
}

function told({ draft, reports, last }: Judged): string {
  return `${last} ${reports.length} ${draft.notices.map((one) => `${one.version} ${one.reply !== null}`)}`;
}

async function sign(tx: Tx, ctx: Ctx, viewer: Viewer, draft: Decision, input: SignInput): Promise<void> {
  const { version, answer, comment } = input;
  const db = tx.withTables<DecisionTables>();
  const rank = draft.signatures.filter((one) => one.version === version).length + 1;
  await db
    .insertInto('label.decision_signature')
    .values({ decision_id: draft.id, version, rank, answer, comment, ...signature(viewer, ctx.now()) })
    .execute();
  await db
    .updateTable('label.decision')
    .set({ state: answer === 'approved' ? 'in_approval' : 'writing' })
    .where('id', '=', draft.id)
    .execute();
}

interface Taking {
  readonly file: DecisionFile;
  readonly draft: Decision;
  readonly drafted: PreparedAct;
  readonly place: MailPlace;
}

/** False when the table of steps does not let the candidature go there from where it stands. */
async function take(tx: Tx, ctx: Ctx, viewer: Viewer, taking: Taking): Promise<boolean> {
  const { file, draft, drafted, place } = taking;
  const { candidature } = file;
  const text = presentText(draft) as SavedText & { outcome: DecisionOutcome };
  const { number, at, until, letter, label } = drafted;
  const step = await takeStep(tx, at, viewer, {
    candidatureId: candidature.id,
    event: text.outcome,
    basis: {
      fr: noticeWords.basis.fr(number, decisionName(text.outcome, label, 'fr')),
      en: noticeWords.basis.en(number, decisionName(text.outcome, label, 'en')),
    },
    details: { ...(until !== null && { until }), ...(label && text.outcome === 'labelled' && { label }) },
  });
  if (!step.ok) return false;
  // The next deposit answers each (LBL-10).
  if (text.outcome === 'sent_back')
    await storeRecommendations(tx, at, viewer, candidature.id, text.recommendations);
  await storeAct(tx, viewer, draft, drafted);
  await drafted.freezeBaseline?.(tx);
  const mail = letter ? letterMail(place, letter) : takenMail(place, candidature.call.content, text, drafted);
  await tellTeam(tx, ctx.now(), candidature, mail);
  return true;
}

/** Marks the decision as taken, and keeps its act with both files, and its letter. */
export async function storeAct(tx: Tx, viewer: Viewer, draft: Decision, drafted: DraftedAct): Promise<void> {
  const { number, at, until, capacity, appealUntil } = drafted;
  const db = tx.withTables<DecisionTables>();
  await db.updateTable('label.decision').set({ state: 'taken' }).where('id', '=', draft.id).execute();
  await db
    .insertInto('label.decision_act')
    .values({
      ...{
        decision_id: draft.id,
        number,
        version: presentText(draft).version,
        until,
        appeal_until: appealUntil,
      },
      ...{ capacity_fr: capacity.fr, capacity_en: capacity.en, ...signature(viewer, at) },
    })
    .execute();
  const addedBy = `person/${present(viewer.personId, 'a decision has an author')}`;
  const files = [
    ...drafted.files.map((one) => ({ ...one, slot: actSlot(one.lang) })),
    ...(drafted.letter ? [{ ...drafted.letter, slot: letterSlot }] : []),
  ];
  for (const { slot, filename, sha256, bytes } of files)
    await addPiece(tx, {
      ...{ id: newId(at), subject: actSubject(draft.id), slot, mediaType: mediaTypes.pdf },
      ...{ filename, sha256, bytes, at, addedBy },
    });
}
