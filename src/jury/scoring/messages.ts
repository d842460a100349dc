import { counted } from '#kit/base/grammar.ts';

export const scoringWords = {
  changedText: {
    fr: 'Le candidat a corrigé ce dossier après votre notation. Vos notes comptent toujours.',
    en: 'The applicant corrected this application after you scored it. Your scores still count.',
  },
  confirmScores: {
    fr: 'Relisez-le, puis enregistrez de nouveau vos notes, modifiées ou non.',
    en: 'Read it again, then save your scores again, changed or not.',
  },
  title: { fr: 'Vos dossiers à noter', en: 'Your applications to score' },
  welcome: { fr: 'Invitation au jury', en: 'Invitation to the jury' },
  promiseText: {
    fr: 'Les dossiers sont confidentiels. Je ne les communique à personne, je ne m’en sers que pour ce jury, et je signale tout lien avec un candidat.',
    en: 'The applications are confidential. I will not share them, I will use them only for this jury, and I will report any tie with an applicant.',
  },
  promise: { fr: 'Je m’y engage', en: 'I promise' },
  name: { fr: 'Votre nom', en: 'Your name' },
  about: { fr: 'Préciser votre organisation (facultatif)', en: 'Add your organisation (optional)' },
  aboutHint: {
    fr: 'Les dossiers de votre organisation ne vous seront pas attribués.',
    en: 'You will not be given your own organisation’s applications.',
  },
  start: { fr: 'Voir mes dossiers', en: 'See my applications' },
  progress: {
    fr: (done: number, all: number) => `${counted(done, 'fr', 'dossier noté', 'dossiers notés')} sur ${all}`,
    en: (done: number, all: number) => `${done} of ${counted(all, 'en', 'application')} scored`,
  },
  dueOn: { fr: 'Notes attendues au plus tard le {day}.', en: 'Scores are due by {day}.' },
  next: { fr: 'Noter le prochain dossier', en: 'Score the next application' },
  finished: {
    fr: 'Vous avez tout noté, merci. Vous pouvez corriger vos notes jusqu’à la clôture.',
    en: 'You have scored everything. Thank you. You can correct your scores until scoring closes.',
  },
  comeBack: {
    fr: 'Aucun dossier ne vous est attribué pour le moment. Gardez ce lien pour revenir.',
    en: 'No application is assigned to you yet. Keep this link to come back.',
  },
  nothing: {
    fr: 'Aucun dossier ne vous est attribué pour le moment. Vous serez prévenu par courriel.',
    en: 'No application is assigned to you yet. You will be told by email.',
  },
  closed: { fr: 'La notation est close.', en: 'Scoring is closed.' },
  decided: {
    fr: 'Ce dossier a reçu une décision et ne se note plus.',
    en: 'This application has been decided and can no longer be scored.',
  },
  yourScore: { fr: 'Votre note', en: 'Your score' },
  grid: { fr: 'Vos notes', en: 'Your scores' },
  toGrid: { fr: 'Aller aux notes', en: 'Go to the scores' },
  gridHint: {
    fr: (min: number, max: number) =>
      `De ${min} (faible) à ${max} (excellent). « Sans objet » ne compte pas dans la moyenne. Ni le candidat ni les autres jurés ne voient vos notes.`,
    en: (min: number, max: number) =>
      `From ${min} (weak) to ${max} (excellent). “Not applicable” is left out of the mean. Neither the applicant nor the other jurors see your scores.`,
  },
  countsWhenSaved: {
    fr: 'Vos notes ne comptent qu’après un clic sur « Enregistrer ».',
    en: 'Your scores count only once you select “Save”.',
  },
  weight: { fr: (weight: string) => `Poids : ${weight}.`, en: (weight: string) => `Weight: ${weight}.` },
  perCriterion: { fr: 'Commenter chaque critère', en: 'Comment on each criterion' },
  commentOn: { fr: (name: string) => `Commentaire : ${name}`, en: (name: string) => `Comment: ${name}` },
  comment: { fr: 'Commentaire', en: 'Comment' },
  saveAndNext: { fr: 'Enregistrer et continuer', en: 'Save and continue' },
  saved: { fr: 'Vos notes sont enregistrées : {text}.', en: 'Your scores are saved: {text}.' },
  missing: {
    fr: 'Enregistré. Il reste à noter : {text}. Choisissez une note ou « Sans objet ».',
    en: 'Saved. Still to score: {text}. Choose a score or “Not applicable”.',
  },
  conflict: { fr: 'Signaler un conflit d’intérêts', en: 'Declare a conflict of interest' },
  conflictMeans: {
    fr: 'Vous n’aurez plus accès à ce dossier, et vos notes sur lui ne compteront pas.',
    en: 'You will lose access to this application, and your scores for it will not count.',
  },
  tie: { fr: 'Votre lien avec ce candidat', en: 'Your tie with this applicant' },
  withdraw: { fr: 'Me retirer de ce dossier', en: 'Withdraw from this application' },
  withdrawn: {
    fr: 'Le conflit est enregistré. Ce dossier ne vous est plus attribué.',
    en: 'The conflict is recorded. This application is no longer assigned to you.',
  },
  newLink: { fr: 'Recevoir un nouveau lien de juré', en: 'Get a new juror’s link' },
  linkGone: {
    fr: 'Ce lien ne fonctionne pas ou ne fonctionne plus.',
    en: 'This link does not work, or no longer works.',
  },
  email: { fr: 'Adresse à laquelle vous avez été invité', en: 'The email address that was invited' },
  sendLink: { fr: 'Recevoir un lien', en: 'Send me a link' },
  linkSent: {
    fr: 'Si cette adresse est celle d’un juré, un nouveau lien vient de lui être envoyé.',
    en: 'If this is a juror’s address, a new link has just been sent to it.',
  },
} as const;

