import { counted } from '#kit/base/grammar.ts';

export const setupWords = {
  title: { fr: 'Constituer le jury', en: 'Set up the jury' },
  lead: {
    fr: 'Chaque juré reçoit un lien personnel, sans compte à créer. Les dossiers déposés plus tard sont attribués aussi. Vous pourrez tout corriger.',
    en: 'Each juror gets a personal link and needs no account. Applications submitted later are assigned too. You can correct everything afterwards.',
  },
  secondLead: {
    fr: 'Le second tour a ses propres jurés et ses propres critères. Ils ne lisent que les dossiers admis, sans les notes du premier tour.',
    en: 'The second round has its own jurors and criteria. They read only the shortlist, without the first round’s scores.',
  },
  jurors: { fr: 'Jurés', en: 'Jurors' },
  criteria: { fr: 'Critères', en: 'Criteria' },
  criterion: { fr: 'Critère', en: 'Criterion' },
  addCriterion: { fr: 'Ajouter un critère', en: 'Add a criterion' },
  criterionName: { fr: 'Intitulé', en: 'Name' },
  weight: { fr: 'Poids', en: 'Weight' },
  weightsHint: {
    fr: 'Donnez des poids comme 1, 2 et 3, ou des pourcentages. Sans poids, tous les critères comptent autant. Un critère de poids 0 est noté, mais ne compte pas dans la moyenne.',
    en: 'Use weights such as 1, 2 and 3, or percentages. Without weights, all criteria count equally. A criterion of weight 0 is scored, but left out of the mean.',
  },
  guidance: { fr: 'Consigne pour les jurés', en: 'Guidance for jurors' },
  scoring: { fr: 'Notation', en: 'Scoring' },
  scaleMin: { fr: 'Note la plus basse', en: 'Lowest score' },
  scaleMax: { fr: 'Note la plus haute', en: 'Highest score' },
  passMark: { fr: 'Moyenne minimale', en: 'Pass mark' },
  passMarkHint: {
    fr: 'Un dossier sous cette moyenne, ou sous le seuil d’un critère, ne peut pas être retenu, même s’il reste de la place.',
    en: 'An application below this mean, or below a criterion’s pass mark, cannot be chosen, even if there is room left.',
  },
  criterionPassMark: { fr: 'Seuil', en: 'Criterion’s pass mark' },
  passRule: { fr: 'Une note égale au seuil', en: 'A score equal to a pass mark' },
  reach: { fr: 'Suffit', en: 'Passes' },
  exceed: { fr: 'Ne suffit pas', en: 'Does not pass' },
  publicGrid: {
    fr: 'Critères et seuils sur la page de l’appel',
    en: 'Criteria and pass marks on the call’s page',
  },
  publicGridHint: {
    fr: 'Affichés, ils sont publics, avec les poids et l’échelle. Les consignes pour les jurés ne le sont jamais.',
    en: 'If shown, they are public, with the weights and the scale. The guidance for jurors never is.',
  },
  gridHidden: { fr: 'Masqués', en: 'Hidden' },
  gridShown: { fr: 'Affichés', en: 'Shown' },
  sharing: { fr: 'Qui lit quoi', en: 'Who reads what' },
  all: { fr: 'Tous les jurés lisent tous les dossiers', en: 'Everybody reads everything' },
  spread: { fr: 'Répartir les dossiers entre les jurés', en: 'Spread the applications among the jurors' },
  readers: { fr: 'Jurés par dossier', en: 'Jurors for each application' },
  dueOn: { fr: 'Notes attendues pour le', en: 'Scores due by' },
  dueOnHint: {
    fr: 'Cette date est annoncée aux jurés. C’est vous qui clôturez la notation.',
    en: 'Jurors are told this date. You close the scoring yourself.',
  },
  scale: { fr: 'Échelle', en: 'Scale' },
  given: { fr: 'Avis rendus', en: 'Reviews given' },
  settings: { fr: 'Critères et répartition', en: 'Criteria and assignment' },
  correctSettings: {
    fr: 'Modifier les critères ou la répartition',
    en: 'Change the criteria or the assignment',
  },
  saveSettings: { fr: 'Enregistrer les modifications', en: 'Save the changes' },
  effects: {
    fr: [
      'Un critère renommé garde ses notes. Un nouveau poids s’applique aux notes déjà données.',
      'Videz l’intitulé d’un critère pour le retirer : ses notes ne comptent plus, et reviennent si vous le rajoutez sous le même nom.',
      'Un critère ajouté est demandé à tous les jurés. En attendant, leurs avis comptent sur les autres critères.',
      'Sur une nouvelle échelle, les notes données sont converties en proportion, à la note la plus proche.',
      'Une nouvelle répartition ne déplace que les dossiers que leur juré n’a pas commencés.',
    ],
    en: [
      'A renamed criterion keeps its scores. A new weight applies to the scores already given.',
      'Clear a criterion’s name to remove it. Its scores stop counting, and come back if you add it again under the same name.',
      'Every juror is asked to score a new criterion. Until then, their reviews count on the other criteria.',
      'On a new scale, the scores given are converted in proportion, to the nearest score.',
      'A new assignment only moves applications that their juror has not started.',
    ],
  },
  addJurors: { fr: 'Ajouter des jurés', en: 'Add jurors' },
  addMeans: {
    fr: 'Si les dossiers sont répartis, les nouveaux jurés reprennent une part de ceux qui ne sont pas commencés.',
    en: 'If applications are spread, new jurors take a share of those that have not been started.',
  },
  invited: { fr: 'Invité', en: 'Invited' },
  scoringNow: { fr: 'En cours', en: 'In progress' },
  ready: { fr: 'A accepté', en: 'Accepted' },
  finished: { fr: 'A tout noté', en: 'Finished' },
  remindedOn: { fr: 'Relancé le {day}', en: 'Reminded on {day}' },
  actions: { fr: 'Actions', en: 'Actions' },
  noMail: {
    fr: 'Une fois le jury constitué, téléchargez les liens, puis envoyez à chaque juré le sien depuis votre messagerie.',
    en: 'Once the jury is set up, download the links, then send each juror their own from your email account.',
  },
  downloadLinks: { fr: 'Télécharger les liens', en: 'Download the links' },
  downloadLink: { fr: 'Télécharger son lien', en: 'Download their link' },
  email: { fr: 'Adresse électronique', en: 'Email address' },
  link: { fr: 'Lien personnel', en: 'Personal link' },
  remind: { fr: 'Relancer', en: 'Remind' },
  remindAll: { fr: 'Relancer les retardataires', en: 'Remind those who have not finished' },
  reminded: {
    fr: (count: number) =>
      `${counted(count, 'fr', 'rappel envoyé', 'rappels envoyés')}, avec un nouveau lien.`,
    en: (count: number) => `${counted(count, 'en', 'reminder')} sent, with a new link.`,
  },
  name: { fr: 'Nom', en: 'Name' },
  correctJuror: { fr: 'Corriger', en: 'Correct' },
  correctMeans: {
    fr: 'L’organisation et son SIREN servent à repérer les conflits d’intérêts. Pour changer l’adresse, remplacez le juré.',
    en: 'The organisation and its SIREN are used to find conflicts of interest. To change the address, replace the juror.',
  },
  remove: { fr: 'Retirer ou remplacer', en: 'Remove or replace' },
  removeMeans: {
    fr: 'Son lien ne fonctionnera plus, ses notes ne compteront plus et ses dossiers iront à d’autres. Si vous réinvitez son adresse, ses notes reviennent.',
    en: 'Their link will stop working, their scores will stop counting and their applications will go to others. If you invite their address again, their scores come back.',
  },
  replacement: { fr: 'Adresse de son remplaçant', en: 'Their replacement’s email address' },
  removeNow: { fr: 'Retirer ce juré', en: 'Remove this juror' },
  close: { fr: 'Clore la notation', en: 'Close the scoring' },
  reopen: { fr: 'Rouvrir la notation', en: 'Reopen the scoring' },
  running: { fr: 'Notation en cours', en: 'Scoring under way' },
  closedOn: { fr: 'Notation close le {day}', en: 'Scoring closed on {day}' },
  unassigned: {
    fr: 'Des dossiers attendent un juré, après une abstention, un nouveau conflit d’intérêts ou un dossier remis à l’examen.',
    en: 'Some applications need a juror, after an abstention, a new conflict of interest or a reopened application.',
  },
  assign: { fr: 'Compléter la répartition', en: 'Complete the assignment' },
  short: {
    fr: (count: number) =>
      `Faute de jurés sans conflit, il manque des lecteurs pour ${counted(count, 'fr', 'dossier')}. Ajoutez des jurés.`,
    en: (count: number) =>
      `There are too few jurors without a conflict for ${counted(count, 'en', 'application')}. Add jurors.`,
  },
  conflicts: { fr: 'Conflits d’intérêts', en: 'Conflicts of interest' },
  noConflict: { fr: 'Aucun conflit déclaré ou détecté.', en: 'No conflict has been declared or detected.' },
  declared: { fr: 'Déclaré par le juré', en: 'Declared by the juror' },
  imposed: { fr: 'Ajouté par l’organisateur', en: 'Added by the organiser' },
  computed: { fr: 'Détecté automatiquement', en: 'Detected automatically' },
  reason: { fr: 'Motif', en: 'Reason' },
  lift: { fr: 'Lever le conflit', en: 'Lift the conflict' },
  reviews: { fr: 'Avis des jurés', en: 'Jurors’ reviews' },
  openApplication: { fr: 'Ouvrir le dossier', en: 'Open the application' },
  addReader: { fr: 'Attribuer à un juré de plus', en: 'Assign to one more juror' },
  addReaderNow: { fr: 'Attribuer', en: 'Assign' },
  release: { fr: 'Annuler l’attribution à {text}', en: 'Undo the assignment to {text}' },
  bar: { fr: 'Écarter un juré de ce dossier', en: 'Keep a juror from this application' },
  barMeans: {
    fr: 'Il n’y aura plus accès et ses notes sur ce dossier ne compteront plus. Vous pourrez lever ce conflit.',
    en: 'They will lose access to it, and their scores for it will stop counting. You can lift this conflict later.',
  },
  barNow: { fr: 'Écarter ce juré', en: 'Record the conflict' },
  done: { fr: 'Modification enregistrée.', en: 'Change saved.' },
} as const;

