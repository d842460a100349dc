import { plainText } from '#kit/base/text.ts';
import { cleanCell } from '#kit/fields/cells.ts';
import { addressesOf } from '#kit/imports/person-columns.ts';
import { fullName } from '#kit/imports/person-names.ts';
import { compareNames, readErasedPeople } from '#people/public.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import type { ImportField, MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import type { RowRemark } from '#register/actors/model/import-row.rules.ts';
import { addressFaults } from '#register/actors/updates/claims.rules.ts';
import { correctedHash } from '#register/community/contacts/corrected.rules.ts';
import {
  type Contact,
  correctedAddresses,
  editedContacts,
  readContacts,
  removedAddresses,
} from '#register/community/contacts/queries.ts';
import { contactGroups } from '../contact-columns.rules.ts';
import { type PlannedRow, storedIds } from '../plan-import.rules.ts';
import { replaceableContacts, withMainContact } from '../versions/main-contact.queries.ts';
import { replacedImports } from '../versions/replaced.rules.ts';

type Listed = Pick<Contact, 'name' | 'email'>;

function isListedAs(held: Listed, { name, email }: Listed): boolean {
  return email === null ? held.name === name : held.email === email;
}

/** Adds a row's contacts, with a warning if one replaces somebody whose details are then cleared. */
function withRemarks(
  row: PlannedRow,
  remarks: readonly RowRemark[],
  held: readonly Contact[] = [],
): PlannedRow {
  const clears = remarks.some(({ contact }) => {
    const before = held.find(
      ({ id, email }) => id === contact?.replaces || (email && email === contact?.email),
    );
    if (!contact || !before || compareNames(before.name, contact.name) !== 'other') return false;
    return (before.phone && !contact.phone) || (before.jobTitle && !contact.jobTitle);
  });
  const warning: RowRemark[] = clears ? [{ code: 'CONTACT_REPLACED' }] : [];
  return { ...row, remarks: [...row.remarks, ...remarks, ...warning] };
}

interface ReadContact {
  readonly contact: Pick<Contact, 'name' | 'firstName' | 'jobTitle' | 'email' | 'phone'>;
  /** As written, even if it is wrong. */
  readonly address: string | null;
  readonly isWrong: boolean;
}

/** The contact of a row. Each further address of its cell is one more contact, without a name. */
function readGroup(
  row: PlannedRow,
  group: readonly MappedColumn[],
  held: readonly Contact[] = [],
): ReadContact[] {
  const cell = (...fields: ImportField[]): string | null =>
    fields
      .flatMap((field) => group.filter((one) => one.field === field))
      .map(({ index }) => cleanCell(row.cells[index] ?? '').text)
      .join(' ')
      .trim()
      .slice(0, 200) || null;
  // As a mail program writes it: « Claire Roux <claire@exemple.fr> ».
  const [, bareName, inName] =
    /^"?([^<>"]+?)"? ?<([^<>\s]+@[^<>\s]+)>$/.exec(cell('contact_name') ?? '') ?? [];
  const [firstName, name] = [cell('contact_first_name'), bareName ?? cell('contact_name')];
  const written = cell('contact_email') ?? inName ?? '';
  const [address = null, ...others] = addressesOf(written, fullName(firstName ?? '', name ?? ''));
  const isInvalid = (email: string): boolean => addressFaults(email, null).length > 0;
  const isWrong = address !== null && isInvalid(address);
  // A first name alone does not replace the name that the contact has.
  const isNamed = held.some((one) => address && one.email === address && one.name);
  const alone = name ?? (isNamed ? null : firstName);
  const contact = {
    // The other column may hold the surname or the full name.
    name: firstName && name ? fullName(firstName, name).slice(0, 200) : alone,
    firstName,
    jobTitle: cell('contact_job'),
    email: isWrong ? null : address,
    phone: cell('contact_phone'),
  };
  const nobody = { name: null, firstName: null, jobTitle: null, phone: null };
  const further = others.map((email) => ({
    contact: { ...nobody, email: isInvalid(email) ? null : email },
    address: email,
    isWrong: isInvalid(email),
  }));
  return [{ contact, address, isWrong }, ...further];
}

