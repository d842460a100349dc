import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { PublicFacts } from '#kit/fields/facts.tsx';
import { fieldForm } from '#kit/fields/field-form.ts';
import { applyChanges } from '#kit/fields/record.ts';
import { firstParagraph, markdownHtml } from '#kit/formats/markdown.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { toOne } from '#kit/forms/mailed.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { JsonLd } from '#kit/ui/json-ld.tsx';
import { Notice, type NoticeProps } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { contactRetentionYears } from '#people/public.ts';
import { type OwnDetails, ownDetails } from '#register/public.ts';
import { isTeam } from '../core/access.page.ts';
import { eventDetails } from '../core/fields.rules.ts';
import { eventWords } from '../core/messages.ts';
import { findEvent } from '../core/queries.ts';
import { givesSeats, isOver, publicPlace, registrationsPath, type TerritoryEvent } from '../core/rules.ts';
import { whenAndZone, whenText } from '../core/schedule.rules.ts';
import { cancelRegistration, register } from '../registrations/actions.ts';
import { visitorFields } from '../registrations/fields.rules.ts';
import { toRegistrant } from '../registrations/mailed.component.ts';
import { registrationRefusals, registrationWords } from '../registrations/messages.ts';
import { findByLink } from '../registrations/queries.ts';
import { isActive, type Registration } from '../registrations/rules.ts';
import { eventUrl, visibleEvent } from './agenda.page.tsx';
import { agendaWords } from './messages.ts';
import { eventJsonLd, hasPublicLink, seatsLeft } from './rules.ts';

interface Props {
  readonly visit: Visit;
  readonly event: TerritoryEvent;
}

interface Registering {
  readonly event: TerritoryEvent;
  /** Of one of a company's people, signed in. */
  readonly details: OwnDetails | null;
}

export const publicForm: DeclaredForm<Registering> = fieldForm({
  fields: ask.record(visitorFields),
  load: async (visit): Promise<Registering> => ({ event: await visibleEvent(visit), details: null }),
  form: ({ lang }, { event, details }) => ({
    path: `/agenda/${event.id}`,
    values: { ...details },
    button: agendaWords[seatsLeft(event) === 0 ? 'wait' : 'register'][lang],
  }),
  mails: toOne,
  act: async (visit, { event }, { values: changes, once }) => {
    const person = applyChanges(visitorFields, null, changes);
    return person.ok ? register(visit, event.id, { ...person.value, lang: visit.lang }, once) : person;
  },
  refusals: registrationRefusals,
  faultFields: { ALREADY_REGISTERED: 'email', MAILBOX_BUSY: 'email' },
  next: (link, _, { event: { id } }) => link ?? `/agenda/${id}?envoi=1`,
  back: ({ site }, { event: { id } }) => `/agenda/${id}${site.mail === 'none' ? '' : '?envoi=1'}`,
});

export function EventFacts({ visit, event, showsLink }: Props & { readonly showsLink: boolean }): VNode {
  const { lang } = visit;
  const w = inLang(eventWords, lang);
  const isOn = event.state !== 'cancelled' && !isOver(event, visit.ctx.now());
  return (
    <>
      <dl class="facts">
        <Fact term={w.date}>{whenAndZone(event, lang)}</Fact>
        <Fact term={w.place}>{publicPlace(event, lang)}</Fact>
        {isOn && showsLink && event.venue === 'online' && event.place !== '' && (
          <Fact term={w.link}>
            <a href={event.place} rel="external noreferrer">
              {event.place}
            </a>
          </Fact>
        )}
        <PublicFacts fields={eventDetails} record={event} lang={lang} />
      </dl>
      {isOn && (
        <p>
          <a href={visit.href(`/agenda/${event.id}/evenement.ics`)} data-turbo="false">
            {agendaWords.addToCalendar[lang]}
          </a>
        </p>
      )}
    </>
  );
}

function RegistrationPanel({ visit, event, details }: Props & Registering): VNode {
  const w = inLang(agendaWords, visit.lang);
  const left = seatsLeft(event);
  return (
    <section class="panel stack" aria-labelledby="inscription">
      <h2 id="inscription">{registrationWords.state[visit.lang]}</h2>
      {givesSeats(event, visit.ctx.now()) ? (
        <>
          {left !== null && <p>{left === 0 ? w.fullHint : w.seatsLeft(left)}</p>}
          <publicForm.Form visit={visit} thing={{ event, details }} />
          <p class="muted">
            {w.privacy(contactRetentionYears)} <a href={visit.href('/confidentialite')}>{w.privacyLink}</a>
          </p>
        </>
      ) : (
        <p>{registrationRefusals.REGISTRATION_CLOSED[visit.lang]}</p>
      )}
    </section>
  );
}

