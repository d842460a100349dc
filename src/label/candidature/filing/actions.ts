import { runAction } from '#journal/action.ts';
import type { Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { assert, ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { timeZone } from '#kit/dates/instant.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import type { CallDoor } from '../../call/calls/opening-period.rules.ts';
import { instructionMail, receiptMail } from '../../core/mail.messages.ts';
import { labelPermissions, ownCandidature } from '../../core/permissions.ts';
import type { CandidatureState } from '../../model/candidature-states.rules.ts';
import { transition } from '../../model/candidature-steps.rules.ts';
import type { Missing } from '../../model/completeness.rules.ts';
import {
  type DepositContent,
  depositHash,
  depositOf,
  draftFingerprint,
  hasUnansweredRecommendation,
} from '../../model/deposit-content.rules.ts';
import { documentVersion } from '../../model/document-version.rules.ts';
import type { Look } from '../../model/rich-answer.rules.ts';
import type { LabelTables } from '../../model/tables.ts';
import { nextDeposit } from '../candidatures/deposits.queries.ts';
import { holdCandidature } from '../candidatures/locks.queries.ts';
import { tellPeople, tellTeam } from '../candidatures/notifications.queries.ts';
import { fileNow } from '../candidatures/progress.queries.ts';
import { type Candidature, findCandidature } from '../candidatures/queries.ts';
import { answerWithDeposit } from '../candidatures/request-storage.actions.ts';
import { takeStep } from '../candidatures/steps.actions.ts';
import { missingFrom } from '../dossier/tasks.rules.ts';
import { filingBasis, filingWords } from './messages.ts';
import { type Filing, filingDoor, readFiling, readHeldFiling } from './queries.ts';

/** Keeps a version with its hash and moves the candidature on, inside an act that checked that it may be filed. Answers the hash. */
export async function freezeDeposit(
  tx: Tx,
  at: Date,
  viewer: Viewer,
  candidatureId: string,
  { content, basis, look }: { readonly content: DepositContent; readonly basis: Said; readonly look?: Look },
): Promise<string> {
  const sha256 = await storeDeposit(tx, at, viewer, candidatureId, content, look);
  const details = { deposit: content.number };
  const step = await takeStep(tx, at, viewer, { candidatureId, event: 'deposited', basis, details });
  assert(step.ok, 'a candidature held since it was decided may still be filed');
  return sha256;
}

/** Keeps a version and answers its hash. */
export async function storeDeposit(
  tx: Tx,
  at: Date,
  viewer: Viewer,
  candidatureId: string,
  content: DepositContent,
  look?: Look,
): Promise<string> {
  const { number } = content;
  const sha256 = depositHash(content);
  await tx
    .withTables<LabelTables>()
    .insertInto('label.deposit')
    .values({
      ...{ id: newId(at), candidature_id: candidatureId, number, at, sha256 },
      person_id: present(viewer.personId, 'a team member is a person'),
      mandate_id: present(viewer.acting, 'a team member acts under a mandate').id,
      content: JSON.stringify(content),
      look: look ? JSON.stringify(look) : null,
      document_version: documentVersion,
      time_zone: timeZone(),
      pieces: JSON.stringify(content.pieces.flatMap(({ piece }) => ('given' in piece ? piece.given : []))),
    })
    .execute();
  return sha256;
}

export interface FilingInput {
  readonly slug: string;
  /** `draftFingerprint` of what the person read before filing. */
  readonly seen: string;
  readonly attests: 'yes' | 'no';
  readonly once: string;
  /** Makes the pictures of the version's files. Without it, they have Totem's colours. */
  readonly look?: () => Promise<Look>;
  /** The public address of a path, for the mails. */
  readonly linkTo: (path: string) => string;
}

export type FilingRefusal =
  /** Something is neither filled in nor left blank with a reason: everything missing, at once (LBL-07). */
  | { readonly code: 'BLANK_WITHOUT_REASON'; readonly missing: readonly Missing[] }
  | { readonly code: 'ATTEST_REQUIRED' }
  /** A file that was sent back answers each recommendation (LBL-10). */
  | { readonly code: 'RECOMMENDATION_UNANSWERED' }
  /** The draft changed since the summary was shown: read it again before filing. */
  | { readonly code: 'DRAFT_CHANGED' }
  /** A first deposit after the call closed, or before it opened: what counts is the instant it was received. */
  | { readonly code: 'CALL_NOT_OPEN'; readonly door: CallDoor }
  /** The process of the call knows no deposit from the present state. */
  | { readonly code: 'NOT_FROM_THIS_STATE' }
  | { readonly code: 'ALREADY_DONE' };

export interface Filed {
  readonly candidatureId: string;
  readonly number: number;
  readonly sha256: string;
  readonly from: CandidatureState;
  readonly to: CandidatureState;
}

/**
 * Files the draft (T4, T7, T7b): freezes a numbered version with its hash and moves the candidature on, in one act; the
 * draft lives on beside it. Only the team's lead files. Every reason for refusing is told at once.
 */
export async function fileCandidature(
  ctx: Ctx,
  viewer: Viewer,
  input: FilingInput,
): Promise<Result<Filed, FilingRefusal>> {
  const own = await ownCandidature(ctx, viewer, input.slug);
  if (!may(viewer, labelPermissions, 'candidature.file', own.organisationId)) throw new Stop('FORBIDDEN');
  // Waiting for a colleague's save must not make a deposit late.
  const received = ctx.now();
  const look = await input.look?.();
  const earlier = await readFiling(
    ctx,
    present(await findCandidature(ctx, input.slug), 'an owned candidature exists'),
  );
  return runAction<Filed, FilingRefusal>(ctx, {
    allowed: those(labelPermissions, 'candidature.file'),
    once: input.once,
    events: ({ candidatureId, number, sha256, from, to }) => ({
      event: 'candidature.filed',
      subject: `label/candidature/${candidatureId}`,
      data: { number, sha256, from, to },
    }),
    work: async (tx) => {
      // From here on nobody else changes this draft: what is checked is what is frozen.
      await holdCandidature(tx, own.id);
      const held: Ctx = { ...ctx, db: readOnly(tx) };
      const candidature = present(await findCandidature(held, input.slug), 'an owned candidature exists');
      const decided = await decide(held, candidature, input, received, earlier);
      if (!decided.ok) return decided;
      const content = decided.value.content;
      const filed: Filed = {
        candidatureId: candidature.id,
        number: content.number,
        sha256: depositHash(content),
        from: candidature.state,
        to: decided.value.to,
      };
      await freezeDeposit(tx, ctx.now(), viewer, candidature.id, {
        content,
        look,
        basis: filingBasis(content.number),
      });
      const askers = await answerWithDeposit(tx, ctx.now(), viewer, candidature.id, content.number);
      // A first version is on the office's list; a later one is told to whoever follows the file, or had asked for it.
      const contact = (await fileNow(held, input.slug))?.contactId;
      const mail = instructionMail(
        'filed',
        candidature.title,
        input.linkTo(`/instruction/${candidature.slug}`),
      );
      await tellPeople(tx, ctx.now(), contact ? [contact] : askers, mail);
      const version = input.linkTo(`/candidatures/${candidature.slug}/depots/${content.number}`);
      await tellTeam(tx, ctx.now(), candidature, {
        ...receiptMail(candidature.title, content.number, received, version),
        from: { role: 'programme_office' },
      });
      return ok(filed);
    },
  });
}

interface Decided {
  readonly content: DepositContent;
  readonly to: CandidatureState;
}

async function decide(
  ctx: Ctx,
  candidature: Candidature,
  input: FilingInput,
  received: Date,
  earlier: Filing,
): Promise<Result<Decided, FilingRefusal>> {
  const door = await filingDoor(ctx, candidature, received);
  const step = transition(candidature.state, 'deposited', 'carrier');
  const { draft, toFreeze } = await readHeldFiling(ctx, candidature, earlier);
  const missing = missingFrom(candidature.call.content, draft);
  const refusals: FilingRefusal[] = [];
  if (door.kind !== 'open') refusals.push({ code: 'CALL_NOT_OPEN', door });
  if (!step.ok) refusals.push({ code: 'NOT_FROM_THIS_STATE' });
  if (missing.length > 0) refusals.push({ code: 'BLANK_WITHOUT_REASON', missing });
  if (hasUnansweredRecommendation(toFreeze)) refusals.push({ code: 'RECOMMENDATION_UNANSWERED' });
  if (input.attests !== 'yes') refusals.push({ code: 'ATTEST_REQUIRED' });
  if (input.seen !== draftFingerprint(toFreeze)) refusals.push({ code: 'DRAFT_CHANGED' });
  if (refusals.length > 0 || !step.ok) return refuse(...refusals);
  const number = await nextDeposit(ctx, candidature.id);
  return ok({ content: depositOf(toFreeze, number, ctx.now(), filingWords.attests.fr), to: step.value.to });
}
