import { sql } from 'kysely';
import { replaceCommitmentReports } from '#evidence/writes.ts';
import type { JournalEvent } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { setOwnSite } from '#people/writes.ts';
import { type Member, siteAddress } from '../model/member.rules.ts';
import { isApplicantSite } from './applicants.rules.ts';
import { directorySubject, insertMember, memberSubject } from './writes.ts';

export interface SiteRequest {
  readonly territoryId: string;
  readonly name: string;
  readonly url: string;
  readonly labelSlug?: string | undefined;
}

export async function dropRequest(tx: Tx, territoryId: string): Promise<JournalEvent[]> {
  const { rows } = await sql<{ id: string }>`update network.member set state = 'removed'
    where state = 'asked' and territory_id = ${territoryId} returning id`.execute(tx);
  return rows.map(({ id }) => ({ event: 'territory.removed', subject: memberSubject(id) }));
}

/** Asks the office to confirm a territory's address. Nothing is read there until it does. A second request replaces the first. */
export async function requestOwnSite(tx: Tx, request: SiteRequest, at: Date): Promise<JournalEvent[]> {
  const { territoryId, name, labelSlug = null } = request;
  const [id, url] = [newId(at), siteAddress(request.url)];
  const dropped = await dropRequest(tx, territoryId);
  await insertMember(tx, { id, kind: 'instance', state: 'asked', name, url, territoryId, labelSlug }, at);
  return [...dropped, { event: 'territory.asked', subject: memberSubject(id) }];
}

/** Deletes the copies of what it published. An applicant's pages here stay closed, and no longer lead to it. */
export async function deleteCopies(tx: Tx, member: Member, at: Date): Promise<JournalEvent[]> {
  const { id } = member;
  await sql`update network.member set state = 'removed', content = null where id = ${id}`.execute(tx);
  await sql`delete from network.company where member_id = ${id}`.execute(tx);
  await sql`delete from network.logo where member_id = ${id}`.execute(tx);
  return [
    ...(isApplicantSite(member) ? [await setOwnSite(tx, member.territoryId, null)] : []),
    ...(await replaceCommitmentReports(tx, id, new Map(), civilDay(at))),
    { event: 'territory.removed', subject: directorySubject(id) },
  ];
}

/** The member no longer stands for a territory of this site, and has no label. */
export async function unlinkApplicant(tx: Tx, member: Member, at: Date): Promise<JournalEvent[]> {
  await sql`update network.member set territory_id = null, label_slug = null, needs_label = null
    where id = ${member.id}`.execute(tx);
  return [
    ...(isApplicantSite(member) ? [await setOwnSite(tx, member.territoryId, null)] : []),
    ...(await replaceCommitmentReports(tx, member.id, new Map(), civilDay(at))),
    { event: 'applicant.unlinked', subject: memberSubject(member.id) },
  ];
}

/** Makes this site the territory's, with the label of the member that it replaces. */
export async function linkApplicant(
  tx: Tx,
  { id, url }: Pick<Member, 'id' | 'url'>,
  territoryId: string,
  former: Member | undefined,
): Promise<JournalEvent[]> {
  await sql`update network.member set territory_id = ${territoryId}, label_slug = coalesce(label_slug, ${former?.labelSlug ?? null})
    where id = ${id}`.execute(tx);
  return [
    ...(await dropRequest(tx, territoryId)),
    await setOwnSite(tx, territoryId, url),
    { event: 'applicant.linked', subject: memberSubject(id), data: { territory: territoryId } },
  ];
}
