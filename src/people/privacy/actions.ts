import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { declaredLinks } from '#kit/context/declared-tables.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { revokeLinksOf } from '../links/writes.ts';
import { isLastAdministrator } from '../mandates/mandates.queries.ts';
import { erasedKeysOf } from './addresses.queries.ts';
import { noteErasedKeys } from './erased-keys.writes.ts';
import { readErasedPerson } from './erased-person.queries.ts';
import { type PersonalData, readPersonalData } from './export.queries.ts';
import { eraseMailAbout } from './mail.actions.ts';
import { privacyPermissions } from './permissions.ts';
import { eraseReferences } from './removal.writes.ts';
import { findSubject, groundsForName, keysOf, type Subject } from './subject.queries.ts';

/** The journal is public: an address gets a new id each time, which leads to no record. */
function journalSubject({ personId }: Subject, at: Date): string {
  return personId === null ? `people/address/${newId(at)}` : `people/person/${personId}`;
}

/** An administrator's copy of somebody's data. The journal keeps that it was taken. */
export async function exportPerson(ctx: Ctx, subject: Subject): Promise<PersonalData> {
  const data = await readPersonalData(ctx, subject, 'administrator');
  await runAction(ctx, {
    allowed: those(privacyPermissions, 'personal_data.manage'),
    once: null,
    events: { event: 'person.exported', subject: journalSubject(subject, ctx.now()) },
    work: async () => ok(null),
  });
  return data;
}

export type EraseRefusal = 'OWN_ACCOUNT' | 'IN_OFFICE' | 'LAST_ADMINISTRATOR';

/**
 * Erases a person (GDPR art. 17) and ends their mandates. What they did stays under their id, so no hashed row changes. Their name
 * stays only where the law requires it (art. 17(3)(b)); erasing them again removes it once that has lapsed.
 */
export async function erasePerson(
  ctx: Ctx,
  viewer: Viewer,
  given: { readonly id: string; readonly once: string; readonly ticked?: readonly string[] },
): Promise<Result<readonly JournalEvent[], EraseRefusal | Repeated>> {
  const at = ctx.now();
  const done = await runAction<readonly JournalEvent[], EraseRefusal>(ctx, {
    allowed: those(privacyPermissions, 'personal_data.manage'),
    once: given.once,
    events: (events) => events,
    work: async (tx) => {
      // In the order that ending a mandate takes: two administrators who erase each other do not both succeed.
      await sql`select from people.mandate where role = 'administrator' order by id for update`.execute(tx);
      await sql`select from people.person where id = ${given.id} for update`.execute(tx);
      const reader = { db: readOnly(tx), now: ctx.now, data: ctx.data };
      const subject = found(await findSubject(reader, given.id, false));
      const refusals = await whyNotErasable(reader, viewer, subject);
      if (refusals.length > 0) return refuse(...refusals);
      await noteErasedKeys(
        tx,
        [...(await erasedKeysOf(reader, await readErasedPerson(reader, subject)))],
        at,
      );
      return ok(await eraseSubject(tx, ctx, subject, at, given.ticked));
    },
  });
  for (const { afterErasure } of ctx.data) await afterErasure?.(ctx, at);
  return done;
}

/** The caller has checked that it may, and journals it. `ticked` are the doubtful signed documents that go too. */
export async function eraseSubject(
  tx: Tx,
  ctx: Ctx,
  subject: Subject,
  at: Date,
  ticked: readonly string[] = [],
): Promise<JournalEvent[]> {
  const reader = { db: readOnly(tx), now: ctx.now, data: ctx.data };
  const nameKeptFor = subject.name === null ? [] : await groundsForName(reader, subject.personId);
  const person = await readErasedPerson(reader, subject);
  const keys = await keysOf(reader, subject, person.addresses);
  for (const { beforeErasure } of ctx.data) await beforeErasure?.(tx, person);
  const links = declaredLinks(ctx.data);
  await revokeLinksOf(tx, { personId: subject.personId }, at, links);
  for (const email of person.addresses) await revokeLinksOf(tx, { email }, at, links);
  await eraseMailAbout(tx, ctx, person, at);
  for (const { signedDocuments } of ctx.data) await signedDocuments?.erase(tx, person, ticked, ctx);
  const replaced = person.likelyAddresses;
  await sql`delete from people.address_change where email = any(${replaced}::text[])`.execute(tx);
  await sql`delete from people.former_address where email is null and former_email = any(${replaced}::text[])`.execute(
    tx,
  );
  await eraseReferences(tx, ctx.data, keys, at);
  for (const { erase } of ctx.data) await erase?.(tx, person, ctx);
  await sql`
    update people.person set email = null, mail_lang = null, sign_in_lang = null, erased_at = ${at},
      name = ${nameKeptFor.length > 0 ? subject.name : null}
    where id = ${subject.personId}`.execute(tx);
  const erased = { event: 'person.erased', subject: journalSubject(subject, at), data: { nameKeptFor } };
  return [...(await endEveryMandate(tx, subject.personId, civilDay(at))), erased];
}

export async function whyNotErasable(
  ctx: Pick<Ctx, 'db' | 'now' | 'data'>,
  viewer: Viewer,
  { personId }: Subject,
): Promise<EraseRefusal[]> {
  if (personId === null) return [];
  if (personId === viewer.personId) return ['OWN_ACCOUNT'];
  for (const { isInOffice } of ctx.data) if (await isInOffice?.(ctx, personId)) return ['IN_OFFICE'];
  const { rows } = await sql<{ id: string }>`
    select id from people.mandate where person_id = ${personId} and role = 'administrator' and ends_on is null`.execute(
    ctx.db,
  );
  return rows[0] && (await isLastAdministrator(ctx, rows[0].id)) ? ['LAST_ADMINISTRATOR'] : [];
}

/** A mandate still to come ends on its first day, and so never holds. */
async function endEveryMandate(tx: Tx, personId: string | null, today: string): Promise<JournalEvent[]> {
  const { rows } = await sql<{ id: string; ends_on: string }>`
    update people.mandate set ends_on = greatest(starts_on, ${today}::date)
    where person_id = ${personId} and (ends_on is null or ends_on > greatest(starts_on, ${today}::date))
    returning id, ends_on`.execute(tx);
  return rows.map(({ id, ends_on }) => ({
    event: 'mandate.ended',
    subject: `people/mandate/${id}`,
    data: { ends_on },
  }));
}
