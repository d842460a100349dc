/** What the pages that keep mandates say. */
export const mandateWords = {
  title: { fr: 'Utilisateurs et rôles', en: 'Users and roles' },
  lead: {
    fr: 'Qui a quel rôle, dans quelle organisation et depuis quand. Un rôle terminé reste dans l’historique.',
    en: 'Who has which role, in which organisation and since when. A role that has ended stays in the history.',
  },
  grant: { fr: 'Envoyer l’invitation', en: 'Send the invitation' },
  invite: { fr: 'Inviter une personne', en: 'Invite a person' },
  grantLead: {
    fr: 'Si cette personne n’a pas encore de compte, il sera créé.',
    en: 'If this person has no account yet, one will be created.',
  },
  addOrganisation: { fr: 'Créer un compte d’organisation', en: 'Create an organisation account' },
  addOrganisationLead: {
    fr: 'Un territoire ou toute autre organisation dont des membres utiliseront ce site.',
    en: 'A territory or any other organisation whose members will use this site.',
  },
  grantMail: { fr: 'Cette personne recevra un message.', en: 'This person will receive a message.' },
  positions: { fr: 'Rôles à attribuer', en: 'Roles to assign' },
  positionsHint: { fr: 'Vous pouvez cocher plusieurs rôles.', en: 'Tick as many as needed.' },
  noneTicked: { fr: 'Cochez au moins un rôle à attribuer', en: 'Tick at least one role to assign' },
  unlisted: { fr: 'Attribuer un autre rôle', en: 'Assign another role' },
  rareOptions: { fr: 'Langue et durée de l’accès', en: 'Language and access dates' },
  otherMandates: { fr: 'Ses autres rôles', en: 'Their other roles' },
  lastAdministrator: {
    fr: 'Nommez un autre administrateur avant de mettre fin à ce rôle.',
    en: 'Appoint another administrator before ending this role.',
  },
  notSetUp: {
    fr: 'Pour commencer, dites à quoi sert ce site et nommez votre territoire ou votre programme.',
    en: 'To get started, say what this site is for and name your territory or your programme.',
  },
  setUp: { fr: 'Configurer le site', en: 'Set up the site' },
  firstPerson: { fr: 'Premier utilisateur', en: 'First user' },
  firstPersonHint: {
    fr: 'Vous ou quelqu’un d’autre. Cette personne reçoit le rôle principal : responsable d’un territoire, secrétariat d’une assemblée, etc.',
    en: 'You or someone else. This person gets the main role: territory lead, council clerk, and so on.',
  },
  rename: { fr: 'Renommer une organisation', en: 'Rename an organisation' },
  renameLead: {
    fr: 'Les liens vers ses pages ne changent pas.',
    en: 'Links to its pages do not change.',
  },
  correctKind: { fr: 'Corriger le type d’une organisation', en: 'Correct an organisation’s type' },
  newName: { fr: 'Nouveau nom', en: 'New name' },
  organisationName: { fr: 'Nom de l’organisation', en: 'Name of the organisation' },
  organisationKind: { fr: 'Type d’organisation', en: 'Type of organisation' },
  kinds: {
    fr: {
      territory: 'équipe d’un territoire',
      council: 'assemblée délibérante',
      ministry: 'ministère',
      programme_office: 'Direction du programme',
      operator: 'opérateur',
      fund_manager: 'gestionnaire de fonds',
      agency: 'agence',
      jury: 'comité d’experts',
      applicant: 'porteur de projet',
      audit: 'corps de contrôle',
      instance: 'cette instance',
      other: 'autre',
      company: 'entreprise de l’annuaire',
    },
    en: {
      territory: 'territory team',
      council: 'council',
      ministry: 'ministry',
      programme_office: 'programme office',
      operator: 'operator',
      fund_manager: 'fund manager',
      agency: 'agency',
      jury: 'committee of experts',
      applicant: 'applicant',
      audit: 'audit body',
      instance: 'this instance',
      other: 'other',
      company: 'company of the directory',
    },
  },
  person: { fr: 'Personne', en: 'Person' },
  role: { fr: 'Rôle', en: 'Role' },
  organisation: { fr: 'Organisation', en: 'Organisation' },
  since: { fr: 'Depuis', en: 'Since' },
  until: { fr: 'Fin', en: 'End' },
  state: { fr: 'État', en: 'Status' },
  otherOrganisation: {
    fr: 'vous agissez pour une autre organisation',
    en: 'you are acting for another organisation',
  },
  noEnd: { fr: 'sans date de fin', en: 'no end date' },
  states: {
    fr: { to_come: 'À venir', in_force: 'En cours', ended: 'Terminé' },
    en: { to_come: 'Upcoming', in_force: 'Current', ended: 'Ended' },
  },
  nameErased: { fr: 'nom effacé', en: 'name erased' },
  count: {
    fr: (mandates: number) => (mandates > 1 ? `${mandates} rôles` : `${mandates} rôle`),
    en: (mandates: number) => (mandates === 1 ? '1 role' : `${mandates} roles`),
  },
  none: { fr: 'Aucun utilisateur', en: 'No users' },
  noneHint: { fr: 'Invitez une première personne.', en: 'Invite the first person.' },
  email: { fr: 'Adresse électronique', en: 'E-mail address' },
  name: { fr: 'Prénom et nom', en: 'First and last name' },
  nameHint: {
    fr: 'Si cette adresse a déjà un compte, son nom ne change pas.',
    en: 'If this address already has an account, its name does not change.',
  },
  mailLangHint: {
    fr: 'Sans choix, l’invitation part en français. Une personne qui s’est déjà connectée garde sa langue, et chacun peut en changer dans « Mon compte ».',
    en: 'If you choose none, the invitation is sent in English. Somebody who has already signed in keeps their language, and anybody can change it in “My account”.',
  },
  starts: { fr: 'Date de début', en: 'Start date' },
  ends: { fr: 'Accès retiré à partir du', en: 'Access ends on' },
  endsHint: { fr: 'Laissez vide s’il n’y a pas de date de fin.', en: 'Leave blank if there is no end date.' },
  optional: { fr: '(facultatif)', en: '(optional)' },
  handOver: {
    fr: 'Transmettre ses dossiers à un collègue',
    en: 'Hand their applications over to a colleague',
  },
  endTitle: { fr: 'Mettre fin à ce rôle', en: 'End this role' },
  endLead: {
    fr: 'La personne perd ce rôle à la date choisie. Ses actions passées restent dans le journal.',
    en: 'The person loses this role on the date you choose. Their past actions stay in the audit log.',
  },
  endSelected: { fr: 'Mettre fin aux rôles', en: 'End the roles' },
  noneKept: {
    fr: 'Vous ne pouvez mettre fin à aucun des rôles sélectionnés, car vous ne les gérez pas',
    en: 'You cannot end any of the selected roles, because you do not manage them',
  },
  endSelectedLead: {
    fr: 'Ces personnes perdent ces rôles à la date choisie. Une date de fin antérieure déjà enregistrée est conservée.',
    en: 'These people will lose these roles on the date you choose. Any role that already has an earlier end date keeps that date.',
  },
  endUndo: {
    fr: 'En cas d’erreur, utilisez « Rétablir les rôles » dans la liste, au plus tard à la date de fin. Passé cette date, il faut inviter de nouveau chaque personne.',
    en: 'If you make a mistake, use “Restore the roles” in the list, no later than the end date. After that, each person must be invited again.',
  },
  seatStays: {
    fr: 'Mettre fin au rôle d’un membre de l’assemblée lui retire seulement son accès : il garde son siège et compte toujours pour le quorum. Le secrétariat enregistre un départ sur la page des membres de l’assemblée.',
    en: 'Ending a council member’s role only removes their access: they keep their seat and still count towards the quorum. If they leave the council, the clerk records this on the council’s members page.',
  },
  councilMembers: { fr: 'Ouvrir la page des membres', en: 'Open the members page' },
  restoreSelected: { fr: 'Rétablir les rôles', en: 'Restore the roles' },
  restoreLead: {
    fr: 'Un rôle qui prend fin aujourd’hui ou plus tard est attribué de nouveau à partir de sa date de fin. S’il doit finir plus tard, saisissez cette date ci-dessous. Vous ne pouvez rétablir ni vos propres rôles, ni ceux d’une personne effacée. Pour un rôle terminé avant aujourd’hui, utilisez « Inviter une personne », avec une nouvelle date de début.',
    en: 'Roles that end today or later are reinstated from their end date. If they should still end on a later date, enter it below. You cannot restore your own roles or those of someone whose data has been erased. If a role ended before today, use “Invite a person” and enter a new start date.',
  },
  restoreAccess: {
    fr: 'Ces personnes retrouvent leur accès : leurs sessions ouvertes et leurs jetons d’API non révoqués fonctionnent de nouveau. Si un rôle a été retiré pour des raisons de sécurité, ne le rétablissez pas. Aucun courriel n’est envoyé.',
    en: 'These people get their access back: their open sessions and any API tokens that were not revoked will work again. If a role was ended for security reasons, do not restore it. No email is sent.',
  },
  endHint: { fr: 'Choisissez aujourd’hui ou une date ultérieure.', en: 'Must be today or later.' },
  end: { fr: 'Mettre fin au rôle', en: 'End the role' },
  history: { fr: 'Voir l’historique de ce rôle', en: 'View this role’s history' },
  add: { fr: 'Ajouter l’organisation', en: 'Add the organisation' },
  save: { fr: 'Enregistrer', en: 'Save' },
} as const;

