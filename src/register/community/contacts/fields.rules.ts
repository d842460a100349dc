import { ok, type Result } from '#kit/base/result.ts';
import { plainWords } from '#kit/base/text.ts';
import { emailParser } from '#kit/fields/parse.ts';
import {
  applyChanges,
  type Changes,
  declareFields,
  type FaultAt,
  type FieldDeclaration,
  type ValuesOf,
} from '#kit/fields/record.ts';
import type { Objection } from '#kit/http/objection.ts';
import { addressFaults } from '#register/actors/updates/claims.rules.ts';
import { contactFieldExportNames } from './export-names.rules.ts';

// The browser would offer the user's own details.
const question = { autocomplete: 'off' };

const declarations = {
  name: {
    type: 'text',
    label: { fr: 'Nom', en: 'Name' },
    hint: {
      fr: 'Le nom complet, par exemple Camille Martin.',
      en: 'The full name, for example Camille Martin.',
    },
    question,
    names: { list: 'nom' },
  },
  firstName: {
    type: 'text',
    label: { fr: 'Prénom', en: 'First name' },
    hint: { fr: 'Pour écrire « Bonjour Camille, ».', en: 'To write “Hello Camille,”.' },
    question: { ...question, width: 'medium' },
    names: { list: 'prenom' },
  },
  jobTitle: {
    type: 'text',
    label: { fr: 'Fonction', en: 'Job title' },
    question,
    names: { list: 'fonction' },
  },
  /** In lower case. It may have accents, like the address that claims a profile. */
  email: {
    type: 'email',
    label: { fr: 'Adresse électronique', en: 'E-mail address' },
    question,
    parseOne: emailParser((address) => addressFaults(address, null).length === 0),
    names: { list: 'courriel' },
  },
  /** Any text, such as « par le standard ». */
  phone: {
    type: 'phone',
    label: { fr: 'Téléphone', en: 'Phone' },
    question: { ...question, width: 'medium' },
    parseOne: (text) => ok(text),
    names: { list: 'telephone' },
  },
  main: {
    type: 'boolean',
    label: { fr: 'Contact principal', en: 'Main contact' },
    blank: false,
    names: { list: 'principal' },
  },
} as const satisfies Record<string, FieldDeclaration>;

export const contactFields = declareFields(declarations, contactFieldExportNames);

export type ContactValues = ValuesOf<typeof contactFields>;

function isPartOfName(contact: Pick<ContactValues, 'name' | 'firstName'> | null): boolean {
  if (!contact?.name || !contact.firstName) return false;
  return ` ${plainWords(contact.name)} `.includes(` ${plainWords(contact.firstName)} `);
}

/** The first name once only the name was changed. It goes if the contact may now be somebody else. */
export function firstNameAfter(
  before: Pick<ContactValues, 'name' | 'firstName'>,
  name: string | null,
): string | null {
  const { firstName } = before;
  if (firstName === null || before.name === null) return firstName;
  const isSame = plainWords(before.name) === plainWords(name ?? '');
  return isSame || isPartOfName({ name, firstName }) ? firstName : null;
}

/** The contact after these changes. `before` is null for a new one. */
export function changedContact(
  before: ContactValues | null,
  changes: Changes<ContactValues>,
): Result<ContactValues, FaultAt | Objection<'CONTACT_EMPTY'>> {
  const { values } = changes;
  const kept = before && values.name !== undefined && { firstName: firstNameAfter(before, values.name) };
  // A form sends the first name back even if only the name was changed. If it was part of the former name, it follows that name.
  const isCarried = before?.firstName === values.firstName && isPartOfName(before);
  const given = { ...changes, values: isCarried ? { ...values, ...kept } : { ...kept, ...values } };
  return applyChanges(contactFields, before, given, ({ name, email, phone }) =>
    [name, email, phone].every((value) => value === null)
      ? [{ field: 'name', code: 'CONTACT_EMPTY' as const }]
      : [],
  );
}
