// The page behind the personal link of an invitation. A link may be forwarded, so the page shows no address.

import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import { applyChanges } from '#kit/fields/record.ts';
import { markdownHtml } from '#kit/formats/markdown.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { toOne } from '#kit/forms/mailed.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import type { NoticeProps } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { contactRetentionYears } from '#people/public.ts';
import { findEvent } from '../core/queries.ts';
import { givesSeats, isOver, publicEventPath, type TerritoryEvent } from '../core/rules.ts';
import { findInvitation } from '../invitations/queries.ts';
import type { Invitee } from '../invitations/rules.ts';
import { register } from '../registrations/actions.ts';
import { visitorFields } from '../registrations/fields.rules.ts';
import { registrationRefusals, registrationWords } from '../registrations/messages.ts';
import { EventFacts } from './event.page.tsx';
import { agendaWords } from './messages.ts';
import { hasPublicLink, seatsLeft } from './rules.ts';

interface Invited {
  readonly event: TerritoryEvent;
  readonly invitee: Invitee;
}

async function invited({ ctx, params }: Visit): Promise<Invited> {
  const invitee = await findInvitation(ctx, params['token'] ?? '');
  const event = invitee && (await findEvent(ctx, invitee.eventId));
  if (!invitee || !event) throw new Stop('NOT_FOUND', agendaWords.linkUnknown);
  if (isOver(event, ctx.now())) throw new Stop('NOT_FOUND', agendaWords.linkExpired);
  return { event, invitee };
}

function hasRegistered({ answer }: Invitee): boolean {
  return answer === 'registered' || answer === 'waiting';
}

const inviteeFields = { name: visitorFields.name, organisation: visitorFields.organisation };

export const invitationForm: DeclaredForm<Invited> = fieldForm({
  fields: ask.record(inviteeFields),
  load: invited,
  form: ({ lang, path }, { event, invitee }) => ({
    path,
    values: { name: invitee.name ?? '', organisation: invitee.organisation },
    button: agendaWords[seatsLeft(event) === 0 ? 'wait' : 'register'][lang],
  }),
  mails: toOne,
  act: async (visit, { event, invitee }, { values: changes, once }) => {
    if (hasRegistered(invitee)) return refuse('ALREADY_DONE' as const);
    const person = applyChanges(inviteeFields, null, changes);
    if (!person.ok) return person;
    return register(visit, event.id, { ...person.value, email: invitee.email, lang: visit.lang }, once);
  },
  refusals: registrationRefusals,
  next: (link, { path }) => link ?? path,
  back: ({ path }) => path,
});

function Registration({ visit, event, invitee }: Invited & { readonly visit: Visit }): VNode {
  const w = inLang(agendaWords, visit.lang);
  return (
    <section class="panel stack" aria-labelledby="inscription">
      <h2 id="inscription">{registrationWords.state[visit.lang]}</h2>
      {givesSeats(event, visit.ctx.now()) ? (
        <>
          {seatsLeft(event) === 0 && <p>{w.fullHint}</p>}
          <invitationForm.Form visit={visit} thing={{ event, invitee }} intro={w.invitedAddress} />
          <p>
            <a href={visit.href(publicEventPath(event))}>{w.otherPerson}</a>
          </p>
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

function noticeOf({ lang }: Visit, { event, invitee: { answer } }: Invited): NoticeProps | null {
  const w = inLang(agendaWords, lang);
  if (event.state === 'cancelled') return { kind: 'warning', text: w.cancelled };
  if (answer !== 'registered' && answer !== 'waiting') return null;
  const kind = answer === 'registered' ? 'success' : 'info';
  return { kind, role: 'status', text: `${w.standings[answer]} ${w.cancelByMail}` };
}

/** GET /agenda/invitation/:token */
export const showInvitation: Screen = async (visit) => {
  const { event, invitee } = await invited(visit);
  return page(visit, {
    title: event.title,
    heading: { kicker: agendaWords.invitation[visit.lang] },
    crumbs: [{ path: '/agenda', label: agendaWords.title[visit.lang] }],
    headers: { 'cache-control': 'private, no-store' },
    notice: noticeOf(visit, { event, invitee }),
    body: (
      <div class="columns">
        <div class="stack">
          <EventFacts visit={visit} event={event} showsLink={hasPublicLink(event)} />
          <div class="prose" dangerouslySetInnerHTML={{ __html: markdownHtml(event.description) }} />
        </div>
        {event.takesRegistrations && !hasRegistered(invitee) && (
          <Registration visit={visit} event={event} invitee={invitee} />
        )}
      </div>
    ),
  });
};
