// The parts that all mail about an event shares. It repeats nothing that a stranger typed.
import { addressIn, type Lang } from '#kit/base/i18n.ts';
import type { MailText } from '#kit/base/mail-text.ts';
import { type Scope, scopedPath } from '#kit/context/scope.ts';
import type { CalendarEvent } from '#kit/formats/icalendar.ts';
import { eventIn, publicEventPath, publicPlace, type TerritoryEvent } from '../core/rules.ts';
import { whenAndZone } from '../core/schedule.rules.ts';
import { calendarEntry } from './calendar.rules.ts';

interface Origin {
  readonly ctx: { readonly territory?: Scope | undefined };
  readonly site: { readonly publicUrl: string; readonly identity: { readonly name: string } };
}

interface EventMail extends MailText {
  readonly recipient: string;
  readonly lang: Lang;
  readonly from: { readonly role: 'territory_lead'; readonly organisationId: string | undefined };
  readonly confidential: true;
}

interface Details {
  /** Before the event's date and place. */
  readonly note?: string;
  /** After them. */
  readonly closing: string;
  readonly hasSeat?: boolean;
}

export function urlOf({ ctx, site }: Origin, path: string, lang: Lang): string {
  return site.publicUrl + addressIn(lang, scopedPath('territory', ctx.territory, path));
}

/** Thousands of messages may each hold a copy. */
const mailedDescriptionMax = 500;

/** The event's public calendar entry, by language. */
export function mailedEntries(origin: Origin, event: TerritoryEvent): Record<Lang, CalendarEvent> {
  const entryIn = (lang: Lang): CalendarEvent => {
    const entry = calendarEntry(event, urlOf(origin, publicEventPath(event), lang), lang);
    const start = [...entry.description].slice(0, mailedDescriptionMax).join('');
    return start === entry.description ? entry : { ...entry, description: `${start}…` };
  };
  return { fr: entryIn('fr'), en: entryIn('en') };
}

export function eventMail(
  { ctx, site, event }: Origin & { readonly event: TerritoryEvent },
  { email, lang }: { readonly email: string; readonly lang: Lang },
  [subject, sentence]: readonly [string, string],
  { note, closing, hasSeat }: Details,
): EventMail {
  const joins = event.venue === 'online' && event.state === 'published' && hasSeat;
  const { title } = eventIn(event, lang);
  const facts = [title, whenAndZone(event, lang), publicPlace(event, lang), joins && event.place];
  const paragraphs = [sentence, note, facts.filter(Boolean).join('\n'), closing, site.identity.name];
  return {
    recipient: email,
    lang,
    // One registrant's cancellation promotes another, who must not get their address.
    from: { role: 'territory_lead', organisationId: ctx.territory?.id },
    subject: `${subject} – ${title}`,
    body: paragraphs.filter(Boolean).join('\n\n'),
    confidential: true,
  };
}
