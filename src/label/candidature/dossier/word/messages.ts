import { counted } from '#kit/base/grammar.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { dossierWords } from '../../../core/dossier.messages.ts';

export const wordImportWords = {
  lead: {
    fr: 'Envoyez votre dossier rédigé dans Word, ou le DOCX téléchargé ici puis corrigé. Aucune réponse ne change avant que vous ayez vu l’aperçu.',
    en: 'Upload your application written in Word, or the DOCX that you downloaded here and corrected. No answer changes until you have seen the preview.',
  },
  file: { fr: 'Fichier Word', en: 'Word file' },
  fileHint: {
    fr: 'Au format .docx, 40 Mo au plus. Totem le répartit d’après ses titres, et d’après les questions qu’il reprend.',
    en: 'A .docx file, up to 40 MB. Totem divides it by its headings, and by the questions that it repeats.',
  },
  keepFormText: {
    fr: 'Garder aussi les textes qui étaient déjà dans le formulaire vierge',
    en: 'Also keep the texts that were already in the blank form',
  },
  formTextLeft: {
    fr: 'Les consignes et les autres textes qui étaient déjà dans le formulaire vierge ne sont pas repris.',
    en: 'The instructions and other texts that were already in the blank form were left out.',
  },
  upload: { fr: 'Lire le fichier', en: 'Read the file' },
  recent: { fr: 'Fichiers des 30 derniers jours', en: 'Files from the last 30 days' },
  sentOn: { fr: 'Envoyé le', en: 'Uploaded' },
  state: { fr: 'État', en: 'Status' },
  draft: { fr: 'Pas encore importé', en: 'Not imported yet' },
  applied: { fr: 'Importé', en: 'Imported' },
  undone: { fr: 'Import annulé', en: 'Import undone' },
  remove: { fr: 'Abandonner ce fichier', en: 'Discard this file' },

  notices: { fr: 'À savoir sur ce fichier', en: 'About this file' },
  foundIn: {
    fr: (titles: readonly string[], more: number) =>
      `Dans le fichier : ${titles.map((title) => `« ${title} »`).join(', ')}${more > 0 ? ` et ${counted(more, 'fr', 'autre partie', 'autres parties')}` : ''}.`,
    en: (titles: readonly string[], more: number) =>
      `In the file: ${titles.map((title) => `“${title}”`).join(', ')}${more > 0 ? ` and ${counted(more, 'en', 'other part')}` : ''}.`,
  },
  otherDossier: {
    fr: 'Ce fichier vient d’un autre dossier : ses blocs de données afficheront les chiffres de celui-ci, et non ceux du fichier.',
    en: 'This file comes from another application, so its data blocks will show this one’s figures instead of those in the file.',
  },
  lostPictures: {
    fr: (count: number) =>
      `${counted(count, 'fr', 'image n’a pas pu être reprise', 'images n’ont pas pu être reprises')} : format non lu, fichier endommagé ou images trop nombreuses.`,
    en: (count: number) =>
      `${counted(count, 'en', 'picture')} could not be kept: unsupported format, damaged file or too many pictures.`,
  },
  generatedChanged: {
    fr: (title: string) =>
      `« ${title} » a été modifié dans Word. Totem produit ce passage : corrigez-le sur sa page, car cette modification n’est pas reprise.`,
    en: (title: string) =>
      `“${title}” was changed in Word. Totem generates this passage, so the change is not imported: correct it on its own page.`,
  },

  parts: { fr: 'Répartir le fichier', en: 'Place the file’s parts' },
  partsLead: {
    fr: 'Une partie dont le titre reprend une question y est déjà placée. Choisissez où vont les autres.',
    en: 'A part whose heading repeats a question is already placed there. Choose where the others go.',
  },
  addQuestions: { fr: 'Ajouter des questions au dossier', en: 'Add questions to the application' },
  untitled: { fr: 'Partie sans titre', en: 'Untitled part' },
  continued: { fr: (title: string) => `${title} (suite)`, en: (title: string) => `${title} (continued)` },
  length: {
    fr: (count: number) => `${formatNumber(count, 'fr')} car.`,
    en: (count: number) => `${formatNumber(count, 'en')} char.`,
  },
  pictures: {
    fr: (count: number) => counted(count, 'fr', 'image'),
    en: (count: number) => counted(count, 'en', 'picture'),
  },
  headingOnly: { fr: 'Titre seul.', en: 'Heading only.' },
  headingOf: {
    fr: (count: number) => `Titre suivi de ${counted(count, 'fr', 'sous-partie')}.`,
    en: (count: number) => `Heading followed by ${counted(count, 'en', 'subsection')}.`,
  },
  likely: {
    fr: (rank: number) => `Peut-être la question ${rank}.`,
    en: (rank: number) => `Possibly question ${rank}.`,
  },
  under: {
    fr: (count: number, title: string) => `${counted(count, 'fr', 'sous-partie')} de « ${title} »`,
    en: (count: number, title: string) => `${counted(count, 'en', 'subsection')} of “${title}”`,
  },
  choose: { fr: 'À choisir', en: 'To be chosen' },
  out: { fr: 'Ne pas importer', en: 'Leave out' },
  previous: { fr: 'Avec la partie précédente', en: 'With the previous part' },
  parent: { fr: (title: string) => `Avec « ${title} »`, en: (title: string) => `With “${title}”` },
  rest: { fr: 'Toutes les parties laissées « À choisir »', en: 'All parts left as “To be chosen”' },
  showPreview: { fr: 'Voir l’aperçu', en: 'Show the preview' },

  preview: { fr: 'Aperçu de l’import', en: 'Import preview' },
  previewLead: {
    fr: (count: number) =>
      `Ce fichier modifierait ${counted(count, 'fr', 'réponse')}. Les autres restent telles quelles.`,
    en: (count: number) =>
      `This file would change ${counted(count, 'en', 'answer')}. The others stay as they are.`,
  },
  unchanged: { fr: 'Ce fichier ne change aucune réponse.', en: 'This file changes no answer.' },
  unplaced: {
    fr: (count: number) => `Choisissez d’abord où placer ${counted(count, 'fr', 'partie')} du fichier.`,
    en: (count: number) => `First choose where to put ${counted(count, 'en', 'part')} of the file.`,
  },
  leftOut: {
    fr: (count: number) => counted(count, 'fr', 'partie non importée', 'parties non importées'),
    en: (count: number) => `${counted(count, 'en', 'part')} left out`,
  },
  move: { fr: 'Déplacer ou écarter une partie', en: 'Move or leave out a part' },
  inTotem: { fr: 'Dans Totem\u00a0:', en: 'In Totem:' },
  inFile: { fr: 'Dans le fichier\u00a0:', en: 'In the file:' },
  readAll: { fr: 'Lire la réponse après l’import', en: 'Read the answer after the import' },
  readCurrent: { fr: 'Lire la réponse actuelle', en: 'Read the current answer' },
  picture: { fr: 'Image', en: 'Picture' },
  data: { fr: 'Données', en: 'Data' },
  onlyBefore: { fr: 'dans Totem seulement', en: 'only in Totem' },
  onlyAfter: { fr: 'dans le fichier seulement', en: 'only in the file' },
  width: {
    fr: (mm: number) => `large de ${(mm / 10).toLocaleString('fr')} cm`,
    en: (mm: number) => `${mm / 10} cm wide`,
  },
  beside: { fr: 'à côté de la précédente', en: 'beside the previous one' },
  choice: { fr: (rank: number) => `Réponse ${rank}`, en: (rank: number) => `Answer ${rank}` },
  accept: { fr: 'Accepter', en: 'Accept' },
  replace: { fr: 'Remplacer par le texte du fichier', en: 'Replace with the file’s text' },
  prefer: {
    fr: 'Accepter, et préférer le fichier là où les deux ont changé',
    en: 'Accept, and prefer the file where both changed',
  },
  add: { fr: 'Ajouter à la suite de la réponse actuelle', en: 'Add after the current answer' },
  keep: { fr: 'Ne rien changer', en: 'Change nothing' },
  overLimit: {
    fr: 'Déplacez ou écartez une partie pour pouvoir l’importer.',
    en: 'Move or leave out a part to be able to import it.',
  },
  cannotAdd: {
    fr: 'Les deux textes réunis seraient trop longs pour une réponse.',
    en: 'The two texts together would be too long for one answer.',
  },
  apply: { fr: 'Importer les réponses acceptées', en: 'Import the accepted answers' },

  appliedLead: {
    fr: (count: number) => `${counted(count, 'fr', 'réponse importée', 'réponses importées')}.`,
    en: (count: number) => `${counted(count, 'en', 'answer')} imported.`,
  },
  undo: { fr: 'Annuler l’import', en: 'Undo the import' },
  undoMeans: {
    fr: 'Annuler remet ces réponses comme avant l’import. Ce qui y a été modifié depuis est conservé.',
    en: 'Undoing puts these answers back as they were before the import. Later edits to them are kept.',
  },
  wouldStay: {
    fr: 'Le texte importé a été modifié depuis : l’annulation n’y touchera pas.',
    en: 'The imported text has been edited since, so undoing will leave it alone.',
  },
  stayed: {
    fr: 'Non annulée, car le texte importé a été modifié depuis.',
    en: 'Not undone, because the imported text has been edited since.',
  },
  again: { fr: 'Reprendre ce fichier', en: 'Use this file again' },
} as const;

