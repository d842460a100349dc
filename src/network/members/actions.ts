import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Scope } from '#kit/context/scope.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { isMember, listNetwork } from '#label/public.ts';
import { findScope, findScopeBySlug, mainOrganisation } from '#people/public.ts';
import { countActors, everyActor } from '#register/public.ts';
import type { Refusal } from '../model/messages.ts';
import { office } from '../model/permissions.ts';
import { readAddress } from '../reading/address.rules.ts';
import { readTerritory, type Target } from '../reading/reading.queries.ts';
import { type Reach, ReadError } from '../reading/site-client.queries.ts';
import { activeMembers, everyMember } from './queries.ts';
import { directorySubject, insertMember, memberConstraints, memberSubject, storeReading } from './writes.ts';

type Done<Value> = Promise<Result<Value, Refusal | Repeated>>;

const unread = { publicKey: null, remoteId: null, version: null } as const;

function hostedTarget({ id, slug }: Scope): Target {
  return { ...unread, kind: 'hosted', url: `/territoires/${slug}`, territoryId: id };
}

/** An address of this site is read without a connection. Null when it names no territory. */
async function targetAt(ctx: Ctx, url: string, { publicUrl }: Reach): Promise<Target | null> {
  const { origin, pathname } = new URL(url);
  if (origin !== new URL(publicUrl).origin) return { ...unread, kind: 'instance', url, territoryId: null };
  const slug = pathname.split('/')[2];
  const territory = await (slug
    ? findScopeBySlug(ctx, 'territory', slug)
    : mainOrganisation(ctx, 'territory'));
  return territory && hostedTarget(territory);
}

async function addTarget(
  ctx: Ctx,
  reach: Reach,
  target: Target,
  { labelSlug, once }: Omit<NewSite, 'url'>,
): Done<string> {
  const reading = await readTerritory(ctx, target, reach);
  if (reading instanceof ReadError) return refuse(reading.failure);
  if (reading === 'unchanged') return refuse('HTTP_ERROR');
  const at = ctx.now();
  const id = newId(at);
  const { name, id: remoteId } = reading.outline.territory;
  // Only to choose the clearer refusal: the same territory at another address also has the same name.
  if (
    remoteId !== null &&
    (await activeMembers(ctx)).some((one) => one.remoteId === remoteId && one.url !== target.url)
  )
    return refuse('ALREADY_MEMBER');
  return runAction<string, Refusal>(ctx, {
    allowed: office,
    once: once ?? id,
    isLong: true,
    work: async (tx) => {
      await insertMember(tx, { ...target, id, state: 'active', name, labelSlug }, at);
      await storeReading(tx, id, reading, at);
      await sql`update network.member set state = 'removed' where state = 'asked' and url = ${target.url}`.execute(
        tx,
      );
      return ok(id);
    },
    events: {
      event: 'territory.joined',
      subject: directorySubject(id),
      data: { url: target.url, key: reading.publicKey, label: labelSlug },
    },
    constraints: memberConstraints,
  });
}

interface NewSite {
  readonly url: string;
  readonly labelSlug: string | null;
  readonly once: string | null;
}

/** Reads the site, then adds it and pins its key. A site that cannot be read is not added. Answers the member's id. */
export async function addMember(ctx: Ctx, reach: Reach, site: NewSite): Done<string> {
  const address = readAddress(site.url);
  if (!address.ok) return address;
  const target = await targetAt(ctx, address.value, reach);
  return target ? addTarget(ctx, reach, target, site) : refuse('NOT_TOTEM');
}

/** A labelled territory that keeps its directory on this site needs no address. One that the office removed stays out. */
export async function addHostedTerritories(ctx: Ctx, reach: Reach): Promise<void> {
  const members = (await everyMember(ctx)).filter((one) => one.state === 'active' || one.kind === 'hosted');
  for (const { slug, standing, organisationId } of await listNetwork(ctx, civilDay(ctx.now()))) {
    if (!isMember(standing) || organisationId === null) continue;
    if (members.some((one) => one.labelSlug === slug || one.territoryId === organisationId)) continue;
    const territory = await findScope(ctx, 'territory', organisationId);
    if (territory && (await countActors({ ...ctx, territory }, everyActor)).total > 0)
      await addTarget(ctx, reach, hostedTarget(territory), { labelSlug: slug, once: null });
  }
}

/** Takes these territories out of every view and deletes the copies of their directories. It also declines a request. */
export function removeMembers(ctx: Ctx, ids: readonly string[]): Done<readonly string[]> {
  return runAction<readonly string[], Refusal>(ctx, {
    allowed: office,
    once: null,
    isLong: true,
    work: async (tx) => {
      const { rows } = await sql<{ id: string }>`update network.member set state = 'removed', content = null
        where id = any(${ids}::uuid[]) and state <> 'removed' returning id`.execute(tx);
      await sql`delete from network.company where member_id = any(${ids}::uuid[])`.execute(tx);
      await sql`delete from network.logo where member_id = any(${ids}::uuid[])`.execute(tx);
      return ok(rows.map((row) => row.id));
    },
    events: (removed) => removed.map((id) => ({ event: 'territory.removed', subject: directorySubject(id) })),
  });
}

export function linkLabel(ctx: Ctx, id: string, labelSlug: string | null): Done<null> {
  return runAction<null, Refusal>(ctx, {
    allowed: office,
    once: null,
    work: async (tx) => {
      await sql`update network.member set label_slug = ${labelSlug} where id = ${id}`.execute(tx);
      return ok(null);
    },
    events: { event: 'territory.linked', subject: memberSubject(id), data: { label: labelSlug } },
    constraints: memberConstraints,
  });
}

/** Pins the key that the person was shown. A site that was set up again also gives its territory a new id. */
export function acceptKey(ctx: Ctx, id: string, key: string, once: string): Done<null> {
  return runAction<null, Refusal>(ctx, {
    allowed: office,
    once,
    work: async (tx) => {
      const { rows } = await sql`update network.member
        set public_key = offered_key, offered_key = null, remote_id = null, version = null
        where id = ${id} and offered_key = ${key} returning id`.execute(tx);
      return rows.length > 0 ? ok(null) : refuse('KEY_NOT_OFFERED');
    },
    events: { event: 'key.accepted', subject: memberSubject(id), data: { key } },
  });
}
