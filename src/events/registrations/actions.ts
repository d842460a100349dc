// The journal is public: its entries name neither a person nor an event.

import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { applyChanges, type Changes, type FaultAt, type ValuesOf } from '#kit/fields/record.ts';
import { updateRow } from '#kit/fields/sql.ts';
import type { FormRefusal } from '#kit/forms/faults.ts';
import type { Gate } from '#kit/http/route.ts';
import { everybody, signedIn, those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { forgetChoices } from '#kit/imports/memory.ts';
import type { ImportResult, ImportWrite } from '#kit/imports/spec.ts';
import { contactRetentionYears, undoDays } from '#people/public.ts';
import {
  addMessage,
  countMailboxRequest,
  recordAddresses,
  revokeLinksWhere,
  undoRefusalsOfList,
} from '#people/writes.ts';
import { consentWording, subscribedAmong } from '#register/public.ts';
import { noteSubscriberActive, storeSubscriptionRequest, undoImportedSubscribers } from '#register/writes.ts';
import { eventPermissions } from '../core/permissions.ts';
import { lockEvent } from '../core/queries.ts';
import { givesSeats, publicEventPath, type TerritoryEvent } from '../core/rules.ts';
import { storeAnswers } from '../questions/actions.ts';
import type { Answered } from '../questions/rules.ts';
import { type EnteredRegistration, linkHolderFields, registrationFields } from './fields.rules.ts';
import { registrationLinkKind } from './link-kind.rules.ts';
import { eventMail, urlOf } from './mail.rules.ts';
import { admits, wasMemberLastYear } from './members.queries.ts';
import { mailWords } from './messages.ts';
import { readRegistrations } from './queries.ts';
import { keepRepeated } from './repeats.actions.ts';
import {
  enteredValues,
  type ImportedRegistration,
  isActive,
  type Registration,
  type RegistrationValues,
  registrationsMax,
} from './rules.ts';
import {
  addLinks,
  confirmRestored,
  fillSeats,
  type Locked,
  retractPlaces,
  type Sender,
  store,
  tell,
} from './seats.actions.ts';

type Refusal =
  'ALREADY_REGISTERED' | 'REGISTRATION_CLOSED' | 'LIST_FULL' | 'MEMBERS_ONLY' | 'MEMBERSHIP_ENDED';
type Done<Value, Other = never> = Promise<Result<Value, Refusal | Other | Repeated>>;

interface MailboxBusy {
  readonly code: 'MAILBOX_BUSY';
  readonly retryAt: Date;
}

const team = those(eventPermissions, 'event.manage');

function change<Value, Other = never>(
  { ctx, site }: Sender,
  { eventId, allowed, name, once }: { eventId: string; allowed: Gate; name: string; once: string | null },
  work: (locked: Locked, held: readonly Registration[]) => Promise<Result<Value, Refusal | NoInfer<Other>>>,
): Done<Value, Other> {
  return runAction<Value, Refusal | Other, TerritoryEvent>(ctx, {
    allowed,
    once,
    events: { event: name, subject: 'events/registrations' },
    lock: async (tx) => found(await lockEvent({ db: tx, territory: ctx.territory }, eventId)),
    work: async (tx, event) => work({ ctx, site, tx, event }, await readRegistrations({ db: tx }, eventId)),
    constraints: { registration_address_once: 'ALREADY_REGISTERED' },
  });
}

/** Fills the free seats, then tells this person where they stand. */
async function confirm(locked: Locked, id: string): Promise<void> {
  await fillSeats(locked, id);
  const row = (await readRegistrations({ db: locked.tx }, locked.event.id)).find((one) => one.id === id);
  if (row && row.state !== 'removed') await tell(locked, [row], row.state);
}

async function addLink({ ctx, tx }: Pick<Locked, 'ctx' | 'tx'>, id: string): Promise<string> {
  return present((await addLinks(tx, [id], ctx.now()))[0], 'a link was added');
}

interface RegistrationRequest {
  readonly eventId: string;
  readonly answered: Answered | null;
  /** It comes from an invitation's link, which admits somebody who is no member. */
  readonly isInvited?: boolean;
  /** Its author is signed in with this address, so the page may say why it is refused. */
  readonly ownsAddress?: boolean;
  /** The box for the territory's news was ticked. Leaving it empty withdraws nothing. */
  readonly wantsNews?: boolean;
}

interface Target {
  readonly eventId: string;
  readonly id: string;
  readonly answered?: Answered | null;
}

type Registrant = Pick<RegistrationValues, 'name' | 'organisation' | 'lang'> & { readonly email: string };

/** The subscription is confirmed from the registration's own mail. A subscriber has nothing to confirm. */
async function requestNews(
  { ctx, site, tx }: Locked,
  person: Registrant,
  isAsked = false,
): Promise<Locked['newsLink']> {
  if (!isAsked) return undefined;
  if ((await subscribedAmong({ db: tx, territory: ctx.territory }, [person.email])).size > 0)
    return undefined;
  const wording = consentWording(site.identity.name, person.lang);
  const { path } = await storeSubscriptionRequest(tx, ctx, { ...person, source: 'event', wording });
  return { email: person.email, path };
}

/**
 * A visitor's registration. With a mail server the outcome goes by mail only, so the page tells nobody who is coming or who
 * is a member. Without one, this answers the link's path.
 */
export function register(
  sender: Sender,
  { eventId, answered, isInvited, ownsAddress, wantsNews }: RegistrationRequest,
  person: Registrant,
  once: string,
): Done<string | null, MailboxBusy> {
  const { ctx, site } = sender;
  return change<string | null, MailboxBusy>(
    sender,
    { eventId, allowed: everybody(), name: 'registration.requested', once },
    async (locked, held) => {
      const { tx, event } = locked;
      if (!event.takesRegistrations || !givesSeats(event, ctx.now())) return refuse('REGISTRATION_CLOSED');
      if (held.length >= registrationsMax) return refuse('LIST_FULL');
      // The first request counts too: otherwise the number of tries would tell who is registered.
      const limit = { form: `event/${eventId}`, max: 4 };
      const retryAt = await countMailboxRequest(tx, person.email, ctx.now(), limit);
      if (retryAt) return refuse({ code: 'MAILBOX_BUSY', retryAt } as const);
      const answersByMail = site.mail === 'smtp';
      const same = held.find((row) => isActive(row) && row.email === person.email);
      if (same && answersByMail) {
        const newsLink = await requestNews(locked, person, wantsNews);
        await tell(
          { ...locked, newsLink },
          [same],
          same.state === 'waiting' ? 'alreadyWaiting' : 'alreadyRegistered',
        );
        return ok(null);
      }
      const reader = { db: tx, territory: ctx.territory };
      if (!same && !isInvited && !(await admits(reader, event, person.email, ctx.now()))) {
        const hasLapsed = await wasMemberLastYear(reader, person.email, ctx.now());
        if (hasLapsed && ownsAddress) return refuse('MEMBERSHIP_ENDED');
        if (!answersByMail || ownsAddress) return refuse('MEMBERS_ONLY');
        const closing = urlOf(locked, publicEventPath(event), person.lang);
        await addMessage(
          tx,
          eventMail(locked, person, mailWords[hasLapsed ? 'membershipEnded' : 'notMember'][person.lang], {
            closing,
          }),
          ctx.now(),
        );
        return ok(null);
      }
      const id = newId(ctx.now());
      await store({ ...locked, isOwnRequest: true }, [{ ...person, id, state: 'waiting', attended: false }]);
      await storeAnswers(tx, id, answered);
      await noteSubscriberActive(tx, ctx, person.email);
      await confirm({ ...locked, newId: id, newsLink: await requestNews(locked, person, wantsNews) }, id);
      return ok(answersByMail ? null : await addLink(locked, id));
    },
  );
}

/** A new personal link, for the account that has this registration's address. Answers its path. */
export function openRegistration(
  { ctx }: Sender,
  eventId: string,
  id: string,
): Promise<Result<string, never>> {
  return runAction<string, never>(ctx, {
    allowed: signedIn(),
    once: null,
    events: { event: 'registration.opened', subject: 'events/registrations' },
    work: async (tx) => {
      found(await lockEvent({ db: tx, territory: ctx.territory }, eventId));
      return ok(await addLink({ ctx, tx }, id));
    },
  });
}

/** For the holder of a personal link. */
export function correctRegistration(
  sender: Sender,
  { eventId, id, answered = null }: Target,
  changes: Changes<ValuesOf<typeof linkHolderFields>>,
  once: string,
): Done<null, FaultAt> {
  return change<null, FaultAt>(
    sender,
    { eventId, allowed: everybody(), name: 'registration.saved', once },
    async ({ tx }, held) => {
      const row = held.find((one) => one.id === id);
      if (!row?.name || !isActive(row) || row.attended) return refuse('REGISTRATION_CLOSED');
      const person = applyChanges(linkHolderFields, enteredValues(row), changes);
      if (!person.ok) return person;
      await updateRow(tx, 'events.registration', id, person.value);
      await storeAnswers(tx, id, answered);
      return ok(null);
    },
  );
}

/** For the holder of a personal link. Cancelling twice does nothing more. */
export function cancelRegistration(sender: Sender, eventId: string, id: string): Done<null> {
  return change(
    sender,
    { eventId, allowed: everybody(), name: 'registration.cancelled', once: null },
    async (locked, held) => {
      const row = held.find((one) => one.id === id);
      if (!row || !isActive(row) || row.attended) return refuse('REGISTRATION_CLOSED');
      await store(locked, [{ ...row, state: 'cancelled' }]);
      await confirm(locked, id);
      return ok(null);
    },
  );
}

/** The team adds one, or corrects the one with this id. The person is told of a new state or address, unless they have come already. */
export function saveRegistration(
  sender: Sender,
  { eventId, id, lang, answered = null }: Target & { readonly lang: Lang },
  changes: Changes<EnteredRegistration>,
  once: string,
): Done<null, FaultAt> {
  return change<null, FaultAt>(
    sender,
    { eventId, allowed: team, name: 'registration.saved', once },
    async (locked, held) => {
      const before = held.find((one) => one.id === id);
      const changed = applyChanges(registrationFields, before ? enteredValues(before) : null, changes);
      if (!changed.ok) return changed;
      const { name, email, organisation, state } = changed.value;
      const attended = state === 'registered' && changed.value.attended;
      const row = { ...changed.value, id, attended, lang };
      // The links went to a wrong address.
      if (before?.email && before.email !== email)
        await revokeLinksWhere(
          locked.tx,
          registrationLinkKind,
          sql`registration_id = ${id}`,
          locked.ctx.now(),
        );
      await updateRow(locked.tx, 'events.registration', id, { name, email, organisation, lang });
      await store(locked, [row]);
      if (before)
        await recordAddresses(locked.tx, [{ id, before }], { at: locked.ctx.now(), data: locked.ctx.data });
      await storeAnswers(locked.tx, id, answered);
      // As after an import, no seat is given to somebody who would not be told.
      if (sender.isSilent) return ok(null);
      const isNews = !row.attended && (before?.state !== row.state || before.email !== email);
      await (isNews ? confirm(locked, id) : fillSeats(locked));
      return ok(null);
    },
  );
}

/** A bulk action or a check-in: only those who are removed get mail. Answers the id that undoes it. */
export function changeRegistrations(
  sender: Sender,
  eventId: string,
  plan: (held: readonly Registration[]) => readonly RegistrationValues[],
  once: string | null,
): Done<string> {
  return change(
    sender,
    { eventId, allowed: team, name: 'registrations.changed', once },
    async (locked, held) => {
      const changeId = newId(sender.ctx.now());
      const rows = plan(held.filter((row) => row.state !== 'removed'));
      const active = new Set(held.filter(isActive).map((row) => row.id));
      await store(locked, rows, changeId);
      await retractPlaces(
        locked,
        rows.filter((row) => row.state === 'removed' && active.has(row.id)),
      );
      await fillSeats(locked);
      return ok(changeId);
    },
  );
}

/** Runs an import's `work`, which plans it again and calls `storeImported`. */
export function importRegistrations(
  ctx: Ctx,
  eventId: string,
  { once, work }: ImportWrite<never>,
): ImportResult<unknown> {
  return runAction<unknown, FormRefusal<string>, unknown>(ctx, {
    allowed: team,
    once,
    events: { event: 'registrations.changed', subject: 'events/registrations' },
    lock: async (tx) => found(await lockEvent({ db: tx, territory: ctx.territory }, eventId)),
    work,
    constraints: { registration_address_once: 'ALREADY_REGISTERED' },
  });
}

/** Those who wait in the file still wait, as its preview said, unless it frees a seat and they can be told. */
export async function storeImported(
  sender: Sender,
  tx: Tx,
  { eventId, changeId }: { readonly eventId: string; readonly changeId: string },
  rows: readonly ImportedRegistration[],
): Promise<void> {
  const event = found(await lockEvent({ db: tx, territory: sender.ctx.territory }, eventId));
  const locked = { ...sender, tx, event };
  const held = await readRegistrations({ db: tx }, eventId);
  const seated = new Set(held.filter((row) => row.state === 'registered').map((row) => row.id));
  await store(locked, rows, changeId);
  if (sender.isSilent) return;
  if (rows.some((row) => row.state === 'cancelled' && seated.has(row.id))) await fillSeats(locked);
}

/** Rows that were changed again since, or that a later file gave too, are left as they are, and nobody loses a seat that they were given. */
export function undoChange(sender: Sender, eventId: string, changeId: string, once: string): Done<null> {
  return change(
    sender,
    { eventId, allowed: team, name: 'registrations.undone', once },
    async (locked, held) => {
      const changed = held.filter((row) => row.changeId === changeId);
      const kept = await keepRepeated(locked, changed, changeId);
      const undone = changed.filter((row) => !kept.has(row.id));
      if (changed.length > 0) await forgetChoices(locked.tx, changeId);
      const { territory } = sender.ctx;
      if (changed.length > 0 && territory) await undoImportedSubscribers(locked.tx, sender.ctx, changeId);
      const added = undone.filter((row) => row.earlier === null).map((row) => row.id);
      await retractPlaces(
        locked,
        undone.filter((row) => row.earlier === null && isActive(row)),
      );
      await sql`delete from events.registration where id = any(${added}::uuid[])`.execute(locked.tx);
      if (changed.length > 0 && territory)
        await undoRefusalsOfList(locked.tx, sender.ctx, territory.id, changeId);
      await store(
        locked,
        undone.flatMap((row) => (row.earlier ? [{ ...row, ...row.earlier }] : [])),
      );
      await confirmRestored(
        locked,
        undone.filter((row) => row.state === 'removed'),
      );
      await fillSeats(locked);
      return ok(null);
    },
  );
}

/** After an event, deletes its links and removed rows; years later, erases who registered or was invited. */
export async function eraseExpiredRegistrations(ctx: Ctx): Promise<void> {
  const endedBefore = (
    years: number,
    days: number,
  ): ReturnType<typeof sql> => sql`event_id in (select id from events.event
    where coalesce(ends_at, starts_at) < ${ctx.now()}::timestamptz - make_interval(years => ${years}, days => ${days}))`;
  await runAction<number, never>(ctx, {
    allowed: team,
    once: null,
    events: (count) =>
      count === 0 ? [] : { event: 'registrations.erased', subject: 'events/registrations', data: { count } },
    work: async (tx) => {
      await sql`delete from events.link using events.registration where id = registration_id and ${endedBefore(0, undoDays)}`.execute(
        tx,
      );
      const deleted =
        await sql`delete from events.registration where state = 'removed' and ${endedBefore(0, undoDays)} returning id`.execute(
          tx,
        );
      const cleared = await sql`update events.registration
        set name = null, email = null, organisation = null, answers = null, answers_version = null
        where coalesce(name, email, organisation) is not null and ${endedBefore(contactRetentionYears, 0)} returning id`.execute(
        tx,
      );
      const invitations =
        await sql`delete from events.invitation where ${endedBefore(contactRetentionYears, 0)} returning id`.execute(
          tx,
        );
      return ok(deleted.rows.length + cleared.rows.length + invitations.rows.length);
    },
  });
}
