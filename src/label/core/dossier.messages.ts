/** What the team reads in its own file: tasks, questions, figures, conflicts, completeness. */
export const dossierWords = {
  progressText: {
    fr: (done: number, blank: number, all: number) => {
      const left =
        blank > 1 ? `, ${blank} laissés vides avec une explication` : ', 1 laissé vide avec une explication';
      return `${done} ${done > 1 ? 'éléments remplis' : 'élément rempli'} sur ${all}${blank === 0 ? '' : left}`;
    },
    en: (done: number, blank: number, all: number) => {
      const left = `, ${blank} left blank with ${blank === 1 ? 'an explanation' : 'explanations'}`;
      return `${done} of ${all} filled in${blank === 0 ? '' : left}`;
    },
  },
  groupOf: {
    fr: (key: string, name: string) => `${key}. ${name}`,
    en: (key: string, name: string) => `${key}. ${name}`,
  },
  resume: { fr: 'Continuer le dossier', en: 'Continue the application' },
  outline: { fr: 'Plan du dossier', en: 'Outline' },
  missingCount: {
    fr: (count: number) =>
      count === 0
        ? 'Rien ne manque : tout est rempli, ou laissé vide avec une explication.'
        : count === 1
          ? 'Il manque 1 élément.'
          : `Il manque ${count} éléments.`,
    en: (count: number) =>
      count === 0
        ? 'Nothing is missing: everything is filled in, or left blank with a reason.'
        : count === 1
          ? '1 item is missing.'
          : `${count} items are missing.`,
  },
  file: { fr: 'Déposer', en: 'Submit' },
  download: { fr: 'Télécharger le dossier', en: 'Download the application' },
  pdfButton: { fr: 'Dossier (PDF)', en: 'Application (PDF)' },
  completePdf: { fr: 'PDF complet, avec les pièces signées', en: 'Complete PDF, with the signed papers' },
  withAttachments: { fr: 'ZIP avec les pièces', en: 'ZIP with attachments' },
  earlierValues: { fr: 'Valeurs antérieures :', en: 'Earlier values:' },
  reason: { fr: (reason: string) => `Raison : ${reason}`, en: (reason: string) => `Reason: ${reason}` },
  closed: {
    fr: 'Le dossier ne peut plus être modifié dans l’état actuel de la candidature.',
    en: 'The application can no longer be edited at this stage.',
  },
  historicalEmpty: {
    fr: 'Le texte du dossier n’est pas connu',
    en: 'The text of this application is not available',
  },
  historicalEmptyHint: {
    fr: 'Cette candidature a été menée hors de Totem. Les informations connues sont sur sa page publique.',
    en: 'This application was handled outside Totem. See its public page for the available information.',
  },
  seeOthers: { fr: 'Voir les candidatures', en: 'See the applications' },
  whyAsked: { fr: 'Pourquoi cette question est posée', en: 'Why we ask this' },
  answer: { fr: 'Votre réponse', en: 'Your answer' },
  ready: { fr: 'Cette réponse est prête', en: 'This answer is ready' },
  readyHint: {
    fr: 'Si cette case n’est pas cochée, la réponse est marquée « en cours ». Vous pouvez quand même déposer le dossier.',
    en: 'If you leave this unticked, the answer is marked “in progress”. You can still submit the application.',
  },
  save: { fr: 'Enregistrer', en: 'Save' },
  saveNext: { fr: 'Enregistrer et continuer', en: 'Save and continue' },
  blankHint: {
    fr: 'Vous pouvez déposer un dossier incomplet. Indiquez pourquoi cette réponse manque. Votre texte reste dans l’historique.',
    en: 'You can submit an incomplete application. Explain why this answer is missing. Your text stays in the history.',
  },
  blankReason: { fr: 'Raison de l’absence de réponse', en: 'Reason for leaving it blank' },
  blankButton: { fr: 'Laisser vide', en: 'Leave blank' },
  saved: {
    fr: (when: string, who: string) => `Enregistré le ${when} par ${who}`,
    en: (when: string, who: string) => `Saved on ${when} by ${who}`,
  },
  colleague: { fr: 'un membre de l’équipe', en: 'a team member' },
  conflict: { fr: 'Deux versions de cette réponse', en: 'Two versions of this answer' },
  conflictLead: {
    fr: (who: string, when: string) =>
      `${who} a enregistré cette réponse le ${when}, pendant que vous écriviez.`,
    en: (who: string, when: string) => `${who} saved this answer on ${when}, while you were writing.`,
  },
  mine: { fr: 'Votre version, non enregistrée', en: 'Your version, not saved' },
  theirs: { fr: 'La version enregistrée', en: 'The saved version' },
  keepMine: { fr: 'Garder la mienne', en: 'Keep mine' },
  keepTheirs: { fr: 'Garder la version enregistrée', en: 'Keep the saved version' },
  merged: { fr: 'Fusionner les deux', en: 'Merge both' },
  mergedHint: {
    fr: 'Ce champ contient les deux versions de chaque passage, la vôtre d’abord. Modifiez-le, puis enregistrez.',
    en: 'This field has both versions of each passage, yours first. Edit it, then save.',
  },
  keepMerged: { fr: 'Enregistrer le texte fusionné', en: 'Save the merged text' },
  emptyText: { fr: '(texte vide)', en: '(empty text)' },
  leftBlank: {
    fr: (reason: string) => `Laissée vide : ${reason}`,
    en: (reason: string) => `Left blank: ${reason}`,
  },
  figureChoose: { fr: 'Chiffre présenté', en: 'Figure to submit' },
  figureNone: { fr: 'Aucun chiffre (indiquez pourquoi)', en: 'No figure (explain why)' },
  figurePresent: {
    fr: 'Présenter ce chiffre dans le dossier, à la place du chiffre actuel',
    en: 'Present this figure in the application instead of the current one',
  },
  figureNew: { fr: 'Saisir un chiffre', en: 'Enter a figure' },
  figureIsPrivate: {
    fr: 'Ce chiffre et sa source restent dans votre dossier : ils ne s’affichent pas avec les chiffres publics du territoire.',
    en: 'This figure and its source stay in your application. They do not appear with the territory’s public figures.',
  },
  figureReplaced: {
    fr: 'Le chiffre choisi a été corrigé depuis : choisissez à nouveau.',
    en: 'The figure you chose has been corrected. Choose again.',
  },
  perimeter: { fr: 'Périmètre', en: 'Scope' },
  date: { fr: 'Date', en: 'Date' },
  dateUnknown: { fr: 'Date non connue', en: 'Date not known' },
  sourceName: { fr: 'Source', en: 'Source' },
  noSource: { fr: 'source non retrouvée', en: 'source not found' },
  checkTitle: { fr: 'Vérification du dossier', en: 'Application check' },
  checkLead: {
    fr: 'Voici ce qu’il reste à remplir. Vous pouvez laisser un élément vide en indiquant pourquoi.',
    en: 'Here is what you still need to fill in. You can leave an item blank if you explain why.',
  },
  checkQuestions: {
    fr: 'Questions sans réponse ni explication',
    en: 'Questions without an answer or a reason',
  },
  checkCounted: { fr: 'Chiffres à confirmer', en: 'Figures to confirm' },
  countedMeanwhile: {
    fr: (count: string) =>
      `Le brouillon donne le compte de l’annuaire\u00a0: ${count}. Reprenez-le, ou saisissez le vôtre.`,
    en: (count: string) => `The draft gives the directory’s count: ${count}. Take it, or enter your own.`,
  },
  checkFigures: {
    fr: 'Indicateurs sans chiffre ni explication',
    en: 'Indicators without a figure or a reason',
  },
  checkPieces: { fr: 'Pièces manquantes sans explication', en: 'Missing documents with no reason given' },
  checkInProgress: { fr: 'Réponses encore en cours', en: 'Answers still in progress' },
  checkBlanks: { fr: 'Éléments laissés vides avec une explication', en: 'Left blank, with a reason' },
  checkWaived: { fr: 'Points non exigés', en: 'Items not required' },
  goFile: { fr: 'Passer au dépôt', en: 'Continue to submit' },
  REASON_TOO_LONG: { fr: 'La raison dépasse 2 000 caractères.', en: 'The reason is over 2,000 characters.' },
  REASON_REQUIRED: {
    fr: 'Indiquez pourquoi vous laissez cet élément vide.',
    en: 'Explain why you are leaving this blank.',
  },
  FIGURE_NOT_OFFERED: {
    fr: 'Ce chiffre n’est pas disponible pour cet indicateur.',
    en: 'This figure is not available for this indicator.',
  },
  COUNT_CHANGED: {
    fr: 'L’annuaire a changé entre-temps. Voici le nombre à jour.',
    en: 'The directory has changed since you opened this page. The updated figure is now shown.',
  },
  VERSION_REQUIRED: { fr: 'Rechargez la page avant d’enregistrer.', en: 'Reload the page before saving.' },
  ACT_UNKNOWN: { fr: 'Action non reconnue. Rechargez la page.', en: 'Unknown action. Reload the page.' },
  DRAFT_CLOSED: {
    fr: 'Le dossier ne peut plus être modifié dans l’état actuel de la candidature.',
    en: 'The application can no longer be edited at this stage.',
  },
  STALE: {
    fr: 'Un collègue a enregistré cette réponse pendant que vous écriviez. Choisissez ci-dessous la version à garder.',
    en: 'A colleague saved this answer while you were writing. Choose which version to keep below.',
  },
} as const;

