import { counted } from '#kit/base/grammar.ts';
/** What an expert reads and writes beside a dossier. */
export const reviewWords = {
  kicker: { fr: (session: string) => `Expertise, ${session}`, en: (session: string) => `Review, ${session}` },
  lead: {
    fr: 'Vos notes comptent une fois l’avis rendu.',
    en: 'Your scores count once you submit the review.',
  },
  rest: { fr: 'Le reste du dossier', en: 'The rest of the application' },
  reads: {
    fr: (number: number, when: string) => `Vous lisez la version ${number}, déposée le ${when}.`,
    en: (number: number, when: string) => `You are reading version ${number}, submitted on ${when}.`,
  },
  noDeposit: {
    fr: 'Aucune version déposée de ce dossier n’est disponible. Contactez la direction du programme.',
    en: 'No submitted version of this application is available. Contact the programme office.',
  },
  complete: {
    fr: (done: number, all: number) =>
      `${counted(done, 'fr', 'critère complet', 'critères complets')} sur ${all}`,
    en: (done: number, all: number) => `${done} of ${all} criteria complete`,
  },
  looksAt: { fr: 'Points à évaluer', en: 'What to assess' },
  onCriterion: {
    fr: (key: string) => `Votre avis sur ${key}`,
    en: (key: string) => `Your review of ${key}`,
  },
  score: {
    fr: (min: string, max: string) => `Note, de ${min} à ${max}`,
    en: (min: string, max: string) => `Score, from ${min} to ${max}`,
  },
  noOpinion: { fr: 'Je ne me prononce pas', en: 'No opinion' },
  noOpinionShort: { fr: 'ne se prononce pas', en: 'no opinion' },
  reason: { fr: 'Justification', en: 'Reasons' },
  whoReads: {
    fr: 'Le comité lira vos justifications, sans votre nom. S’il les reprend dans son avis, le candidat les lira et la décision publique pourra les citer.',
    en: 'The committee will read your reasons, without your name. If it uses them in its opinion, the applicant will read them and the public decision may quote them.',
  },
  whole: { fr: 'Votre avis d’ensemble', en: 'Your overall review' },
  wholeLabel: { fr: 'Commentaire pour le comité', en: 'Comment for the committee' },
  give: { fr: 'Rendre l’avis', en: 'Submit the review' },
  giveMeans: {
    fr: 'Une fois rendu, l’avis est définitif. Seule la direction du programme peut le rouvrir, en indiquant un motif.',
    en: 'Once submitted, the review is final. Only the programme office can reopen it, and must give a reason.',
  },
  save: { fr: 'Enregistrer', en: 'Save' },
  savedOn: { fr: (when: string) => `Enregistré le ${when}`, en: (when: string) => `Saved on ${when}` },
  conflict: {
    fr: (when: string) => `Voici la version que vous avez enregistrée dans une autre fenêtre le ${when} :`,
    en: (when: string) => `You saved this entry in another window on ${when}:`,
  },
  conflictChoice: {
    fr: 'Votre texte ci-dessus n’est pas encore enregistré. Modifiez-le si besoin, puis enregistrez. Il remplacera l’autre version, qui restera dans l’historique.',
    en: 'Your text above is not saved yet. Edit it if needed, then save. It will replace the other version, which stays in the history.',
  },
  takeTheirs: { fr: 'Garder l’autre version', en: 'Keep the other version' },
  given: { fr: 'Avis rendu', en: 'Review submitted' },
  givenOn: {
    fr: (when: string) => `Rendu le ${when}. Il est pris en compte et ne peut plus être modifié.`,
    en: (when: string) =>
      `Submitted on ${when}. Your review now counts towards the results and can no longer be edited.`,
  },
  reopened: { fr: 'Votre avis est rouvert', en: 'Your review has been reopened' },
  reopenedWhy: {
    fr: (when: string, why: string) =>
      `Le ${when}, la direction du programme l’a rouvert : « ${why} » Complétez-le, puis rendez-le de nouveau.`,
    en: (when: string, why: string) =>
      `The programme office reopened it on ${when}: “${why}” Update it, then submit it again.`,
  },
  closed: {
    fr: 'Le comité n’attend plus d’avis sur ce dossier',
    en: 'The committee is no longer accepting reviews of this application',
  },
  letter: { fr: 'Lettre de soutien', en: 'Letter of support' },
} as const;

export const reviewRefusals = {
  OUT_OF_SCALE: { fr: 'Choisissez une note dans la liste.', en: 'Choose a score from the list.' },
  REASON_TOO_LONG: { fr: 'Saisissez 4 000 caractères au plus.', en: 'Enter 4,000 characters or fewer.' },
  SCORE_MISSING: {
    fr: 'Choisissez une note, ou « Je ne me prononce pas ».',
    en: 'Choose a score or “No opinion”.',
  },
  REASON_MISSING: { fr: 'Saisissez une justification.', en: 'Enter your reasons.' },
  SAVED_ONLY: {
    fr: 'Votre saisie est enregistrée, mais l’avis n’est pas encore rendu.',
    en: 'Your entries are saved, but the review is not submitted yet.',
  },
  ALREADY_GIVEN: {
    fr: 'Cet avis est déjà rendu et ne peut plus être modifié. La direction du programme peut le rouvrir.',
    en: 'This review has already been submitted and cannot be edited. The programme office can reopen it.',
  },
  COMMITTEE_OVER: {
    fr: 'Le comité n’attend plus d’avis sur ce dossier.',
    en: 'The committee is no longer accepting reviews of this application.',
  },
  CHANGED_SINCE: {
    fr: 'Vous avez modifié cet avis dans une autre fenêtre. Relisez la version à jour, puis rendez l’avis.',
    en: 'You changed this review in another window. Check the latest version, then submit it.',
  },
  STALE: {
    fr: 'Cette ligne a été modifiée dans une autre fenêtre. Comparez les deux textes.',
    en: 'This entry was changed in another window. Compare the two versions.',
  },
} as const;
