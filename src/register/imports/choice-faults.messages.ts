import type { Said } from '#kit/base/i18n.ts';
import type { ChoiceFault } from '#kit/imports/answers.ts';
import { openFaults, type Review } from '#kit/imports/review.ts';
import { actorsColumnFaults } from './actors-target.rules.ts';
import { factsColumnFaults } from './facts-table.rules.ts';
import { factsTarget } from './facts-target.rules.ts';

export const choiceSentences = {
  FIGURE_UNIT: {
    fr: 'Cette colonne est dans une autre devise. Convertissez-la en euros, ou importez le fichier comme levées de fonds et chiffres.',
    en: 'This column is in another currency. Convert it to euros, or import the file as funding and figures.',
  },
  FIGURE_TWICE: {
    fr: 'Deux colonnes contiennent le même chiffre de la même année.',
    en: 'Two columns contain the same figure for the same year.',
  },
  NO_DATE_COLUMN: {
    fr: 'Choisissez la colonne qui contient la date ou l’année. L’année peut aussi figurer dans un en-tête, par exemple « CA 2024 ».',
    en: 'Choose the column with the date or the year. The year can also be in a heading, for example "Turnover 2024".',
  },
} as const satisfies Record<string, Said>;

/** What keeps a list of organisations or of facts from being previewed. */
export function faultsOf(review: Review): ChoiceFault[] {
  const { target, choices } = review;
  const own = (target === factsTarget ? factsColumnFaults(choices) : actorsColumnFaults(choices)).map(
    (fault): ChoiceFault => ({
      field: `c${'column' in fault ? fault.column : 0}`,
      sentence: choiceSentences[fault.code],
    }),
  );
  return [...own, ...openFaults(review)];
}
