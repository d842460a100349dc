import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { PublicFacts } from '#kit/fields/facts.tsx';
import { firstParagraph, markdownHtml } from '#kit/formats/markdown.ts';
import { byField } from '#kit/forms/declare-form.tsx';
import { imageResponse } from '#kit/http/image-response.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { JsonLd } from '#kit/ui/json-ld.tsx';
import type { NoticeProps } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { typedHref } from '#kit/ui/rich-text/typed-href.ts';
import { isTeam } from '../core/access.page.ts';
import { eventDetails, eventFields } from '../core/fields.rules.ts';
import { eventWords } from '../core/messages.ts';
import {
  eventIn,
  isOver,
  picturePath,
  publicEventPath,
  publicPlace,
  registrationsPath,
  type TerritoryEvent,
} from '../core/rules.ts';
import { whenAndZone, whenText } from '../core/schedule.rules.ts';
import { EventPicture } from '../pictures/picture.component.tsx';
import { admits } from '../registrations/members.queries.ts';
import { readRegistrations } from '../registrations/queries.ts';
import { eventUrl, ownCalendarFile, showCalendar, visibleEvent } from './agenda.page.tsx';
import { agendaWords } from './messages.ts';
import {
  ownRegistrationForm,
  publicForm,
  type Registering,
  RegistrationPanel,
  registering,
} from './registering.page.tsx';
import { eventJsonLd, hasPublicLink, needsNoSeat } from './rules.ts';

interface Props {
  readonly visit: Visit;
  readonly event: TerritoryEvent;
  readonly showsLink: boolean;
  /** A registrant's own calendar file. */
  readonly calendarPath?: string | undefined;
  /** The reader's registration is cancelled. */
  readonly hasWithdrawn?: boolean;
}

const detailLines = eventDetails.filter(
  (field) =>
    field !== eventFields.membersOnly &&
    field !== eventFields.timeZone &&
    field !== eventFields.registrationUrl,
);

export function EventFacts({ visit, event, showsLink, calendarPath, hasWithdrawn }: Props): VNode {
  const { lang } = visit;
  const w = inLang(eventWords, lang);
  const isOn = event.state !== 'cancelled' && !isOver(event, visit.ctx.now());
  return (
    <>
      {event.membersOnly && (
        <p>
          <span class="tag">{eventFields.membersOnly.label[lang]}</span>
        </p>
      )}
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
        <PublicFacts fields={detailLines} record={event} lang={lang} />
      </dl>
      {isOn && event.registrationUrl && !calendarPath && (
        <p>
          <a class="button" href={event.registrationUrl} rel="external">
            {agendaWords.registerAt[lang](new URL(event.registrationUrl).hostname.replace(/^www\./, ''))}
          </a>
        </p>
      )}
      {!isOver(event, visit.ctx.now()) && (
        <p>
          <a href={visit.href(calendarPath ?? `${publicEventPath(event)}/evenement.ics`)} data-turbo="false">
            {agendaWords[isOn && !hasWithdrawn ? 'addToCalendar' : 'cancelInCalendar'][lang]}
          </a>
        </p>
      )}
    </>
  );
}

function noticeOf({ ctx, lang, url }: Visit, event: TerritoryEvent): NoticeProps | false {
  const w = inLang(agendaWords, lang);
  if (event.state !== 'published') return { kind: 'warning', text: w[event.state] };
  if (isOver(event, ctx.now())) return { kind: 'info', text: w.over };
  if (!url.searchParams.has('envoi')) return false;
  return event.membersOnly
    ? { kind: 'info', role: 'status', text: w.sentIfMember }
    : { kind: 'success', text: w.sent };
}

async function maySeeLink({ ctx }: Visit, { event, own, email }: Registering): Promise<boolean> {
  if (hasPublicLink(event) || own?.state === 'registered') return true;
  return needsNoSeat(event) && email !== null && admits(ctx, event, email, ctx.now());
}

async function eventPage(visit: Visit, thing: Registering): Promise<Response> {
  const { lang, site } = visit;
  const w = inLang(agendaWords, lang);
  const { own } = thing;
  const event = eventIn(thing.event, lang);
  const image = event.picture && {
    ...event.picture,
    url: site.publicUrl + visit.href(picturePath(event)),
    type: 'image/jpeg',
    alt: event.picture.alt[lang],
  };
  return page(visit, {
    title: event.title,
    description: firstParagraph(event.description) || whenText(event, lang),
    image,
    crumbs: [{ path: '/agenda', label: w.title }],
    layout: 'banner page',
    heading: { lead: [whenText(event, lang), publicPlace(event, lang)].filter(Boolean).join(' · ') },
    actions: [isTeam(visit) && { path: registrationsPath(event), label: w.manage }],
    notice: noticeOf(visit, event),
    body: (
      <div class="columns event-page">
        {/* Search engines ask that only events which anybody may attend be marked up. */}
        {!event.membersOnly && (
          <JsonLd
            data={{ ...eventJsonLd(event, eventUrl(visit, event), site.identity.name), image: image?.url }}
          />
        )}
        <div class="panel">
          <EventFacts
            visit={visit}
            event={event}
            showsLink={await maySeeLink(visit, thing)}
            calendarPath={own ? `${publicEventPath(event)}/evenement.ics?inscrit=1` : undefined}
          />
        </div>
        {(event.picture || event.description) && (
          <div class="stack event-text">
            <EventPicture visit={visit} event={event} />
            <div
              class="prose"
              dangerouslySetInnerHTML={{
                __html: markdownHtml(event.description, { href: (to) => typedHref(visit, to) }),
              }}
            />
          </div>
        )}
        {(event.takesRegistrations || own) && <RegistrationPanel visit={visit} thing={thing} />}
      </div>
    ),
  });
}

/** GET /agenda/:id. Its id, or an earlier address, shows the same page and names the present one as canonical. */
export const showEvent: Screen = async (visit) => {
  const thing = await registering(visit);
  if (visit.request.method === 'POST') return eventPage(visit, thing);
  const path = publicEventPath(thing.event);
  return eventPage({ ...visit, path, address: visit.address.replace(visit.path, path) }, thing);
};

export const postEvent: Screen = byField('act', {
  open: ownRegistrationForm.postOn(showEvent),
  '': publicForm.postOn(eventPage),
});

/** GET /agenda/:id/evenement.ics. With `?inscrit`, a reader who is signed in gets their own file. */
export const showEventCalendar: Screen = async (visit) => {
  if (!visit.url.searchParams.has('inscrit')) return showCalendar(visit);
  const { event, own, email } = await registering(visit);
  if (own || !email || isOver(event, visit.ctx.now())) return ownCalendarFile(visit, event, own);
  const cancelled = (await readRegistrations(visit.ctx, event.id)).findLast((row) => row.email === email);
  return ownCalendarFile(visit, event, cancelled ?? null);
};

/** GET /agenda/:id/image.jpg */
export const showPicture: Screen = async (visit) => {
  const { picture, state } = await visibleEvent(visit);
  const caching = state === 'draft' ? 'private, no-store' : 'public, no-cache';
  return imageResponse(visit, found(picture).sha256, caching, 'jpeg');
};