export const mandateRefusals = {
  LANGUAGE_UNKNOWN: { fr: 'Choisissez le français ou l’anglais.', en: 'Choose French or English.' },
  DEMO_ADDRESS_ONLY: {
    fr: 'Dans la démonstration, saisissez une adresse fictive, comme nom@exemple.invalid',
    en: 'In the demo, enter a fictitious address, such as name@example.invalid',
  },
  EMAIL_INVALID: {
    fr: 'Saisissez une adresse électronique complète, par exemple nom@exemple.fr',
    en: 'Enter a full e-mail address, for example name@example.org',
  },
  NAME_MISSING: {
    fr: 'Saisissez le nom, en 200 caractères au plus',
    en: 'Enter a name of 200 characters or fewer',
  },
  ORGANISATION_MISSING: { fr: 'Choisissez l’organisation', en: 'Choose the organisation' },
  ROLE_MISSING: { fr: 'Choisissez le rôle', en: 'Choose the role' },
  ROLE_NOT_YOURS: {
    fr: 'Vous n’avez pas le droit d’attribuer ce rôle',
    en: 'You are not allowed to assign this role',
  },
  ROLE_DOES_NOT_FIT: {
    fr: 'Ce rôle n’existe pas dans ce type d’organisation',
    en: 'This role does not exist in this kind of organisation',
  },
  START_INVALID: {
    fr: 'Saisissez une date de début, par exemple 01/12/2026',
    en: 'Enter a start date, for example 1 December 2026',
  },
  END_INVALID: {
    fr: 'Saisissez une date de fin, par exemple 31/12/2026',
    en: 'Enter an end date, for example 31/12/2026',
  },
  END_BEFORE_START: {
    fr: 'La date de fin précède la date de début',
    en: 'The end date is before the start date',
  },
  END_IN_PAST: {
    fr: 'La date de fin ne peut pas être dans le passé',
    en: 'The end date cannot be in the past',
  },
  ALREADY_ENDED: { fr: 'Ce rôle est déjà terminé', en: 'This role has already ended' },
  ALREADY_HELD: { fr: 'Cette personne a déjà ce rôle', en: 'This person already has this role' },
  LAST_ADMINISTRATOR: {
    fr: 'C’est le dernier administrateur : nommez-en d’abord un autre',
    en: 'This is the last administrator: appoint another one first',
  },
  ONE_ALREADY_HELD: {
    fr: 'Cette personne a déjà l’un de ces rôles : ne cochez que les nouveaux',
    en: 'This person already has one of these roles: tick only the new ones',
  },
  KIND_WITHOUT_ROLE: {
    fr: 'Aucun rôle ne peut être attribué dans ce type d’organisation : choisissez un autre type, ou n’indiquez pas de premier utilisateur',
    en: 'This type of organisation has no roles: choose another, or leave the first user blank',
  },
  KIND_MISSING: { fr: 'Choisissez le type d’organisation', en: 'Choose the type of organisation' },
  ORGANISATION_EXISTS: {
    fr: 'Une organisation porte déjà ce nom',
    en: 'An organisation already has this name',
  },
} as const;

export const restoreRefusals = {
  NOT_RESTORABLE: { fr: 'Ce rôle ne peut plus être rétabli', en: 'This role can no longer be restored' },
  END_BEFORE_START: {
    fr: 'Saisissez une date postérieure à la date de fin actuelle',
    en: 'Enter a date after the current end date',
  },
} as const;

export const departureWords = {
  lastHolder: {
    fr: (role: string) =>
      `Personne d’autre n’a le rôle « ${role} » aujourd’hui. Sans successeur, il n’aura plus de titulaire.`,
    en: (role: string) =>
      `Nobody else holds the role “${role}” today. Without a successor, it will have no holder.`,
  },
  tokens: {
    fr: (count: number) => `Jetons d’API qui perdront ces droits : ${count}.`,
    en: (count: number) => `API tokens that will lose these rights: ${count}.`,
  },
  webhooks: {
    fr: (count: number) => `Webhooks qui s’arrêteront : ${count}.`,
    en: (count: number) => `Webhooks that will stop: ${count}.`,
  },
  inviteSuccessor: { fr: 'Inviter un successeur', en: 'Invite a successor' },
} as const;
