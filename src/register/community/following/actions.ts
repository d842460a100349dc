// What a visitor does. The journal is public: its entries hold neither the address nor the search.

import { type RawBuilder, sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { addressIn, type Lang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { translatedMail } from '#kit/base/mail-text.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { scopedPath } from '#kit/context/scope.ts';
import type { Tx } from '#kit/db/database.ts';
import { everybody, those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { followedSearchRetention, isDemoAddress, unsubscribeLinkKind } from '#people/public.ts';
import {
  addMessage,
  countMailboxRequest,
  eraseMessages,
  newLink,
  revokeLinksWhere,
  storeLinks,
} from '#people/writes.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { owned } from '#register/actors/core/territory.queries.ts';
import { followedSearchLinkKind } from './link-kind.rules.ts';
import { followMailWords as w } from './messages.ts';
import { confirmedSearchesOf, territoryRetryAt } from './queries.ts';
import { type FollowedSearch, followLimits, followPath } from './rules.ts';

/** Outside `register`, since the directory's date and caches follow that subject. */
export const followSubject = 'people/followed-search';

/** Makes a territory's requests wait for each other, so that its limits hold. */
async function lockSearches(tx: Tx, ctx: Ctx): Promise<Ctx> {
  await sql`select pg_advisory_xact_lock(hashtext('register.followed_search'), hashtext(${found(ctx.territory).id}))`.execute(
    tx,
  );
  return { ...ctx, db: tx };
}

export interface FollowRequest {
  readonly email: string;
  readonly search: string;
  readonly lang: Lang;
}

interface DailyLimit {
  readonly code: 'TOO_MANY_TODAY';
  readonly retryAt: Date;
}

/** Mails a link to confirm. Anybody can type any address, so the mail holds nothing that they wrote, not even the search. */
export function requestFollowing(
  ctx: Ctx,
  publicUrl: string,
  { email, search, lang }: FollowRequest,
  once: string,
): Promise<Result<null, DailyLimit | Repeated>> {
  const [territory, at] = [found(ctx.territory), ctx.now()];
  return runAction<null, DailyLimit>(ctx, {
    allowed: everybody(),
    once,
    events: { event: 'followed_search.requested', subject: followSubject },
    work: async (tx) => {
      const perAddress = { form: 'followed_search', max: followLimits.requestsPerAddress };
      const retryAt =
        (await territoryRetryAt(await lockSearches(tx, ctx))) ??
        (await countMailboxRequest(tx, email, at, perAddress));
      if (retryAt) return refuse({ code: 'TOO_MANY_TODAY', retryAt });
      const link = newLink(followedSearchLinkKind, at);
      const path = scopedPath('territory', territory, `${followPath}/${link.secret}`);
      const mail = translatedMail((one) => {
        const ignore = w.notYou[one](followedSearchRetention.unconfirmedDays);
        return {
          subject: w.confirmSubject[one],
          body: `${w.confirm[one]}\n${publicUrl}${addressIn(one, path)}\n\n${ignore}`,
        };
      }, lang);
      const from = { role: 'territory_lead', organisationId: territory.id } as const;
      const envelope = { recipient: email, from, usefulUntil: link.expiresAt };
      const id = await addMessage(tx, { ...mail, ...envelope, confidential: !isDemoAddress(email) }, at);
      await storeLinks(tx, [
        { link, id: newId(at), territory_id: territory.id, email, lang, search, at, message_ids: [id] },
      ]);
      return ok(null);
    },
  });
}

/**
 * Confirms a search, or extends it. If the address already follows the same one, this takes its place, with its month and the
 * links of its mails. The caller has checked the link.
 */
export function confirmFollowing(
  ctx: Ctx,
  { id, email, search }: FollowedSearch,
): Promise<Result<null, 'TOO_MANY_SEARCHES'>> {
  const at = ctx.now();
  return runAction<null, 'TOO_MANY_SEARCHES'>(ctx, {
    allowed: everybody(),
    once: null,
    events: { event: 'followed_search.confirmed', subject: followSubject },
    work: async (tx) => {
      const held = await confirmedSearchesOf(await lockSearches(tx, ctx), email);
      const others = held.filter((one) => one.search !== search);
      if (others.length >= followLimits.searchesPerAddress) return refuse('TOO_MANY_SEARCHES');
      const { rows } = await sql<{ checkedAt: Date; ids: string[] }>`
        delete from register.followed_search
        where ${owned(ctx)} and email = ${email} and search = ${search} and checked_at is not null and id <> ${id}
        returning checked_at as "checkedAt", to_jsonb(message_ids) as ids`.execute(tx);
      const { numAffectedRows } = await sql`update register.followed_search
        set checked_at = coalesce(checked_at, ${rows[0]?.checkedAt ?? at}::timestamptz),
          message_ids = message_ids || ${rows[0]?.ids ?? []}::uuid[],
          expires_at = ${at}::timestamptz + make_interval(months => ${followedSearchRetention.months})
        where id = ${id}`.execute(tx);
      found(numAffectedRows || null);
      return ok(null);
    },
  });
}

/** Deletes the searches, their links and their mail. What has not left never will. Answers how many. */
async function deleteSearches(tx: Tx, which: RawBuilder<unknown>, at: Date): Promise<number> {
  const { rows } = await sql<{ ids: string[] }>`
    delete from register.followed_search where ${which} returning to_jsonb(message_ids) as ids`.execute(tx);
  const ids = sql`${rows.flatMap((row) => row.ids)}::uuid[]`;
  await eraseMessages(tx, sql`id = any(${ids})`, at);
  await revokeLinksWhere(tx, unsubscribeLinkKind, sql`message_id = any(${ids})`, at);
  return rows.length;
}

/** Stops this search, or all that its address follows in the territory. An unconfirmed one is always stopped alone. */
export function stopFollowing(
  ctx: Ctx,
  { id, email, checkedAt }: FollowedSearch,
  scope: 'one' | 'all',
): Promise<Result<number, never>> {
  const which = scope === 'all' && checkedAt ? sql`${owned(ctx)} and email = ${email}` : sql`id = ${id}`;
  return runAction<number>(ctx, {
    allowed: everybody(),
    once: null,
    events: (count) => ({ event: 'followed_search.stopped', subject: followSubject, data: { count } }),
    work: async (tx) => {
      await lockSearches(tx, ctx);
      return ok(await deleteSearches(tx, which, ctx.now()));
    },
  });
}

/** In the caller's transaction, all that these addresses follow in the territory. Answers how many. */
export async function deleteSearchesOf(tx: Tx, ctx: Ctx, emails: readonly string[]): Promise<number> {
  await lockSearches(tx, ctx);
  return deleteSearches(tx, sql`${owned(ctx)} and email = any(${emails}::text[])`, ctx.now());
}

/** In every territory: those that were not confirmed in time, and those that ended. */
export async function deleteExpiredSearches(ctx: Ctx): Promise<void> {
  const at = ctx.now();
  await runAction<number>(ctx, {
    allowed: those(registerPermissions, 'actor.edit'),
    once: null,
    events: (count) =>
      count === 0 ? [] : { event: 'followed_search.expired', subject: followSubject, data: { count } },
    work: async (tx) => ok(await deleteSearches(tx, sql`expires_at <= ${at}`, at)),
  });
}
