import type { Said } from '#kit/base/i18n.ts';
import { timeZoneName } from '#kit/dates/instant.ts';

/** What filing says: the summary before it, the frozen version after it. */
export const filingWords = {
  territory: { fr: 'Territoire', en: 'Territory' },
  resolutions: { fr: 'Délibérations', en: 'Council resolutions' },
  inKind: { fr: 'en nature', en: 'in kind' },
  title: { fr: 'Déposer le dossier', en: 'Submit the application' },
  again: { fr: 'Déposer une nouvelle version', en: 'Submit a new version' },
  lead: {
    fr: 'Une copie numérotée sera conservée et ne changera plus. Votre brouillon restera modifiable.',
    en: 'A numbered copy is kept and never changes. You can still edit your draft afterwards.',
  },
  review: { fr: 'Relire ce qui sera déposé', en: 'Read what will be submitted' },
  attests: {
    fr: 'J’atteste que ces réponses sont sincères et que les raisons données pour les éléments laissés vides sont exactes, à ma connaissance.',
    en: 'I certify that, to the best of my knowledge, these answers are truthful and the reasons given for blank items are accurate.',
  },
  button: { fr: 'Déposer', en: 'Submit' },
  basis: {
    fr: (number: number) => `Version ${number} du dossier déposée par l’équipe.`,
    en: (number: number) => `Version ${number} of the application submitted by the team.`,
  },
  leadOnly: {
    fr: 'Seul le responsable de l’équipe peut déposer. Prévenez-le quand le dossier est prêt.',
    en: 'Only the team lead can submit. Tell them when the application is ready.',
  },
  notNow: {
    fr: 'Le dossier ne peut pas être déposé à ce stade de la candidature.',
    en: 'The application cannot be submitted at this stage.',
  },
  CALL_NOT_OPEN: {
    fr: 'Le dossier a été reçu en dehors des dates de l’appel. L’heure de réception fait foi.',
    en: 'The application was received outside the call’s submission period. The time of receipt is what counts.',
  },
  missingFirst: {
    fr: 'Avant de déposer, remplissez chaque élément ou indiquez pourquoi il reste vide.',
    en: 'Before you submit, fill in each item or explain why it is blank.',
  },
  seeMissing: { fr: 'Voir tout ce qui manque', en: 'See what is missing' },
  unchanged: {
    fr: (number: number) =>
      `Rien n’a changé depuis la version ${number} : un nouveau dépôt serait identique.`,
    en: (number: number) =>
      `Nothing has changed since version ${number}. A new submission would be identical.`,
  },
  deposits: { fr: 'Versions déposées', en: 'Submitted versions' },
  noDeposit: { fr: 'Aucune version déposée ici.', en: 'No version has been submitted here.' },
  version: { fr: (number: number) => `Version ${number}`, en: (number: number) => `Version ${number}` },
  frozenOn: {
    fr: (when: string) =>
      `Copie du dossier enregistrée le ${when}. Seul un effacement de données personnelles la modifie.`,
    en: (when: string) =>
      `Copy of the application saved on ${when}. Only an erasure of personal data changes it.`,
  },
  filedAt: { fr: 'Déposée le', en: 'Submitted on' },
  filedBy: { fr: 'Déposée par', en: 'Submitted by' },
  formerMember: { fr: 'un membre de l’équipe', en: 'a team member' },
  hash: { fr: 'Code de contrôle (SHA-256)', en: 'Check code (SHA-256)' },
  hashHelp: {
    fr: 'Ce code identifie cette version : il changerait si un seul caractère du dossier changeait. Vous n’avez rien à en faire.',
    en: 'This code identifies this version. It would change if a single character of the application changed. You do not need to do anything with it.',
  },
  asJson: { fr: 'Cette version en JSON', en: 'This version as JSON' },
  frozen: {
    fr: (number: number) => `Version ${number} déposée`,
    en: (number: number) => `Submitted version ${number}`,
  },
  done: {
    fr: (number: number) => `La version ${number} est déposée`,
    en: (number: number) => `Version ${number} has been submitted`,
  },
  livesOn: {
    fr: 'Vous pouvez encore modifier le brouillon. Vos modifications figureront dans la prochaine version déposée.',
    en: 'You can still edit the draft. Your changes will go into the next version.',
  },
  waived: { fr: 'Dispense :', en: 'Waiver:' },
  notFilled: {
    fr: 'non renseigné',
    en: 'not provided',
  },
  left: { fr: 'Laissé vide :', en: 'Left blank:' },
  letters: { fr: 'Lettres de soutien', en: 'Letters of support' },
  noLetter: { fr: 'Aucune lettre signée.', en: 'No signed letters.' },
  commitments: { fr: 'Engagements', en: 'Commitments' },
  noCommitment: { fr: 'Aucun engagement.', en: 'No commitments.' },
  amount: { fr: 'Montant :', en: 'Amount:' },
  due: { fr: 'Échéance :', en: 'Due:' },
  files: { fr: 'Fichiers', en: 'Files' },
  attested: { fr: 'Attestation', en: 'Certification' },
  callVersion: {
    fr: (name: string, version: number) => `${name}, version ${version}`,
    en: (name: string, version: number) => `${name}, version ${version}`,
  },
  recommendations: { fr: 'Recommandations et réponses', en: 'Recommendations and answers' },
  correctedHere: { fr: 'Corrigé dans cette version.', en: 'Corrected in this version.' },
  unanswered: { fr: 'Pas encore de réponse.', en: 'No answer yet.' },
  RECOMMENDATION_UNANSWERED: {
    fr: 'Répondez à chaque recommandation sur la page des échanges avant de déposer.',
    en: 'Answer each recommendation on the Messages page before you submit.',
  },
  BLANK_WITHOUT_REASON: {
    fr: 'Remplissez les éléments listés ci-dessous, ou indiquez pourquoi ils restent vides.',
    en: 'Fill in the items listed below, or explain why they are blank.',
  },
  ATTEST_REQUIRED: {
    fr: 'Cochez la case d’attestation avant de déposer le dossier.',
    en: 'Tick the box to certify your answers before you submit.',
  },
  DRAFT_CHANGED: {
    fr: 'Le brouillon a changé depuis l’ouverture de cette page. Relisez la version à jour ci-dessous, puis déposez-la.',
    en: 'The draft has changed since you opened this page. Check the updated version below, then submit.',
  },
  NOT_FROM_THIS_STATE: {
    fr: 'Le dossier ne peut pas être déposé à ce stade de la candidature.',
    en: 'The application cannot be submitted at this stage.',
  },
} as const;

