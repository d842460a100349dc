export const registrationWords = {
  siretHint: {
    fr: 'En Polynésie française, en Nouvelle-Calédonie ou à l’étranger, laissez ce champ vide et donnez votre numéro ci-dessous.',
    en: 'In French Polynesia, in New Caledonia or abroad, leave this blank and give your number below.',
  },
  abroad: {
    fr: 'Organisation établie en Polynésie, en Nouvelle-Calédonie ou à l’étranger',
    en: 'Organisation established in French Polynesia, in New Caledonia or abroad',
  },
  country: { fr: 'Pays', en: 'Country' },
  registration: { fr: 'Numéro d’immatriculation', en: 'Registration number' },
  registrationHint: {
    fr: 'Le n° TAHITI, le RIDET, le numéro du registre des entreprises ou des associations du pays, ou à défaut le numéro fiscal.',
    en: 'The TAHITI or RIDET number, or the number in that country’s register of companies or associations. If there is none, enter the tax number.',
  },
} as const;

export const registrationRefusals = {
  SIRET_AND_COUNTRY: {
    fr: 'Saisissez soit un SIRET, soit un pays et un numéro d’immatriculation.',
    en: 'Enter either a SIRET, or a country and a registration number.',
  },
  REGISTRATION_INVALID: {
    fr: 'Saisissez ce numéro en chiffres ou en lettres latines.',
    en: 'Enter this number in digits or Latin letters.',
  },
} as const;
