import type { NafNomenclature } from '../core/naf.rules.ts';

/** What the page of a legal unit says. */
export const unitWords = {
  kicker: { fr: 'Répertoire Sirene', en: 'Sirene, the French business register' },
  lead: {
    fr: 'Unité légale publiée par l’INSEE. Les informations du territoire sont sur la page de l’organisation.',
    en: 'A legal unit as published by INSEE. Information from the territory’s team is on the organisation’s page.',
  },
  person: { fr: 'Personne physique', en: 'Individual' },
  nameMasked: { fr: 'Unité non diffusible', en: 'Legal unit with non-public details' },
  nameUnknown: { fr: 'Unité sans dénomination connue', en: 'Legal unit with no known name' },
  active: { fr: 'active', en: 'active' },
  ceased: { fr: 'cessée', en: 'closed' },
  open: { fr: 'ouvert', en: 'open' },
  closed: { fr: 'fermé', en: 'closed' },
  since: { fr: (day: string) => `depuis le ${day}`, en: (day: string) => `since ${day}` },
  ceasedNotice: {
    fr: (day: string) => `Cette unité a cessé son activité le ${day}.`,
    en: (day: string) => `This organisation closed on ${day}.`,
  },
  ceasedNoDay: {
    fr: 'Cette unité a cessé son activité, à une date non connue.',
    en: 'This organisation has closed. The date is not known.',
  },
  facts: { fr: 'Informations du répertoire', en: 'Register details' },
  legalName: { fr: 'Dénomination', en: 'Legal name' },
  acronym: { fr: 'Sigle', en: 'Acronym' },
  usualNames: { fr: 'Noms usuels', en: 'Trading names' },
  state: { fr: 'État', en: 'Status' },
  legalForm: { fr: 'Catégorie juridique', en: 'Legal form' },
  naf: { fr: 'Activité principale', en: 'Main activity' },
  naf2025: { fr: 'Activité principale, NAF 2025', en: 'Main activity, NAF 2025' },
  section: { fr: (letter: string) => `section ${letter}`, en: (letter: string) => `section ${letter}` },
  noNomenclature: { fr: 'nomenclature non connue', en: 'classification not known' },
  size: { fr: 'Effectif salarié', en: 'Employees' },
  created: { fr: 'Création', en: 'Created' },
  diffusion: { fr: 'Diffusion', en: 'Disclosure' },
  full: { fr: 'complète', en: 'full' },
  partial: {
    fr: 'partielle : la personne s’est opposée à la diffusion, les informations concernées sont masquées',
    en: 'partial: some details are hidden at the person’s request',
  },
  diffusionUnknown: {
    fr: 'statut non connu : par prudence, traité comme une diffusion partielle',
    en: 'status not known: treated as partial, to be safe',
  },
  masked: { fr: 'non diffusible', en: 'not for disclosure' },
  unknown: { fr: 'non connu', en: 'not known' },
  noneKnown: { fr: 'aucun connu', en: 'none known' },
  establishments: { fr: 'Établissements', en: 'Establishments' },
  noEstablishment: {
    fr: 'Aucun établissement de cette unité n’a été importé.',
    en: 'No establishments were imported for this organisation.',
  },
  counted: {
    fr: (all: number, open: number) =>
      `${all} établissement${all > 1 ? 's' : ''} ${all > 1 ? 'connus' : 'connu'}, dont ${open} ouvert${open > 1 ? 's' : ''}.`,
    en: (all: number, open: number) => `${all} known establishment${all === 1 ? '' : 's'} (${open} open).`,
  },
  shownOnly: {
    fr: (count: number) =>
      `Les ${count} premiers sont affichés, en commençant par le siège. La liste complète est dans le fichier JSON.`,
    en: (count: number) =>
      `The first ${count} are shown, starting with the head office. The full list is in the JSON file.`,
  },
  caption: {
    fr: 'Le siège, puis les établissements ouverts',
    en: 'Head office first, then open establishments',
  },
  siret: { fr: 'SIRET', en: 'SIRET' },
  role: { fr: 'siège', en: 'head office' },
  signs: { fr: 'Noms et enseignes', en: 'Names and trading names' },
  address: { fr: 'Adresse', en: 'Address' },
  activity: { fr: 'Activité', en: 'Activity' },
  source: { fr: 'Source', en: 'Source' },
  attribution: {
    fr: (title: string, day: string) => `INSEE, ${title}, édition du ${day}, Licence Ouverte 2.0.`,
    en: (title: string, day: string) => `INSEE, ${title}, edition dated ${day}, Licence Ouverte 2.0.`,
  },
  staleness: {
    fr: 'Les changements postérieurs à cette date n’apparaissent pas.',
    en: 'Changes made after that date are not shown.',
  },
  reuse: { fr: 'Réutiliser ces données', en: 'Reuse this data' },
  data: { fr: 'Ces données en JSON', en: 'This data as JSON' },
} as const;

export const nomenclatureWords: Readonly<Record<NafNomenclature, string>> = {
  NAP: 'NAP 1973',
  NAF1993: 'NAF 1993',
  NAFRev1: 'NAF rév. 1 (2003)',
  NAFRev2: 'NAF rév. 2 (2008)',
  NAF2025: 'NAF 2025',
};
