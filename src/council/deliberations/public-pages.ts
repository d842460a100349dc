import {
  type Entry,
  inBoth,
  type PublicPages,
  rehearsalFlag,
  type SearchReader,
} from '#kit/context/public-pages.ts';
import { eachMandate } from '#kit/context/viewer.ts';
import { mainOrganisation } from '#people/public.ts';
import { insideReader } from '../assemblies/closed-doors.rules.ts';
import { deliberationChanges } from './page-dates.queries.ts';
import { deliberationTitles } from './titles.queries.ts';

async function deliberations({ ctx, viewer }: SearchReader): Promise<Entry[]> {
  const inside = eachMandate(viewer).flatMap((one) => insideReader(one) ?? []);
  const readers = new Map(inside.map((one) => [one.organisationId, one]));
  const main = await mainOrganisation(ctx, 'council');
  const entries = new Map<string, Entry>();
  for (const reader of readers.size > 0 ? readers.values() : [null])
    for (const one of await deliberationTitles(ctx, reader))
      entries.set(one.slug, {
        path: `/conseil/deliberations/${one.slug}`,
        title: one.title,
        detail: inBoth(() => [one.assemblyName, one.number].filter(Boolean).join(' · ')),
        text: one.object,
        date: one.date,
        listedOn: one.organisationId === main?.id ? ['/conseil/deliberations'] : [],
        ...(one.openTo === 'everybody' && { area: 'council' }),
        flag: one.openTo === 'members' ? 'restricted' : rehearsalFlag(one.standing),
      });
  return [...entries.values()];
}

export const deliberationPages: PublicPages = {
  kinds: [
    {
      routes: ['/conseil/deliberations/:slug'],
      foundAs: 'deliberations',
      isReadEachTime: true,
      hasRehearsals: true,
      entries: deliberations,
      changes: deliberationChanges,
    },
  ],
  fixed: [
    {
      path: '/conseil/deliberations',
      section: '/conseil',
      title: { fr: 'Délibérations', en: 'Resolutions' },
      detail: {
        fr: 'Ce que le conseil a décidé, avec le détail de chaque vote.',
        en: 'What the council decided, with the details of each vote.',
      },
    },
  ],
  details: ['/conseil/deliberations/:slug/extrait'],
  notIndexed: ['/sujets/council/deliberation/:id'],
};
