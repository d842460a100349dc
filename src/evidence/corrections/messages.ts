export const correctionWords = {
  edit: { fr: 'Modifier', en: 'Edit' },
  editOrWithdraw: { fr: 'Modifier ou retirer', en: 'Edit or withdraw' },
  save: { fr: 'Enregistrer la correction', en: 'Save the correction' },
  withdraw: { fr: 'Retirer', en: 'Withdraw' },
  restore: { fr: 'Rétablir', en: 'Restore' },
  reason: { fr: 'Motif', en: 'Reason' },
  draftReason: { fr: 'Modification du brouillon', en: 'Change to the draft' },
  publicReason: {
    fr: 'Le motif et la date sont publics. La saisie d’origine est conservée.',
    en: 'The reason and the date are public. The original entry is kept.',
  },
  privateReason: { fr: 'La saisie d’origine est conservée.', en: 'The original entry is kept.' },
  withdrawnOn: {
    fr: (day: string) => `Cet élément a été retiré le ${day}. Pour annuler le retrait, rétablissez-le.`,
    en: (day: string) => `This item was withdrawn on ${day}. To undo that, restore it.`,
  },
  corrections: { fr: 'Corrections et retraits', en: 'Corrections and withdrawals' },
  withdrawals: { fr: 'Éléments retirés', en: 'Withdrawn items' },
  date: { fr: 'Date', en: 'Date' },
  item: { fr: 'Élément', en: 'Item' },
  action: { fr: 'Action', en: 'Action' },
  former: { fr: 'Valeurs précédentes', en: 'Previous values' },
  blank: { fr: 'non renseigné', en: 'not provided' },
  corrected: { fr: 'Correction', en: 'Corrected' },
  withdrawn: { fr: 'Retrait', en: 'Withdrawn' },
  restored: { fr: 'Retrait annulé', en: 'Restored' },
} as const;

/** What differs for a record that is still a draft. */
export const draftCorrectionWords = {
  editOrWithdraw: { fr: 'Modifier ou supprimer', en: 'Edit or delete' },
  withdraw: { fr: 'Supprimer', en: 'Delete' },
  withdrawnOn: {
    fr: (day: string) => `Cet élément a été supprimé le ${day}. Vous pouvez le rétablir.`,
    en: (day: string) => `This item was deleted on ${day}. You can restore it.`,
  },
} as const;

export const correctionRefusals = {
  NOTHING_CHANGED: { fr: 'Modifiez au moins un champ.', en: 'Change at least one field.' },
  CORRECTED_MEANWHILE: {
    fr: 'Cet élément a changé pendant votre saisie. Rechargez la page, puis recommencez.',
    en: 'This item changed while you were editing. Reload the page and try again.',
  },
} as const;
