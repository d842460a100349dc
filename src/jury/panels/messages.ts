export const juryWords = {
  jury: { fr: 'Jury', en: 'Jury' },
  ranking: { fr: 'Classement', en: 'Ranking' },
  meeting: { fr: 'Réunion du jury', en: 'Jury meeting' },
  firstRound: { fr: 'Premier tour', en: 'First round' },
  secondRound: { fr: 'Second tour', en: 'Second round' },
  shortlist: { fr: 'Dossiers admis', en: 'Shortlist' },
  secondJury: { fr: 'Jury du second tour', en: 'Second-round jury' },
  secondRanking: { fr: 'Classement du second tour', en: 'Second-round ranking' },
  deciding: { fr: 'Décider', en: 'Decide' },
  application: { fr: 'Dossier', en: 'Application' },
  applicant: { fr: 'Candidat', en: 'Applicant' },
  juror: { fr: 'Juré', en: 'Juror' },
  changed: { fr: 'Modifié depuis sa notation', en: 'Changed since it was scored' },
  state: { fr: 'État', en: 'Status' },
  save: { fr: 'Enregistrer', en: 'Save' },
  notApplicable: { fr: 'Sans objet', en: 'Not applicable' },
  organisation: { fr: 'Organisation', en: 'Organisation' },
  siren: { fr: 'SIREN de l’organisation', en: 'Organisation’s SIREN' },
  addresses: { fr: 'Adresses des jurés', en: 'Jurors’ email addresses' },
  addressesHint: {
    fr: 'Collez-les depuis un courriel ou un tableur, avec ou sans nom : Léa Martin <lea@exemple.fr>, sam@exemple.fr',
    en: 'Paste them from an email or a spreadsheet, with or without names: Lea Martin <lea@example.org>, sam@example.org',
  },
  invite: { fr: 'Envoyer les invitations', en: 'Send the invitations' },
  invited: { fr: 'Invitations envoyées : {text}.', en: 'Invitations sent: {text}.' },
  added: {
    fr: 'Jurés ajoutés : {text}. Aucun courriel n’est parti.',
    en: 'Jurors added: {text}. No email was sent.',
  },
  duplicates: {
    fr: 'En double ou déjà dans le jury, sans seconde invitation : {text}.',
    en: 'Listed twice or already on the jury, so not invited again: {text}.',
  },
} as const;

export const taskStateNames = {
  to_score: { fr: 'À noter', en: 'To score' },
  started: { fr: 'Commencé', en: 'Started' },
  incomplete: { fr: 'À compléter', en: 'To complete' },
  given: { fr: 'Noté', en: 'Scored' },
} as const;

export const addressRefusals = {
  ADDRESS_INVALID: {
    fr: 'Ceci n’est pas une adresse complète : {text}. Corrigez ou retirez ce texte. Aucune invitation n’est partie.',
    en: 'This is not a complete address: {text}. Correct or remove it. No invitation has been sent.',
  },
  ADDRESS_MISSPELT: {
    fr: 'Le domaine semble mal écrit, après l’arobase : {text}. Aucune invitation n’est partie.',
    en: 'The domain, after the @, looks misspelt: {text}. No invitation has been sent.',
  },
  TOO_MANY_JURORS: { fr: 'Un jury compte {text} jurés au plus.', en: 'A jury has {text} jurors at most.' },
  DEMO_ADDRESS: {
    fr: 'Dans la démonstration, utilisez une adresse qui finit par .invalid : {text}.',
    en: 'In the demo, use an address that ends in .invalid: {text}.',
  },
} as const;
