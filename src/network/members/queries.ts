import { type RawBuilder, sql } from 'kysely';
import { commitmentOnlyEvents } from '#evidence/public.ts';
import { cached, hasOnlyEventsAfter } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import {
  type ApplicantLabel,
  applicantLabels,
  cachedLabelsOn,
  type LabelRow,
  readTerritories,
} from '#label/public.ts';
import type { Champion, Member } from '../model/member.rules.ts';
import { followsTerritory, withApplicantLabels } from './applicants.rules.ts';
import { changedMembers } from './shared.queries.ts';
import { eachTerritoryOnce } from './sources.rules.ts';

type Reader = Pick<Ctx, 'db'>;

async function membersWhere({ db }: Reader, condition: RawBuilder<unknown>): Promise<Member[]> {
  const { rows } = await sql<Member>`
    select id, kind, state, name, url, territory_id as "territoryId", label_slug as "labelSlug", public_key as "publicKey",
      remote_id as "remoteId", content, added_at as "addedAt", read_at as "readAt", tried_at as "triedAt", version, failure,
      offered_key as "offeredKey", needs_label as "needsLabel"
    from network.member where ${condition}`.execute(db);
  return rows;
}

const everyListed = sql`state <> 'removed' order by name_key collate "C", id`;

async function withLabels(
  ctx: Reader,
  stored: Member[],
  readLabels: () => Promise<ApplicantLabel[]>,
): Promise<Member[]> {
  if (stored.length === 0) return [];
  const territories = await readTerritories(ctx);
  const joined = eachTerritoryOnce(stored, territories);
  const members = stored.some(followsTerritory)
    ? withApplicantLabels(joined, await readLabels(), territories)
    : joined;
  const hasReal = members.some((one) => one.state === 'active' && one.kind !== 'example');
  return hasReal ? members.filter((one) => one.kind !== 'example') : members;
}

/** The members, one for each territory, and the requests, by name. The example's fictitious territories leave as soon as there is a real one. */
export async function listMembers(ctx: Reader): Promise<Member[]> {
  return withLabels(ctx, await membersWhere(ctx, everyListed), () => applicantLabels(ctx));
}

const isActive = (member: Member): boolean => member.state === 'active';

export async function activeMembers(ctx: Reader): Promise<Member[]> {
  return (await listMembers(ctx)).filter(isActive);
}

/** After some directories were read, the other members keep their rows. */
const storedMembers = cached<Reader, [], Member[]>({
  dependsOn: ['network', 'label'],
  ignoredEvents: commitmentOnlyEvents,
  load: (ctx) => membersWhere(ctx, everyListed),
  update: async (before, since, ctx) => {
    const onlyRead = await hasOnlyEventsAfter(ctx, since, ['territory.read'], ['network', 'label']);
    const ids = onlyRead ? await changedMembers(ctx, since) : null;
    if (ids === null) return membersWhere(ctx, everyListed);
    const fresh = await membersWhere(ctx, sql`id = any(${ids}::uuid[])`);
    const members = before.map((member) => fresh.find((one) => one.id === member.id) ?? member);
    const isRenamed = members.some((one, rank) => one.name !== before[rank]?.name);
    return isRenamed ? membersWhere(ctx, everyListed) : members;
  },
});

const cachedApplicantLabels = cached({
  dependsOn: ['label', 'evidence'],
  ignoredEvents: commitmentOnlyEvents,
  load: applicantLabels,
});

/** The active members, shared by the cached reads that one page makes. */
export const cachedMembers: typeof activeMembers = cached({
  dependsOn: ['network', 'label', 'evidence', 'people/organisation'],
  ignoredEvents: commitmentOnlyEvents,
  load: async (ctx: Reader) =>
    (await withLabels(ctx, await storedMembers(ctx), () => cachedApplicantLabels(ctx))).filter(isActive),
});

export async function lockMember(ctx: Reader, id: string): Promise<Member | undefined> {
  return (await membersWhere(ctx, sql`id = ${id} for no key update`))[0];
}

export async function memberOfLabel(ctx: Reader, slug: string): Promise<Member | undefined> {
  return (await activeMembers(ctx)).find((one) => one.labelSlug === slug);
}

/** Those that the office removed included. */
export function everyMember(ctx: Reader): Promise<Member[]> {
  return membersWhere(ctx, sql`true`);
}

export async function championsOfMember({ db }: Reader, id: string): Promise<Map<string, Champion>> {
  const { rows } = await sql<{ slug: string; champion: Champion }>`
    select slug, champion from network.company where member_id = ${id} and champion is not null`.execute(db);
  return new Map(rows.map((row) => [row.slug, row.champion]));
}

/** The labels that a territory can be linked to: those that were given, whether or not they have ended. */
export async function givenLabels(ctx: Pick<Ctx, 'db' | 'now'>): Promise<LabelRow[]> {
  const labels = await cachedLabelsOn(ctx, civilDay(ctx.now()));
  return labels.filter(
    (one) => one.renewal === null && (one.standing.kind !== 'without' || one.ended !== null),
  );
}