/** Adds to each row its contacts, unless the organisation has them already. */
export async function withContacts(
  ctx: Reader,
  rows: readonly PlannedRow[],
  columns: readonly MappedColumn[],
  isRepeated: (actor: string) => boolean,
  replaced?: ReadonlySet<number>,
): Promise<readonly PlannedRow[]> {
  const groups = contactGroups(columns);
  if (groups.length === 0) return rows;
  const ids = storedIds(rows);
  const held = Map.groupBy(ids.length > 0 ? await readContacts(ctx, ids) : [], (one) => one.actorId);
  const edited = held.size > 0 ? await editedContacts(ctx, ids) : new Set<string>();
  const hashes = held.size > 0 ? await correctedAddresses(ctx, ids) : new Map<string, string[]>();
  const removed = ids.length > 0 ? await removedAddresses(ctx, ids) : new Map<string, string[]>();
  const isErased = await readErasedPeople(ctx);
  /** The id of the contact that had this address until somebody corrected it. */
  const formerHolder = (actorId: string, email: string | null): string | undefined => {
    const own = held.get(actorId) ?? [];
    if (email === null || own.some((one) => one.email === email)) return undefined;
    return own.find(({ id }) => hashes.get(id)?.includes(correctedHash(id, email)))?.id;
  };
  const remarksOf = (
    row: PlannedRow,
    group: readonly MappedColumn[],
    { contact, address, isWrong }: ReadContact,
  ): RowRemark[] => {
    if (row.actor === null) return [];
    if (
      isErased({ ...contact, email: address }) &&
      !held.get(row.actor)?.some((one) => isListedAs(one, contact))
    )
      return [{ code: 'CONTACT_ERASED' }];
    const keys = ['name', 'firstName', 'jobTitle', 'email', 'phone'] as const;
    const isHeld = held
      .get(row.actor)
      ?.some((one) => keys.every((key) => [null, one[key]].includes(contact[key])));
    const remarks: RowRemark[] = isWrong ? [{ code: 'EMAIL_UNREAD', text: address ?? '' }] : [];
    const same = held
      .get(row.actor)
      ?.find((one) =>
        one.email && contact.email
          ? one.email === contact.email
          : plainText(one.name ?? '') === plainText(contact.name ?? ''),
      );
    const replaces =
      same &&
      edited.has(same.id) &&
      keys.some((key) => same[key] && contact[key] && same[key] !== contact[key]);
    const corrected = formerHolder(row.actor, contact.email);
    const wasRemoved = same?.email !== contact.email && removed.get(row.actor)?.includes(contact.email ?? '');
    // The remark is stored, so it names the columns and no person.
    if (!isHeld && (replaces || corrected || wasRemoved) && !replaced?.has(row.line))
      remarks.push({ code: 'TYPED_KEPT', text: group.map(({ heading }) => heading).join(', ') });
    else if (!isHeld && (contact.name ?? contact.email ?? contact.phone) !== null)
      remarks.push({
        code: 'CONTACT',
        text: Object.values({ ...contact, firstName: contact.name ? null : contact.firstName })
          .filter(Boolean)
          .join(', '),
        contact: corrected ? { ...contact, replaces: corrected } : contact,
      });
    return remarks;
  };
  const versions = replacedImports(columns);
  // Another row about the same organisation may still name its main contact.
  const replaceable = await replaceableContacts(
    ctx.db,
    versions,
    ids.filter((id) => !isRepeated(id)),
  );
  return rows.map((row) => {
    const own = held.get(row.actor ?? '');
    const remarks = groups.flatMap((group) =>
      readGroup(row, group, own).flatMap((one) => remarksOf(row, group, one)),
    );
    if (!own || versions.length === 0) return withRemarks(row, remarks, own);
    const listed = groups
      .flatMap((group) => readGroup(row, group, own).map(({ contact }) => contact))
      .filter(({ name, email, phone }) => name ?? email ?? phone);
    return withRemarks(row, withMainContact(remarks, listed, own, replaceable), own);
  });
}
