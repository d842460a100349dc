import { type Entry, inBoth, type PublicPages, type SearchReader } from '#kit/context/public-pages.ts';
import { reportTitle } from '../core/messages.ts';
import { readEditions } from '../core/queries.ts';
import { currentEdition, publicPath } from '../core/rules.ts';

async function reports({ ctx }: SearchReader): Promise<Entry[]> {
  const editions = (await readEditions(ctx)).filter((one) => !one.withdrawal);
  return editions
    .filter((one) => one === currentEdition(editions, one.key))
    .map((latest) => ({
      path: `${publicPath}/${latest.key}`,
      title: inBoth((lang) => reportTitle(latest.content, lang)),
      listedOn: [publicPath],
      changedAt: latest.publishedAt,
    }));
}

export const reportPages: PublicPages = {
  kinds: [{ routes: ['/rapports-annuels/:year'], foundAs: 'pages', isBySite: true, entries: reports }],
};
