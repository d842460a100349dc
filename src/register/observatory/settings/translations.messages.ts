import { counted } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';

export const translationsPath = '/territoire/taxonomie#traductions';

export const translationWords = {
  title: { fr: 'Traductions en anglais', en: 'English translations' },
  lead: {
    fr: 'Les pages en anglais, leurs filtres et la recherche utilisent ces noms. Si un nom ne change pas en anglais, recopiez-le.',
    en: 'English pages, their filters and the search use these names. If a name is the same in English, type it again.',
  },
  missing: {
    fr: (count: number) => `${counted(count, 'fr', 'nom')} sans traduction`,
    en: (count: number) => `${counted(count, 'en', 'name')} without a translation`,
  },
  done: { fr: 'Noms déjà traduits', en: 'Names already translated' },
  sector: { fr: 'Domaine', en: 'Sector' },
  kind: { fr: 'Type d’organisation', en: 'Type of organisation' },
  column: { fr: 'Colonne publique', en: 'Public column' },
  choice: {
    fr: (column: string) => `Choix de « ${column} »`,
    en: (column: string) => `Choice of “${column}”`,
  },
  save: { fr: 'Enregistrer les traductions', en: 'Save the translations' },
  task: { fr: 'Traduire l’annuaire en anglais', en: 'Translate the directory into English' },
  filters: {
    fr: 'Traduire les filtres de l’annuaire en anglais',
    en: 'Translate the directory’s filters into English',
  },
  shownInFrench: {
    fr: (names: string) => `Les visiteurs voient ces noms en français : ${names}.`,
    en: (names: string) => `Visitors see these names in French: ${names}.`,
  },
  summaries: {
    fr: (count: number) =>
      `${counted(count, 'fr', 'résumé public n’a', 'résumés publics n’ont')} pas de traduction en anglais : la recherche en anglais trouve moins d’organisations.`,
    en: (count: number) =>
      `${counted(count, 'en', 'public summary has', 'public summaries have')} no English translation, so a search in English finds fewer organisations.`,
  },
  translateSummaries: {
    fr: 'Traduire les résumés',
    en: 'Translate the summaries',
  },
  translate: { fr: 'Les traduire', en: 'Translate them' },
} as const;

export const translationRefusals = {
  NAME_TAKEN: {
    fr: 'Ce nom est déjà utilisé dans la même liste.',
    en: 'This name is already used in the same list.',
  },
  SEPARATOR_IN_NAME: { fr: 'Retirez les signes « ; » et « | ».', en: 'Remove the signs “;” and “|”.' },
} as const satisfies Record<string, Said>;
