import { addressIn } from '#kit/base/i18n.ts';
import { atomFeed, type FeedEntry } from '#kit/formats/atom-feed.ts';
import { firstParagraph } from '#kit/formats/markdown.ts';
import type { Screen } from '#kit/http/visit.ts';
import { lastChangeOf } from './last-change.rules.ts';
import { callPageWords } from './messages.ts';
import { listPublishedCalls } from './queries.ts';
import { keyDate } from './rows.component.tsx';
import {
  allCallsPath,
  type CallListing,
  callOrigin,
  callsFeedPath,
  isOnThisSite,
  phaseNames,
} from './rules.ts';

const entriesMax = 100;

/** GET /appels.atom: the calls of this site, open ones first. */
export function showCallsFeed(kinds: readonly CallListing[]): Screen {
  return async ({ ctx, lang, site, href }) => {
    const calls = (await listPublishedCalls(ctx, kinds)).filter((one) => isOnThisSite(ctx, one));
    const entries = calls.slice(0, entriesMax).map((call): FeedEntry => {
      const facts = [
        callOrigin(call, lang),
        call.isRehearsal && callPageWords.rehearsal[lang],
        phaseNames[call.phase][lang],
        keyDate(call, lang),
      ];
      const published = call.publishedAt ?? ctx.now();
      return {
        id: call.id,
        address: (call.path.startsWith('/') ? site.publicUrl : '') + addressIn(lang, call.path),
        title: call.title[lang],
        text: `${facts.filter(Boolean).join(' · ')}\n${firstParagraph(call.text?.[lang] ?? '')}`.trim(),
        published,
        updated: lastChangeOf(call, ctx.now()),
      };
    });
    const body = atomFeed({
      lang,
      title: `${site.identity.name} — ${callPageWords.calls[lang]}`,
      self: site.publicUrl + href(callsFeedPath),
      home: site.publicUrl + href(allCallsPath),
      author: site.identity.name,
      updated: ctx.now(),
      entries,
    });
    return new Response(body, { headers: { 'content-type': 'application/atom+xml; charset=utf-8' } });
  };
}
