// What a person does for themselves. The journal is public: its entries name nobody.

import { type RawBuilder, sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { addressIn, type Lang } from '#kit/base/i18n.ts';
import { translatedMail } from '#kit/base/mail-text.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { erasedDigest } from '#kit/context/declared-addresses.ts';
import { changedRows, type Obligation } from '#kit/context/obligations.ts';
import { scopedPath } from '#kit/context/scope.ts';
import type { Tx } from '#kit/db/database.ts';
import { everybody, those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { isDemoAddress } from '#people/public.ts';
import { addMessage, countMailboxRequest, eraseMessages, unsubscribeAddress } from '#people/writes.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { owned, territoryOf } from '#register/actors/core/territory.queries.ts';
import { subscribeMailWords as w } from './messages.ts';
import { type LinkedSubscriber, territoryRetryAt } from './queries.ts';
import {
  type OwnSubscription,
  type SubscriberDetails,
  type SubscribeSettings,
  subscriberLimits,
  subscribersSubject,
  subscribeTopic,
} from './rules.ts';
import {
  followPerson,
  listedWhere,
  lockSubscribers,
  moveSubscriber,
  noteRemoved,
  noteSubscriberActive,
  storeEntered,
  storeOwnSubscription,
  storeSubscriptionRequest,
  withReplacedAddresses,
} from './writes.ts';

interface DailyLimit {
  readonly code: 'TOO_MANY_TODAY';
  readonly retryAt: Date;
}

type Done<Refusal = never> = Promise<Result<null, Refusal | Repeated>>;

function change<Refusal = never>(
  ctx: Ctx,
  event: string,
  once: string | null,
  work: (tx: Tx) => Promise<Result<null, NoInfer<Refusal>>>,
): Done<Refusal> {
  return runAction<null, Refusal>(ctx, {
    allowed: everybody(),
    once,
    events: { event, subject: subscribersSubject },
    work: async (tx) => {
      await lockSubscribers(tx);
      return work(tx);
    },
  });
}

type LinkRequest =
  OwnSubscription | { readonly email: string; readonly lang: Lang; readonly replaces: string };

/** Mails a link to confirm, whether or not the address is known. Anybody can type any address, so the mail holds nothing that they wrote. */
export function requestConfirmation(
  ctx: Ctx,
  publicUrl: string,
  request: LinkRequest,
  once: string,
): Done<DailyLimit> {
  const [territory, at] = [found(ctx.territory), ctx.now()];
  return change<DailyLimit>(ctx, 'subscription.requested', once, async (tx) => {
    const perAddress = { form: 'subscription', max: subscriberLimits.requestsPerAddress };
    const retryAt =
      (await territoryRetryAt({ ...ctx, db: tx })) ??
      (await countMailboxRequest(tx, request.email, at, perAddress));
    if (retryAt) return refuse({ code: 'TOO_MANY_TODAY', retryAt });
    const link = await storeSubscriptionRequest(tx, ctx, request);
    const words = w['replaces' in request ? 'move' : 'join'];
    const mail = translatedMail((lang) => {
      const url = publicUrl + addressIn(lang, scopedPath('territory', territory, link.path));
      const ignore = w.notYou[lang](subscriberLimits.unconfirmedDays);
      return { subject: words.subject[lang], body: `${words.text[lang]}\n${url}\n\n${ignore}` };
    }, request.lang);
    const from = { role: 'territory_lead', organisationId: territory.id } as const;
    const envelope = { recipient: request.email, from, usefulUntil: link.expiresAt, about: link.about };
    await addMessage(tx, { ...mail, ...envelope, confidential: !isDemoAddress(request.email) }, at);
    return ok(null);
  });
}

/** Answers the person's id. A company's contact keeps its address: an old link must not give a private mailbox access to that company. */
async function changeOwnAddress(tx: Tx, ctx: Ctx, id: string, to: string): Promise<string> {
  const row = found((await listedWhere(tx, sql`id = ${id}`))[0]);
  if (row.email === to) return id;
  await moveSubscriber(tx, row, to, ctx.now());
  await followPerson(tx, ctx, {
    recordId: id,
    from: row.email,
    to,
    names: row.name === null ? [] : [row.name],
  });
  await noteSubscriberActive(tx, ctx, to);
  return id;
}

/** The caller has checked the link, which then opens the person's details. Confirming twice does nothing more. */
export function confirmRequest(ctx: Ctx, request: LinkedSubscriber): Done {
  return change(ctx, 'subscription.confirmed', null, async (tx) => {
    const { rows } = await sql<{ hash: string }>`delete from register.subscriber
      where id = ${request.id} and state = 'requested' returning token_hash as hash`.execute(tx);
    if (!rows[0]) return ok(null);
    const { email, replaces, lang, consent } = request;
    const source = consent?.source === 'event' || consent?.source === 'support' ? consent.source : 'form';
    const id = replaces
      ? await changeOwnAddress(tx, ctx, replaces, email)
      : await storeOwnSubscription(tx, ctx, {
          ...request,
          lang: lang ?? 'fr',
          source,
          wording: consent?.text ?? '',
        });
    await sql`update register.subscriber set token_hash = ${rows[0].hash},
      expires_at = ${ctx.now()}::timestamptz + make_interval(days => ${subscriberLimits.linkDays}) where id = ${id}`.execute(
      tx,
    );
    return ok(null);
  });
}

/** For the holder of a confirmed link who had unsubscribed. */
export function subscribeAgain(ctx: Ctx, subscription: OwnSubscription): Done {
  return change(ctx, 'subscription.confirmed', null, async (tx) => {
    await storeOwnSubscription(tx, ctx, subscription);
    return ok(null);
  });
}

export function saveOwnDetails(
  ctx: Ctx,
  id: string,
  details: SubscriberDetails & { readonly lang: Lang },
): Done {
  return change(ctx, 'subscription.corrected', null, async (tx) => {
    const row = found((await listedWhere(tx, sql`id = ${id}`))[0]);
    await storeEntered(tx, ctx, [{ row, entered: details }]);
    await noteSubscriberActive(tx, ctx, row.email);
    return ok(null);
  });
}

/** Also erases the mail that carried their links. Answers how many rows went. */
async function deleteWithMail(tx: Tx, which: RawBuilder<unknown>, at: Date): Promise<number> {
  const { rows } = await sql<{ email: string; hash: string | null }>`
    delete from register.subscriber where ${which} returning email, token_hash as hash`.execute(tx);
  const [emails, hashes] = [rows.map((row) => row.email), rows.flatMap((row) => row.hash ?? [])];
  await eraseMessages(
    tx,
    sql`lower(recipient) = any(${emails}::text[]) and about -> 0 ->> 'id' = any(${hashes}::text[])`,
    at,
  );
  return rows.length;
}

/** Deletes a request, or a person and their requests. A person also unsubscribes, so that no old file brings them back. */
export function leave(ctx: Ctx, { id, email, state }: LinkedSubscriber): Done {
  return change(ctx, 'subscription.stopped', null, async (tx) => {
    const which = state === 'requested' ? sql`id = ${id}` : sql`${owned(ctx)} and email = ${email}`;
    const theirs = state === 'listed' ? [email] : [];
    await noteRemoved(tx, ctx, 'subscriber', theirs);
    for (const address of await withReplacedAddresses(tx, ctx, theirs))
      await unsubscribeAddress(tx, address, ctx.now());
    await deleteWithMail(tx, which, ctx.now());
    return ok(null);
  });
}

/** Somebody who was added or has agreed again since their removal stays. The keys are those of `removalKey`. */
export const removedSubscribers: Obligation = {
  name: 'register.subscriber',
  kind: 'erasures',
  rows: () => sql`select digest, at from people.erased_address`,
  async apply(tx, rows, ctx) {
    const wasRemoved = (removed: 'subscriber' | 'consent'): RawBuilder<boolean> => sql`id in (
      select id from register.subscriber join jsonb_to_recordset(${rows}) as removal (digest text, at timestamptz)
        on digest = ${erasedDigest(sql`concat_ws(' ', ${removed}::text, territory_id, email)`)} and active_at <= at)`;
    const deleted = await deleteWithMail(tx, wasRemoved('subscriber'), ctx.now());
    const withdrawal = sql`update register.subscriber set consent_source = null, consent_text = null, consented_on = null
      where consent_source in ('import', 'team') and ${wasRemoved('consent')}`;
    return deleted + (await changedRows(tx, withdrawal));
  },
};

export function saveSubscribeSettings(
  ctx: Ctx,
  subscribing: SubscribeSettings,
): Promise<Result<null, never>> {
  return runAction<null>(ctx, {
    allowed: those(registerPermissions, 'register.configure'),
    once: null,
    events: { event: 'subscription_form.saved', subject: 'register/company-settings', topic: subscribeTopic },
    work: async (tx) => {
      await sql`insert into register.company_settings as stored (territory_id, content)
        values (${territoryOf(ctx)}, ${JSON.stringify({ subscribing })}::jsonb)
        on conflict (territory_id) do update set content = stored.content || excluded.content`.execute(tx);
      return ok(null);
    },
  });
}

/** In every territory, the requests that were not confirmed in time. */
export async function deleteExpiredRequests(ctx: Ctx): Promise<void> {
  await runAction<number>(ctx, {
    allowed: those(registerPermissions, 'actor.edit'),
    once: null,
    events: (count) =>
      count === 0 ? [] : { event: 'subscription.expired', subject: subscribersSubject, data: { count } },
    work: async (tx) =>
      ok(await deleteWithMail(tx, sql`state = 'requested' and expires_at <= ${ctx.now()}`, ctx.now())),
  });
}