export const scoringRefusals = {
  PROMISE_REQUIRED: {
    fr: 'Cochez la case pour lire les dossiers.',
    en: 'Tick the box to read the applications.',
  },
  SCORING_CLOSED: {
    fr: 'La notation est close : cet envoi n’est pas enregistré. Votre saisie reste affichée ci-dessous. Demandez à l’organisateur de rouvrir la notation, puis envoyez-la de nouveau.',
    en: 'Scoring is closed, so this was not saved. What you entered is still shown below. Ask the organiser to reopen scoring, then send it again.',
  },
  ALREADY_DECIDED: {
    fr: 'Ce dossier a déjà reçu une décision : cet envoi n’est pas enregistré. Votre saisie reste affichée ci-dessous.',
    en: 'This application has already been decided, so this was not saved. What you entered is still shown below.',
  },
  NO_LONGER_ASSIGNED: {
    fr: 'Ce dossier ne vous est plus attribué : cet envoi n’est pas enregistré.',
    en: 'This application is no longer assigned to you, so this was not saved.',
  },
  SCALE_CHANGED: {
    fr: 'L’échelle des notes vient de changer. Vérifiez vos notes sur la nouvelle échelle, puis enregistrez.',
    en: 'The scale has just changed. Check your scores against the new scale, then save.',
  },
  REVIEW_CHANGED: {
    fr: 'Vous avez enregistré d’autres notes dans une autre fenêtre. Enregistrez de nouveau pour les remplacer par celles-ci.',
    en: 'You saved other scores in another window. Save again to replace them with these.',
  },
  OUT_OF_SCALE: { fr: 'Choisissez une des notes proposées.', en: 'Choose one of the scores offered.' },
  REASON_TOO_LONG: { fr: 'Saisissez 4 000 caractères au plus.', en: 'Enter 4,000 characters or fewer.' },
  EMAIL_INVALID: {
    fr: 'Saisissez une adresse comme nom@exemple.fr.',
    en: 'Enter an email address such as name@example.org.',
  },
  MAILBOX_LIMIT: {
    fr: 'Trop de liens ont été demandés pour cette adresse aujourd’hui.',
    en: 'Too many links have been requested for this address today.',
  },
} as const;