export const setupRefusals = {
  ALREADY_SET_UP: {
    fr: 'Quelqu’un vient de constituer ce jury. Votre envoi n’est pas enregistré.',
    en: 'Someone has just set up this jury. What you sent was not saved.',
  },
  CRITERION_TWICE: {
    fr: 'Le critère « {text} » figure deux fois.',
    en: 'The criterion “{text}” is listed twice.',
  },
  WEIGHT_INVALID: {
    fr: 'Saisissez un poids, comme 2 ou 30 %. Si un critère a un poids, tous doivent en avoir un, et l’un d’eux au moins doit dépasser zéro.',
    en: 'Enter a weight, such as 2 or 30%. If one criterion has a weight, all of them need one, and at least one must be above zero.',
  },
  PASS_MARK_INVALID: {
    fr: 'Saisissez un seuil sur l’échelle des notes ({text}), à deux décimales au plus.',
    en: 'Enter a pass mark on the scale of the scores ({text}), with two decimals at most.',
  },
  PASS_MARK_UNREACHABLE: {
    fr: 'Aucun dossier ne peut dépasser la note la plus haute. Baissez ce seuil.',
    en: 'No application can be above the highest score. Lower this pass mark.',
  },
  READERS_ABOVE_JURORS: {
    fr: 'Le nombre de jurés par dossier ne peut pas dépasser celui des jurés, {text}.',
    en: 'The number of jurors for each application cannot exceed the number of jurors, {text}.',
  },
  DUE_PAST: { fr: 'Cette date est passée.', en: 'This date has passed.' },
  JUROR_GONE: {
    fr: 'Cette personne ne fait plus partie du jury.',
    en: 'This person is no longer on the jury.',
  },
  IN_CONFLICT: {
    fr: 'Ce juré a déjà un conflit d’intérêts avec ce dossier.',
    en: 'This juror already has a conflict of interest with this application.',
  },
  CLOSED: { fr: 'La notation est close. Rouvrez-la d’abord.', en: 'Scoring is closed. Reopen it first.' },
  NOTHING_AWAITED: { fr: 'Aucun juré n’a de dossier à noter.', en: 'No juror has anything left to score.' },
  REMINDED_TODAY: {
    fr: 'Le rappel est déjà parti aujourd’hui.',
    en: 'The reminder has already been sent today.',
  },
} as const;
