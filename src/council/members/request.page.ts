import { addressIn, inLang } from '#kit/base/i18n.ts';
import { translatedMail } from '#kit/base/mail-text.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { found, Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { hiddenFromDemo, mayInvite } from '#people/public.ts';
import { insideOrganisation } from '../assemblies/closed-doors.rules.ts';
import { memberPermissions } from '../core/permissions.ts';
import type { AssemblyNow } from '../model/assembly.rules.ts';
import type { Departing, NewMember } from './faults.rules.ts';
import { memberFormWords } from './messages.ts';
import { findMembers, type MembersFound } from './queries.ts';
import type { Notice } from './seats.actions.ts';
import { substituteWords } from './substitutes.messages.ts';

export const membersPath = '/conseil/membres';

/** The members that this visit is about: `?assemblee=` names another assembly than the reader's. Null: none was entered. */
export async function membersOf(visit: Visit): Promise<MembersFound | null> {
  const organisationId = insideOrganisation(visit.viewer);
  const slug = visit.url.searchParams.get('assemblee');
  const members = await findMembers(visit.ctx, slug === null ? { organisationId } : { organisationId, slug });
  return members && withoutRealAccounts(visit, members);
}

/** A demo visitor reads neither the name nor the address of a real account. */
async function withoutRealAccounts(visit: Visit, members: MembersFound): Promise<MembersFound> {
  const hidden = await hiddenFromDemo(visit);
  const people = new Map(
    [...members.people].map(([id, card]) => [
      id,
      hidden.has(id) ? { ...card, name: null, email: null } : card,
    ]),
  );
  return { ...members, people };
}

/** Refuses a demo visitor who would give a seat, hence a mandate, to a real address. */
export async function checkInvited(visit: Visit, emails: readonly string[]): Promise<void> {
  for (const email of emails)
    if (email !== '' && !(await mayInvite(visit, email.toLowerCase())))
      throw new Stop('FORBIDDEN', memberFormWords.demoAddress);
}

/** The members of the secretariat's own assembly; that of another organisation does not exist for it. */
export async function ownMembersOf(visit: Visit): Promise<MembersFound> {
  const organisationId = insideOrganisation(visit.viewer);
  const members = found(await findMembers(visit.ctx, { organisationId }));
  if (!mayKeep(visit, members.assembly)) throw new Stop('NOT_FOUND');
  return withoutRealAccounts(visit, members);
}

export function mayKeep(visit: Visit, assembly: Pick<AssemblyNow, 'organisationId'>): boolean {
  return mayWithAny(visit.viewer, memberPermissions, 'members.keep', assembly.organisationId);
}

/** The seat that the address names, if the assembly has it, or « introuvable ». */
export function seatOfVisit(visit: Visit, assembly: Pick<AssemblyNow, 'seats' | 'holdings'>): number {
  const text = visit.params['number'] ?? '';
  const number = /^[1-9]\d{0,3}$/.test(text) ? Number(text) : 0;
  const wasHeld = assembly.holdings.some((one) => one.number === number);
  if (number < 1 || (number > assembly.seats && !wasHeld)) throw new Stop('NOT_FOUND');
  return number;
}

/** The message that a new member of this seat receives, in their language if it is known, else in that of the one who installs them. */
export function noticeOf(visit: Visit, assembly: Pick<AssemblyNow, 'name'>): Notice {
  return (number, startsOn) =>
    translatedMail((lang) => {
      const w = inLang(memberFormWords, lang);
      const signIn = visit.site.publicUrl + addressIn(lang, '/connexion');
      const body = w.mailBody(number, assembly.name, formatPartialDate(startsOn, lang), signIn);
      return { subject: w.mailSubject, body };
    }, visit.lang);
}

/** The same for a new substitute. */
export function substituteNoticeOf(visit: Visit, assembly: Pick<AssemblyNow, 'name'>): Notice {
  return (number, startsOn) =>
    translatedMail((lang) => {
      const w = inLang(substituteWords, lang);
      const signIn = visit.site.publicUrl + addressIn(lang, '/connexion');
      const body = w.mailBody(number, assembly.name, formatPartialDate(startsOn, lang), signIn);
      return { subject: w.mailSubject, body };
    }, visit.lang);
}

// What the forms on a seat carry, read into what the acts take.

type Once = { readonly once: string };

export function newMemberOf({ form, once }: Sent, number: number): NewMember & Once {
  return {
    number,
    name: form.text('name'),
    email: form.text('email'),
    commune: form.text('commune') || undefined,
    groupId: form.text('group'),
    startsOn: form.text('starts'),
    once,
  };
}

export function departureOf(
  { form, once }: Sent,
  number: number,
): Departing & Once & { readonly number: number } {
  return {
    number,
    holdingId: form.text('holding'),
    cause: form.text('cause'),
    endsOn: form.text('ends'),
    once,
  };
}
