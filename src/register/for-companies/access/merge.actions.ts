// What a merge, its undo and its later review do to people's access.

import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { endRolesIn, grantCompanyRoles } from '#people/writes.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import type { AccessAnswers, MergeNewcomer } from '#register/actors/duplicates/access.rules.ts';
import type { SettleAccess } from '#register/actors/duplicates/actions.ts';
import { tellManagers } from '#register/community/companies/access.writes.ts';
import { companiesById } from '#register/community/companies/company.queries.ts';
import { readPeople } from '#register/community/companies/people.queries.ts';
import { lockCompany, removeContact } from '#register/community/companies/people.writes.ts';
import { endAddresses, type FormerAddress } from '#register/community/contacts/access.writes.ts';
import { readUnreviewedAccess } from './merge.queries.ts';

async function noteEndedRoles(
  tx: Tx,
  { mergeId, at }: { readonly mergeId: string; readonly at: Date },
  { email, from }: MergeNewcomer,
): Promise<void> {
  await sql`insert into register.merge_access (merge_id, mandate_id, state)
    select ${mergeId}::uuid, m.id, 'ended' from people.mandate as m join people.person as p on p.id = m.person_id
    where p.email = ${email} and m.organisation_id = any(${from.ids}::uuid[])
      and (m.ends_on is null or m.ends_on > ${civilDay(at)}::date)`.execute(tx);
}

export function settleMergeAccess({ ctx, site }: Visit, answers: AccessAnswers): SettleAccess {
  return async (tx, { id: mergeId, survivorId, newcomers }) => {
    if (newcomers.length === 0) return;
    const at = ctx.now();
    const company = found((await companiesById({ db: tx }, [survivorId]))[0]);
    await lockCompany(tx, company);
    const removed = newcomers.filter((one) => (answers.get(one.field) ?? one.proposed) !== 'keep');
    for (const person of removed) {
      const { email, from, to, isRequester } = person;
      await noteEndedRoles(tx, { mergeId, at }, person);
      await endRolesIn(tx, email, from.ids, at);
      if (!isRequester || to.people.some((one) => one.email === email)) continue;
      const { rows } =
        await sql<FormerAddress>`update register.contact set deletion_id = ${mergeId}, deleted_at = ${at}
        where actor_id = any(${from.ids}::uuid[]) and email = ${email} and deleted_at is null
        returning id as "contactId", actor_id as "actorId", email`.execute(tx);
      await endAddresses(tx, rows, { at, data: ctx.data });
    }
    const kept = newcomers.filter((one) => !removed.includes(one));
    const withdrawn = removed.flatMap((one) => one.from.ids);
    await sql`update people.organisation set published_groups = null where id = any(${withdrawn}::uuid[])`.execute(
      tx,
    );
    for (const [{ ids }, own] of Map.groupBy(kept, (one) => one.to)) {
      const guests = own.flatMap(({ name, email, role }) =>
        role ? { company: { ...company, ids }, name, email, role } : [],
      );
      await tellManagers(tx, guests, { name: company.territory.name, site, at });
    }
  };
}

/** `answers` are by mandate. */
export async function reviewMergeAccess(
  ctx: Ctx,
  answers: ReadonlyMap<string, string | undefined>,
  { once, grantedBy }: { readonly once: string; readonly grantedBy: string },
): Promise<Result<unknown, Repeated>> {
  if (answers.size === 0) return ok(null);
  return runAction<JournalEvent[], never>(ctx, {
    allowed: those(registerPermissions, 'actor.edit'),
    once,
    events: (ended) => [...ended, { event: 'company_access.answered', subject: 'register/contacts' }],
    work: async (tx) => {
      const reader = { ...ctx, db: readOnly(tx) };
      const ended: JournalEvent[] = [];
      for (const { mandateId, actorId, profileId, from, name, email, role } of await readUnreviewedAccess(
        reader,
      )) {
        const answer = answers.get(mandateId);
        if (answer !== 'keep' && answer !== 'remove') continue;
        await sql`delete from register.merge_access where mandate_id = ${mandateId} and state = 'suspended'`.execute(
          tx,
        );
        const company = found((await companiesById(reader, [actorId]))[0]);
        await lockCompany(tx, company);
        if (answer === 'keep') {
          const grant = { companyId: profileId, companyName: from, name: name ?? email, email, role };
          await grantCompanyRoles(tx, [grant], { at: ctx.now(), grantedBy });
          continue;
        }
        const person = (await readPeople(reader, [company]))
          .get(company.id)
          ?.find((one) => one.email === email);
        if (person)
          ended.push(...(await removeContact(tx, company, person, null, { at: ctx.now(), data: ctx.data })));
      }
      return ok(ended);
    },
  });
}
