// The main contact as three columns of the team's table.
import type { Said } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { tableField } from '#register/actors/fields/describe.rules.ts';
import type { Field } from '#register/actors/fields/field.rules.ts';
import { contactFields } from './fields.rules.ts';

/** The contact's field, by column. */
export const contactKeys = { contact: 'name', contact_email: 'email', contact_phone: 'phone' } as const;
export type ContactKey = keyof typeof contactKeys;

export function isContactKey(key: string): key is ContactKey {
  return Object.hasOwn(contactKeys, key);
}

const notAName = {
  code: 'CONTACT_NAME_INVALID',
  message: {
    fr: 'Saisissez un nom. L’adresse et le téléphone ont leur propre colonne.',
    en: 'Enter a name. The e-mail address and the phone number have their own columns.',
  },
};

function column(key: ContactKey, label: Said, type: 'text' | 'email' | 'phone'): Field {
  const { parse } = contactFields[contactKeys[key]];
  return { ...tableField(key, label, type), parse };
}

const name = column('contact', { fr: 'Contact principal', en: 'Main contact' }, 'text');

export const contactColumns: readonly Field[] = [
  {
    ...name,
    parse: (text, notation) =>
      /@|^[\d\s+.()-]{6,}$/.test(text) ? refuse(notAName) : name.parse(text, notation),
    standIn: ({ values }) => String(values['contact_email'] ?? values['contact_phone'] ?? ''),
  },
  column('contact_email', { fr: 'E-mail du contact', en: 'Contact e-mail' }, 'email'),
  column('contact_phone', { fr: 'Téléphone du contact', en: 'Contact phone' }, 'phone'),
];

/** The names of all of an organisation's contacts. The table searches them, and does not show them. */
export const contactNamesField: Field = tableField(
  'contact_names',
  { fr: 'Contacts', en: 'Contacts' },
  'text',
);
