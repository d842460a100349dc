import { type Entry, inBoth, type PublicPages, type SearchReader } from '#kit/context/public-pages.ts';
import { reportWords } from '../core/messages.ts';
import { readEditions } from '../core/queries.ts';
import { publicPath } from '../core/rules.ts';

async function reports({ ctx }: SearchReader): Promise<Entry[]> {
  const editions = (await readEditions(ctx)).filter((one) => !one.withdrawal);
  return [...Map.groupBy(editions, (one) => one.year)].map(([year, [latest]]) => ({
    path: `${publicPath}/${year}`,
    title: inBoth((lang) => reportWords.title[lang](year)),
    listedOn: [publicPath],
    changedAt: latest?.publishedAt,
  }));
}

export const reportPages: PublicPages = {
  kinds: [{ routes: ['/rapports-annuels/:year'], foundAs: 'pages', isBySite: true, entries: reports }],
};
