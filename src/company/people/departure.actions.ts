import { ok, refuse } from '#kit/base/result.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { replaceApplicationContact } from '#outreach/writes.ts';
import { endRolesIn } from '#people/writes.ts';
import { type CompanyPerson, personName } from '#register/public.ts';
import { contactIdOf, removeContact, updateContact } from '#register/writes.ts';
import {
  type Change,
  type Changed,
  changePeople,
  type Events,
  setRole,
  shareApplications,
  tell,
} from './change.actions.ts';
import { noticeMail } from './messages.ts';
import type { PeopleList } from './queries.ts';
import {
  isSelf,
  leavesUnread,
  passedOn,
  readAlone,
  type Successor,
  successorRole,
  successorsOf,
} from './rules.ts';

export interface Departure {
  /** The key of who takes over; null where there is nobody. */
  readonly successor: string | null;
  /** The successor also gets the applications that the editor may pass on. */
  readonly shares: boolean;
  /** The editor accepts that some applications are left without a reader. */
  readonly anyway: boolean;
}

/** Ends a person's access, links and mail for one company, and gives their part to a successor. */
export function removePerson(
  list: PeopleList,
  key: string,
  { values, key: once }: Submitted<Departure>,
): Changed {
  return changePeople(list, 'contact.left', once, async (change) => {
    const { tx, at, editor, people, company } = change;
    const leaver = people.find((one) => one.key === key);
    if (!leaver) return refuse({ field: null, code: 'PERSON_GONE' });
    const successor = successorsOf(editor, people, leaver).find((one) => one.key === values.successor);
    if (!successor && (editor !== null || values.successor !== null))
      return refuse({ field: null, code: 'SUCCESSOR_NEEDED' });
    if (leavesUnread(editor, people, leaver) && !values.anyway)
      return refuse({ field: 'anyway', code: 'UNREAD' });
    if (isSelf(editor, leaver) && !values.shares && readAlone(people, leaver).length > 0)
      return refuse({ field: 'shares', code: 'LAST_READER' });
    const heir = successor && { ...successor, contactId: await contactIdOf(tx, company, successor, at) };
    await replaceApplicationContact(tx, company.ids, leaver.email, heir?.email ?? null);
    const ended = await removeContact(tx, company, leaver, heir ?? null, { at, data: change.reader.data });
    const given = heir
      ? await takeOver(change, leaver, heir, values.shares ? passedOn(editor, leaver) : [])
      : ok([]);
    if (!given.ok || leaver.email === null) return given;
    const applicants = editor ? leaver.applicantIds : [];
    return ok([...given.value, ...ended, ...(await endRolesIn(tx, leaver.email, applicants, at))]);
  });
}

async function takeOver(
  change: Change,
  leaver: CompanyPerson,
  successor: Successor & { readonly contactId: string },
  applicantIds: readonly string[],
): Events {
  const { tx, editor, people, company } = change;
  const [main, billing] = [successor.main || leaver.main, successor.billing || leaver.billing];
  await updateContact(tx, company, { ...successor, id: successor.contactId, main, billing });
  const role = successorRole(people, leaver, successor, applicantIds.length > 0);
  const promoted = await setRole(change, successor, role);
  if (!promoted.ok) return promoted;
  const shared = await shareApplications(change, successor.email, applicantIds);
  if (!shared.ok) return shared;
  const getsSomething = leaver.main || leaver.billing || role !== successor.role || shared.value.length > 0;
  if (getsSomething && !isSelf(editor, successor))
    await tell(change, { email: successor.email, hasAccess: role !== null }, (lang) =>
      noticeMail.takesOver[lang](personName(leaver), company.name),
    );
  return ok([...promoted.value, ...shared.value]);
}
