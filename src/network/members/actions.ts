import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Scope } from '#kit/context/scope.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readOnly } from '#kit/db/database.ts';
import { entryIds, isMember, listNetwork, readTerritories } from '#label/public.ts';
import { findScope, findScopeBySlug, mainOrganisation, ownSites } from '#people/public.ts';
import type { Member } from '../model/member.rules.ts';
import type { Refusal } from '../model/messages.ts';
import { office } from '../model/permissions.ts';
import { readAddress } from '../reading/address.rules.ts';
import { readTerritory, type Target } from '../reading/reading.queries.ts';
import { type Reach, ReadError } from '../reading/site-client.queries.ts';
import { hasDirectory, holderOf, impliedApplicant, sheetsOf } from './applicants.queries.ts';
import { followsTerritory, isApplicantSite } from './applicants.rules.ts';
import { deleteCopies, linkApplicant, unlinkApplicant } from './applicants.writes.ts';
import { storeProgress } from './progress.actions.ts';
import { activeMembers, everyMember, lockMember, memberOfLabel } from './queries.ts';
import { releaseMember, removeMember } from './removal.actions.ts';
import {
  directorySubject,
  freeNames,
  insertMember,
  memberConstraints,
  memberSubject,
  storeReading,
} from './writes.ts';
import { freezeDueYears } from './years.actions.ts';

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
  { labelSlug, once, applicantId }: Omit<NewSite, 'url'>,
): Done<string> {
  const reading = await readTerritory(ctx, target, reach);
  if (reading instanceof ReadError) return refuse(reading.failure);
  if (reading === 'unchanged') return refuse('HTTP_ERROR');
  await freezeDueYears(ctx);
  const at = ctx.now();
  const id = newId(at);
  const { name, id: remoteId } = reading.outline.territory;
  const { url, kind } = target;
  const applicant =
    kind === 'hosted' ? null : (applicantId ?? (await impliedApplicant(ctx, { url, name, labelSlug })));
  const members = await activeMembers(ctx);
  const former = members.find(
    (one) => applicant !== null && one.territoryId === applicant && one.kind !== 'spreadsheet',
  );
  const sheets = await sheetsOf(ctx, { labelSlug, territoryId: applicant ?? target.territoryId });
  // Only to choose the clearer refusal: the same territory at another address also has the same name.
  if (
    remoteId !== null &&
    members.some((one) => one !== former && one.remoteId === remoteId && one.url !== url)
  )
    return refuse(applicantId ? 'SITE_TAKEN' : 'ALREADY_MEMBER');
  const isNew = !members.some((one) => one.url === url);
  if (isNew && (await isLabelOfAnotherSite(ctx, labelSlug, applicant))) return refuse('LABEL_TAKEN');
  const wasListedWithoutLabel = former?.labelSlug === null && !former.needsLabel;
  const needsLabel = applicant === null ? null : !wasListedWithoutLabel;
  const done = await runAction<JournalEvent[], Refusal>(ctx, {
    allowed: office,
    once: once ?? id,
    isLong: true,
    work: async (tx) => {
      const hasMoved = former?.kind === 'instance' && former.remoteId === remoteId;
      const events = former ? await (hasMoved ? removeMember : releaseMember)(tx, former, at) : [];
      await freeNames(tx, sheets);
      await insertMember(
        tx,
        { ...target, id, state: 'active', name, labelSlug, needsLabel },
        former?.addedAt ?? at,
      );
      await storeReading(tx, id, reading, at);
      if (applicant !== null) events.push(...(await linkApplicant(tx, { id, url }, applicant, former)));
      return ok([...events, ...(await storeProgress(tx, id, at))]);
    },
    events: (events) => [
      ...events,
      {
        event: 'territory.joined',
        subject: directorySubject(id),
        data: { url, key: reading.publicKey, label: labelSlug },
      },
    ],
    constraints: memberConstraints,
  });
  return done.ok ? ok(id) : done;
}

interface NewSite {
  readonly url: string;
  readonly labelSlug: string | null;
  readonly once: string | null;
  /** The territory of this site whose own site it is. */
  readonly applicantId?: string;
}

