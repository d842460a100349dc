// The job that mails each followed search what is new, once a month.
import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { addressIn, inLang } from '#kit/base/i18n.ts';
import type { MailText } from '#kit/base/mail-text.ts';
import { ok, present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { scopedPath } from '#kit/context/scope.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { those } from '#kit/http/route-line.ts';
import { isDemoAddress } from '#people/public.ts';
import { addBulkMessages } from '#people/writes.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { addressOf } from '#register/actors/model/filters.rules.ts';
import { followSubject } from './actions.ts';
import { followMailWords, followWords } from './messages.ts';
import { describeSearch, readNews } from './news.queries.ts';
import { newsLines, newsTitle, withoutRepeats } from './news.rules.ts';
import { dueSearches } from './queries.ts';
import { type FollowedSearch, filtersOf, followLimits, followPath } from './rules.ts';

/** The job runs every minute, and takes the others then. */
const searchesAtOnce = 50;
/** A mail that could not leave by then is dropped: what it names may no longer be public. */
const usefulMs = 3 * 86_400_000;

/** Null when nothing is new. */
async function monthlyMail(ctx: Ctx, followed: FollowedSearch, publicUrl: string): Promise<MailText | null> {
  const { lang, territory, search, expiresAt } = followed;
  const from = present(followed.checkedAt, 'a search that is due was confirmed');
  const filters = filtersOf(search);
  const { items, total } = await readNews(ctx, filters, { from, limit: followLimits.mailEntries });
  if (items.length === 0) return null;
  const w = inLang(followMailWords, lang);
  const url = (path: string): string => publicUrl + addressIn(lang, scopedPath('territory', territory, path));
  const entries = withoutRepeats(items).map((item) =>
    [newsTitle(item, lang), ...newsLines(item, lang), url(`/acteurs/${item.actor.slug}`)].join('\n'),
  );
  const paragraphs = [
    w.since(formatDay(from, lang)),
    ...entries,
    ...(total > items.length ? [w.more(total - items.length)] : []),
    `${w.results}\n${url(addressOf('/acteurs', { filters }))}`,
    `-- \n${territory.name}\n${w.until(formatDay(expiresAt, lang))}`,
  ];
  const subject = followWords.news[lang](await describeSearch(ctx, filters, lang));
  return { subject: subject.slice(0, 150).toWellFormed(), body: paragraphs.join('\n\n') };
}

/** Moving `checked_at` from the value that was read makes one process send the mail, however many run. */
async function checkSearch(ctx: Ctx, followed: FollowedSearch, publicUrl: string): Promise<void> {
  const { id, email, lang, territory, checkedAt } = followed;
  const at = ctx.now();
  const mail = await monthlyMail(ctx, followed, publicUrl);
  await runAction<boolean>(ctx, {
    allowed: those(registerPermissions, 'actor.edit'),
    once: null,
    events: (isMailed) => (isMailed ? { event: 'followed_search.mailed', subject: followSubject } : []),
    work: async (tx) => {
      const { numAffectedRows } = await sql`update register.followed_search set checked_at = ${at}
        where id = ${id} and checked_at = ${checkedAt}`.execute(tx);
      if (!numAffectedRows || !mail) return ok(false);
      const message = {
        ...mail,
        recipient: email,
        from: { role: 'territory_lead', organisationId: territory.id } as const,
        usefulUntil: new Date(at.getTime() + usefulMs),
        confidential: !isDemoAddress(email),
      };
      const subscriptionPath = scopedPath('territory', territory, followPath);
      const queued = await addBulkMessages(tx, [message], { publicUrl, lang, at, subscriptionPath });
      await sql`update register.followed_search set message_ids = message_ids || ${[...queued.values()]}::uuid[]
        where id = ${id}`.execute(tx);
      return ok(true);
    },
  });
}

export async function mailFollowedSearches(job: Ctx, publicUrl: string): Promise<void> {
  const author = { kind: 'system', id: 'followed-searches', mandateId: null } as const;
  for (const followed of await dueSearches(job, searchesAtOnce)) {
    // One moment for the whole check, so that the next month starts where this one ends.
    const at = job.now();
    await checkSearch({ ...job, author, territory: followed.territory, now: () => at }, followed, publicUrl);
  }
}