function noticeOf({ ctx, lang, url }: Visit, event: TerritoryEvent): NoticeProps | false {
  const w = inLang(agendaWords, lang);
  if (event.state !== 'published') return { kind: 'warning', text: w[event.state] };
  if (isOver(event, ctx.now())) return { kind: 'info', text: w.over };
  return url.searchParams.has('envoi') && { kind: 'success', text: w.sent };
}

/** GET /agenda/:id */
export const showEvent: Screen = async (visit) => {
  const w = inLang(agendaWords, visit.lang);
  const event = await visibleEvent(visit);
  const data = eventJsonLd(event, eventUrl(visit, event), visit.site.identity.name);
  return page(visit, {
    title: event.title,
    description: firstParagraph(event.description) || whenText(event, visit.lang),
    crumbs: [{ path: '/agenda', label: w.title }],
    actions: [isTeam(visit) && { path: registrationsPath(event), label: w.manage }],
    notice: noticeOf(visit, event),
    body: (
      <div class="columns">
        <JsonLd data={data} />
        <div class="stack">
          <EventFacts visit={visit} event={event} showsLink={hasPublicLink(event)} />
          <div class="prose" dangerouslySetInnerHTML={{ __html: markdownHtml(event.description) }} />
        </div>
        {event.takesRegistrations && (
          <RegistrationPanel visit={visit} event={event} details={await ownDetails(visit)} />
        )}
      </div>
    ),
  });
};

interface Linked {
  readonly event: TerritoryEvent;
  readonly row: Registration;
}

async function linked({ ctx, params }: Visit): Promise<Linked> {
  const row = await findByLink(ctx, params['token'] ?? '');
  const event = row && (await findEvent(ctx, row.eventId));
  if (!row || !event) throw new Stop('NOT_FOUND', agendaWords.linkUnknown);
  if (isOver(event, ctx.now())) throw new Stop('NOT_FOUND', agendaWords.linkExpired);
  return { event, row };
}

export const cancellationForm: DeclaredForm<Linked> = fieldForm({
  load: linked,
  form: ({ lang, path }) => ({
    path,
    intro: agendaWords.notYours[lang],
    button: { label: agendaWords.cancel[lang], kind: 'danger' },
  }),
  mails: toRegistrant,
  act: async (visit, { event, row }) =>
    isActive(row) ? cancelRegistration(visit, event.id, row.id) : refuse('ALREADY_DONE' as const),
  refusals: registrationRefusals,
  back: ({ path }) => path,
});

/** GET /agenda/inscription/:token. A link may be forwarded, so the page shows no address. */
export const showRegistration: Screen = async (visit) => {
  const w = inLang(agendaWords, visit.lang);
  const { event, row } = await linked(visit);
  const standing = w.standings[row.state === 'removed' ? 'cancelled' : row.state];
  const isOpen = isActive(row) && event.state === 'published' && !row.attended;
  return page(visit, {
    title: event.title,
    heading: { lead: w.registrationOf(row.name ?? '') },
    crumbs: [{ path: '/agenda', label: w.title }],
    headers: { 'cache-control': 'private, no-store' },
    notice:
      event.state === 'cancelled'
        ? { kind: 'warning', text: w.cancelled }
        : { kind: row.state === 'registered' ? 'success' : 'info', role: 'status', text: standing },
    body: (
      <>
        {isOpen && visit.site.mail !== 'smtp' && (
          <Notice kind="info" text={w.keepLink}>
            <p class="event-list">{visit.site.publicUrl + visit.href(visit.path)}</p>
          </Notice>
        )}
        <EventFacts visit={visit} event={event} showsLink={row.state === 'registered'} />
        <p>
          <a href={visit.href(`/agenda/${event.id}`)}>{w.eventPage}</a>
        </p>
        {isOpen && <cancellationForm.Form visit={visit} thing={{ event, row }} />}
      </>
    ),
  });
};
