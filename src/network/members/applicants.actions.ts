// The office says which site is an applicant's own, or takes that back.

import { type Repeated, runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { readOnly } from '#kit/db/database.ts';
import { findScope, type Organisation } from '#people/public.ts';
import { removeOwnSite } from '#people/writes.ts';
import { type Member, nameKey } from '../model/member.rules.ts';
import type { Refusal } from '../model/messages.ts';
import { office } from '../model/permissions.ts';
import { readAddress } from '../reading/address.rules.ts';
import type { Reach } from '../reading/site-client.queries.ts';
import { addHostedTerritories, addMember } from './actions.ts';
import { hasDirectory, holderOf } from './applicants.queries.ts';
import { isApplicantSite } from './applicants.rules.ts';
import { linkApplicant } from './applicants.writes.ts';
import { storeProgress } from './progress.actions.ts';
import { activeMembers, lockMember } from './queries.ts';
import { releaseMember } from './removal.actions.ts';
import { memberConstraints } from './writes.ts';
import { freezeDueYears } from './years.actions.ts';

type Done = Promise<Result<unknown, Refusal | Repeated>>;

/** For a site that is in the network already. */
export async function joinMember(ctx: Ctx, id: string, territoryId: string, once: string): Done {
  await freezeDueYears(ctx);

  return runAction<JournalEvent[], Refusal>(ctx, {
    allowed: office,
    once,
    isLong: true,
    work: async (tx) => {
      const reader = { db: readOnly(tx) };
      const member = await lockMember(reader, id);
      if (member?.state !== 'active' || member.kind !== 'instance') return refuse('UNKNOWN_MEMBER');
      if ((member.territoryId ?? territoryId) !== territoryId) return refuse('SITE_TAKEN');
      if (((await holderOf(reader, member.labelSlug, territoryId)) ?? territoryId) !== territoryId)
        return refuse('OTHER_APPLICANT');
      const former = (await activeMembers(reader)).find(
        (one) => one.territoryId === territoryId && one.id !== id && one.kind !== 'spreadsheet',
      );
      return ok([
        ...(former ? await releaseMember(tx, former, ctx.now()) : []),
        ...(await linkApplicant(tx, member, territoryId, former)),
        ...(await storeProgress(tx, id, ctx.now())),
      ]);
    },
    events: (events) => events,
    constraints: memberConstraints,
  });
}

interface Confirmation {
  readonly territory: Pick<Organisation, 'id' | 'name'>;
  readonly url: string;
  readonly labelSlug: string | null;
  readonly once: string;
}

/** Reads the site, pins its key and makes it the territory's. Another member's site is refused. */
export async function confirmSite(ctx: Ctx, reach: Reach, site: Confirmation): Done {
  const { id, name } = site.territory;
  const address = readAddress(site.url);
  if (!address.ok) return address;
  if (new URL(address.value).origin === new URL(reach.publicUrl).origin) return refuse('THIS_SITE');
  if (((await holderOf(ctx, site.labelSlug, id)) ?? id) !== id) return refuse('OTHER_APPLICANT');
  const member = (await activeMembers(ctx)).find((one) => one.url === address.value);
  if (!member) return addMember(ctx, reach, { ...site, applicantId: id });
  const owner = member.territoryId ?? (await holderOf(ctx, member.labelSlug, id));
  const isTheirs = owner === null ? nameKey(member.name) === nameKey(name) : owner === id;
  return isTheirs ? joinMember(ctx, member.id, id, site.once) : refuse('SITE_TAKEN');
}

/** Confirms each request, and answers the refusals of those that stay. */
export async function confirmRequests(
  ctx: Ctx,
  reach: Reach,
  requests: readonly Member[],
  key: string,
): Done {
  const refusals = new Set<Refusal | Repeated>();
  for (const { id, state, territoryId, name, url, labelSlug } of requests) {
    if (state !== 'asked' || territoryId === null || url === null) continue;
    const done = await confirmSite(ctx, reach, {
      territory: { id: territoryId, name },
      url,
      labelSlug,
      once: `${key}/${id}`,
    });
    if (!done.ok) for (const refusal of done.refusals) refusals.add(refusal);
  }
  return refusals.size > 0 ? refuse(...refusals) : ok(null);
}

/** Undoes the link. A directory that the link had closed opens again, and takes its place in the network back. */
export async function separateSite(ctx: Ctx, reach: Reach, member: Member, once: string): Done {
  if (!isApplicantSite(member)) return ok(null);
  await freezeDueYears(ctx);
  const reopens = await hasDirectory(ctx, member.territoryId);
  const done = await runAction<JournalEvent[], Refusal>(ctx, {
    allowed: office,
    once,
    isLong: true,
    work: async (tx) =>
      ok([
        ...(await releaseMember(tx, member, ctx.now())),
        ...(reopens ? [await removeOwnSite(tx, member.territoryId)] : []),
      ]),
    events: (events) => events,
  });
  const territory = done.ok && reopens && (await findScope(ctx, 'territory', member.territoryId));
  if (!territory) return done;
  await addHostedTerritories(ctx, reach);
  if (member.needsLabel === false && member.labelSlug === null)
    await addMember(ctx, reach, {
      url: `${reach.publicUrl}/territoires/${territory.slug}`,
      labelSlug: null,
      once: null,
    });
  return done;
}
