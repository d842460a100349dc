import { counted } from '#kit/base/grammar.ts';

export const summaryWords = {
  lead: {
    fr: (count: number) =>
      `${counted(count, 'fr', 'résumé')} à traduire ou à vérifier. Les entreprises en délégation et les champions sont en tête.`,
    en: (count: number) =>
      `${counted(count, 'en', 'summary', 'summaries')} to translate or check. Companies in a delegation and champions come first.`,
  },
  none: { fr: 'Aucun résumé public n’attend de traduction.', en: 'No public summary needs a translation.' },
  french: { fr: 'En français', en: 'In French' },
  english: { fr: 'En anglais', en: 'In English' },
  outdated: {
    fr: 'Le français a changé depuis la traduction',
    en: 'The French changed after it was translated',
  },
  stillRight: { fr: 'Cette traduction reste juste', en: 'This translation is still right' },
  inFile: { fr: 'Tout traduire dans un tableur', en: 'Translate them all in a spreadsheet' },
  download: {
    fr: 'Télécharger les résumés sans traduction (XLSX)',
    en: 'Download the untranslated summaries (XLSX)',
  },
  fill: {
    fr: 'Remplissez la colonne « Résumé en anglais », ou confiez le fichier à un traducteur.',
    en: 'Fill in the “Summary in English” column, or give the file to a translator.',
  },
  upload: { fr: 'Importer le fichier traduit', en: 'Import the translated file' },
  inTable: {
    fr: 'Vous pouvez aussi les coller dans le tableau',
    en: 'You can also paste them into the table',
  },
} as const;

export const summaryRefusals = {
  ORIGINAL_CHANGED: {
    fr: 'Le texte français vient de changer. Relisez votre traduction, puis enregistrez de nouveau.',
    en: 'The French text has just changed. Check your translation, then save again.',
  },
  TEXT_REFUSED: { fr: 'Ce texte ne peut pas être enregistré.', en: 'This text cannot be saved.' },
  NOTHING_TYPED: {
    fr: 'Saisissez ou confirmez au moins une traduction.',
    en: 'Enter or confirm at least one translation.',
  },
} as const;
