import { sql } from 'kysely';
import type { JournalEvent } from '#journal/record.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import type { PlaceAbroad } from './actors/places/abroad.rules.ts';
import type { NamedTerritory } from './actors/places/territory-codes.rules.ts';

export { invitePeople, tellManagers } from './community/companies/access.writes.ts';
export {
  linkApplicant,
  openCompanyApplicant,
  proposeApplicant,
  unlinkApplicant,
} from './community/companies/applicants.writes.ts';
export {
  clearMemberAddress,
  contactIdOf,
  lockCompany,
  removeContact,
  updateContact,
} from './community/companies/people.writes.ts';
export { addAccessRequest, answerAccessRequest } from './community/companies/requests.writes.ts';
export { endAddresses } from './community/contacts/access.writes.ts';
export {
  storeImportedSubscribers,
  undoImportedSubscribers,
} from './community/subscribers/imported.writes.ts';
export {
  noteSubscriberActive,
  storeOwnSubscription,
  storeSubscriptionRequest,
} from './community/subscribers/writes.ts';
export { proposeOwnCorrection } from './for-companies/own-page/correction.writes.ts';

/** Replaces a territory's perimeter. The caller records the returned event, which keeps the history. */
export async function storePerimeter(
  tx: Tx,
  ctx: Pick<Ctx, 'now'>,
  territoryId: string,
  places: readonly NamedTerritory[],
): Promise<JournalEvent> {
  const codes = places.map((place) => place.code);
  await sql`insert into register.perimeter (territory_id, codes, set_at)
    values (${territoryId}::uuid, ${codes}::text[], ${ctx.now()}::timestamptz)
    on conflict (territory_id) do update set codes = excluded.codes, set_at = excluded.set_at`.execute(tx);
  return { event: 'perimeter.set', subject: `register/perimeter/${territoryId}`, data: { codes } };
}

/** Null for a territory in France. */
export async function storeTerritoryAbroad(
  tx: Tx,
  territoryId: string,
  place: PlaceAbroad | null,
): Promise<void> {
  await sql`insert into register.map_setting (territory_id, online, city, country)
    values (${territoryId}::uuid, false, ${place?.city ?? null}, ${place?.country ?? null})
    on conflict (territory_id) do update set city = excluded.city, country = excluded.country`.execute(tx);
}

/** For two missions that become one. */
export async function moveIntroductions(tx: Tx, from: string, to: string): Promise<void> {
  await sql`update register.introduction set mission = ${to}, first_mission = coalesce(first_mission, mission)
    where mission = ${from}`.execute(tx);
}

/** Gives a restored mission the requests that were first made for one of `origins`. */
export async function returnIntroductions(tx: Tx, origins: readonly string[], to: string): Promise<void> {
  await sql`update register.introduction set mission = ${to}, first_mission = nullif(first_mission, ${to})
    where first_mission = any(${origins}::text[])`.execute(tx);
}

export { addViews, storeViewCounting } from './for-companies/page-views/writes.ts';
