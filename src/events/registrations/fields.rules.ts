import { declareFields, type ValuesOf } from '#kit/fields/record.ts';

const invalidAddress = {
  code: 'EMAIL_INVALID',
  message: {
    fr: 'Saisissez une adresse électronique, par exemple nom@exemple.fr.',
    en: 'Enter an e-mail address, for example name@example.org.',
  },
} as const;

const name = { type: 'text', label: { fr: 'Prénom et nom', en: 'Full name' }, required: true } as const;
const email = {
  type: 'email',
  label: { fr: 'Adresse électronique', en: 'E-mail address' },
  faults: { ADDRESS_INVALID: invalidAddress },
} as const;
const organisation = { type: 'text', label: { fr: 'Organisation', en: 'Organisation' } } as const;

/** Visitors give their own details, and must give an address. */
export const visitorFields = declareFields({
  name: { ...name, question: { autocomplete: 'name' } },
  email: { ...email, required: true },
  organisation: { ...organisation, question: { autocomplete: 'organization' } },
});

/** A personal link stands for its address. */
export const linkHolderFields = { name: visitorFields.name, organisation: visitorFields.organisation };

/** Somebody whom the team enters. */
export const personFields = declareFields({
  name: { ...name, question: { autocomplete: 'off' } },
  email: { ...email, question: { autocomplete: 'off' } },
  organisation: { ...organisation, question: { autocomplete: 'off' } },
});

export const registrationFields = {
  ...personFields,
  ...declareFields({
    state: {
      type: 'choice',
      label: { fr: 'Inscription', en: 'Registration' },
      choices: {
        registered: { fr: 'Confirmée', en: 'Confirmed' },
        waiting: { fr: 'Liste d’attente', en: 'Waiting list' },
        cancelled: { fr: 'Annulée', en: 'Cancelled' },
      },
      required: true,
      question: { kind: 'radio' },
    },
    attended: {
      type: 'boolean',
      label: { fr: 'Présent', en: 'Present' },
      blank: false,
      question: { when: { name: 'state', is: ['registered'] } },
    },
  }),
};

export type EnteredRegistration = ValuesOf<typeof registrationFields>;
