// The events that a message to a selection can invite to.

import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { MailText } from '#kit/base/mail-text.ts';
import { hasArea } from '#kit/context/areas.ts';
import { mailAbout } from '#kit/context/mail-topic.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { MergeField } from '#kit/lists/list.ts';
import type { EventSource, OfferedEvent } from '#people/public.ts';
import { requireTeam } from '../core/access.page.ts';
import { findEvent, nextEvents } from '../core/queries.ts';
import { eventIn, publicPlace, type TerritoryEvent } from '../core/rules.ts';
import { whenAndZone, whenText } from '../core/schedule.rules.ts';
import { readRegistrations } from '../registrations/queries.ts';
import { isActive } from '../registrations/rules.ts';
import { invitationLinks } from './actions.ts';
import { eventFieldNames, readyMessage } from './messages.ts';
import { readInvitees } from './queries.ts';
import { inviteesPath, takesInvitations } from './rules.ts';
import { invitationTopic } from './waiting-mail.queries.ts';

function requireEvents(visit: Visit): void {
  requireTeam(visit);
  if (!hasArea(visit.ctx, 'events')) throw new Stop('NOT_FOUND');
}

function offerOf(event: TerritoryEvent, lang: Lang): OfferedEvent {
  return { id: event.id, title: event.title, when: whenText(event, lang) };
}

function readyText(event: TerritoryEvent, lang: Lang): MailText {
  const w = inLang(readyMessage, lang);
  const facts = publicPlace(event, lang) === '' ? w.opening : `${w.opening}\n${w.place}`;
  const link = event.takesRegistrations || event.registrationUrl ? w.register : w.details;
  return { subject: w.subject, body: [facts, link, w.closing].join('\n\n') };
}

/** Each also answers to its name in the other language. */
function eventMergeFields(event: TerritoryEvent, lang: Lang): MergeField[] {
  const field = (name: keyof typeof eventFieldNames, text: (lang: Lang) => string): MergeField => {
    const texts = { fr: text('fr'), en: text('en') };
    const names = eventFieldNames[name];
    return {
      id: names[lang === 'fr' ? 'en' : 'fr'],
      head: names[lang],
      value: (_, written) => texts[written],
    };
  };
  return [
    field('title', (written) => eventIn(event, written).title),
    field('date', (written) => whenAndZone(event, written)),
    field('place', (written) => publicPlace(event, written)),
  ];
}

export const invitedEvents: EventSource = {
  offered: async (visit) => {
    requireEvents(visit);
    return (await nextEvents(visit.ctx, Infinity))
      .filter((event) => takesInvitations(event, visit.ctx.now()))
      .map((event) => offerOf(event, visit.lang));
  },
  find: async (visit, id) => {
    requireEvents(visit);
    const { ctx, lang } = visit;
    const event = await findEvent(ctx, id);
    if (!event) return null;
    const registrations = (await readRegistrations(ctx, id)).filter(isActive);
    return {
      ...offerOf(event, lang),
      ...invitationLinks(visit, event),
      isOpen: takesInvitations(event, ctx.now()),
      about: mailAbout(invitationTopic, id),
      guestsPath: inviteesPath(event),
      text: readyText(event, lang),
      otherText: readyText(event, lang === 'fr' ? 'en' : 'fr'),
      fields: eventMergeFields(event, lang),
      registered: new Set(registrations.flatMap((row) => row.email ?? [])),
      invited: new Set((await readInvitees(ctx, id)).map((row) => row.email)),
    };
  },
};
