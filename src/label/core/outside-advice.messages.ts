export const outsideAdviceWords = {
  title: { fr: 'Enregistrer l’avis du comité', en: 'Record the committee’s opinion' },
  lead: {
    fr: 'Pour un comité réuni hors de Totem. L’avis ne sera plus modifiable. L’équipe le lira avec la décision : n’y nommez aucun expert.',
    en: 'For a committee that met outside Totem. The opinion cannot be edited afterwards. The team will read it with the decision, so do not name any expert.',
  },
  toSession: { fr: 'Inscrire à une séance du comité', en: 'Add to a committee meeting' },
  openSession: { fr: 'Voir la séance du comité', en: 'View the committee meeting' },
  heldOn: { fr: 'Date de la réunion', en: 'Meeting date' },
  outcome: { fr: 'Sens de l’avis', en: 'Outcome' },
  synthesis: { fr: 'Motifs de l’avis', en: 'Reasons for the opinion' },
  synthesisHint: {
    fr: 'Ces motifs seront proposés pour motiver la décision publique.',
    en: 'These reasons will be proposed as the grounds of the public decision.',
  },
  meetingReasons: {
    fr: 'L’équipe candidate lira ces motifs avec la décision. Ils seront proposés pour motiver la décision publique. N’y désignez aucun expert. Un nom complet y sera remplacé par « […] ».',
    en: 'The applicant will read these reasons with the decision. They will be proposed as the grounds of the public decision. Do not identify any expert. A full name will be replaced by “[…]”.',
  },
  minutes: { fr: 'Référence du compte rendu', en: 'Minutes reference' },
  meeting: { fr: 'Réunion du comité', en: 'Meeting record' },
  recordReference: { fr: 'Relevé de la réunion, conservé dans Totem', en: 'Meeting record, kept in Totem' },
  confirmLead: {
    fr: 'Confirmez l’avis noté dans le relevé de la réunion. Il ne sera plus modifiable. L’équipe le lira avec la décision.',
    en: 'Confirm the opinion in the meeting record. It cannot be edited afterwards. The team will read it with the decision.',
  },
  change: { fr: 'Modifier avant de confirmer', en: 'Edit before confirming' },
  attest: {
    fr: 'J’atteste qu’aucun membre de l’équipe candidate n’a pris part à cet avis',
    en: 'I certify that no member of the applicant’s team took part in giving this opinion',
  },
  allowed: {
    fr: 'Le comité peut se réunir hors de Totem. La direction du programme enregistre alors son avis.',
    en: 'The committee may meet outside Totem. The programme office then records its opinion.',
  },
  notAllowed: {
    fr: 'Cet appel ne permet pas au comité de se réunir hors de Totem. Ce relevé ne vaut donc pas avis : l’avis se rend en séance du comité.',
    en: 'This call does not let the committee meet outside Totem. This record is therefore not its opinion, which must be given at a formal committee meeting.',
  },
  met: {
    fr: 'Le comité s’est réuni hors de Totem, comme l’appel le permet.',
    en: 'The committee met outside Totem, as the call allows.',
  },
  metOnRecord: {
    fr: 'Le comité s’est réuni. Le relevé de sa réunion est conservé dans Totem.',
    en: 'The committee met. The record of its meeting is kept in Totem.',
  },
  recorded: {
    fr: 'L’avis est consigné d’après le compte rendu de la réunion.',
    en: 'The opinion is recorded from the minutes of the meeting.',
  },
} as const;

export const outsideAdviceRefusals = {
  NOT_NOW: {
    fr: 'Le dossier doit avoir été présenté au comité. S’il est inscrit à une séance, notez d’abord son avis dans le relevé de la réunion du comité. Sinon, vous ne pouvez enregistrer un avis que si l’appel le permet. Un appel peut aussi exiger une séance du comité.',
    en: 'The application must have been sent to the committee. If it is on a meeting’s agenda, first enter its opinion in the record of the committee’s meeting. Otherwise, you can record an opinion only if the call allows it. A call may also require a formal committee meeting.',
  },
  BEFORE_FILING: {
    fr: 'La réunion ne peut pas précéder le dépôt de la version examinée, le {day}.',
    en: 'The meeting date cannot be before {day}, when the reviewed version was submitted.',
  },
} as const;
