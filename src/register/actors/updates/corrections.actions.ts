import { type Repeated, runAction } from '#journal/action.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { linkIn } from '#kit/base/mail-text.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { cleanCell } from '#kit/fields/cells.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { addMessage } from '#people/writes.ts';
import {
  enterFacts,
  listAgain,
  restoreChoices,
  showValues,
  withdrawActors,
  withdrawValues,
} from '../actors/values.actions.ts';
import { holdValues } from '../actors/values.queries.ts';
import { livingPermissions } from '../core/permissions.ts';
import { isDenial } from '../model/actor-fields.rules.ts';
import { fieldText } from '../model/subdomain.rules.ts';
import type { LivingTables } from '../model/tables.ts';
import { publishingWords } from '../publishing/messages.ts';
import { answerKey, eraseContacts } from './claims.actions.ts';
import { claimMailWords, correctedFieldNames } from './claims.messages.ts';
import {
  type Answerable,
  answerable,
  answerName,
  type CorrectionFound,
  changeAnswered,
  findCorrection,
} from './corrections.queries.ts';
import {
  type AnswerFault,
  type AskedChange,
  answerFaults,
  declarationSource,
  type FieldAnswer,
} from './corrections.rules.ts';
import { outdatedChanges } from './outdated.queries.ts';

export type AnswerRefusal =
  | AnswerFault
  | { readonly field: null; readonly code: 'ALREADY_DONE' | 'ANSWERED_SINCE' | 'STANDS_FOR_OTHERS' };

export interface GivenAnswers {
  readonly id: string;
  /** By the names of the form (`answerName`). */
  readonly answerOf: (field: string) => string;
  readonly reasonOf: (field: string) => string;
  /** By field: what the team keeps in place of an accepted value, in the language of who asked. */
  readonly amended?: ReadonlyMap<string, string>;
  /** The team saw that a field was edited since, and takes the older value all the same. */
  readonly replacesNewer?: boolean;
  readonly shown: 'chosen' | 'by rule';
  /** The public address of a profile. */
  readonly profileHref: (slug: string) => string;
  readonly once: string;
}

/**
 * Answers what an actor asked, field by field, in one act: what is accepted becomes a value with its declaration as the source, a
 * confirmation, or the end of its listing; every answer leaves by mail; then the address is erased.
 */
export async function answerCorrection(
  ctx: Ctx,
  viewer: Viewer,
  given: GivenAnswers,
): Promise<Result<null, AnswerRefusal>> {
  const { acting } = viewer;
  if (acting === null || !may(viewer, livingPermissions, 'correction.answer')) throw new Stop('NOT_FOUND');
  const asked = found(await findCorrection(ctx, given.id));
  const outdated = given.replacesNewer ? null : await outdatedChanges(ctx.db, [asked]);
  const answers = answerable(asked).map((of) => {
    const field = answerName(of);
    const change = changeAnswered(asked, of);
    if (change && outdated?.has(change) && given.answerOf(field) === 'accepted')
      return { of, field, answer: 'refused', reason: publishingWords.newerReason[asked.lang] };
    return { of, field, answer: given.answerOf(field), reason: cleanCell(given.reasonOf(field)).text };
  });
  const faults = answerFaults(answers);
  if (faults.length > 0) return { ok: false, refusals: faults };
  const sure = answers as readonly SureAnswer[];
  const at = ctx.now();
  const event = {
    event: 'correction.answered',
    subject: `register/actor/${asked.actorId}`,
    data: {
      correction: asked.id,
      answers: Object.fromEntries(sure.map((one) => [one.field, one.answer])),
    },
  };
  return runAction<null, AnswerRefusal>(ctx, {
    allowed: those(livingPermissions, 'correction.answer'),
    once: given.once,
    events: event,
    work: async (tx) => {
      await holdValues(tx);
      await applyAnswers(tx, asked, sure, given, { mandateId: acting.id, at });
      await tell(tx, asked, sure, given, at);
      await eraseContacts(tx, at);
      return ok(null);
    },
    constraints: {
      correction_answered_once: { field: null, code: 'ANSWERED_SINCE' },
      SURVIVOR_WITHDRAWN: { field: null, code: 'STANDS_FOR_OTHERS' },
    },
  });
}

type SureAnswer = FieldAnswer & { readonly of: Answerable };
type By = { readonly mandateId: string; readonly at: Date };

/** Stores the answers, and enters what is accepted. The caller holds the values' lock. */
export async function applyAnswers(
  tx: Tx,
  asked: CorrectionFound,
  answers: readonly SureAnswer[],
  { shown, profileHref }: Pick<GivenAnswers, 'shown' | 'profileHref'>,
  by: By,
): Promise<void> {
  const day = civilDay(asked.at);
  const source = declarationSource(asked.name, profileHref(asked.slug), day);
  const accepted = answers.filter((one) => one.answer === 'accepted');
  const facts = accepted.flatMap(({ of }) => {
    const change = changeAnswered(asked, of);
    if (change === undefined || change.field === 'links') return [];
    const { field, item, after } = change;
    return [{ id: newId(by.at), actorId: asked.actorId, field, item, content: after, source }];
  });
  // What a company wrote from its account also outlasts later imports.
  const isPinned = shown === 'chosen' && asked.proof === 'account';
  if (facts.length > 0) await enterFacts(tx, facts, { ...by, shown: isPinned ? 'pinned' : shown });
  const [whole] = accepted;
  const confirmationId =
    asked.kind === 'confirms' && whole !== undefined ? await confirm(tx, asked, day, by) : null;
  if (asked.kind === 'withdraws' && whole !== undefined) await withdrawActors(tx, [asked.actorId], by.at);
  await tx
    .withTables<LivingTables>()
    .insertInto('register.correction_answer')
    .values(
      answers.map(({ of: { field, item }, answer, reason }) => ({
        id: newId(by.at),
        correction_id: asked.id,
        field,
        item,
        answer,
        reason,
        value_id: facts.find((one) => one.field === field && one.item === item)?.id ?? null,
        confirmation_id: confirmationId,
        at: by.at,
        mandate_id: by.mandateId,
      })),
    )
    .execute();
}