/** What the history says of a deposit. */
export const filingBasis = (number: number): Said => ({
  fr: filingWords.basis.fr(number),
  en: filingWords.basis.en(number),
});

/** The difference between two versions of a file. */
export const comparisonWords = {
  title: { fr: 'Ce qui a changé', en: 'What changed' },
  fromTo: {
    fr: (from: string, to: string) => `Avant : ${from}. Après : ${to}`,
    en: (from: string, to: string) => `From ${from} to ${to}`,
  },
  version: { fr: (number: number) => `version ${number}`, en: (number: number) => `version ${number}` },
  draft: { fr: 'brouillon actuel', en: 'current draft' },
  from: { fr: 'Comparer', en: 'Compare' },
  to: { fr: 'Avec', en: 'With' },
  show: { fr: 'Afficher les différences', en: 'Show the differences' },
  link: { fr: 'Comparer deux versions', en: 'Compare two versions' },
  legend: {
    fr: 'Les mots ajoutés sont soulignés et précédés de « + » ; les mots retirés sont barrés et précédés de « − ».',
    en: 'Added words are underlined and preceded by “+”; removed words are struck through and preceded by “−”.',
  },
  same: { fr: 'Les deux versions sont identiques.', en: 'The two versions are identical.' },
  one: {
    fr: 'Il faut au moins deux versions pour faire une comparaison.',
    en: 'You need at least two versions to compare.',
  },
  answers: { fr: 'Réponses', en: 'Answers' },
  figures: { fr: 'Chiffres', en: 'Figures' },
  pieces: { fr: 'Pièces', en: 'Documents' },
  letters: { fr: 'Lettres de soutien', en: 'Letters of support' },
  commitments: { fr: 'Engagements', en: 'Commitments' },
  governance: { fr: 'Gouvernance', en: 'Steering body' },
  before: { fr: 'Avant', en: 'Before' },
  after: { fr: 'Après', en: 'After' },
  absent: { fr: 'absent', en: 'not included' },
  blank: { fr: 'Laissé vide :', en: 'Left blank:' },
  noReason: { fr: 'raison non renseignée', en: 'no reason given' },
  waived: { fr: 'Dispense :', en: 'Waiver:' },
  letterVersion: {
    fr: (version: number) => `version ${version} de la lettre`,
    en: (version: number) => `letter version ${version}`,
  },
} as const;