/** Reads the site, then adds it and pins its key. A site that cannot be read is not added. Answers the member's id. */
export async function addMember(ctx: Ctx, reach: Reach, site: NewSite): Done<string> {
  const address = readAddress(site.url);
  if (!address.ok) return address;
  const target = await targetAt(ctx, address.value, reach);
  if (target?.territoryId && (await ownSites(ctx)).has(target.territoryId)) return refuse('THIS_SITE');
  return target ? addTarget(ctx, reach, target, site) : refuse('NOT_TOTEM');
}

/** A labelled territory that keeps its directory on this site needs no address. One that the office removed stays out. */
export async function addHostedTerritories(ctx: Ctx, reach: Reach): Promise<void> {
  const members = (await everyMember(ctx)).filter(
    (one) => (one.state === 'active' && one.kind !== 'spreadsheet') || one.kind === 'hosted',
  );
  const elsewhere = await ownSites(ctx);
  const territories = await readTerritories(ctx);
  for (const { slug, standing, organisationId } of await listNetwork(ctx, civilDay(ctx.now()))) {
    if (!isMember(standing) || organisationId === null) continue;
    const lasting = territories.byId.get(organisationId);
    const ids = lasting ? entryIds(lasting) : [];
    if (members.some((one) => one.labelSlug === slug || ids.includes(one.territoryId ?? ''))) continue;
    for (const id of ids.filter((one) => !elsewhere.has(one))) {
      const territory = await findScope(ctx, 'territory', id);
      if (territory && (await hasDirectory(ctx, id)))
        await addTarget(ctx, reach, hostedTarget(territory), { labelSlug: slug, once: null });
    }
  }
}

/** Takes these territories out of today's views and deletes the copies of their directories. It also declines a request. */
export async function removeMembers(ctx: Ctx, ids: readonly string[]): Done<unknown> {
  await freezeDueYears(ctx);

  return runAction<JournalEvent[], Refusal>(ctx, {
    allowed: office,
    once: null,
    isLong: true,
    work: async (tx) => {
      const events: JournalEvent[] = [];
      // A territory that has only spreadsheets leaves with all of them.
      const otherSheets = new Map(
        (await activeMembers({ db: readOnly(tx) }))
          .filter((one) => one.kind === 'spreadsheet')
          .map(({ id, sheets = [] }) => [id, sheets.slice(1)]),
      );
      for (const id of ids.toSorted()) {
        const member = await lockMember({ db: readOnly(tx) }, id);
        if (member && member.state !== 'removed') {
          events.push(...(await removeMember(tx, member, ctx.now())));
          for (const sheet of otherSheets.get(id) ?? [])
            events.push(...(await deleteCopies(tx, sheet, ctx.now())));
        }
      }
      return ok(events);
    },
    events: (events) => events,
  });
}

/** A site that loses its applicant's label, or gets another territory's, is no longer that applicant's. */
export async function linkLabel(ctx: Ctx, member: Member, labelSlug: string | null): Done<unknown> {
  const { id, territoryId } = member;
  if (member.kind !== 'spreadsheet' && (await isLabelOfAnotherSite(ctx, labelSlug, territoryId)))
    return refuse('LABEL_TAKEN');
  const holder = await holderOf(ctx, labelSlug ?? member.labelSlug, territoryId);
  const leaves = labelSlug === null ? holder === territoryId : holder !== null && holder !== territoryId;
  await freezeDueYears(ctx);
  return runAction<JournalEvent[], Refusal>(ctx, {
    allowed: office,
    once: null,
    work: async (tx) => {
      const events = leaves && followsTerritory(member) ? await unlinkApplicant(tx, member, ctx.now()) : [];
      await sql`update network.member set label_slug = ${labelSlug} where id = ${id}`.execute(tx);
      return ok([...events, ...(await storeProgress(tx, id, ctx.now()))]);
    },
    events: (events) => [
      ...events,
      { event: 'territory.linked', subject: memberSubject(id), data: { label: labelSlug } },
    ],
    constraints: memberConstraints,
  });
}

/** An applicant's site has its label without storing it, where the constraint cannot see it. */
async function isLabelOfAnotherSite(
  ctx: Ctx,
  labelSlug: string | null,
  applicantId: string | null,
): Promise<boolean> {
  const member = labelSlug === null ? undefined : await memberOfLabel(ctx, labelSlug);
  return member !== undefined && isApplicantSite(member) && member.territoryId !== applicantId;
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
