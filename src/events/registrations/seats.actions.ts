// The steps that actions on an event share. They run in the caller's transaction, under the event's lock.

import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { rowsAsJson } from '#kit/db/parameters.ts';
import type { SiteFrame } from '#kit/http/visit.ts';
import { deadAmong, retractedAmong } from '#people/public.ts';
import { addMessages, newLink, recordAddresses, retractMessages, storeLinks } from '#people/writes.ts';
import { givesSeats, isOver, type TerritoryEvent } from '../core/rules.ts';
import { calendarAttachment, ownCalendarEntry } from './calendar.rules.ts';
import { registrationLinkKind } from './link-kind.rules.ts';
import { eventMail, mailedEntries, urlOf } from './mail.rules.ts';
import {
  calendarCancelSentence,
  calendarSentence,
  linkSentence,
  mailWords,
  newsSentence,
  removalNotice,
  ticketSentence,
  viewOnlySentence,
} from './messages.ts';
import { readRegistrations } from './queries.ts';
import {
  hasTicket,
  placed,
  promotions,
  type Registration,
  type RegistrationValues,
  withRevisions,
} from './rules.ts';
import { aboutRegistration } from './waiting-mail.queries.ts';

export interface Sender {
  readonly ctx: Ctx;
  readonly site: Pick<SiteFrame, 'publicUrl' | 'mail'> & { readonly identity: { readonly name: string } };
  /** Nobody is mailed. */
  readonly isSilent?: boolean;
}

export interface Locked extends Sender {
  readonly tx: Tx;
  readonly event: TerritoryEvent;
  /** The registration that this action has just added. */
  readonly newId?: string;
  /** Added to the mail to this address, whose owner ticked the box for the news. */
  readonly newsLink?: { readonly email: string; readonly path: string } | undefined;
}

/** Adds rows, or sets the state and attendance of stored ones. With `changeId`, it can be undone. */
export async function store(
  { ctx, tx, event, newId, isOwnRequest }: Locked & { readonly isOwnRequest?: true },
  rows: readonly RegistrationValues[],
  changeId: string | null = null,
): Promise<void> {
  if (rows.length === 0) return;
  const held = await readRegistrations({ db: tx }, event.id);
  const given = rowsAsJson(withRevisions(held, placed(held, rows), newId));
  const stored = await sql<{ id: string; isNew: boolean }>`insert into events.registration as r
      (id, event_id, rank, state, seat, attended, name, email, organisation, lang, created_at, change_id, imported, revision)
    select id, ${event.id}::uuid, rank, state, seat, attended, name, email, organisation, lang, ${ctx.now()}::timestamptz, ${changeId}::uuid, imported, revision
    from jsonb_to_recordset(${given}::jsonb) as given
      (id uuid, rank int, state text, seat int, attended boolean, name text, email text, organisation text, lang text, imported jsonb, revision int)
    on conflict (id) do update set state = excluded.state, seat = excluded.seat, attended = excluded.attended,
      change_id = excluded.change_id, imported = excluded.imported, revision = excluded.revision, repeats = null,
      earlier = jsonb_build_object('state', r.state, 'attended', r.attended, 'imported', r.imported)
    returning id, earlier is null as "isNew"`.execute(tx);
  const added = stored.rows.flatMap(({ id, isNew }) => (isNew ? { id, before: null } : []));
  if (!isOwnRequest) await recordAddresses(tx, added, { at: ctx.now(), data: ctx.data });
}

/** A new personal link for each registration: the paths, in the same order. */
export async function addLinks(tx: Tx, ids: readonly string[], at: Date): Promise<string[]> {
  const rows = ids.map((id) => ({ link: newLink(registrationLinkKind, at), registration_id: id }));
  await storeLinks(tx, rows);
  return rows.map(({ link }) => `/agenda/inscription/${link.secret}`);
}

/** Mails these people about an event that is public and not over. */
export async function tell(
  locked: Locked,
  rows: readonly Registration[],
  kind: keyof typeof mailWords,
  note = '',
): Promise<void> {
  const { ctx, site, tx, event, isSilent } = locked;
  const dead = await deadAmong({ db: tx, territory: ctx.territory }, kind === 'reminder' ? rows : []);
  const reached = isSilent ? [] : rows.filter((row) => row.email !== null && !dead.has(row.email));
  if (reached.length === 0 || site.mail === 'none' || event.state === 'draft' || isOver(event, ctx.now()))
    return;
  const links = await addLinks(
    tx,
    reached.map((row) => row.id),
    ctx.now(),
  );
  const entries = mailedEntries(locked, event);
  const messages = reached.map((row, index) => {
    const { lang } = row;
    const sentence = kind === 'eventCancelled' ? viewOnlySentence : linkSentence;
    const lines = [sentence[lang], urlOf(locked, links[index] ?? '', lang)];
    if (hasTicket(event, row)) lines.push(ticketSentence[lang]);
    const entry = ownCalendarEntry(entries[lang], event, row, ctx.now());
    lines.push('', (entry.status === 'CANCELLED' ? calendarCancelSentence : calendarSentence)[lang]);
    if (locked.newsLink?.email === row.email)
      lines.push('', newsSentence[lang], urlOf(locked, locked.newsLink.path, lang));
    const details = { note, closing: lines.join('\n'), hasSeat: row.state === 'registered' };
    return {
      ...eventMail(locked, { email: row.email ?? '', lang }, mailWords[kind][lang], details),
      about: aboutRegistration(kind, event, row),
      announces: [registrationKey(row)],
      attachment: calendarAttachment(entry),
      keepsText: true,
      at: ctx.now(),
    };
  });
  await addMessages(tx, messages);
}

/** Gives the free seats to the waiting list and tells those people, apart from one whom the caller tells itself. */
export async function fillSeats(locked: Locked, exceptId?: string): Promise<void> {
  const { ctx, tx, event } = locked;
  if (!givesSeats(event, ctx.now())) return;
  const promoted = promotions(await readRegistrations({ db: tx }, event.id), event.capacity);
  await store(locked, promoted);
  const told = new Set(promoted.map((row) => row.id).filter((id) => id !== exceptId));
  if (told.size === 0) return;
  const seated = (await readRegistrations({ db: tx }, event.id)).filter((row) => told.has(row.id));
  await tell(locked, seated, 'promoted');
}

function registrationKey({ id }: Pick<Registration, 'id'>): string {
  return `events/registration/${id}`;
}

/** Tells those who were mailed of their place that it is gone. */
export async function retractPlaces(
  { ctx, tx, event }: Locked,
  rows: readonly RegistrationValues[],
): Promise<void> {
  if (event.state !== 'published' || isOver(event, ctx.now())) return;
  await retractMessages(tx, rows.map(registrationKey), removalNotice, ctx.now());
}

/** After an undo, confirms again the places among these that were retracted. */
export async function confirmRestored(locked: Locked, rows: readonly Registration[]): Promise<void> {
  const retracted = await retractedAmong({ db: locked.tx }, rows.map(registrationKey));
  const restored = (await readRegistrations({ db: locked.tx }, locked.event.id)).filter((row) =>
    retracted.has(registrationKey(row)),
  );
  if (locked.event.state === 'cancelled') return tell(locked, restored, 'eventCancelled');
  for (const state of ['registered', 'waiting'] as const)
    await tell(
      locked,
      restored.filter((row) => row.state === state),
      state,
    );
}
