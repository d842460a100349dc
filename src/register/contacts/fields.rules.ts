import { ok, type Result } from '#kit/base/result.ts';
import { parser } from '#kit/fields/parse-basic.ts';
import {
  applyChanges,
  type Changes,
  declareFields,
  type FaultAt,
  type FieldDeclaration,
  type ValuesOf,
} from '#kit/fields/record.ts';
import type { Objection } from '#kit/http/objection.ts';
import { addressFaults } from '../updates/claims.rules.ts';
import { contactFieldExportNames } from './export-names.rules.ts';

// The browser would offer the user's own details.
const question = { autocomplete: 'off' };

const declarations = {
  name: { type: 'text', label: { fr: 'Nom', en: 'Name' }, question, names: { list: 'nom' } },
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
    parseOne: parser(
      (text) => (addressFaults(text, null).length > 0 ? null : text.toLowerCase()),
      'ADDRESS_INVALID',
    ),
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

/** The contact after these changes. `before` is null for a new one. */
export function changedContact(
  before: ContactValues | null,
  changes: Changes<ContactValues>,
): Result<ContactValues, FaultAt | Objection<'CONTACT_EMPTY'>> {
  return applyChanges(contactFields, before, changes, ({ name, email, phone }) =>
    [name, email, phone].every((value) => value === null)
      ? [{ field: 'name', code: 'CONTACT_EMPTY' as const }]
      : [],
  );
}
