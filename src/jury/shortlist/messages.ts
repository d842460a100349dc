import { counted } from '#kit/base/grammar.ts';

export const shortlistWords = {
  lead: {
    fr: 'Pour une audition ou une seconde lecture, choisissez les dossiers admis. Ils auront leurs propres jurés et critères, et c’est ce second classement qui servira à décider.',
    en: 'For a pitch or a second reading, choose a shortlist. It gets its own jurors and criteria, and that second ranking is used to decide.',
  },
  count: {
    fr: (count: number) => `${counted(count, 'fr', 'dossier admis', 'dossiers admis')} au second tour.`,
    en: (count: number) => `${counted(count, 'en', 'application')} in the second round.`,
  },
  applications: { fr: 'Dossiers admis au second tour', en: 'Applications in the second round' },
  firstHint: {
    fr: 'Ceux qui ont une note et franchissent les seuils sont cochés.',
    en: 'Those that have a score and pass are ticked.',
  },
  laterHint: {
    fr: 'Un dossier décoché retrouve ses notes si vous le recochez. Sans aucun dossier admis, l’appel revient à un seul tour.',
    en: 'An application that you untick gets its scores back if you tick it again. With none left, the call has one round again.',
  },
  placing: {
    fr: (rank: number, mean: string) => `Rang ${rank}, moyenne ${mean}.`,
    en: (rank: number, mean: string) => `Rank ${rank}, mean ${mean}.`,
  },
  unscored: { fr: 'Sans note.', en: 'Not scored.' },
  best: { fr: 'Nombre de dossiers à garder', en: 'Number of applications to keep' },
  bestHint: {
    fr: 'Parmi les dossiers cochés, seuls les mieux classés sont gardés. Laissez vide pour les garder tous.',
    en: 'Only the best ranked of those ticked are kept. Leave blank to keep them all.',
  },
  notify: { fr: 'Prévenir par courriel', en: 'Notify by email' },
  notifyHint: {
    fr: 'Ils apprennent qu’ils sont admis, sans leur note. Les autres candidats ne reçoivent rien avant votre décision.',
    en: 'They learn that they are shortlisted, but not their score. The other applicants get nothing until you decide.',
  },
  nobody: { fr: 'Personne pour le moment', en: 'Nobody for now' },
  added: { fr: 'Les candidats que j’ajoute', en: 'The applicants that I am adding' },
  all: { fr: 'Tous les candidats admis', en: 'All shortlisted applicants' },
  message: { fr: 'Message aux candidats', en: 'Message to the applicants' },
  messageHint: {
    fr: 'Par exemple la date et le lieu de l’audition. Il est ajouté au courriel.',
    en: 'For example, the date and place of the pitch. It is added to the email.',
  },
  mail: {
    fr: 'Votre dossier est admis au second tour de la sélection. La décision vous sera communiquée ensuite.',
    en: 'Your application is through to the second round of the selection. You will be told the decision afterwards.',
  },
  removedMail: {
    fr: 'Votre dossier n’est plus sur la liste du second tour. La décision vous sera communiquée ensuite.',
    en: 'Your application is no longer on the list for the second round. You will be told the decision later.',
  },
  mailWithMessage: {
    fr: 'Votre dossier est admis au second tour de la sélection.\n\n{text}\n',
    en: 'Your application is through to the second round of the selection.\n\n{text}\n',
  },
  notified: {
    fr: (count: number) =>
      `Les dossiers admis sont enregistrés. ${counted(count, 'fr', 'candidat est prévenu', 'candidats sont prévenus')} par courriel.`,
    en: (count: number) =>
      `The shortlist is saved. ${counted(count, 'en', 'applicant is', 'applicants are')} notified by email.`,
  },
  stillScoring: {
    fr: 'Des notes du premier tour sont encore attendues : le classement peut changer.',
    en: 'Some first-round scores are still awaited, so the ranking may change.',
  },
  nothingOpen: { fr: 'Aucun dossier n’attend de décision.', en: 'No application is awaiting a decision.' },
  save: { fr: 'Enregistrer les dossiers admis', en: 'Save the shortlist' },
} as const;

export const shortlistRefusals = {
  BELOW_PASS_MARK: {
    fr: 'Ces dossiers ne franchissent pas un seuil : {text}. Décochez-les, ou modifiez le seuil dans les critères du jury.',
    en: 'These applications miss a pass mark: {text}. Untick them, or change the mark in the jury’s criteria.',
  },
  TIED_AT_LIMIT: {
    fr: 'Ces dossiers sont ex æquo et ne peuvent pas tous être gardés : {text}. Décochez-en, ou changez le nombre.',
    en: 'These applications are tied and cannot all be kept: {text}. Untick some, or change the number.',
  },
  NOBODY_SHORTLISTED: { fr: 'Cochez au moins un dossier.', en: 'Tick at least one application.' },
} as const;