/** The rooms of the file. */
export const stepNames = {
  territory: { fr: 'Territoire', en: 'Territory' },
  plan: { fr: 'Projet', en: 'Project' },
  support: { fr: 'Soutiens', en: 'Support' },
  answers: { fr: 'Réponses', en: 'Answers' },
  documents: { fr: 'Documents', en: 'Documents' },
} as const;

export const dossierNavWords = {
  overview: { fr: 'Vue d’ensemble', en: 'Overview' },
  territory: { fr: '1 Territoire', en: '1 Territory' },
  plan: { fr: '2 Projet', en: '2 Project' },
  support: { fr: '3 Soutiens', en: '3 Support' },
  answers: { fr: '4 Réponses', en: '4 Answers' },
  documents: { fr: '5 Documents', en: '5 Documents' },
  findings: { fr: 'Constats', en: 'Findings' },
  importList: { fr: 'Importer une liste', en: 'Import a list' },
  champions: { fr: 'Champions', en: 'Champions' },
  actions: { fr: 'Actions et budget', en: 'Actions and budget' },
  questionnaire: { fr: 'Questionnaire', en: 'Questionnaire' },
  people: { fr: 'Contributeurs', en: 'Contributors' },
  sending: { fr: 'Vérifier et déposer', en: 'Check and submit' },
  cover: { fr: 'Couverture', en: 'Cover' },
  publicPage: { fr: 'Page publique', en: 'Public page' },
  write: { fr: 'Rédiger le dossier', en: 'Write the application' },
  figures: { fr: 'Chiffres du dossier', en: 'The application’s figures' },
  wholeDraft: { fr: 'Lire le brouillon', en: 'Read the draft' },
  word: { fr: 'Importer un fichier Word', en: 'Import a Word file' },
  owners: { fr: 'Répartir les questions', en: 'Assign questions' },
  talk: { fr: 'Présentation orale', en: 'Talk' },
  councilNote: { fr: 'Note pour le conseil', en: 'Note for the council' },
  vote: { fr: 'Délibération', en: 'Council resolution' },
  pieces: { fr: 'Pièces', en: 'Documents' },
  letters: { fr: 'Lettres de soutien', en: 'Letters of support' },
  commitments: { fr: 'Engagements', en: 'Commitments' },
  check: { fr: 'Vérification', en: 'Check' },
  file: { fr: 'Dépôt', en: 'Submission' },
  decision: { fr: 'Décision', en: 'Decision' },
  thread: { fr: 'La candidature en un schéma', en: 'The application in one diagram' },
  exchanges: { fr: 'Échanges', en: 'Messages' },
  governance: { fr: 'Gouvernance', en: 'Governance' },
  outcome: { fr: 'Dépôt et décision', en: 'Submission and decision' },
  mission: { fr: 'L’équipe et le lieu', en: 'The team and the building' },
  progress: { fr: 'Suivi', en: 'Progress' },
  externalCalls: { fr: 'Nos dossiers de candidature', en: 'Our label applications' },
  challenge: { fr: 'Récuser un expert', en: 'Object to an expert' },
} as const;
