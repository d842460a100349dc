// What every change to a company's list of people shares: its lock, its journal entries, and giving roles.
import { type Repeated, runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { addressIn, type Lang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { translatedMail } from '#kit/base/mail-text.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { CompanyRole } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { Objection } from '#kit/http/objection.ts';
import { hidden, those } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import { mandatesInForce, mayInvite } from '#people/public.ts';
import {
  addMessage,
  countMailboxRequest,
  endRolesIn,
  entrustMandate,
  grantCompanyRoles,
} from '#people/writes.ts';
import {
  type CompanyPerson,
  companyPath,
  companyPermissions,
  registerPermissions,
} from '#register/public.ts';
import { invitePeople, lockCompany, tellManagers } from '#register/writes.ts';
import { noticeMail, type peopleRefusals } from './messages.ts';
import { type PeopleList, peopleOf } from './queries.ts';
import { examiningRoles } from './rules.ts';

export type PeopleRefusal = Objection<keyof typeof peopleRefusals>;
export type Changed = Promise<Result<unknown, PeopleRefusal | Repeated>>;
export type Events = Promise<Result<readonly JournalEvent[], PeopleRefusal>>;

/** The list as it stands under the company's lock. */
export interface Change extends PeopleList {
  readonly tx: Tx;
  /** Reads in the transaction. */
  readonly reader: Ctx;
  readonly at: Date;
}

/** The journal is public: the entry names neither the company nor the person. `work` answers the other events. */
export function changePeople(
  list: PeopleList,
  event: string | JournalEvent,
  once: string,
  work: (change: Change) => Events,
): Changed {
  const { visit, company, editor } = list;
  return runAction<readonly JournalEvent[], PeopleRefusal>(visit.ctx, {
    allowed: editor ? hidden(companyPermissions, 'company.read') : those(registerPermissions, 'actor.edit'),
    once,
    events: (others) => [
      ...others,
      typeof event === 'string' ? { event, subject: 'register/contacts' } : event,
    ],
    constraints: {
      contact_address_once: { field: 'email', code: 'ADDRESS_TAKEN' },
      applicant_linked_once: { field: null, code: 'LINKED_ELSEWHERE' },
    },
    work: async (tx) => {
      await lockCompany(tx, company);
      const reader = { ...visit.ctx, db: readOnly(tx) };
      const people = await peopleOf(reader, company);
      // Of two managers who remove each other at once, the second has no right left.
      const self = people.find((one) => one.email === editor?.email);
      const keepsRights =
        self?.role === (editor?.isManager ? 'company_manager' : 'company_member') &&
        editor?.applicantIds.every((id) => self.applicantIds.includes(id));
      if (editor && !keepsRights) throw new Stop('NOT_FOUND');
      return work({ ...list, people, tx, reader, at: visit.ctx.now() });
    },
  });
}

function grantedBy({ visit }: Change): string {
  return present(visit.viewer.acting, 'an editor has a mandate').id;
}

export function editorName({ visit, editor, company }: Change): string {
  return (editor && visit.viewer.name) ?? company.territory.name;
}

interface Holder extends Pick<CompanyPerson, 'name' | 'role'> {
  readonly email: string;
}

/** Somebody who had no access is invited by mail. */
export async function setRole(
  change: Change,
  { name, email, role: held }: Holder,
  role: CompanyRole | null,
): Events {
  const { tx, at, company, visit } = change;
  if (role === held) return ok([]);
  const ended = await endRolesIn(tx, email, company.ids, at);
  if (role === null) return ok(ended);
  if (held !== null) {
    if (role === 'company_manager')
      await tellManagers(tx, [{ company, name, email, role }], {
        name: editorName(change),
        site: visit.site,
        at,
      });
    const grant = { companyId: company.id, companyName: company.name, name: name ?? email, email, role };
    await grantCompanyRoles(tx, [grant], { at, grantedBy: grantedBy(change) });
    return ok(ended);
  }
  if (!(await mayInvite({ ...visit, ctx: change.reader }, email)))
    return refuse({ field: null, code: 'DEMO_ADDRESS' });
  const retryAt = await countMailboxRequest(tx, email, at, { form: 'company_invitation', max: 5 });
  if (retryAt) return refuse({ field: null, code: 'MAILBOX_LIMIT', retryAt });
  await invitePeople(tx, [{ company, name, email, role }], {
    name: editorName(change),
    site: visit.site,
    at,
  });
  return ok(ended);
}

/** Lets one of the company's people read these applicant organisations, if they do not yet. */
export async function shareApplications(
  change: Change,
  email: string,
  applicantIds: readonly string[],
): Events {
  const { tx, at, reader, company } = change;
  if (applicantIds.length === 0) return ok([]);
  const person = (await peopleOf(reader, company)).find((one) => one.email === email);
  if (!person?.personId) return refuse({ field: null, code: 'ACCESS_NEEDED' });
  const { personId } = person;
  const missing = applicantIds.filter((id) => !person.applicantIds.includes(id));
  const examines = (await mandatesInForce(reader, personId)).some((one) => examiningRoles.includes(one.role));
  if (examines && missing.length > 0) return refuse({ field: null, code: 'MUST_ACCEPT' });
  const events: JournalEvent[] = [];
  for (const organisationId of missing) {
    const held = { personId, organisationId, startsOn: civilDay(at), grantedBy: grantedBy(change) };
    const id = await entrustMandate(tx, { ...held, role: 'beneficiary' }, at, newId(at));
    events.push({ event: 'mandate.granted', subject: `people/mandate/${id}` });
  }
  return ok(events);
}

/** `hasAccess` adds the address of the company's pages. */
export async function tell(
  { tx, at, company, visit }: Change,
  { email, hasAccess }: { readonly email: string; readonly hasAccess: boolean },
  text: (lang: Lang) => string,
): Promise<void> {
  const { slug, territory } = company;
  const mail = translatedMail((lang) => ({
    subject: noticeMail.subject[lang](company.name, territory.name),
    body: `${text(lang)}\n${hasAccess ? visit.site.publicUrl + addressIn(lang, companyPath({ slug, territory })) : ''}`,
  }));
  await addMessage(tx, { recipient: email, companyId: company.id, ...mail }, at);
}
