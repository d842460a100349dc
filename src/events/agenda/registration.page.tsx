// The page behind a registrant's personal link. A link may be forwarded, so the page shows no address.
import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import { markdownHtml } from '#kit/formats/markdown.ts';
import { byField, type DeclaredForm } from '#kit/forms/declare-form.tsx';
import { toSelf } from '#kit/forms/mailed.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { typedHref } from '#kit/ui/rich-text/typed-href.ts';
import { Ticket } from '../attendance/ticket.component.tsx';
import { eventWords } from '../core/messages.ts';
import { findEvent } from '../core/queries.ts';
import { eventIn, isOver, publicEventPath, type TerritoryEvent } from '../core/rules.ts';
import { type Answering, answersField, openAnswering } from '../questions/answering.component.ts';
import { cancelRegistration, correctRegistration } from '../registrations/actions.ts';
import { linkHolderFields } from '../registrations/fields.rules.ts';
import { toRegistrant } from '../registrations/mailed.component.ts';
import { registrationRefusals } from '../registrations/messages.ts';
import { findByLink } from '../registrations/queries.ts';
import { enteredValues, hasTicket, isActive, type Registration } from '../registrations/rules.ts';
import { ownCalendarFile } from './agenda.page.tsx';
import { EventFacts } from './event.page.tsx';
import { agendaWords } from './messages.ts';

interface Linked {
  readonly event: TerritoryEvent;
  readonly row: Registration;
}

interface Correcting extends Linked {
  readonly answering: Answering;
}

async function linked({ ctx, params }: Visit): Promise<Linked> {
  const row = await findByLink(ctx, params['token'] ?? '');
  const event = row && (await findEvent(ctx, row.eventId));
  if (!row || !event) throw new Stop('NOT_FOUND', agendaWords.linkUnknown);
  if (isOver(event, ctx.now())) throw new Stop('NOT_FOUND', agendaWords.linkExpired);
  return { event, row };
}

async function correcting(visit: Visit): Promise<Correcting> {
  const { event, row } = await linked(visit);
  return { event, row, answering: await openAnswering(visit, event.id, { id: row.id }) };
}

const cancellationForm: DeclaredForm<Linked> = fieldForm({
  load: linked,
  form: ({ lang, path }) => ({
    path,
    hidden: { act: 'cancel' },
    intro: agendaWords.notYours[lang],
    button: { label: agendaWords.cancel[lang], kind: 'danger' },
  }),
  mails: (visit, ticket) => toRegistrant(visit, ticket) && toSelf,
  act: async (visit, { event, row }) =>
    isActive(row) ? cancelRegistration(visit, event.id, row.id) : refuse('ALREADY_DONE' as const),
  refusals: registrationRefusals,
  back: ({ path }) => path,
});

const correctionForm: DeclaredForm<Correcting> = fieldForm({
  load: correcting,
  revise: ({ answering }) => answering.filling.revision,
  fields: (_, { answering }) => ({ person: ask.record(linkHolderFields), answered: answersField(answering) }),
  form: ({ lang, path }, { row, answering }) => ({
    path,
    hidden: { act: 'correct' },
    folded: agendaWords.correct[lang],
    saved: { person: enteredValues(row), answered: answering.stored },
    button: eventWords.save[lang],
  }),
  act: (visit, { event, row }, { values: { person, answered }, once }) =>
    correctRegistration(visit, { eventId: event.id, id: row.id, answered }, person, once),
  refusals: registrationRefusals,
  back: ({ path }) => `${path}?fait=enregistrement`,
});

function registrationPage(visit: Visit, thing: Correcting): Response {
  const w = inLang(agendaWords, visit.lang);
  const { row } = thing;
  const event = eventIn(thing.event, visit.lang);
  const saved = visit.url.searchParams.has('fait') ? `${eventWords.saved[visit.lang]} ` : '';
  const standing = saved + w.standings[row.state === 'removed' ? 'cancelled' : row.state];
  const isOpen = isActive(row) && event.state === 'published' && !row.attended;
  const hasSeat = row.state === 'registered';
  return page(visit, {
    title: event.title,
    heading: { lead: w.registrationOf(row.name ?? '') },
    crumbs: [{ path: '/agenda', label: w.title }],
    headers: { 'cache-control': 'private, no-store' },
    notice:
      event.state === 'cancelled'
        ? { kind: 'warning', text: w.cancelled }
        : { kind: hasSeat ? 'success' : 'info', role: 'status', text: standing },
    body: (
      <>
        {hasTicket(event, row) && <Ticket visit={visit} event={event} id={row.id} />}
        {isOpen && visit.site.mail !== 'smtp' && (
          <Notice kind="info" text={w.keepLink}>
            <p class="event-list">{visit.site.publicUrl + visit.href(visit.path)}</p>
          </Notice>
        )}
        <EventFacts
          visit={visit}
          event={event}
          showsLink={hasSeat}
          hasWithdrawn={!isActive(row)}
          calendarPath={`${visit.path}/evenement.ics`}
        />
        <div
          class="prose"
          dangerouslySetInnerHTML={{
            __html: markdownHtml(event.description, { href: (to) => typedHref(visit, to) }),
          }}
        />
        <p>
          <a href={visit.href(`${publicEventPath(event)}${isActive(row) ? '?inscrit=1' : ''}`)}>
            {w.eventPage}
          </a>
        </p>
        {isOpen && <correctionForm.Form visit={visit} thing={thing} />}
        {isOpen && <cancellationForm.Form visit={visit} thing={thing} />}
      </>
    ),
  });
}

/** GET /agenda/inscription/:token */
export const showRegistration: Screen = async (visit) => registrationPage(visit, await correcting(visit));

export const postRegistration: Screen = byField('act', {
  correct: correctionForm.postOn(registrationPage),
  cancel: cancellationForm.postOn(showRegistration),
});

/** GET /agenda/inscription/:token/evenement.ics */
export const showOwnCalendar: Screen = async (visit) => {
  const { event, row } = await linked(visit);
  return ownCalendarFile(visit, event, row);
};
