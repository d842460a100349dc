/** Receipts issued before letterheads keep their bytes, so these texts must not change. */
export const legacyReceiptWords = {
  title: { fr: 'Récépissé de dépôt', en: 'Receipt of filing' },
  number: { fr: 'Numéro de dépôt', en: 'Filing number' },
  by: { fr: 'Déposé par', en: 'Filed by' },
  erased: { fr: 'personne effacée', en: 'erased person' },
  mandate: { fr: 'Mandat', en: 'Mandate' },
  carrier: { fr: 'Portée par', en: 'Carried by' },
  rehearsal: {
    fr: 'Répétition fictive : ce récépissé n’a aucune valeur.',
    en: 'Fictitious rehearsal: this receipt has no value.',
  },
  hashLabel: {
    fr: 'Empreinte SHA-256 de la version déposée',
    en: 'SHA-256 fingerprint of the filed version',
  },
  hashHelp: {
    fr: 'L’empreinte est calculée sur le texte JSON canonique de la version. Qui détient ce texte peut la recalculer ; un seul signe changé la change.',
    en: 'The fingerprint is computed on the canonical JSON text of the version. Whoever holds that text can compute it again; one sign changed changes it.',
  },
  slot: { fr: 'Place', en: 'Place' },
  annex: { fr: 'Annexe libre', en: 'Free annex' },
  print: { fr: 'Empreinte SHA-256', en: 'SHA-256 fingerprint' },
  structure: { fr: 'Structure', en: 'Structure' },
  blanks: { fr: 'Laissé vide, avec sa raison', en: 'Left blank, with its reason' },
  attests: { fr: 'Attestation du dépositaire', en: 'What the depositor certified' },
  footer: {
    fr: 'Récépissé établi par le programme à partir de la version figée ; demandé deux fois, il est identique à l’octet près.',
    en: 'Receipt drawn up by the program from the frozen version; asked for twice, it is identical to the byte.',
  },
} as const;

/** The same for receipts of the first document version that have a letterhead. */
export const firstReceiptWords = {
  hashHelp: {
    fr: 'Cette empreinte permet de vérifier que le dossier n’a pas été modifié. Elle est calculée sur le fichier JSON de la version (forme canonique).',
    en: 'This checksum lets you check that the application has not been changed. It is calculated from the version’s JSON file (canonical form).',
  },
} as const;
