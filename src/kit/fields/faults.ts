import type { Said } from '../base/i18n.ts';
import { fieldRefusals } from '../forms/messages.ts';
import { type Particulars, worded } from '../http/objection.ts';
import type { FieldFault } from './field.ts';

const messages = {
  ...fieldRefusals,
  NUMBER_INVALID: {
    fr: 'Saisissez un nombre, par exemple 1 234,5.',
    en: 'Enter a number, for example 1,234.5.',
  },
  NUMBER_AMBIGUOUS: {
    fr: 'Ce nombre peut se lire de deux façons. Écrivez par exemple 1234 ou 1,2340.',
    en: 'This number is ambiguous. Enter it as 1234 or 1.2340, for example.',
  },
  TOO_SMALL: { fr: 'Saisissez {text} ou plus.', en: 'Enter {text} or more.' },
  TOO_LARGE: { fr: 'Saisissez {text} ou moins.', en: 'Enter {text} or less.' },
  DATE_INVALID: fieldRefusals.DAY_INVALID,
  INSTANT_INVALID: {
    fr: 'Saisissez une date et une heure, par exemple 31/12/2026 18:30.',
    en: 'Enter a date and a time, for example 31/12/2026 18:30.',
  },
  BOOLEAN_INVALID: { fr: 'Saisissez « oui » ou « non ».', en: 'Enter “yes” or “no”.' },
  WEBSITE_INVALID: {
    fr: 'Saisissez une adresse web, par exemple www.exemple.fr.',
    en: 'Enter a web address, for example www.example.com.',
  },
  ADDRESS_INVALID: {
    fr: 'Saisissez une adresse e-mail, par exemple nom@exemple.fr.',
    en: 'Enter an e-mail address, for example name@example.com.',
  },
  PHONE_INVALID: {
    fr: 'Saisissez un numéro de téléphone, par exemple 01 99 00 12 34.',
    en: 'Enter a phone number, for example +33 1 99 00 12 34.',
  },
  SIREN_INVALID: {
    fr: 'Saisissez un SIREN valide, de 9 chiffres.',
    en: 'Enter a valid SIREN, with 9 digits.',
  },
  SIRET_INVALID: {
    fr: 'Saisissez un SIRET valide, de 14 chiffres.',
    en: 'Enter a valid SIRET, with 14 digits.',
  },
  IBAN_INVALID: {
    fr: 'Saisissez un IBAN valide, tel qu’il figure sur le relevé d’identité bancaire.',
    en: 'Enter a valid IBAN, as it appears on your bank statement.',
  },
} as const satisfies Record<string, Said>;

export type FaultCode = keyof typeof messages;

export function faultOf(code: FaultCode, particulars: Said<Particulars> | Particulars = {}): FieldFault {
  const { fr, en } = 'fr' in particulars ? particulars : { fr: particulars, en: particulars };
  return { code, message: { fr: worded(messages[code], fr, 'fr'), en: worded(messages[code], en, 'en') } };
}

export function unknownChoices(unknown: readonly string[]): FieldFault {
  const words = unknown.join(', ').slice(0, 100);
  const message = {
    fr: `« ${words} » n’est pas dans la liste des choix.`,
    en: `“${words}” is not in the list of choices.`,
  };
  return { code: 'CHOICE_UNKNOWN', message, unknown };
}