/** What the receipt of a deposit says, on paper. */
export const receiptWords = {
  title: { fr: 'Récépissé de dépôt', en: 'Submission receipt' },
  subtitle: {
    fr: (title: string, number: number) => `${title}, version ${number}`,
    en: (title: string, number: number) => `${title}, version ${number}`,
  },
  number: { fr: 'Numéro de dépôt', en: 'Submission number' },
  at: { fr: 'Reçu le', en: 'Received on' },
  time: {
    fr: (moment: string, universal: string) => `${moment}, ${timeZoneName('fr')} (${universal})`,
    en: (moment: string, universal: string) => `${moment}, ${timeZoneName('en')} (${universal})`,
  },
  by: { fr: 'Déposé par', en: 'Submitted by' },
  erased: { fr: 'personne effacée', en: 'deleted person' },
  mandate: { fr: 'Rôle', en: 'Role' },
  unknown: { fr: 'non connu', en: 'not known' },
  call: { fr: 'Appel', en: 'Call' },
  callVersion: {
    fr: (name: string, version: number) => `${name}, version ${version}`,
    en: (name: string, version: number) => `${name}, version ${version}`,
  },
  carrier: { fr: 'Portée par', en: 'Led by' },
  rehearsal: {
    fr: 'Répétition fictive : ce récépissé n’a aucune valeur.',
    en: 'Practice run: this receipt is not valid.',
  },
  hashLabel: {
    fr: 'Empreinte SHA-256 de la version déposée',
    en: 'SHA-256 checksum of the submitted version',
  },
  hashHelp: {
    fr: 'Ce code identifie la version déposée : il changerait si un seul caractère du dossier changeait.',
    en: 'This code identifies the submitted version. It would change if a single character of the application changed.',
  },
  pieces: { fr: 'Pièces', en: 'Documents' },
  noPieces: {
    fr: 'Aucune pièce n’est jointe à cette version.',
    en: 'No document is attached to this version.',
  },
  slot: { fr: 'Pièce demandée', en: 'Required document' },
  annex: { fr: 'Autre annexe', en: 'Other attachment' },
  file: { fr: 'Fichier', en: 'File' },
  print: { fr: 'Empreinte SHA-256', en: 'SHA-256 checksum' },
  letters: { fr: 'Lettres de soutien', en: 'Letters of support' },
  noLetters: {
    fr: 'Aucune lettre de soutien n’est jointe à cette version.',
    en: 'No letter of support is attached to this version.',
  },
  structure: { fr: 'Structure', en: 'Organisation' },
  signed: { fr: 'Signée le', en: 'Signed on' },
  blanks: { fr: 'Pièces manquantes et motifs', en: 'Missing documents and reasons' },
  blank: {
    fr: (name: string, reason: string) => `${name} : ${reason}`,
    en: (name: string, reason: string) => `${name}: ${reason}`,
  },
  attests: { fr: 'Attestation du déposant', en: 'Applicant’s declaration' },
  footer: {
    fr: 'Récépissé établi automatiquement à partir de la version déposée.',
    en: 'Receipt generated automatically from the submitted version.',
  },
  link: { fr: 'Récépissé de dépôt (PDF)', en: 'Submission receipt (PDF)' },
  linkFor: {
    fr: (number: number) => `, version ${number}`,
    en: (number: number) => `, version ${number}`,
  },
} as const;
