// Undoes a merge, and gives each person back to their company.

import { sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import { present, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { among } from '#kit/db/parameters.ts';
import { found } from '#kit/http/stop.ts';
import { type CompanyGrant, grantCompanyRoles, type Revocation, revokeLinksWhere } from '#people/writes.ts';
import { needLinkKind, surveyLinkKind } from '#register/actors/core/link-kinds.rules.ts';
import { type PlacePeople, type UnmergeRefusal, unmergeActors } from '#register/actors/duplicates/actions.ts';
import { linkApplicant, unlinkApplicant } from '../companies/applicants.writes.ts';
import { clearMemberAddress, lockCompany } from '../companies/people.writes.ts';
import { endAddresses } from '../contacts/access.writes.ts';
import { takeFromBin } from '../contacts/history.actions.ts';
import { restoreReplacedMain } from '../contacts/main-contact.writes.ts';
import { readSeparation, type Separation } from './queries.ts';
import { type MergedPerson, type Placement, type Side, sides, sidesOf } from './rules.ts';

interface GivenSeparation {
  /** Of the profile that was merged. */
  readonly slug: string;
  /** By person. Without an answer, they belong where they were before the merge. */
  readonly placements?: ReadonlyMap<string, Placement | null>;
  readonly once: string;
}

interface Placing extends Separation, Revocation {
  readonly tx: Tx;
  readonly grantedBy: string;
}

export function separateCompanies(
  ctx: Ctx,
  viewer: Viewer,
  given: GivenSeparation,
): Promise<Result<null, UnmergeRefusal>> {
  const grantedBy = found(viewer.acting).id;
  return unmergeActors(ctx, viewer, given, placePeople(ctx, grantedBy, given.placements));
}

export function placePeople(
  ctx: Ctx,
  grantedBy: string,
  placements?: GivenSeparation['placements'],
): PlacePeople {
  const at = ctx.now();
  return async (tx, { absorbedId, shownId }, undo) => {
    await lockCompany(tx, { id: shownId, ids: [] });
    const separation = present(await readSeparation(tx, absorbedId, at), 'the merge stands');
    await undo();
    await restoreReplacedMain(tx, shownId, absorbedId);
    const placing = {
      data: ctx.data,
      ...separation,
      tx,
      at,
      grantedBy,
    };
    for (const person of separation.people) {
      const own = sidesOf((person.isAsked && placements?.get(person.id)) || person.before);
      await placeContacts(placing, person, own);
      await placeAccess(placing, person, own);
    }
    await restoreMergeAccess(tx, absorbedId, placing);
    await placeSurveyInvitations(placing);
    await placeApplicants(placing);
  };
}

/** Once this profile's merge is undone: those whom it removed get their own company back, if they are still its contacts. */
async function restoreMergeAccess(
  tx: Tx,
  absorbedId: string,
  granting: { readonly at: Date; readonly grantedBy: string },
): Promise<void> {
  const merges = sql`select id from register.merge where absorbed_id = ${absorbedId}`;
  const binned = await sql<{
    id: string;
  }>`select id from register.contact as c where deletion_id in (${merges})
    and not exists (select from register.contact where actor_id = c.actor_id and email = c.email and deleted_at is null)`.execute(
    tx,
  );
  await takeFromBin(
    tx,
    binned.rows.map((row) => row.id),
  );
  const { rows } = await sql<CompanyGrant>`
    with undone as (delete from register.merge_access where merge_id in (${merges}) returning mandate_id, state)
    select a.id as "companyId", a.name as "companyName", p.name, p.email, m.role
    from undone join people.mandate as m on m.id = undone.mandate_id
    join people.person as p on p.id = m.person_id join register.actor as a on a.id = m.organisation_id
    where undone.state in ('ended', 'suspended') and a.survivor_id is null
      and exists (select from register.contact where actor_id = a.id and email = p.email and deleted_at is null)`.execute(
    tx,
  );
  if (rows.length > 0) await grantCompanyRoles(tx, rows, granting);
}

async function placeContacts(
  { tx, at, companies }: Placing,
  { contacts }: MergedPerson,
  own: readonly Side[],
): Promise<void> {
  const [first] = contacts;
  if (!first || own.length === 0) return;
  const misplaced = contacts.filter((one) => !own.includes(one.side));
  for (const side of own.filter((one) => !contacts.some((contact) => contact.side === one))) {
    const actorId = companies[side].id;
    const isAlone = sql`not exists (select from register.contact where actor_id = ${actorId} and deleted_at is null)`;
    const moved = misplaced.shift();
    if (moved) {
      await revokeLinksWhere(tx, needLinkKind, sql`contact_id = ${moved.id}`, at);
      await sql`update register.contact set actor_id = ${actorId}, main = ${isAlone}, billing = false where id = ${moved.id}`.execute(
        tx,
      );
      await sql`update register.note set actor_id = ${actorId} where contact_id = ${moved.id}`.execute(tx);
    } else
      await sql`insert into register.contact (id, actor_id, name, first_name, job_title, email, phone, main, edited)
        select ${newId(at)}::uuid, ${actorId}::uuid, name, first_name, job_title, email, phone, ${isAlone}, true
        from register.contact where id = ${first.id}`.execute(tx);
  }
  for (const { id } of misplaced)
    await sql`update register.contact set deletion_id = ${newId(at)}, deleted_at = ${at} where id = ${id}`.execute(
      tx,
    );
}

/** Even somebody who is not asked about may have been sent the other company's links. */
async function placeAccess(
  placing: Placing,
  { name, email, roles, isAsked }: MergedPerson,
  own: readonly Side[],
): Promise<void> {
  const { tx, companies } = placing;
  if (email === null) return;
  const others = sides.filter((side) => !own.includes(side)).map((side) => companies[side].id);
  await endAddresses(
    tx,
    others.map((actorId) => ({ actorId, email, isRemoved: true })),
    placing,
  );
  if (!isAsked || own.length === 0) return;
  for (const id of others) await clearMemberAddress(tx, { id, ids: [id] }, email);
  const role = roles[0]?.role;
  if (!role) return;
  const grants = own
    .filter((side) => !roles.some((one) => one.side === side))
    .map((side) => ({
      companyId: companies[side].id,
      companyName: companies[side].name,
      name: name ?? email,
      email,
      role,
    }));
  await grantCompanyRoles(tx, grants, placing);
}

/** An invitation that went to the other company's contact follows that contact, unless it was answered. Its links end. */
async function placeSurveyInvitations({ tx, at, profileIds }: Placing): Promise<void> {
  const isAnswered = sql`exists (select from register.survey_answer where invitation_id = i.id)`;
  const { rows } = await sql<{ id: string }>`update register.survey_invitation as i set mailed = false,
      actor_id = case when ${isAnswered} then i.actor_id else c.actor_id end, contact_id = case when not ${isAnswered} then c.id end
    from register.contact as c where c.id = i.contact_id and i.actor_id = any(${profileIds}::uuid[])
      and register.survivor(i.actor_id) <> register.survivor(c.actor_id) returning i.id`.execute(tx);
  await revokeLinksWhere(
    tx,
    surveyLinkKind,
    among(
      'invitation_id',
      rows.map((row) => row.id),
    ),
    at,
  );
}

/** An applicant account linked since the merge follows its team, if they are contacts of the separated company only. */
async function placeApplicants({ tx, at, companies, profileIds, mergedAt }: Placing): Promise<void> {
  const actorId = companies.absorbed.id;
  const { rows } = await sql<{ organisationId: string }>`select l.organisation_id as "organisationId"
    from register.applicant_link as l join people.mandate as m using (organisation_id) join people.person as p on p.id = m.person_id
    join register.contact as c on c.email = p.email and c.actor_id = any(${profileIds}::uuid[]) and c.deleted_at is null
    where l.actor_id = any(${profileIds}::uuid[]) and register.survivor(l.actor_id) <> ${actorId} and l.state = 'confirmed'
      and l.at >= ${mergedAt} and (m.ends_on is null or m.ends_on > ${civilDay(at)}::date)
    group by 1 having bool_and(register.survivor(c.actor_id) = ${actorId})`.execute(tx);
  for (const { organisationId } of rows) {
    await unlinkApplicant(tx, organisationId, { ids: profileIds });
    await linkApplicant(tx, { organisationId, actorId }, 'confirmed', at);
  }
}
