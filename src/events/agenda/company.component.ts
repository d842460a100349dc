import { hasArea } from '#kit/context/areas.ts';
import { formatDay } from '#kit/dates/instant.ts';
import type { MailedSource } from '#register/public.ts';
import { eventFields } from '../core/fields.rules.ts';
import { nextEvents } from '../core/queries.ts';
import { eventIn, publicEventPath, publicPlace } from '../core/rules.ts';
import { participationWords } from '../registrations/history.messages.ts';
import { participationsOf } from '../registrations/history.queries.ts';

const eventsOffered = 5;
const eventsRead = 100;

/** For a company's first page: the coming events, and who of its people is registered. */
export const eventItems: MailedSource = async ({ ctx, lang, company }) => {
  const coming = hasArea(ctx, 'events') ? await nextEvents(ctx, eventsRead) : [];
  if (coming.length === 0) return [];
  const joined = new Map((await participationsOf(ctx, company, eventsRead)).map((one) => [one.id, one]));
  const offers = coming.filter((one) => !joined.has(one.id)).slice(0, eventsOffered);
  return [...coming.filter((one) => joined.has(one.id)), ...offers].map((event) => {
    const own = joined.get(event.id);
    const audience = event.membersOnly ? [eventFields.membersOnly.label[lang]] : [];
    const who = own ? [participationWords[own.state][lang], own.people.join(', ')] : audience;
    return {
      section: own ? 'ongoing' : 'open',
      title: eventIn(event, lang).title,
      details: [formatDay(event.startsAt, lang, event.timeZone), publicPlace(event, lang), ...who],
      path: publicEventPath(event),
    };
  });
};
