import { closingRefusals } from '#intake/public.ts';
import { counted } from '#kit/base/grammar.ts';
import { pieceRefusals } from '../../candidature/dossier/pieces/messages.ts';

export const externalWords = {
  title: { fr: 'Nos dossiers de candidature', en: 'Our label applications' },
  lead: {
    fr: 'Vos réponses aux appels organisés ailleurs, et leurs engagements. Seule votre équipe les voit.',
    en: 'Your applications to calls that are run elsewhere, and their commitments. Only your team sees them.',
  },
  none: { fr: 'Aucun dossier de candidature', en: 'No applications yet' },
  noneHint: {
    fr: 'Le responsable du territoire crée un dossier à partir d’un modèle, d’un fichier ou des questions de l’appel.',
    en: 'The territory’s lead starts one from a template, a file or the call’s questions.',
  },
  startFirst: { fr: 'Préparer une candidature', en: 'Prepare an application' },
  start: { fr: 'Nouveau dossier', en: 'New application' },
  shortcut: {
    fr: 'Préparer une candidature à un appel organisé ailleurs',
    en: 'Apply to a call that is run elsewhere',
  },
  create: { fr: 'Créer le dossier', en: 'Create the application' },
  application: { fr: 'Dossier', en: 'Application' },
  status: { fr: 'État', en: 'Status' },
  dossierTitle: { fr: 'Titre du dossier', en: 'Application title' },
  carrier: { fr: 'Nom du candidat', en: 'Applicant’s name' },
  callName: { fr: 'Nom de l’appel', en: 'Name of the call' },
  organiser: { fr: 'Organisateur', en: 'Organiser' },
  closes: { fr: 'Date limite de dépôt', en: 'Deadline' },
  source: { fr: 'Point de départ', en: 'Start from' },
  sourceHint: {
    fr: 'Vous pourrez ensuite modifier les questions, et importer un dossier déjà rédigé dans Word.',
    en: 'Afterwards, you can edit the questions, and import an application already written in Word.',
  },
  typed: { fr: 'Saisir mes propres questions', en: 'Enter my own questions' },
  template: { fr: 'Un modèle', en: 'A template' },
  file: { fr: 'Le fichier de l’appel', en: 'The call’s file' },
  templateName: { fr: 'Modèle', en: 'Template' },
  fileName: { fr: 'Fichier JSON de l’appel', en: 'Call file (JSON)' },
  fileHint: {
    fr: 'Si l’organisateur utilise Totem, ce fichier se télécharge sur la page de son appel.',
    en: 'If the organiser uses Totem, you can download this file from the call’s page.',
  },
  questions: { fr: 'Questions', en: 'Questions' },
  questionsHint: {
    fr: 'Une question par ligne. Commencez une ligne par « # » pour un titre de partie, par « Chiffre : » pour un chiffre, par « Pièce : » pour un document à joindre.',
    en: 'One question per line. Start a line with “#” for a section title, “Figure:” for a figure, or “Attachment:” for a document to attach.',
  },
  fromWord: { fr: 'Reprendre les questions d’un formulaire Word', en: 'Take the questions from a Word form' },
  fromWordLead: {
    fr: 'Envoyez le formulaire vierge de l’appel : Totem propose ses questions, que vous pourrez corriger. Le formulaire rempli donnera ensuite les réponses.',
    en: 'Upload the call’s blank form, and Totem proposes its questions for you to correct. The filled form will then give the answers.',
  },
  wordFile: { fr: 'Formulaire vierge', en: 'Blank form' },
  wordFileHint: { fr: 'Au format .docx, 40 Mo au plus.', en: 'A .docx file, up to 40 MB.' },
  readWord: { fr: 'Lire le formulaire', en: 'Read the form' },
  wordRead: {
    fr: (count: number) =>
      `${counted(count, 'fr', 'question trouvée', 'questions trouvées')} dans le formulaire`,
    en: (count: number) => `${counted(count, 'en', 'question')} found in the form`,
  },
  wordReadHint: {
    fr: 'Rien n’est encore enregistré. Comparez la liste « Questions » avec le formulaire : retirez les lignes en trop, et recopiez mot pour mot celles qui manquent.',
    en: 'Nothing is saved yet. Compare the Questions list with the form: remove any extra lines, and copy any missing ones word for word.',
  },
  editCall: { fr: 'Modifier l’appel et les questions', en: 'Edit the call and its questions' },
  editLead: {
    fr: 'Une ligne déplacée ou dont vous corrigez l’orthographe garde son contenu. Si vous la changez davantage, vous choisirez de le reprendre ou non. Les versions déposées ne changent pas.',
    en: 'A line keeps its content if you move it or correct its spelling. If you change it further, you will choose whether to carry the content over. Submitted versions do not change.',
  },
  followHint: {
    fr: 'Sinon, la nouvelle ligne est vide. L’ancienne réponse reste lisible en bas du dossier, et un fichier passe dans les annexes.',
    en: 'If not, the new line starts empty. The former answer can still be read at the bottom of the application, and a file moves to the annexes.',
  },
  followSectionHint: {
    fr: 'Il s’agit des consignes et du poids de cette partie. Ses questions gardent leurs réponses dans les deux cas.',
    en: 'This concerns the section’s guidance and weight. Its questions keep their answers either way.',
  },
  dropAnswers: {
    fr: 'Autoriser la suppression de questions qui ont déjà une réponse',
    en: 'Allow the removal of questions that already have an answer',
  },
  save: { fr: 'Enregistrer', en: 'Save' },
  saved: { fr: 'Modifications enregistrées.', en: 'Changes saved.' },
  private: {
    fr: 'Seule votre équipe voit ce dossier.',
    en: 'Only your team can see this application’s content.',
  },
  draft: { fr: 'Brouillon', en: 'Draft' },
  filed: { fr: 'Déposé', en: 'Submitted' },
  awarded: { fr: 'Retenu', en: 'Successful' },
  refused: { fr: 'Non retenu', en: 'Unsuccessful' },
  withdrawn: { fr: 'Candidature retirée', en: 'Withdrawn' },
  closesAt: { fr: 'Heure limite', en: 'Closing time' },
  closesAtHint: {
    fr: 'Par exemple 12:00, dans le fuseau horaire du site.',
    en: 'For example 12:00, in this site’s time zone.',
  },
  filedWithout: {
    fr: 'Vous pouvez quand même enregistrer le dépôt : la version conservée ici restera incomplète.',
    en: 'You can still record the submission: the version kept here will stay incomplete.',
  },
  outcomeLead: {
    fr: 'Totem n’envoie rien à l’organisateur. Enregistrez le dépôt pour obtenir la version à envoyer, sans la mention « Brouillon ».',
    en: 'Totem does not send anything to the organiser. Record the submission to get a version you can send that is not marked “Draft”.',
  },
  leadOnly: {
    fr: 'Seul le responsable du territoire enregistre le dépôt et la décision.',
    en: 'Only the territory’s lead can record the submission and the decision.',
  },
  filing: { fr: 'Dépôt', en: 'Submission' },
  notFiled: { fr: 'Aucun dépôt n’est enregistré.', en: 'No submission has been recorded.' },
  recordFiling: { fr: 'Enregistrer le dépôt', en: 'Record the submission' },
  editFiling: { fr: 'Modifier le dépôt', en: 'Edit the submission' },
  removeFiling: { fr: 'Retirer le dépôt', en: 'Remove the submission' },
  filingLead: {
    fr: 'Une copie du dossier actuel sera conservée comme version déposée. Le brouillon restera modifiable.',
    en: 'A copy of the application as it is now will be kept as the submitted version. You can still edit the draft.',
  },
  filedOn: { fr: 'Date du dépôt', en: 'Submission date' },
  reference: { fr: 'Référence donnée par l’organisateur', en: 'Organiser’s reference' },
  correctsCover: {
    fr: 'Une autre date ou une autre référence corrige la couverture de la version déposée. Son contenu et son code de contrôle ne changent pas.',
    en: 'Another date or reference corrects the cover of the submitted version. Its content and its check code do not change.',
  },
  freezeAgain: {
    fr: 'Remplacer la version déposée par une copie du brouillon actuel',
    en: 'Replace the submitted version with a copy of the current draft',
  },
  sentVersion: { fr: 'Version déposée', en: 'Submitted version' },
  otherVersions: { fr: 'Autres versions conservées', en: 'Other saved versions' },
  decision: { fr: 'Décision', en: 'Decision' },
  notDecided: { fr: 'Aucune décision n’est enregistrée.', en: 'No decision has been recorded.' },
  recordDecision: { fr: 'Enregistrer la décision', en: 'Record the decision' },
  editDecision: { fr: 'Modifier la décision', en: 'Edit the decision' },
  removeDecision: { fr: 'Retirer la décision', en: 'Remove the decision' },
  removeDecisionHint: {
    fr: 'Le document de la décision sera aussi retiré.',
    en: 'The decision document will also be removed.',
  },
  removeFilingHint: {
    fr: 'La copie du dossier sera conservée.',
    en: 'The copy of the application will be kept.',
  },
  result: { fr: 'Résultat', en: 'Result' },
  decidedOn: { fr: 'Date de la décision', en: 'Decision date' },
  labelFrom: { fr: 'Début du label', en: 'Label start date' },
  labelUntil: { fr: 'Fin du label', en: 'Label end date' },
  note: { fr: 'Commentaire', en: 'Comment' },
  document: { fr: 'Document de la décision', en: 'Decision document' },
  keepsDocument: {
    fr: 'Laissez vide pour garder le fichier actuel.',
    en: 'Leave empty to keep the current file.',
  },
  removeDocument: { fr: 'Retirer le fichier actuel', en: 'Remove the current file' },
  delete: { fr: 'Supprimer le brouillon', en: 'Delete the draft' },
  deleted: {
    fr: (title: string) => `Le brouillon « ${title} » est supprimé.`,
    en: (title: string) => `The draft “${title}” has been deleted.`,
  },
  undo: { fr: 'Annuler', en: 'Undo' },
  finish: { fr: 'Compléter le dossier', en: 'Fill in the application' },
  commitment: { fr: 'Engagement à tenir', en: 'Commitment due' },
  renew: { fr: 'Préparer le renouvellement du label', en: 'Prepare to renew the label' },
} as const;

