// The next event, for the home page.

import { counted } from '#kit/base/grammar.ts';
import { inLang } from '#kit/base/i18n.ts';
import { formatMonthOfDay } from '#kit/dates/instant.ts';
import type { HomeCard } from '#kit/http/home-cards.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type CardRow, CardRows } from '#kit/ui/record/card.tsx';
import { ProgressBar } from '#kit/ui/record/parts-bar.tsx';
import { nextEvents } from '../core/queries.ts';
import {
  checkInPath,
  eventsPath,
  publicPlace,
  registrationsPath,
  type TerritoryEvent,
} from '../core/rules.ts';
import { firstDayOf, whenText } from '../core/schedule.rules.ts';
import { inviteesPath } from '../invitations/rules.ts';
import { nextStepOf } from './next-step.rules.ts';

export const nextEventWords = {
  title: { fr: 'Prochain événement', en: 'Next event' },
  all: { fr: 'Tous les événements', en: 'All events' },
  invite: { fr: 'Inviter', en: 'Invite' },
  checkIn: { fr: 'Pointer', en: 'Check in' },
  registered: {
    fr: (count: number) => counted(count, 'fr', 'inscrit'),
    en: (count: number) => counted(count, 'en', 'registration'),
  },
  seats: {
    fr: (count: number) => `pour ${counted(count, 'fr', 'place')}`,
    en: (count: number) => `for ${counted(count, 'en', 'seat')}`,
  },
  waiting: {
    fr: (count: number) => `${count} en liste d’attente`,
    en: (count: number) => `${count} on the waiting list`,
  },
} as const;

function eventRow({ ctx, lang, href }: Visit, event: TerritoryEvent): CardRow {
  const w = inLang(nextEventWords, lang);
  const { registered, capacity, waiting } = event;
  const day = firstDayOf(event);
  const counts = [
    capacity === null ? w.registered(registered) : `${w.registered(registered)} ${w.seats(capacity)}`,
    waiting > 0 && w.waiting(waiting),
  ];
  const text = counts.filter(Boolean).join(' · ');
  const invites = nextStepOf(event, ctx.now()) === 'invite';
  return {
    picture: (
      <p class="home-day" aria-hidden="true">
        <strong>{Number(day.slice(8))}</strong> {formatMonthOfDay(day, lang)}
      </p>
    ),
    text: event.title,
    href: href(registrationsPath(event)),
    detail: [whenText(event, lang), publicPlace(event, lang)].filter(Boolean).join(' · '),
    end: (
      <>
        {capacity === null ? text : <ProgressBar done={registered} total={capacity} text={text} />}{' '}
        <a
          class="button"
          data-kind="secondary"
          href={href(invites ? inviteesPath(event) : checkInPath(event))}
        >
          {invites ? w.invite : w.checkIn}
        </a>
      </>
    ),
  };
}

export async function nextEventCards(visit: Visit): Promise<HomeCard[]> {
  const w = inLang(nextEventWords, visit.lang);
  return (await nextEvents(visit.ctx, 1)).map((event) => ({
    title: w.title,
    link: { href: visit.href(eventsPath), label: w.all },
    body: <CardRows rows={[eventRow(visit, event)]} />,
  }));
}
