import { signedDocument } from '#journal/public.ts';
import { json } from '#kit/http/answers.ts';
import { openToAll } from '#kit/http/open-route.ts';
import type { Screen } from '#kit/http/visit.ts';
import { publishedLists } from '#proof/public.ts';
import { networkWords } from '../model/messages.ts';
import { summaryFormat } from '../model/summary.rules.ts';
import { summaryParts } from './parts.queries.ts';
import { ownSummary, pageText, summaryPages, summaryTotals } from './queries.ts';

/** GET /.well-known/totem.json: the signed summary, or with `?page=1` a page of the directory that it signs. */
export const showSummary: Screen = async ({ ctx, site, url, lang }) => {
  const { territory } = ctx;
  const notFound = (): Response => json({ error: 'NOT_FOUND' }, 404);
  if (!territory) return notFound();
  const own = await ownSummary({ ...ctx, territory }, site);
  const { pages, hashes } = summaryPages(own);
  const asked = url.searchParams.get('page');
  if (asked !== null) {
    const page = /^\d+$/.test(asked) ? pages[Number(asked) - 1] : undefined;
    const text = page && pageText(page);
    const headers = { 'content-type': 'application/json; charset=utf-8' };
    return text === undefined ? notFound() : openToAll(new Response(text, { headers }));
  }
  const statusLists = await publishedLists(ctx);
  const summary = await signedDocument(ctx, {
    format: summaryFormat,
    ...own.outline,
    ...summaryTotals(own),
    pages: hashes,
    statusLists,
    ...(await summaryParts({ ...ctx, territory })),
  });
  if (summary.signature !== null) return json(summary);
  return json({ error: 'KEY_UNAVAILABLE', message: networkWords.noKey[lang] }, 503);
};
