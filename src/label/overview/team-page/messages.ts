export const teamPageWords = {
  resume: {
    fr: (next: string) => `Continuer : ${next.charAt(0).toLowerCase()}${next.slice(1)}`,
    en: (next: string) => `Continue: ${next.charAt(0).toLowerCase()}${next.slice(1)}`,
  },
  record: { fr: 'Fiche et historique', en: 'Details and history' },
  see: { fr: 'Consulter', en: 'View' },
  dossier: { fr: 'Le dossier', en: 'The application' },
  draft: { fr: 'Le brouillon, tel qu’il sera lu', en: 'The draft, as it will be read' },
  filed: {
    fr: (number: number) => `Version ${number}, déposée`,
    en: (number: number) => `Version ${number}, submitted`,
  },
  talk: { fr: 'La présentation', en: 'The talk' },
  aboutTalk: {
    fr: 'Les diapositives, pour le conseil ou le comité',
    en: 'The slides, for the council or the committee',
  },
  note: { fr: 'La note et la délibération', en: 'The note and the resolution' },
  noNote: { fr: 'Pour le vote de votre collectivité', en: 'For your council’s vote' },
  prepareNote: { fr: 'Préparer la note', en: 'Prepare the note' },
  noteFile: { fr: 'Note', en: 'Note' },
  resolutionFile: { fr: 'Délibération', en: 'Resolution' },
  publicPage: { fr: 'La page publique', en: 'The public page' },
  published: { fr: 'Publiée', en: 'Published' },
  unpublished: { fr: 'Pas encore publiée', en: 'Not published yet' },
  seePage: { fr: 'Voir la page', en: 'See the page' },
  preparePage: { fr: 'Aperçu et publication', en: 'Preview and publish' },
} as const;
