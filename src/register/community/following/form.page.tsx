import { inLang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import { privacyNote } from '#kit/fields/privacy-note.tsx';
import { toOne } from '#kit/forms/mailed.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { MailNotice } from '#people/parts.tsx';
import { followedSearchRetention } from '#people/public.ts';
import { listWords } from '#register/actors/core/messages.ts';
import { type ActorFilters, addressOf } from '#register/actors/model/filters.rules.ts';
import { ListNotices } from '#register/actors/search/filters.component.tsx';
import { appliedOwnFilters } from '#register/actors/search/own-filters.queries.ts';
import { type FilterNotice, readFilters } from '#register/actors/search/read-filters.rules.ts';
import { requestFollowing } from './actions.ts';
import { SearchLine } from './links.component.tsx';
import { followRefusals, followWords } from './messages.ts';
import { describeSearch } from './news.queries.ts';
import { feedPath, followPath, searchText } from './rules.ts';

interface Search {
  readonly filters: ActorFilters;
  readonly said: string;
  readonly notices: readonly FilterNotice[];
}

async function load({ ctx, url, lang }: Visit): Promise<Search> {
  found(ctx.territory);
  const { request, notices } = readFilters(url.searchParams);
  const filters = { ...request.filters, own: await appliedOwnFilters(ctx, request.filters.own ?? []) };
  return { filters, notices, said: await describeSearch(ctx, filters, lang) };
}

function outcomeText({ url, lang }: Visit): string | null {
  if (url.searchParams.has('efface')) return followWords.stopped[lang];
  const { unconfirmedDays } = followedSearchRetention;
  return url.searchParams.has('envoi') ? followWords.checkMail[lang](unconfirmedDays) : null;
}

/** The form's address, which then says that it was sent or that the subscription is deleted. */
export function outcomePath(filters: ActorFilters, outcome: 'envoi' | 'efface'): string {
  return `${followPath}?${[searchText(filters), outcome].filter(Boolean).join('&')}`;
}

/** /territoire/suivre-une-recherche, with the directory's filters. */
export const followForm: ActScreens = fieldScreens({
  load,
  fields: (visit: Visit) => ({
    email: ask.email(followWords.email, { autocomplete: 'email' }),
    privacy: ask.note(
      '',
      privacyNote(visit, followWords.privacy[visit.lang](followedSearchRetention.months)),
    ),
  }),
  page: (visit, { filters, said, notices }) => {
    const { lang, site, url } = visit;
    const w = inLang(followWords, lang);
    const sent = outcomeText(visit);
    return {
      title: w.title,
      lead: sent || site.mail === 'none' ? undefined : w.lead,
      crumbs: [{ path: addressOf('/acteurs', { filters }), label: listWords.title[lang] }],
      path: addressOf(followPath, { filters }),
      headers: { 'x-robots-tag': 'noindex' },
      before: (
        <>
          <ListNotices notices={notices} lang={lang} />
          <SearchLine visit={visit} filters={filters} said={said} />
        </>
      ),
      closed: !sent && site.mail === 'none' ? followRefusals.NO_MAIL[lang] : null,
      sent,
      button: w.follow,
      after: (
        <>
          {url.searchParams.has('envoi') && site.mail === 'outbox' && <MailNotice visit={visit} forCompany />}
          <section class="stack" data-gap="small" aria-labelledby="feed">
            <h2 id="feed">{w.feedTitle}</h2>
            <p>{w.feedHint}</p>
            <p>
              <a href={visit.href(addressOf(feedPath, { filters }))} data-turbo="false">
                {w.feed}
              </a>
            </p>
          </section>
        </>
      ),
    };
  },
  mails: toOne,
  act: async ({ ctx, site, lang }, { filters }, { values: { email }, key }) => {
    if (site.mail === 'none') return refuse('NO_MAIL' as const);
    const done = await requestFollowing(
      ctx,
      site.publicUrl,
      { email, search: searchText(filters), lang },
      key,
    );
    // A form that is sent twice leads to the same page both times.
    return !done.ok && done.refusals.some((one) => one.code === 'ALREADY_DONE') ? ok(null) : done;
  },
  refusals: followRefusals,
  next: (_done, _visit, { filters }) => outcomePath(filters, 'envoi'),
});
