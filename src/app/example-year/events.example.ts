import { saveEvent, takeStep } from '#events/editing/actions.ts';
import { changeRegistrations } from '#events/registrations/actions.ts';
import type { RegistrationValues } from '#events/registrations/rules.ts';
import { newId } from '#kit/base/ids.ts';
import { addDays } from '#kit/dates/calendar.ts';
import { defaultIdentity } from '#kit/http/visit.ts';
import type { Meeting } from './content.ts';
import { dayOf, momentOn, saved, siteWithoutMail, type Year } from './year.ts';

const thursday = 4;
const capacity = 60;

/** That day or the one before it, so that no event falls on a weekend. */
function latestThursday(day: string): string {
  return addDays(day, -((new Date(day).getUTCDay() - thursday + 7) % 7));
}

function registrationsOf({ registered, attended }: Meeting, at: Date): RegistrationValues[] {
  return Array.from({ length: registered }, (_, rank) => ({
    id: newId(at),
    name: `Participant ${rank + 1} (fictif)`,
    email: `participant-${rank + 1}@exemple.invalid`,
    organisation: null,
    state: 'registered',
    attended: rank < attended,
    lang: 'fr',
  }));
}

export async function addEvents(year: Year): Promise<number> {
  const { place, list } = year.content.events;
  let added = 0;
  for (const [rank, event] of list.entries()) {
    const day = latestThursday(dayOf(year, event.when));
    const announcedAt = momentOn(addDays(day, -30), '10:00');
    const sender = {
      ctx: { ...year.ctx, now: () => announcedAt },
      site: { ...siteWithoutMail, identity: defaultIdentity },
    };
    const values = {
      title: event.title,
      description: event.description,
      titleEn: event.titleEn ?? null,
      descriptionEn: event.descriptionEn ?? null,
      startsAt: momentOn(day, '18:00'),
      endsAt: momentOn(day, '20:30'),
      venue: 'own',
      place,
      takesRegistrations: true,
      capacity,
    } as const;
    const once = `example/year/event/${rank}`;
    const id = await saved(saveEvent(sender, null, { values, faults: [] }, once));
    await saved(takeStep(sender, id, { step: 'publish', note: '', once: `${once}/publication` }));
    await saved(changeRegistrations(sender, id, () => registrationsOf(event, announcedAt), null));
    added += 1 + event.registered;
  }
  return added;
}
