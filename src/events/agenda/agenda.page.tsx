import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatMonthOfDay } from '#kit/dates/instant.ts';
import { type CalendarEvent, iCalendar } from '#kit/formats/icalendar.ts';
import { download } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import type { AgendaEntry, Screen, Visit } from '#kit/http/visit.ts';
import { EmbedCode } from '#kit/ui/embed-code.tsx';
import { page } from '#kit/ui/page.tsx';
import { askedPage, pageLinks } from '#kit/ui/paged.tsx';
import { isTeam } from '../core/access.page.ts';
import { eventFields } from '../core/fields.rules.ts';
import { eventWords } from '../core/messages.ts';
import { findEventAt, publicEvents } from '../core/queries.ts';
import {
  eventIn,
  givesSeats,
  isOver,
  publicEventPath,
  publicPlace,
  type TerritoryEvent,
} from '../core/rules.ts';
import { firstDayOf, whenText } from '../core/schedule.rules.ts';
import { EventThumbnail } from '../pictures/picture.component.tsx';
import { calendarEntry, calendarProduct, ownCalendarEntry } from '../registrations/calendar.rules.ts';
import type { Registration } from '../registrations/rules.ts';
import { agendaWords } from './messages.ts';
import { seatsLeft } from './rules.ts';

const pageSize = 30;

/** The event in the address. Only the team sees a draft. */
export async function visibleEvent(visit: Visit): Promise<TerritoryEvent> {
  const event = found(await findEventAt(visit.ctx, visit.params['id'] ?? ''));
  return found(event.state !== 'draft' || isTeam(visit) ? event : null);
}

export function eventUrl(visit: Visit, event: TerritoryEvent): string {
  return visit.site.publicUrl + visit.href(publicEventPath(event));
}

function Day({ visit, day }: { visit: Visit; day: string }): VNode {
  const date = new Date(day);
  return (
    <p class="home-day" aria-hidden="true">
      <strong>{date.getUTCDate()}</strong> {formatMonthOfDay(day, visit.lang)}
    </p>
  );
}

function MissionCard({ visit, entry }: { visit: Visit; entry: AgendaEntry }): VNode {
  return (
    <li>
      <Day day={entry.day} visit={visit} />
      <div>
        <h2 lang={entry.lang}>
          <a href={visit.href(entry.path)}>{entry.title}</a>
        </h2>
        <p>{entry.detail}</p>
      </div>
      {entry.picture && <img src={entry.picture} alt="" loading="lazy" />}
    </li>
  );
}

function EventCard({ visit, event }: { visit: Visit; event: TerritoryEvent }): VNode {
  const { lang, ctx } = visit;
  const isFull = event.takesRegistrations && givesSeats(event, ctx.now()) && seatsLeft(event) === 0;
  const tag =
    event.state === 'cancelled' ? eventWords.states[lang].cancelled : isFull && agendaWords.full[lang];
  return (
    <li>
      <Day day={firstDayOf(event)} visit={visit} />
      <div>
        <h2>
          <a href={visit.href(publicEventPath(event))}>{eventIn(event, lang).title}</a>
        </h2>
        <p>{whenText(event, lang)}</p>
        <p>{publicPlace(event, lang)}</p>
        {tag && <span class="tag">{tag}</span>}{' '}
        {event.membersOnly && <span class="tag">{eventFields.membersOnly.label[lang]}</span>}
      </div>
      <EventThumbnail visit={visit} event={event} />
    </li>
  );
}

async function eventList(visit: Visit, isPast: boolean): Promise<VNode> {
  const w = inLang(agendaWords, visit.lang);
  const own = (await publicEvents(visit.ctx)).filter((one) => isOver(one, visit.ctx.now()) === isPast);
  const missions = isPast ? [] : ((await visit.site.comingMissions?.(visit)) ?? []);
  const events = [...own.map((event) => ({ event, day: firstDayOf(event) })), ...missions].sort((a, b) =>
    a.day.localeCompare(b.day),
  );
  if (events.length === 0) return <p class="empty">{isPast ? w.noPast : w.noUpcoming}</p>;
  if (isPast) events.reverse();
  const last = Math.min(askedPage(visit), Math.ceil(events.length / pageSize)) * pageSize;
  return (
    <>
      <ul class="site-cards event-cards" id="liste">
        {events
          .slice(last - pageSize, last)
          .map((one) =>
            'event' in one ? (
              <EventCard key={one.event.id} visit={visit} event={one.event} />
            ) : (
              <MissionCard key={one.path} visit={visit} entry={one} />
            ),
          )}
      </ul>
      {pageLinks(visit, events.length, {
        label: w.title,
        parameter: 'page',
        anchor: 'liste',
        size: pageSize,
      })}
    </>
  );
}

function asksForPast(visit: Visit): boolean {
  return visit.url.searchParams.get('vue') === 'passes';
}

/** GET /agenda?vue=passes&page= */
export const showAgenda: Screen = async (visit) => {
  const w = inLang(agendaWords, visit.lang);
  const isPast = asksForPast(visit);
  return page(visit, {
    title: w.title,
    description: w.description(visit.site.identity.name),
    layout: 'banner page',
    heading: { lead: w.description(visit.site.identity.name) },
    tabs: [
      { path: '/agenda', label: w.upcoming, current: !isPast },
      { path: '/agenda?vue=passes', label: w.past, current: isPast },
    ],
    body: (
      <>
        {await eventList(visit, isPast)}
        <p>
          <a href={visit.href('/agenda.ics')} data-turbo="false">
            {w.subscribe}
          </a>
        </p>
        <EmbedCode visit={visit} path={`/integrer/agenda${isPast ? '?vue=passes' : ''}`} title={w.title} />
      </>
    ),
  });
};

/** GET /integrer/agenda: the events alone, for another site's page. */
export const showAgendaFrame: Screen = async (visit) => {
  const w = inLang(agendaWords, visit.lang);
  return page(visit, {
    title: w.title,
    frame: 'lent',
    body: (
      <>
        <h1 class="visually-hidden">{w.title}</h1>
        {await eventList(visit, asksForPast(visit))}
        <p>
          <a href={visit.href('/agenda')}>{w.whole}</a>
        </p>
      </>
    ),
  });
};

/** GET /agenda.ics and /agenda/:id/evenement.ics */
export const showCalendar: Screen = async (visit) => {
  const isOne = 'id' in visit.params;
  const events = isOne ? [await visibleEvent(visit)] : await publicEvents(visit.ctx);
  const entries = events.map((event) => calendarEntry(event, eventUrl(visit, event), visit.lang));
  return calendarFile(visit, entries, isOne ? 'evenement.ics' : 'agenda.ics');
};

/** Calendars get shared, so the file does not hold the personal link. */
export function ownCalendarFile(visit: Visit, event: TerritoryEvent, row: Registration | null): Response {
  const entry = calendarEntry(event, eventUrl(visit, event), visit.lang);
  const file = calendarFile(
    visit,
    [row ? ownCalendarEntry(entry, event, row, visit.ctx.now()) : entry],
    'evenement.ics',
  );
  file.headers.set('cache-control', 'private, no-store');
  return file;
}

function calendarFile({ lang, site }: Visit, events: readonly CalendarEvent[], fileName: string): Response {
  const name = `${agendaWords.title[lang]} · ${site.identity.name}`;
  const text = iCalendar({ name, product: calendarProduct, events });
  return download(text, fileName, 'text/calendar; charset=utf-8');
}
