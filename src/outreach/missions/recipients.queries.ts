// Who is written to about a mission.
import { sql } from 'kysely';
import { managerOn } from '#funding/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { addressesByOrganisation } from '#people/public.ts';
import { companyAddressees } from '#register/public.ts';
import { type Delegate, delegatesOf, fundingAward, keysOf, type Mission } from '../core/model.rules.ts';
import { listingsOf } from './delegation.queries.ts';

export interface Recipient {
  readonly key: string;
  readonly name: string;
  readonly email: string;
  /** The organisation that has this address: the call's owner, or the contact's territory. */
  readonly keeperId: string;
  /** For a contact of the directory. */
  readonly companyId?: string;
  /** A manager of the fund. `key` and `name` are then the award's. */
  readonly isFunder?: true;
}

interface Applicant extends Recipient {
  readonly seat: string | null;
}

/** The people of the applications that have a seat in the mission, or may still get one. */
async function readApplicants(ctx: Ctx, { slug }: Mission): Promise<Applicant[]> {
  const { rows } = await sql<Omit<Applicant, 'email'> & Record<'applicant' | 'email', string | null>>`
    select a.id as key, a.name, a.seat, a.organisation_id as applicant, a.contact_email as email, c.owner_id as "keeperId"
    from outreach.application as a join outreach.call as c on c.id = a.call_id
    where c.mission = ${slug} and (a.seat is not null or c.state = 'published' and a.state in ('filed', 'chosen', 'waiting'))
    order by a.id`.execute(ctx.db);
  const addresses = await addressesByOrganisation(
    ctx,
    rows.flatMap((row) => row.applicant ?? []),
    ['beneficiary'],
  );
  return rows.flatMap(({ applicant, email: contact, ...row }) =>
    (addresses.get(applicant ?? '') ?? (contact ? [contact] : [])).map((email) => ({ ...row, email })),
  );
}

/** Those who applied for the seat, or else the company's contacts. A territory's own mission does not write to another's contacts. */
export async function readRecipients(ctx: Ctx, mission: Mission): Promise<Recipient[]> {
  const applicants = await readApplicants(ctx, mission);
  const listings = await listingsOf(ctx, mission);
  const recipients: Recipient[] = [];
  for (const delegate of delegatesOf(mission)) {
    const { key, name } = delegate;
    const keys = keysOf(mission, delegate);
    const applied = applicants.filter(({ seat }) => seat !== null && keys.includes(seat));
    const keepers = new Map(applied.map((one) => [one.email, one.keeperId]));
    recipients.push(...[...keepers].map(([email, keeperId]) => ({ key, name, email, keeperId })));
    const listing = listings.get(key);
    if (applied.length > 0 || !listing) continue;
    const { id, territory } = listing;
    if (!mission.isProgrammes && mission.owner?.id !== territory.id) continue;
    const contacts = (await companyAddressees({ db: ctx.db, territory }, [id], 'general')).get(id) ?? [];
    recipients.push(
      ...contacts.map(({ email }) => ({ key, name, email, keeperId: territory.id, companyId: id })),
    );
  }
  return recipients;
}

interface UnlistedMember extends Delegate {
  readonly id: string;
  readonly territoryId: string;
  /** Otherwise only its territory's team sees it, and it is still going. */
  readonly isArchived: boolean;
}

/** The members that the page no longer shows, since their profile was archived or hidden. `key` is the slug that joined. */
export async function unlistedMembers(
  { db }: Pick<Ctx, 'db'>,
  { turns }: Mission,
): Promise<UnlistedMember[]> {
  const slugs = turns.flatMap((one) => (one.turn % 2 === 1 && !one.goes ? one.actor : []));
  if (slugs.length === 0) return [];
  const { rows } = await sql<UnlistedMember>`
    select a.slug as key, case kept.visibility when 'public' then kept.name else a.slug end as name, null as siren, null as actor,
      kept.id, kept.territory_id as "territoryId", kept.state = 'withdrawn' as "isArchived"
    from register.actor as a join register.actor as kept on kept.id = coalesce(a.survivor_id, a.id)
    where a.slug = any(${slugs}::text[]) order by a.slug`.execute(db);
  return rows;
}

export async function archivedMembers(ctx: Pick<Ctx, 'db'>, mission: Mission): Promise<Delegate[]> {
  return (await unlistedMembers(ctx, mission)).filter((one) => one.isArchived);
}

/** The contacts of the members that the mission's own territory has hidden. */
async function hiddenRecipients(ctx: Ctx, mission: Mission): Promise<Recipient[]> {
  const { owner } = mission;
  const members = (await unlistedMembers(ctx, mission)).filter(
    (one) => !one.isArchived && one.territoryId === owner?.id,
  );
  if (!owner || members.length === 0) return [];
  const contacts = await companyAddressees(
    { db: ctx.db, territory: owner },
    members.map((one) => one.id),
    'general',
  );
  return members.flatMap(({ id, key, name }) =>
    (contacts.get(id) ?? []).map(({ email }) => ({ key, name, email, keeperId: owner.id, companyId: id })),
  );
}

/** Those who manage the mission's award, unless the change is their own. */
async function readFunders(ctx: Ctx, mission: Mission, { acting }: Viewer): Promise<Recipient[]> {
  const award = fundingAward(mission);
  const keeperId = award && managerOn(award.call.envelope, civilDay(ctx.now()))?.organisationId;
  if (!award || !keeperId || (acting?.role === 'fund_manager' && acting.organisationId === keeperId))
    return [];
  const emails = (await addressesByOrganisation(ctx, [keeperId], ['fund_manager'])).get(keeperId) ?? [];
  const name = `${award.title}, ${award.beneficiary}`;
  return emails.map((email) => ({ key: award.id, name, email, keeperId, isFunder: true }));
}

/** Whom a change of the whole mission concerns, each address once: its funder, its members, and the applicants who wait for a seat. */
export async function readAudience(ctx: Ctx, mission: Mission, author: Viewer): Promise<Recipient[]> {
  const unlisted = new Set((await unlistedMembers(ctx, mission)).map((one) => one.key));
  const all = [
    ...(await readFunders(ctx, mission, author)),
    ...(await hiddenRecipients(ctx, mission)),
    ...(await readApplicants(ctx, mission)).filter(({ seat }) => seat === null || unlisted.has(seat)),
    ...(await readRecipients(ctx, mission)),
  ];
  return [...new Map(all.map((one) => [one.email, one])).values()];
}
