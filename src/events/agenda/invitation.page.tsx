// The page behind the personal link of an invitation. A link may be forwarded, so the page shows no address.

import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import { privacyNote } from '#kit/fields/privacy-note.tsx';
import { markdownHtml } from '#kit/formats/markdown.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { toSelf } from '#kit/forms/mailed.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import type { NoticeProps } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { typedHref } from '#kit/ui/rich-text/typed-href.ts';
import { contactRetentionYears } from '#people/public.ts';
import { newsBox } from '#register/parts.tsx';
import { findEvent } from '../core/queries.ts';
import { eventIn, givesSeats, isOver, publicEventPath, type TerritoryEvent } from '../core/rules.ts';
import { findInvitation } from '../invitations/queries.ts';
import type { Invitee } from '../invitations/rules.ts';
import { EventPicture } from '../pictures/picture.component.tsx';
import { type Answering, answersField, openAnswering } from '../questions/answering.component.ts';
import { register } from '../registrations/actions.ts';
import { linkHolderFields } from '../registrations/fields.rules.ts';
import { registrationRefusals, registrationWords } from '../registrations/messages.ts';
import { newPersonField } from '../registrations/person.component.ts';
import { findByAddress } from '../registrations/queries.ts';
import { EventFacts } from './event.page.tsx';
import { agendaWords } from './messages.ts';
import { needsNoSeat, seatsLeft } from './rules.ts';

interface Invited {
  readonly event: TerritoryEvent;
  readonly invitee: Invitee;
  readonly answering: Answering;
}

async function invited(visit: Visit): Promise<Invited> {
  const { ctx, params } = visit;
  const invitee = await findInvitation(ctx, params['token'] ?? '');
  const event = invitee && (await findEvent(ctx, invitee.eventId));
  if (!invitee || !event) throw new Stop('NOT_FOUND', agendaWords.linkUnknown);
  if (isOver(event, ctx.now())) throw new Stop('NOT_FOUND', agendaWords.linkExpired);
  return { event, invitee, answering: await openAnswering(visit, event.id) };
}

function hasRegistered({ answer }: Invitee): boolean {
  return answer === 'registered' || answer === 'waiting';
}

const invitationForm: DeclaredForm<Invited> = fieldForm({
  load: invited,
  revise: ({ answering }) => answering.filling.revision,
  fields: (visit, { answering }) => ({
    person: newPersonField(linkHolderFields, ask.record(linkHolderFields)),
    answered: answersField(answering),
    news: newsBox(visit),
  }),
  form: ({ lang, path }, { event, invitee }) => ({
    path,
    values: { person: { name: invitee.name ?? '', organisation: invitee.organisation } },
    button: agendaWords[seatsLeft(event) === 0 ? 'wait' : 'register'][lang],
  }),
  mails: toSelf,
  act: async (visit, { event, invitee }, { values: { person, answered, news }, once }) => {
    // Somebody else may hold a forwarded link, and must not think that they were added.
    if (hasRegistered(invitee)) {
      const holder = await findByAddress(visit.ctx, event.id, invitee.email);
      return refuse(
        holder?.name === person.name ? ('ALREADY_DONE' as const) : ('ALREADY_REGISTERED' as const),
      );
    }
    const request = { eventId: event.id, answered, isInvited: true, wantsNews: news };
    return register(visit, request, { ...person, email: invitee.email, lang: visit.lang }, once);
  },
  refusals: registrationRefusals,
  next: (link, { path }) => link ?? path,
  back: ({ path }) => path,
});

function Registration({ visit, thing }: { visit: Visit; thing: Invited }): VNode {
  const { event } = thing;
  const w = inLang(agendaWords, visit.lang);
  return (
    <section class="panel stack" aria-labelledby="inscription">
      <h2 id="inscription">{registrationWords.state[visit.lang]}</h2>
      {givesSeats(event, visit.ctx.now()) ? (
        <>
          {seatsLeft(event) === 0 && <p>{w.fullHint}</p>}
          <invitationForm.Form visit={visit} thing={thing} intro={w.invitedAddress} />
          <p>
            <a href={visit.href(publicEventPath(event))}>{w.otherPerson}</a>
          </p>
          {privacyNote(visit, w.privacy(contactRetentionYears))}
        </>
      ) : (
        <p>{registrationRefusals.REGISTRATION_CLOSED[visit.lang]}</p>
      )}
    </section>
  );
}

function noticeOf({ lang }: Visit, { event, invitee: { answer } }: Invited): NoticeProps | null {
  const w = inLang(agendaWords, lang);
  if (event.state === 'cancelled') return { kind: 'warning', text: w.cancelled };
  if (answer !== 'registered' && answer !== 'waiting') return null;
  const kind = answer === 'registered' ? 'success' : 'info';
  return { kind, role: 'status', text: `${w.standings[answer]} ${w.cancelByMail}` };
}

function invitationPage(visit: Visit, thing: Invited): Response {
  const { invitee } = thing;
  const event = eventIn(thing.event, visit.lang);
  return page(visit, {
    title: event.title,
    heading: { kicker: agendaWords.invitation[visit.lang] },
    crumbs: [{ path: '/agenda', label: agendaWords.title[visit.lang] }],
    headers: { 'cache-control': 'private, no-store' },
    notice: noticeOf(visit, thing),
    body: (
      <div class="columns">
        <div class="stack">
          <EventPicture visit={visit} event={event} />
          <EventFacts visit={visit} event={event} showsLink={needsNoSeat(event)} />
          <div
            class="prose"
            dangerouslySetInnerHTML={{
              __html: markdownHtml(event.description, { href: (to) => typedHref(visit, to) }),
            }}
          />
        </div>
        {event.takesRegistrations && !hasRegistered(invitee) && <Registration visit={visit} thing={thing} />}
        {event.takesRegistrations && hasRegistered(invitee) && (
          <p>
            <a href={visit.href(publicEventPath(event))}>{agendaWords.otherPerson[visit.lang]}</a>
          </p>
        )}
      </div>
    ),
  });
}

/** GET /agenda/invitation/:token */
export const showInvitation: Screen = async (visit) => invitationPage(visit, await invited(visit));

export const postInvitation: Screen = invitationForm.postOn(invitationPage);