async function confirm(tx: Tx, asked: CorrectionFound, day: string, by: By): Promise<string> {
  const id = newId(by.at);
  await tx
    .withTables<LivingTables>()
    .insertInto('register.actor_confirmation')
    .values({
      id,
      actor_id: asked.actorId,
      confirmed_on: day,
      looked_at: 'Déclaration de l’acteur',
      url: null,
      at: by.at,
      mandate_id: by.mandateId,
    })
    .execute();
  return id;
}

/** The answers by mail, in the language of who asked; nothing where the address is gone already. */
async function tell(
  tx: Tx,
  asked: CorrectionFound,
  answers: readonly SureAnswer[],
  { profileHref, amended }: GivenAnswers,
  at: Date,
): Promise<void> {
  if (asked.email === null) return;
  const w = inLang(claimMailWords, asked.lang);
  const whole = asked.kind === 'confirms' ? w.wholeConfirms : w.wholeWithdraws;
  const lines = answers.map(({ of, answer, reason }) => {
    const change = changeAnswered(asked, of);
    const what = change === undefined ? whole : changeText(change, asked.lang);
    if (answer === 'refused') return w.refused(what, reason);
    const kept = change && amended?.get(change.field);
    return kept === undefined ? w.accepted(what) : w.amended(what, kept);
  });
  const end = asked.proof === 'account' ? w.answerEndForCompany : w.answerEnd;
  const messageId = await addMessage(
    tx,
    {
      recipient: asked.email,
      subject: w.answerSubject(asked.name),
      announces: [answerKey(asked.id)],
      body: [
        w.hello,
        w.answerIntro(asked.name),
        lines.join('\n'),
        end(linkIn(asked.lang, profileHref(asked.slug))),
      ].join('\n\n'),
    },
    at,
  );
  await tx
    .withTables<LivingTables>()
    .insertInto('register.claim_message')
    .values({ message_id: present(messageId, 'a message has an id'), claim_id: asked.claimId })
    .execute();
}

/** What was asked, in a few words: the field, and for what is to be taken off, that it is. */
function changeText({ field, after }: AskedChange, lang: Lang): string {
  const name = correctedFieldNames[field][lang];
  if (typeof after === 'string' || !isDenial(after)) return name;
  const removed = field === 'domains' && after.not !== null ? fieldText(after.not, lang) : after.not;
  return inLang(claimMailWords, lang).takenOff(name, removed);
}

export type UndoCorrectionRefusal = Repeated | 'ALREADY_UNDONE' | 'NOT_ANSWERED';

/**
 * Takes back what was accepted of a correction: its values are withdrawn by rows, its confirmation no longer counts, who had left is
 * listed again under the same address. The answer that left by mail stays what it was: the address to write to is erased.
 */
export async function undoCorrection(
  ctx: Ctx,
  viewer: Viewer,
  given: { readonly id: string; readonly once: string },
): Promise<Result<null, UndoCorrectionRefusal>> {
  const { acting } = viewer;
  if (acting === null || !may(viewer, livingPermissions, 'correction.answer')) throw new Stop('NOT_FOUND');
  const asked = found(await findCorrection(ctx, given.id));
  if (!asked.answers.some((one) => one.answer === 'accepted')) return refuse('NOT_ANSWERED');
  const at = ctx.now();
  return runAction<null, UndoCorrectionRefusal>(ctx, {
    allowed: those(livingPermissions, 'correction.answer'),
    once: given.once,
    events: {
      event: 'correction.undone',
      subject: `register/actor/${asked.actorId}`,
      data: { correction: asked.id },
    },
    work: async (tx) => {
      await holdValues(tx);
      await tx
        .withTables<LivingTables>()
        .insertInto('register.correction_undone')
        .values({ correction_id: asked.id, at, mandate_id: acting.id })
        .execute();
      await takeBack(tx, asked, acting.id, at);
      return ok(null);
    },
    constraints: { correction_undone_once: 'ALREADY_UNDONE' },
  });
}

async function takeBack(tx: Tx, asked: CorrectionFound, mandateId: string, at: Date): Promise<void> {
  const values = asked.answers.flatMap((one) => (one.valueId === null ? [] : [one.valueId]));
  if (values.length > 0) {
    await restoreChoices(tx, values, mandateId, at);
    await withdrawValues(tx, values, mandateId, at);
    await showValues(tx, [asked.actorId]);
  }
  const confirmations = new Set(asked.answers.flatMap((one) => one.confirmationId ?? []));
  for (const id of confirmations)
    await tx
      .withTables<LivingTables>()
      .insertInto('register.actor_confirmation_undone')
      .values({ confirmation_id: id, at, mandate_id: mandateId })
      .onConflict((conflict) => conflict.constraint('actor_confirmation_undone_once').doNothing())
      .execute();
  if (asked.kind === 'withdraws') await listAgain(tx, [asked.actorId]);
}