export const externalRefusals = {
  ...closingRefusals,
  ...pieceRefusals,
  NO_QUESTION: { fr: 'Saisissez au moins une question.', en: 'Enter at least one question.' },
  TOO_MANY_LINES: { fr: 'Saisissez {text} lignes au plus.', en: 'Enter no more than {text} lines.' },
  LINE_TOO_LONG: {
    fr: 'La ligne « {text}… » dépasse 1 000 caractères.',
    en: 'The line “{text}…” is over 1,000 characters.',
  },
  DROPS_ANSWER: {
    fr: 'La ligne « {text} » a déjà une réponse. Rétablissez-la, ou cochez la case ci-dessous pour la supprimer.',
    en: 'The line “{text}” already has an answer. Restore it, or tick the box below to remove it.',
  },
  WORD_FORM_LOST: {
    fr: 'La lecture du formulaire Word est incomplète. Envoyez-le de nouveau.',
    en: 'The reading of the Word form is incomplete. Upload it again.',
  },
  UNTIL_BEFORE_FROM: {
    fr: 'Saisissez une date de fin postérieure au début du label.',
    en: 'Enter an end date after the label’s start date.',
  },
  DECIDED_BEFORE_FILING: {
    fr: 'La décision ne peut pas précéder le dépôt. Vérifiez les deux dates.',
    en: 'The decision date cannot be before the submission date. Check both dates.',
  },
  NOT_A_DRAFT: {
    fr: 'Retirez d’abord le dépôt et la décision de ce dossier.',
    en: 'Remove this application’s submission and decision first.',
  },
} as const;

export const wordFormRefusals = {
  NO_FORM_QUESTION: {
    fr: 'Totem ne trouve aucune question dans ce fichier. Choisissez le formulaire de l’appel, ou saisissez ses questions.',
    en: 'Totem finds no question in this file. Choose the call’s form, or enter its questions.',
  },
} as const;

/** For the form that takes a call's file. */
export const callFileRefusals = {
  ...externalRefusals,
  FILE_TYPE_NOT_ALLOWED: { fr: 'Choisissez un fichier .json.', en: 'Choose a .json file.' },
  FILE_TOO_LARGE: { fr: 'Ce fichier dépasse 2 Mo.', en: 'This file is over 2 MB.' },
} as const;
