// The registration panel of an event's public page.

import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import { privacyNote } from '#kit/fields/privacy-note.tsx';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { toSelf } from '#kit/forms/mailed.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { addressesOf, contactRetentionYears, hasUnconfirmedAddress } from '#people/public.ts';
import { newsBox } from '#register/parts.tsx';
import { type OwnDetails, ownDetails } from '#register/public.ts';
import { givesSeats, isOver, publicEventPath, type TerritoryEvent } from '../core/rules.ts';
import { type Answering, answersField, openAnswering } from '../questions/answering.component.ts';
import { openRegistration, register } from '../registrations/actions.ts';
import { visitorFields } from '../registrations/fields.rules.ts';
import { registrationRefusals, registrationWords } from '../registrations/messages.ts';
import { newPersonField } from '../registrations/person.component.ts';
import { findByAddress } from '../registrations/queries.ts';
import type { Registration } from '../registrations/rules.ts';
import { visibleEvent } from './agenda.page.tsx';
import { agendaWords } from './messages.ts';
import { seatsLeft } from './rules.ts';

export interface Registering {
  readonly event: TerritoryEvent;
  readonly answering: Answering;
  /** The address of a reader who is signed in, and its registration. */
  readonly email: string | null;
  readonly own: Registration | null;
  /** Of one of a company's people. */
  readonly details: OwnDetails | null;
}

export async function registering(visit: Visit): Promise<Registering> {
  const { ctx } = visit;
  const { personId } = visit.viewer;
  const event = await visibleEvent(visit);
  const email =
    personId && !(await hasUnconfirmedAddress(ctx, personId))
      ? ((await addressesOf(ctx, [personId])).get(personId) ?? null)
      : null;
  return {
    event,
    answering: await openAnswering(visit, event.id),
    email,
    own: email && !isOver(event, ctx.now()) ? await findByAddress(ctx, event.id, email) : null,
    details: await ownDetails(visit),
  };
}

/** A visitor is known to have registered only just after doing so, or when coming from their personal link. */
function isForSomebodyElse({ url }: Visit, { own, email }: Registering): boolean {
  return own !== null || url.searchParams.has('inscrit') || (!email && url.searchParams.has('envoi'));
}

function askedPath({ params }: Visit): string {
  return `/agenda/${params['id']}`;
}

export const publicForm: DeclaredForm<Registering> = fieldForm({
  load: registering,
  revise: ({ answering }) => answering.filling.revision,
  fields: (visit, { event, answering }) => {
    const hint = agendaWords[event.membersOnly ? 'memberAddress' : 'oneAddressEach'][visit.lang];
    return {
      person: newPersonField(visitorFields, ask.record(visitorFields, { email: { hint } })),
      answered: answersField(answering),
      news: newsBox(visit),
    };
  },
  form: (visit, thing) => {
    const w = inLang(agendaWords, visit.lang);
    const { event, details } = thing;
    const path = askedPath(visit);
    if (!isForSomebodyElse(visit, thing))
      return { path, values: { person: details }, button: seatsLeft(event) === 0 ? w.wait : w.register };
    const person = { name: '', email: '', organisation: details?.organisation ?? null };
    return { path, values: { person }, folded: w.somebodyElse, button: w.registerThem };
  },
  mails: toSelf,
  // With its content in the key, a form that is sent again with a colleague's name is not taken for a second click.
  // Hashed whole, the stored key cannot confirm a guess of what was typed.
  act: (visit, { event, email }, { values: { person, answered, news }, key }) => {
    const request = { eventId: event.id, answered, ownsAddress: person.email === email, wantsNews: news };
    return register(visit, request, { ...person, lang: visit.lang }, sha256(key));
  },
  refusals: registrationRefusals,
  faultFields: { ALREADY_REGISTERED: 'email', MAILBOX_BUSY: 'email', MEMBERS_ONLY: 'email' },
  next: (link, _, { event }) => link ?? `${publicEventPath(event)}?envoi=1`,
  back: ({ site }, { event }) => `${publicEventPath(event)}${site.mail === 'none' ? '' : '?envoi=1'}`,
});

/** Leads somebody who is signed in to the page that their mail links to. */
export const ownRegistrationForm: DeclaredForm<Registering> = fieldForm({
  load: registering,
  form: (visit) => ({
    path: askedPath(visit),
    hidden: { act: 'open' },
    button: agendaWords.viewOwn[visit.lang],
  }),
  act: (visit, { event, own }) => openRegistration(visit, event.id, found(own).id),
  refusals: registrationRefusals,
  next: (link) => link,
  back: (_, { event }) => publicEventPath(event),
});

export function RegistrationPanel({ visit, thing }: { visit: Visit; thing: Registering }): VNode {
  const w = inLang(agendaWords, visit.lang);
  const { event } = thing;
  const own = event.state === 'published' && thing.own;
  const left = seatsLeft(event);
  return (
    <section class="panel stack" aria-labelledby="inscription">
      <h2 id="inscription">{registrationWords.state[visit.lang]}</h2>
      {own && <p>{w.standings[own.state === 'registered' ? 'registered' : 'waiting']}</p>}
      {own && <ownRegistrationForm.Form visit={visit} thing={thing} />}
      {event.takesRegistrations && givesSeats(event, visit.ctx.now()) ? (
        <>
          {left !== null && !isForSomebodyElse(visit, thing) && (
            <p>{left === 0 ? w.fullHint : w.seatsLeft(left)}</p>
          )}
          <publicForm.Form visit={visit} thing={thing} />
          {privacyNote(visit, w.privacy(contactRetentionYears))}
        </>
      ) : (
        !own && <p>{registrationRefusals.REGISTRATION_CLOSED[visit.lang]}</p>
      )}
    </section>
  );
}
