import { type Entry, inBoth, type PublicPages, type SearchReader } from '#kit/context/public-pages.ts';
import { publicEvents } from '../core/queries.ts';
import { eventIn, isOver, publicEventPath, publicPlace } from '../core/rules.ts';
import { whenText } from '../core/schedule.rules.ts';

async function events({ ctx }: SearchReader): Promise<Entry[]> {
  return (await publicEvents(ctx)).map((event) => ({
    path: publicEventPath(event),
    formerPaths: [event.id, ...event.formerSlugs].map((slug) => publicEventPath({ slug })),
    title: inBoth((lang) => eventIn(event, lang).title),
    detail: inBoth((lang) => [whenText(event, lang), publicPlace(event, lang)].filter(Boolean).join(' · ')),
    text: [event.description, event.descriptionEn].filter(Boolean).join('\n'),
    isCurrent: event.state === 'published' && !isOver(event, ctx.now()),
    listedOn: ['/agenda'],
    changedAt: event.updatedAt,
    flag: event.state === 'cancelled' ? 'cancelled' : null,
  }));
}

export const eventPages: PublicPages = {
  kinds: [{ routes: ['/agenda/:id'], foundAs: 'evenements', isBySite: true, entries: events }],
};
