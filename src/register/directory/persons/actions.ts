import { type Repeated, runAction } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import type { FormRefusal } from '#kit/forms/faults.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import type { MailRefusal } from '#kit/imports/mail-refusals/rows.ts';
import { forgetChoices } from '#kit/imports/memory.ts';
import type { ImportResult, ImportWrite } from '#kit/imports/spec.ts';
import { type HashedAddress, readAddressQuestions, withMailStatus } from '#people/public.ts';
import {
  answerAddressQuestion,
  removeMailRefusals,
  storeImportedRefusals,
  storeMailRefusals,
  undoImportedRefusals,
} from '#people/writes.ts';
import { holdValues } from '#register/actors/actors/values.queries.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { clearInherited } from '#register/community/contacts/successor.actions.ts';
import {
  storeImportedSubscribers,
  undoImportedSubscribers,
} from '#register/community/subscribers/imported.writes.ts';
import { subscribersSubject } from '#register/community/subscribers/rules.ts';
import type { ImportedPerson } from '#register/community/subscribers/statements.rules.ts';
import { lockSubscribers } from '#register/community/subscribers/writes.ts';
import type { StatusChange } from './rules.ts';

const allowed = those(registerPermissions, 'actor.edit');
const recorded = { event: 'mail_refusal.recorded', subject: 'people/mail-refusals' };
const removed = { event: 'mail_refusal.removed', subject: 'people/mail-refusals' };

interface Change extends StatusChange {
  readonly source: 'team' | 'api';
  /** It replaces what was recorded. Otherwise an earlier refusal keeps its date. */
  readonly isCorrection?: boolean;
}

/** Answers how many refusals were added or removed. Repeating it changes nothing, so it takes no idempotency key. */
export function setMailStatus(
  ctx: Ctx,
  addresses: readonly HashedAddress[],
  { status, since, source, isCorrection = false }: Change,
): Promise<Result<number, 'UNSUBSCRIBED' | Repeated>> {
  const territory = found(ctx.territory);
  const event = status === 'allowed' ? removed : recorded;
  return runAction<number, 'UNSUBSCRIBED'>(ctx, {
    allowed,
    once: null,
    events: (count) => (count > 0 ? event : []),
    work: async (tx) => {
      const removes = status === 'allowed' || isCorrection;
      const held = removes ? await withMailStatus({ db: tx, territory }, addresses) : [];
      if (held.some((one) => one.status === 'unsubscribed')) return refuse('UNSUBSCRIBED');
      const count = removes ? await removeMailRefusals(tx, territory.id, addresses) : 0;
      if (status === 'allowed') return ok(count);
      const refusals = addresses.map((one) => ({ ...one, status, since }));
      return ok(
        await storeMailRefusals(tx, refusals, { organisationId: territory.id, source, at: ctx.now() }),
      );
    },
  });
}

export function importRefusals(ctx: Ctx, { once, work }: ImportWrite<never>): ImportResult<unknown> {
  return runAction<unknown, FormRefusal<string>>(ctx, { allowed, once, events: recorded, work });
}

export function importPeople(ctx: Ctx, { once, work }: ImportWrite<never>): ImportResult<unknown> {
  return runAction<unknown, FormRefusal<string>>(ctx, {
    allowed,
    once,
    events: { event: 'subscribers.imported', subject: subscribersSubject },
    work: async (tx) => {
      await lockSubscribers(tx);
      return work(tx);
    },
  });
}

interface ImportedPeople {
  readonly people: readonly ImportedPerson[];
  readonly refusals: readonly MailRefusal[];
}

export async function storePeopleImport(
  tx: Tx,
  ctx: Ctx,
  id: string,
  { people, refusals }: ImportedPeople,
): Promise<void> {
  await storeImportedRefusals(tx, ctx, refusals, id);
  await storeImportedSubscribers(tx, ctx, id, people);
}

export interface UndoneImport {
  readonly people: number;
  readonly refusals: number;
}

/** For an import of people, or of refusals alone. */
export function undoPeopleImport(
  ctx: Ctx,
  importId: string,
  liftsRefusals: boolean,
): Promise<Result<UndoneImport, Repeated>> {
  const undone = { event: 'subscribers.import_undone', subject: subscribersSubject };
  return runAction<UndoneImport, never>(ctx, {
    allowed,
    once: null,
    events: ({ people, refusals }) => [...(people > 0 ? [undone] : []), ...(refusals > 0 ? [removed] : [])],
    work: async (tx) => {
      const people = await undoImportedSubscribers(tx, ctx, importId);
      const refusals = liftsRefusals ? await undoImportedRefusals(tx, found(ctx.territory).id, importId) : 0;
      if (people + refusals > 0) await forgetChoices(tx, importId);
      return ok({ people, refusals });
    },
  });
}

/** `answers` is by question. One that was settled meanwhile is left out, so it takes no idempotency key. Answers how many were settled. */
export function answerAddressQuestions(
  ctx: Ctx,
  answers: ReadonlyMap<string, 'same' | 'other' | 'later' | undefined>,
): Promise<Result<number, Repeated>> {
  return runAction<number, never>(ctx, {
    allowed,
    once: null,
    events: (count) => (count > 0 ? { event: 'contact.saved', subject: 'register/contacts' } : []),
    work: async (tx) => {
      await holdValues(tx);
      const open = await readAddressQuestions({ db: tx, territory: ctx.territory });
      const answered = open.filter((one) => (answers.get(one.id) ?? 'later') !== 'later');
      for (const one of answered)
        await answerAddressQuestion(tx, one, answers.get(one.id) === 'same', {
          at: ctx.now(),
          data: ctx.data,
        });
      for (const one of answered) if (answers.get(one.id) === 'other') await clearInherited(tx, ctx, one);
      return ok(answered.length);
    },
  });
}
