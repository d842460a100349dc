import { lastWritten } from '#journal/public.ts';
import { type Entry, type PublicPages, rehearsalFlag, type SearchReader } from '#kit/context/public-pages.ts';
import { listCompetitions } from './queries.ts';

async function competitions({ ctx }: SearchReader): Promise<Entry[]> {
  const all = await listCompetitions(ctx);
  const changes = await lastWritten(
    ctx,
    'outreach/competition',
    all.map((one) => one.slug),
  );
  return all.map(({ slug, name, standing }) => ({
    path: `/international/concours/${slug}`,
    title: name,
    listedOn: ['/international'],
    changedAt: changes.get(slug),
    flag: rehearsalFlag(standing),
  }));
}

export const competitionPages: PublicPages = {
  kinds: [
    {
      routes: ['/international/concours/:slug'],
      foundAs: 'pages',
      hasRehearsals: true,
      entries: competitions,
    },
  ],
};
