export const committeeWords = {
  title: { fr: 'Comité d’engagement', en: 'Investment committee' },
  lead: {
    fr: 'Le comité siège à huis clos. Si l’appel l’exige, il doit approuver les conditions proposées avant toute attribution.',
    en: 'The committee meets in private. If the call requires it, the committee must approve the proposed terms before any award.',
  },
  readApplication: { fr: 'Lire le dossier avant la séance', en: 'Read the application before the meeting' },
  requested: {
    fr: 'Documents fournis à la demande du gestionnaire',
    en: 'Documents sent at the manager’s request',
  },
  constitute: { fr: 'Constituer le comité', en: 'Set up the committee' },
  constituteLead: {
    fr: 'Chaque membre se connectera avec son adresse électronique. La qualité des membres est publiée, mais pas leur nom.',
    en: 'Each member will sign in with their e-mail address. Their position is published, but not their name.',
  },
  constituted: { fr: 'Constitué le {day} : {text}.', en: 'Set up on {day}: {text}.' },
  act: { fr: 'Acte de constitution', en: 'Decision setting up the committee' },
  nameMember: { fr: 'Nommer un membre', en: 'Appoint a member' },
  nameLead: {
    fr: 'Nommez un membre ajouté par le secrétariat. Vérifiez son adresse électronique, qui lui servira à voter. La nomination ne vaut que pour les votes à venir.',
    en: 'Appoint a member added by the secretariat. Check their e-mail address, which they will use to vote. The appointment applies to future votes only.',
  },
  namingAct: { fr: 'Acte de nomination', en: 'Appointment decision' },
  allNamed: { fr: 'Aucun membre n’attend sa nomination.', en: 'No member is waiting to be appointed.' },
  takesChair: {
    fr: 'Confier la présidence du comité à cette personne',
    en: 'Make this person the committee’s chair',
  },
  revoke: { fr: 'Révoquer une nomination', en: 'Revoke an appointment' },
  revokeLead: {
    fr: 'Cette personne perd aussitôt son rôle et n’est plus comptée dans les votes à venir. Les votes déjà proclamés ne changent pas.',
    en: 'This person loses their role immediately and is not counted in future votes. Results already announced do not change.',
  },
  revokingAct: { fr: 'Acte de révocation', en: 'Revocation decision' },
  revokingHint: {
    fr: 'Transmettez cet acte au secrétariat, qui libérera le siège.',
    en: 'Send this decision to the secretariat, which will record the seat as vacant.',
  },
  noneNamed: { fr: 'Aucun membre n’est actuellement nommé.', en: 'There are no current appointments.' },
  revoked: { fr: 'Nominations révoquées', en: 'Revoked appointments' },
  revokedOn: { fr: '{text}, le {day}', en: '{text}, on {day}' },
  unseated: {
    fr: 'Membres sans siège, encore comptés dans les votes',
    en: 'Members without a seat who are still counted in votes',
  },
  counting: {
    fr: 'Le quorum et la majorité sont calculés sur tous les membres nommés par l’opérateur. Chaque membre doit voter lui-même, sur son appareil, au scrutin public. Sinon, il est compté comme votant contre.',
    en: 'Quorum and majority are based on all members appointed by the operator. Each member must cast their own vote from their own device, in a roll-call vote. A member who does not vote this way is counted as voting against.',
  },
  members: { fr: 'Membres du comité', en: 'Members of the committee' },
  member: { fr: 'Membre', en: 'Member' },
  oneMore: { fr: 'Ajouter un membre', en: 'Add a member' },
  name: { fr: 'Nom', en: 'Name' },
  email: { fr: 'Adresse électronique', en: 'E-mail address' },
  capacity: { fr: 'Qualité', en: 'Position' },
  capacityHint: {
    fr: 'Par exemple : ministère, opérateur, personnalité qualifiée.',
    en: 'For example: ministry, operator, independent expert.',
  },
  presides: { fr: 'Préside le comité', en: 'Chairs the committee' },
  quorum: { fr: 'Quorum', en: 'Quorum' },
  quorumIs: { fr: 'Le comité délibère si {text}.', en: 'The committee can take decisions if {text}.' },
  castingVote: {
    fr: 'En cas d’égalité, la voix de la présidence est prépondérante',
    en: 'The chair has the casting vote in a tie',
  },
  refer: { fr: 'Inscrire à l’ordre du jour', en: 'Put on the agenda' },
  referLead: {
    fr: 'Les membres pourront lire les conditions proposées et les réponses du demandeur, sauf s’ils ont un rôle dans son organisation. Vous assurerez le secrétariat.',
    en: 'Members can read the proposed terms and the applicant’s answers, unless they have a role in the applicant’s organisation. You will act as secretary.',
  },
  joinsDraft: {
    fr: 'Ces dossiers seront ajoutés à la séance en préparation.',
    en: 'These applications will be added to the meeting being prepared.',
  },
  day: { fr: 'Jour de la séance', en: 'Meeting date' },
  notice: {
    fr: 'Le comité est convoqué au moins {text} jours francs avant chaque séance, sauf urgence motivée.',
    en: 'The committee gets at least {text} clear days’ notice of each meeting, unless a reason is given for urgency.',
  },
  earliest: {
    fr: 'Convoqué aujourd’hui, il peut siéger à partir du {day}.',
    en: 'If the notice is sent today, it can meet from {day}.',
  },
  hour: { fr: 'Heure', en: 'Time' },
  place: { fr: 'Lieu', en: 'Place' },
  files: { fr: 'Dossiers', en: 'Applications' },
  filesNote: {
    fr: 'Un vote ne vaut que pour la proposition soumise. Un nouveau vote est nécessaire si vous modifiez la proposition, ou bien l’objet ou la note du point de l’ordre du jour.',
    en: 'A vote applies only to the terms submitted. A new vote is needed if you change the terms, or the subject or note of the agenda item.',
  },
  noFiles: {
    fr: 'Aucune proposition n’est à soumettre au comité.',
    en: 'No proposals are awaiting the committee’s review.',
  },
  proposed: { fr: 'Montant proposé', en: 'Amount proposed' },
  waiting: { fr: 'À inscrire à l’ordre du jour', en: 'Not yet on an agenda' },
  scheduled: { fr: 'À l’ordre du jour', en: 'On the agenda' },
  approved: { fr: 'Vote favorable', en: 'Approved' },
  amended: { fr: 'Amendé : à proposer de nouveau', en: 'Amended: to be proposed again' },
  rejected: { fr: 'Vote défavorable', en: 'Not approved' },
  sittings: { fr: 'Séances', en: 'Meetings' },
  sitting: { fr: 'Séance', en: 'Meeting' },
  next: { fr: 'Prochaine étape', en: 'Next step' },
  managerCannotName: {
    fr: 'Vous gérez ce fonds : les membres de son comité doivent être choisis par une autre personne de l’équipe de l’opérateur.',
    en: 'You manage this fund, so someone else from the operator’s team must choose the members of its committee.',
  },
  convene: { fr: 'Convoquer le comité', en: 'Convene the committee' },
  hold: { fr: 'Tenir la séance', en: 'Hold the meeting' },
  write: { fr: 'Rédiger le procès-verbal', en: 'Write the minutes' },
  read: { fr: 'Lire le procès-verbal', en: 'Read the minutes' },
  minutes: { fr: 'Procès-verbal du comité', en: 'Minutes of the committee' },
  inOffice: {
    fr: 'Membres en fonction le jour de la séance. Les présents sont listés plus bas.',
    en: 'Members in office on the day of the meeting. Those present are listed below.',
  },
} as const;

