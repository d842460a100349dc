import { sql } from 'kysely';
import type { JournalEvent } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import type { Tx } from '#kit/db/database.ts';
import { siteAddress } from '../model/member.rules.ts';
import { insertMember, memberSubject } from './writes.ts';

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
