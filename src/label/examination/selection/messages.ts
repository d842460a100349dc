export const selectionWords = {
  proposalLead: {
    fr: 'Pour les dossiers instruits, et ceux qui attendent une séance. Le comité lit la dernière version déposée. Chaque équipe est prévenue que son dossier est présenté.',
    en: 'For applications that have been examined, and those awaiting a meeting. The committee reads the last submitted version. Each team is told that its application goes to the committee.',
  },
  openRequests: {
    fr: 'Ces dossiers ont une demande ouverte, qui bloque toute la sélection. Une demande reste ouverte après la réponse de l’équipe. Ouvrez le dossier pour la clore\u00a0:',
    en: 'These applications have an open request, which blocks the whole selection. A request stays open after the team replies. Close it here:',
  },
  session: { fr: 'Séance du comité', en: 'Committee meeting' },
  sessionHint: {
    fr: 'Sur la page de la séance, vous pourrez préciser les SIREN, le territoire et les compétences de chaque dossier, qui servent à repérer les conflits et à choisir les experts.',
    en: 'On the meeting’s page, you can then add each application’s SIREN numbers, territory and skills, which are used to find conflicts and choose experts.',
  },
  noSession: { fr: 'À choisir plus tard', en: 'Choose later' },
  adviceLead: {
    fr: 'Pour les dossiers dont l’avis est noté dans le relevé de la réunion du comité. Les avis ne seront plus modifiables. Chaque équipe lira le sien avec la décision : il ne doit nommer aucun expert.',
    en: 'For applications whose opinion is in the record of the committee’s meeting. The opinions cannot be edited afterwards. Each team will read its own with the decision, so it must not name any expert.',
  },
  commonReasons: {
    fr: 'Motifs, pour les avis qui n’en ont pas dans le relevé',
    en: 'Reasons, for the opinions that have none in the record',
  },
  decisionLead: {
    fr: 'Pour les dossiers qui ont l’avis du comité, si vous êtes la première étape de leur circuit d’approbation. Chaque projet part de l’avis du comité, ou du projet déjà enregistré. Relisez les motifs, qui seront publics. La suite du circuit s’applique à chacun.',
    en: 'For applications that have the committee’s opinion, if you are the first of their approval steps. Each draft starts from the committee’s opinion, or from the draft already saved. Check the reasons, which will be public. The other approval steps apply to each one.',
  },
  ownOutcome: {
    fr: 'Une décision par dossier, d’après son avis',
    en: 'A decision for each application, based on its opinion',
  },
  outcomeHint: {
    fr: 'Sauf avec le premier choix, tous les dossiers reçoivent la même décision et les mêmes motifs.',
    en: 'Except with the first option, all the applications get the same decision and the same reasons.',
  },
  ownDecision: { fr: 'Décision pour ce dossier', en: 'Decision on this application' },
  ownReason: { fr: 'Motifs pour ce dossier', en: 'Reasons for this application' },
  keptReasons: {
    fr: (text: string) => `Le projet reprend aussi\u00a0: ${text}`,
    en: (text: string) => `The draft also includes: ${text}`,
  },
  otherCriteria: {
    fr: 'Les dossiers dont l’appel a d’autres critères sont laissés de côté : sélectionnez-les à part.',
    en: 'Applications whose call has other criteria are left out. Select them separately.',
  },
  decidesAlone: {
    fr: 'Vous décidez sans autre approbation. Un label ou un renvoi est signé, notifié et publié aussitôt. Pour un refus, le candidat est d’abord prévenu et peut répondre.',
    en: 'No other approval is needed. A label or a return is signed, notified and published at once. For a refusal, the applicant is notified first and can reply.',
  },
  replacesDraft: { fr: 'Son projet actuel sera remplacé.', en: 'Its current draft will be replaced.' },
  signatureLead: {
    fr: 'Pour les projets qui attendent votre réponse. Une décision signée est aussitôt notifiée et publiée. Un projet que vous avez déjà approuvé, ou auquel le candidat peut encore répondre, est laissé de côté.',
    en: 'For drafts awaiting your answer. A signed decision is notified and published at once. Drafts that you have already approved, or that the applicant can still reply to, are left out.',
  },
  effect: { fr: 'Si vous confirmez', en: 'If you confirm' },
  approve: { fr: 'Le projet passe à l’étape suivante.', en: 'The draft goes to the next step.' },
  sign: { fr: 'La décision est signée et notifiée.', en: 'The decision is signed and notified.' },
  tell: {
    fr: 'Le candidat reçoit les motifs et peut répondre. Vous signerez ensuite.',
    en: 'The applicant gets the reasons and can reply. You sign afterwards.',
  },
  confirm: { fr: 'Confirmer', en: 'Confirm' },
} as const;

export const selectionRefusals = {
  OWN_REASON_REQUIRED: {
    fr: 'Saisissez les motifs de cette décision.',
    en: 'Enter the reasons for this decision.',
  },
  SESSION_REQUIRED: {
    fr: 'Choisissez une séance pour les dossiers déjà présentés au comité.',
    en: 'Choose a meeting for the applications that have already been sent to the committee.',
  },
  ADVICE_REASONS_REQUIRED: {
    fr: 'Le relevé ne motive pas ces avis. Saisissez leurs motifs ici, ou dans le relevé.',
    en: 'The record gives no reasons for these opinions. Enter them here, or in the record.',
  },
} as const;