export const sittingStateNames = {
  drafted: { fr: 'En préparation', en: 'Being prepared' },
  convened: { fr: 'Convoquée', en: 'Convened' },
  opened: { fr: 'Ouverte', en: 'Open' },
  suspended: { fr: 'Suspendue', en: 'Suspended' },
  closed: { fr: 'Levée', en: 'Closed' },
  cancelled: { fr: 'Annulée', en: 'Cancelled' },
} as const;

export const minutesStateNames = {
  draft: {
    fr: 'Projet de procès-verbal, pas encore arrêté par le secrétariat.',
    en: 'Draft, not yet finalised by the secretariat.',
  },
  settled: {
    fr: 'Arrêté par le secrétariat, à adopter à la séance suivante.',
    en: 'Finalised by the secretariat, to be adopted at the next meeting.',
  },
  adopted: { fr: 'Adopté, en attente des signatures.', en: 'Adopted, awaiting signatures.' },
  published: { fr: 'Adopté et signé.', en: 'Adopted and signed.' },
} as const;

export type CommitteeRefusal = keyof typeof committeeRefusals;
export const committeeRefusals = {
  COMMITTEE_EXISTS: {
    fr: 'Ce fonds a déjà son comité.',
    en: 'This fund already has a committee.',
  },
  NO_COMMITTEE: {
    fr: 'L’opérateur n’a pas encore constitué le comité de ce fonds.',
    en: 'The operator has not set up this fund’s committee yet.',
  },
  ALREADY_NAMED: { fr: 'Cette personne est déjà nommée.', en: 'This person is already appointed.' },
  ALREADY_REVOKED: { fr: 'Cette nomination est déjà révoquée.', en: 'This appointment is already revoked.' },
  MEMBER_TWICE: { fr: 'Cette personne figure déjà plus haut.', en: 'This person is already listed above.' },
  MEMBER_MANAGES: {
    fr: 'Cette personne gère le fonds : elle ne peut pas voter sur ses propres propositions.',
    en: 'This person manages the fund and cannot vote on their own proposals.',
  },
  TOO_FEW_MEMBERS: { fr: 'Nommez au moins deux membres.', en: 'Appoint at least two members.' },
  ONE_PRESIDENT: {
    fr: 'Cochez « Préside le comité » pour un membre, et un seul.',
    en: 'Tick “Chairs the committee” for exactly one member.',
  },
  NO_FILE: { fr: 'Cochez au moins un dossier.', en: 'Tick at least one application.' },
  DAY_PAST: { fr: 'Cette date est passée.', en: 'This date is in the past.' },
  DAY_TOO_CLOSE: {
    fr: 'Il est trop tard pour convoquer le comité à cette date. Choisissez le {day} ou un jour suivant.',
    en: 'It is too late to convene the committee for that date. Choose {day} or later.',
  },
  HOUR_INVALID: { fr: 'Saisissez une heure, par exemple 14h30.', en: 'Enter a time, for example 14:30.' },
  AGENDA_MOVED: {
    fr: 'Un dossier ou la séance a changé entre-temps. Vérifiez, puis renvoyez le formulaire.',
    en: 'An application or the meeting has changed. Check the details, then send the form again.',
  },
  PRESIDENT_INTERESTED: {
    fr: 'La personne qui préside a un rôle dans l’organisation du demandeur. Demandez à l’administrateur de confier la présidence à un autre membre.',
    en: 'The chair has a role in the applicant’s organisation. Ask the administrator to make another member chair.',
  },
} as const;
