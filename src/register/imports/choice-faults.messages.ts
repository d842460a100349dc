import type { Said } from '#kit/base/i18n.ts';
import type { ChoiceFault } from '#kit/imports/answers.ts';
import type { Choices, ImportTarget } from '#kit/imports/target.ts';
import type { SheetHead } from '#kit/tables/read-sheets.ts';
import { actorsColumnFaults } from './actors-target.rules.ts';
import { factsColumnFaults } from './facts-table.rules.ts';
import { factsQuestions, factsTarget, isFactType } from './facts-target.rules.ts';

export const choiceSentences = {
  NAME_NOT_MAPPED: {
    fr: 'Choisissez la colonne qui contient le nom de l’organisation (pas celui d’un contact).',
    en: 'Choose the column with the organisation’s name (not a contact’s name).',
  },
  FIGURE_WITHOUT_YEAR: {
    fr: 'L’en-tête d’une colonne de chiffres doit indiquer l’année, par exemple « Effectif 2013 ».',
    en: 'The heading of a figure column must include the year, for example "Staff 2013".',
  },
  FIGURE_UNIT: {
    fr: 'Cette colonne est dans une autre devise. Convertissez-la en euros, ou importez le fichier comme levées de fonds et chiffres.',
    en: 'This column is in another currency. Convert it to euros, or import the file as funding and figures.',
  },
  FIGURE_TWICE: {
    fr: 'Deux colonnes contiennent le même chiffre de la même année.',
    en: 'Two columns contain the same figure for the same year.',
  },
  NO_COMPANY_COLUMN: {
    fr: 'Choisissez la colonne qui contient le nom de l’entreprise ou son SIREN.',
    en: 'Choose the column with the company’s name or its SIREN.',
  },
  NO_DATE_COLUMN: {
    fr: 'Choisissez la colonne qui contient la date ou l’année. L’année peut aussi figurer dans un en-tête, par exemple « CA 2024 ».',
    en: 'Choose the column with the date or the year. The year can also be in a heading, for example "Turnover 2024".',
  },
  TYPE_MISSING: {
    fr: 'Choisissez le type des données de ce fichier, ou la colonne qui l’indique.',
    en: 'Choose the type of data in this file, or the column that contains the type.',
  },
  AMOUNTS_MISSING: {
    fr: 'Choisissez la colonne des montants, ou indiquez qu’ils ne sont pas communiqués.',
    en: 'Choose the column with the amounts, or mark them as undisclosed.',
  },
} as const satisfies Record<string, Said>;

/** What a list of organisations or of facts needs beyond what every import does. */
export function openQuestions(target: ImportTarget, sheet: SheetHead, choices: Choices): ChoiceFault[] {
  const isFacts = target === factsTarget;
  const faults = (isFacts ? factsColumnFaults(choices) : actorsColumnFaults(choices)).map(
    (fault): ChoiceFault => ({
      field: `c${'column' in fault ? fault.column : 0}`,
      sentence: choiceSentences[fault.code],
    }),
  );
  const asked = isFacts ? factsQuestions(sheet, choices) : null;
  if (asked?.type && !isFactType(choices.answers['factType'] ?? null))
    faults.push({ field: 'factType', sentence: choiceSentences.TYPE_MISSING });
  if (asked?.undisclosed && !choices.answers['undisclosed'])
    faults.push({ field: 'undisclosed', sentence: choiceSentences.AMOUNTS_MISSING });
  return faults;
}
