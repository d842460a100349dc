import type { Said } from '#kit/base/i18n.ts';

export const versionWords = {
  question: {
    fr: 'Ce fichier est-il la nouvelle version d’une liste déjà importée ?',
    en: 'Is this file a new version of a list that you imported?',
  },
  hint: {
    fr: 'Si oui, ses valeurs remplacent celles de cette liste. Vos saisies et les valeurs des autres sources restent.',
    en: 'If so, its values replace that list’s. Your own edits and the values of other sources stay.',
  },
  none: { fr: 'Non, c’est une autre liste', en: 'No, it is a different list' },
  replaces: {
    fr: (number: string) => `Ce fichier remplace l’import n° ${number}.`,
    en: (number: string) => `This file replaces import no. ${number}.`,
  },
  later: {
    fr: 'nouvelle version ou correction de cette liste',
    en: 'a new version or a correction of this list',
  },
  withdraw: {
    fr: 'Retirer les opérations qui ne figurent plus dans la liste',
    en: 'Withdraw the deals that are no longer in the list',
  },
  withdrawn: { fr: 'Retirée, si sa case reste cochée', en: 'Withdrawn, if it stays selected' },
  withdrawHint: {
    fr: 'Une opération non cochée reste comptée. Les totaux ci-dessus suivent les cases proposées.',
    en: 'A deal that you do not select still counts. The totals above follow the suggested selection.',
  },
} as const;

export function versionOption(number: string, fileName: string): Said {
  return {
    fr: `Oui, de l’import n° ${number} (${fileName})`,
    en: `Yes, of import no. ${number} (${fileName})`,
  };
}

export function correctionOption(number: string, fileName: string): Said {
  return {
    fr: `Il corrige seulement des chiffres de l’import n° ${number} (${fileName})`,
    en: `It only corrects some figures of import no. ${number} (${fileName})`,
  };
}
