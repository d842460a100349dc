import type { JournalEvent } from '#journal/record.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { Stop } from '#kit/http/stop.ts';
import { endRolesIn, recordAddresses } from '#people/writes.ts';
import type { CompanyPerson } from '#register/public.ts';
import { clearMemberAddress, contactIdOf, endAddresses, updateContact } from '#register/writes.ts';
import {
  type Change,
  type Changed,
  changePeople,
  type Events,
  editorName,
  setRole,
  shareApplications,
  tell,
} from './change.actions.ts';
import { noticeMail } from './messages.ts';
import type { PeopleList } from './queries.ts';
import {
  applicantsAfter,
  mayChangeAddress,
  mayEditDetails,
  type PersonValues,
  personFaults,
} from './rules.ts';

/** Adds a person, for a null key, or saves one. The form has fixed the values that this editor may not change. */
export function savePerson(list: PeopleList, key: string | null, sent: Submitted<PersonValues>): Changed {
  const values = { ...sent.values, email: sent.values.email?.toLowerCase() ?? null };
  return changePeople(list, 'contact.saved', sent.key, async (change) => {
    const { editor, people } = change;
    const person = people.find((one) => one.key === key) ?? null;
    if (key !== null && person === null) return refuse({ field: null, code: 'PERSON_GONE' });
    if (values.email !== person?.email && !mayChangeAddress(editor, person)) throw new Stop('FORBIDDEN');
    const faults = personFaults(editor, people, person, values);
    if (faults.length > 0) return refuse(...faults);
    const ended = await leaveAddress(change, person, values);
    if (mayEditDetails(editor, person)) await saveDetails(change, person, values);
    const given = await giveRoles(change, person, values);
    return given.ok ? ok([...ended, ...given.value]) : given;
  });
}

/** A corrected address keeps nothing: it may be a stranger's. */
async function leaveAddress(
  { tx, at, company, reader }: Change,
  person: CompanyPerson | null,
  { email }: PersonValues,
): Promise<JournalEvent[]> {
  if (!person?.email || person.email === email) return [];
  const former = { actorId: company.id, contactId: person.contactId, email: person.email, isRemoved: true };
  const ended = await endAddresses(tx, [former], { at, data: reader.data });
  if (email === null) await clearMemberAddress(tx, company, person.email);
  return [...ended, ...(await endRolesIn(tx, person.email, person.applicantIds, at))];
}

async function saveDetails(
  { tx, at, company, reader, editor }: Change,
  person: CompanyPerson | null,
  values: PersonValues,
): Promise<void> {
  if (person?.email && person.billing && !values.billing) await clearMemberAddress(tx, company, person.email);
  // Under its old address first, so that the memberships that name it follow the change.
  const id = await contactIdOf(tx, company, person ?? { ...values, contactId: null }, at);
  await updateContact(tx, company, { ...values, id });
  await recordAddresses(
    tx,
    [{ id, before: person && { ...person, id } }],
    { at, data: reader.data },
    editor ? 'company' : 'team',
  );
}

async function giveRoles(change: Change, person: CompanyPerson | null, values: PersonValues): Events {
  const { tx, at, editor, company } = change;
  const { name, email, access } = values;
  if (email === null) return ok([]);
  const kept = person?.email === email ? person : null;
  const role = await setRole(
    change,
    { name, email, role: kept?.role ?? null },
    access === 'none' ? null : access,
  );
  if (!role.ok) return role;
  const wanted = applicantsAfter(editor, person, values);
  const held = kept?.applicantIds ?? [];
  const shared = await shareApplications(
    change,
    email,
    wanted.filter((id) => !held.includes(id)),
  );
  if (!shared.ok) return shared;
  if (shared.value.length > 0 && kept?.role)
    await tell(change, { email, hasAccess: true }, (lang) =>
      noticeMail.shared[lang](editorName(change), company.name),
    );
  const taken = await endRolesIn(
    tx,
    email,
    held.filter((id) => !wanted.includes(id)),
    at,
  );
  return ok([...role.value, ...shared.value, ...taken]);
}
