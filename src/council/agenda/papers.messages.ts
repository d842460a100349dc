export const itemPapersWords = {
  note: { fr: 'Note explicative', en: 'Explanatory note' },
  draft: { fr: 'Projet de délibération', en: 'Draft resolution' },
  read: { fr: 'Lire la note et le projet de délibération', en: 'Read the note and the draft resolution' },
  readDraft: { fr: 'Lire le projet de délibération', en: 'Read the draft resolution' },
  application: { fr: 'Lire le dossier complet', en: 'Read the whole application' },
  page: { fr: 'Page du point', en: 'The item’s page' },
  pdf: { fr: 'Textes du point (PDF)', en: 'The item’s texts (PDF)' },
  noDraft: {
    fr: 'Le secrétariat n’a pas diffusé de projet de délibération pour ce point.',
    en: 'The clerk has not shared a draft resolution for this item.',
  },
  later: {
    fr: (when: string) => `Cette version a été diffusée après la convocation, le ${when}.`,
    en: (when: string) => `This version was shared after the meeting notice, on ${when}.`,
  },
  asConvened: { fr: 'Version jointe à la convocation', en: 'Version sent with the meeting notice' },
  slides: { fr: 'Diapositives', en: 'Slides' },
  slidesPdf: { fr: 'Diapositives (PDF)', en: 'Slides (PDF)' },
  project: { fr: 'Projeter les diapositives', en: 'Show the slides' },
  previous: { fr: 'Précédente', en: 'Previous' },
  next: { fr: 'Suivante', en: 'Next' },
  showSlides: { fr: 'Rendre les diapositives publiques', en: 'Make the slides public' },
  hideSlides: { fr: 'Retirer les diapositives', en: 'Withdraw the slides' },
  enclose: { fr: 'Joindre à la convocation', en: 'Send with the notice' },
  encloseHint: {
    fr: 'Ce qui est coché devient public, comme les notes. Un projet de délibération est joint sans son rapport.',
    en: 'What is ticked becomes public, like the notes. A draft resolution goes without its report.',
  },
  draftOf: {
    fr: (rank: number) => `Projet de délibération du point ${rank}`,
    en: (rank: number) => `Draft resolution of item ${rank}`,
  },
  slidesOf: {
    fr: (rank: number) => `Diapositives du point ${rank}`,
    en: (rank: number) => `Slides of item ${rank}`,
  },
  wasPrivate: {
    fr: 'Ce texte a été rédigé quand les projets restaient privés. Relisez-le avant de le joindre.',
    en: 'This text was written when drafts stayed private. Read it before you send it.',
  },
  wasWithheld: {
    fr: 'Pour une séance précédente, cette version est restée privée ou a été retirée. Relisez-la avant de la joindre.',
    en: 'For an earlier meeting, this version stayed private or was withdrawn. Read it before you send it.',
  },
  noteEdited: {
    fr: 'Elles ne reprennent pas vos modifications de la note. Relisez-les avant de les joindre.',
    en: 'They do not have your changes to the note. Read them before you send them.',
  },
  share: {
    fr: 'Diffuser cette version aux membres et au public',
    en: 'Share this version with the members and the public',
  },
  shareHint: {
    fr: 'Elle est diffusée sans son rapport, et sans courriel. Sinon, ils gardent la dernière version diffusée, s’il y en a une.',
    en: 'It is shared without its report, and no email is sent. Otherwise they keep the last shared version, if there is one.',
  },
} as const;