export const situationWords = {
  new: { fr: 'Cette question n’a pas encore de réponse.', en: 'This question has no answer yet.' },
  corrected: { fr: 'Corrections faites dans Word :', en: 'Corrections made in Word:' },
  merged: {
    fr: 'Cette réponse a aussi été modifiée dans Totem depuis le téléchargement. Ces modifications sont conservées.',
    en: 'This answer was also edited in Totem after the download. Those edits are kept.',
  },
  disputed: {
    fr: 'Le même passage a été modifié dans Word et, depuis le téléchargement, dans Totem. Accepter retire les mots barrés.',
    en: 'The same passage was edited in Word and, after the download, in Totem. Accepting removes the words that are struck through.',
  },
  replaces: { fr: 'Cette question a déjà une réponse.', en: 'This question already has an answer.' },
} as const;

export const importRefusals = {
  DRAFT_CLOSED: dossierWords.DRAFT_CLOSED,
  STALE: {
    fr: 'Le dossier vient d’être modifié : rien n’a été fait. Relisez cette page, puis recommencez.',
    en: 'The application has just changed, so nothing was done. Check this page, then try again.',
  },
  PLACE_REQUIRED: { fr: 'Choisissez où va cette partie.', en: 'Choose where this part goes.' },
  CHOICE_REQUIRED: {
    fr: 'Relisez cette réponse, puis choisissez. Si vous l’aviez déjà fait, elle a changé depuis l’aperçu.',
    en: 'Check this answer, then choose. If you had already chosen, it has changed since the preview.',
  },
  NOTHING_ACCEPTED: {
    fr: 'Acceptez au moins une réponse, ou abandonnez ce fichier.',
    en: 'Accept at least one answer, or discard this file.',
  },
} as const;
