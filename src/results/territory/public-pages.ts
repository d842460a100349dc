import {
  type Entry,
  inBoth,
  type PublicPages,
  rehearsalFlag,
  type SearchReader,
} from '#kit/context/public-pages.ts';
import { cachedLabelsOn, listCandidatures } from '#label/public.ts';
import { labelStatus } from '../core/label.rules.ts';
import { labelResultsPath } from '../core/period.rules.ts';
import { territoryWords } from './messages.ts';

async function labelResults({ ctx, today }: SearchReader): Promise<Entry[]> {
  const standings = new Map((await listCandidatures(ctx)).map((one) => [one.slug, one.standing]));
  return (await cachedLabelsOn(ctx, today))
    .filter((row) => labelStatus(row))
    .map(({ slug, title }) => ({
      path: labelResultsPath(slug),
      title: inBoth((lang) => territoryWords.titleOf[lang](title[lang])),
      flag: rehearsalFlag(standings.get(slug) ?? 'real'),
    }));
}

export const resultPages: PublicPages = {
  kinds: [
    {
      routes: ['/programme/territoires/:slug'],
      foundAs: 'pages',
      hasRehearsals: true,
      entries: labelResults,
      undatedBecause:
        'Its figures are computed for the day, partly from other sites and confidential values.',
    },
  ],
  details: ['/programme/aides', '/territoire/resultats'],
};
