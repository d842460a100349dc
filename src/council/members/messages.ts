import { de } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { Beginning, Departure, Ending } from '../model/holding.rules.ts';

/** Why a holding begins, in a word. */
export const begunWords: Readonly<Record<Beginning, Said>> = {
  installed: { fr: 'Installation', en: 'Took office' },
  replaces: { fr: 'Remplacement', en: 'Replacement' },
  changes_group: { fr: 'Changement de groupe', en: 'Change of group' },
};

/** Why a member leaves, in a word. */
export const leftWords: Readonly<Record<Departure, Said>> = {
  resigned: { fr: 'Démission', en: 'Resignation' },
  died: { fr: 'Décès', en: 'Death' },
  lost_mandate: { fr: 'Perte du mandat municipal', en: 'No longer a municipal councillor' },
  term_ended: { fr: 'Fin du mandat', en: 'End of term of office' },
};

export const endedWords: Readonly<Record<Ending, Said>> = {
  ...leftWords,
  changes_group: begunWords.changes_group,
};

/** What the pages of the members say. */
export const memberWords = {
  council: { fr: 'Le conseil', en: 'The council' },
  title: { fr: 'Les membres', en: 'Members' },
  cardHint: {
    fr: 'Membres actuels, groupes, anciens membres et sièges vacants.',
    en: 'Current members, groups, former members and vacant seats.',
  },
  lead: {
    fr: (assembly: string) =>
      `Les membres de l’assemblée ${de(assembly)}, leur groupe et leurs dates de mandat.`,
    en: (assembly: string) => `${assembly}: council members, with their groups and terms of office.`,
  },
  rehearsal: { fr: 'Essai.', en: 'Test.' },
  rehearsalHint: {
    fr: 'Les groupes et les membres de cette assemblée sont fictifs.',
    en: 'The groups and members of this assembly are fictitious.',
  },
  inOffice: { fr: 'Membres en exercice', en: 'Members in office' },
  ofSeats: {
    fr: (seats: number) => (seats === 1 ? 'sur 1 siège' : `sur ${seats} sièges`),
    en: (seats: number) => (seats === 1 ? 'of 1 seat' : `of ${seats} seats`),
  },
  onDay: { fr: (day: string) => `Au ${day}`, en: (day: string) => `As of ${day}` },
  vacantSeats: { fr: 'Sièges vacants', en: 'Vacant seats' },
  vacantUnit: { fr: (n: number) => (n > 1 ? 'vacants' : 'vacant'), en: () => 'vacant' },
  vacantEffect: {
    fr: 'Un siège vacant réduit le nombre de membres en exercice, et donc le quorum.',
    en: 'A vacant seat lowers the number of members in office, and so the quorum.',
  },
  vacantNone: { fr: 'Aucun siège n’est vacant.', en: 'No seat is vacant.' },
  quorum: { fr: 'Quorum', en: 'Quorum' },
  quorumUnit: { fr: 'présents au moins', en: 'members must be present' },
  quorumNone: { fr: 'aucun membre', en: 'no members' },
  sitting: { fr: 'Membres actuels', en: 'Current members' },
  endsSoon: {
    fr: (day: string) => `jusqu’au ${day} (exclu)`,
    en: (day: string) => `until ${day} (not included)`,
  },
  renew: { fr: 'Renouveler l’assemblée', en: 'Update the assembly after an election' },
  leavesOn: { fr: 'Ne siège plus à partir du', en: 'No longer a member from' },
  count: {
    fr: (n: number) => (n > 1 ? `${n} membres` : `${n} membre`),
    en: (n: number) => (n === 1 ? '1 member' : `${n} members`),
  },
  seat: { fr: 'Siège', en: 'Seat' },
  seatNumber: { fr: (n: number) => `Siège ${n}`, en: (n: number) => `Seat ${n}` },
  member: { fr: 'Membre', en: 'Member' },
  group: { fr: 'Groupe', en: 'Group' },
  since: { fr: 'Depuis le', en: 'Since' },
  from: { fr: 'Du', en: 'From' },
  ends: { fr: 'Date de fin', en: 'No longer a member from' },
  beganBy: { fr: 'Motif d’arrivée', en: 'Reason for joining' },
  endedBy: { fr: 'Motif de départ', en: 'Reason for leaving' },
  stillSits: { fr: 'toujours en exercice', en: 'still a member' },
  toCome: { fr: (day: string) => `à partir du ${day}`, en: (day: string) => `from ${day}` },
  nameKept: { fr: 'nom non publié ici', en: 'name not published here' },
  nameErased: { fr: 'nom effacé', en: 'name erased' },
  nobodySits: { fr: 'Aucun membre pour l’instant', en: 'No members yet' },
  nobodySitsHint: {
    fr: 'Le secrétariat peut ajouter les membres un par un ou importer un fichier.',
    en: 'The secretariat can add members one by one or import a file.',
  },
  history: { fr: 'Anciens membres', en: 'Former members' },
  historyCaption: { fr: 'Départs et changements de groupe', en: 'Departures and changes of group' },
  historyNone: { fr: 'Aucun départ ni changement de groupe.', en: 'No departures or changes of group.' },
  seatHistory: { fr: 'Historique du siège', en: 'Seat history' },
  vacant: { fr: 'Siège vacant', en: 'Vacant seat' },
  vacantToday: {
    fr: 'Ce siège est vacant : il n’est pas compté dans les membres en exercice.',
    en: 'This seat is vacant and does not count towards the members in office.',
  },
  email: { fr: 'Adresse électronique', en: 'E-mail' },
  commune: { fr: 'Commune', en: 'Commune' },
  communeHint: {
    fr: 'La commune que ce membre représente. Elle figure au procès-verbal.',
    en: 'The commune that this member represents. It is printed in the minutes.',
  },
  emailUnknown: {
    fr: 'non connue : ce membre ne peut pas encore se connecter',
    en: 'not known: this member cannot sign in yet',
  },
  emailFictitious: {
    fr: 'aucune : utilisez « Entrer comme… »',
    en: 'none: use "Enter as…"',
  },
  inference: { fr: 'interprétation de Totem', en: 'Totem’s interpretation' },
  keep: { fr: 'Gérer les membres', en: 'Manage members' },
  install: { fr: 'Installer un membre', en: 'Add a member' },
  installIn: {
    fr: (n: number) => `Installer un membre au siège ${n}`,
    en: (n: number) => `Add a member to seat ${n}`,
  },
  depart: { fr: 'Enregistrer un départ', en: 'Record a departure' },
  replace: { fr: 'Remplacer', en: 'Replace' },
  changeGroup: { fr: 'Changer de groupe', en: 'Change group' },
  correctNames: {
    fr: 'Corriger le nom de l’assemblée ou d’un groupe',
    en: 'Correct the name of the assembly or a group',
  },
  createGroup: { fr: 'Créer un groupe', en: 'Create a group' },
  importMembers: { fr: 'Importer une liste', en: 'Import a list' },
  noAssembly: { fr: 'Aucune assemblée n’est enregistrée', en: 'No assembly yet' },
  noAssemblyHint: {
    fr: 'Le secrétariat peut la créer en indiquant son nom, son nombre de sièges et l’acte qui le fixe.',
    en: 'The secretariat can create it with its name, its number of seats and the document that sets that number.',
  },
  notYours: {
    fr: (other: string, own: string) =>
      `Vous consultez l’assemblée ${de(other)}. Celle ${de(own)} n’est pas encore créée.`,
    en: (other: string, own: string) =>
      `You are viewing the assembly of ${other}. The assembly of ${own} has not been created yet.`,
  },
  createAssembly: { fr: 'Créer l’assemblée', en: 'Create the assembly' },
} as const;

/** The forms of the secretariat on its members. The keys in capitals are the codes of the refusals. */
export const memberFormWords = {
  installLead: {
    fr: 'Après une élection ou pour un siège vacant. Le membre pourra se connecter et voter.',
    en: 'Use this after an election or to fill a vacant seat. The member will be able to sign in and vote.',
  },
  departLead: {
    fr: 'Le siège devient vacant à cette date. Le membre ne peut plus voter ni présider. Ses votes passés sont conservés.',
    en: 'The seat becomes vacant on that date. The member can no longer vote or chair. Their past votes are kept.',
  },
  replaceLead: {
    fr: 'Le départ et l’arrivée sont enregistrés en même temps.',
    en: 'The departure and the arrival are saved together.',
  },
  groupLead: {
    fr: 'Le membre garde son siège et son mandat. Il reste dans son groupe actuel jusqu’à la date du changement.',
    en: 'The member keeps their seat and term of office. They stay in their current group until the change takes effect.',
  },
  createGroupLead: {
    fr: 'Un groupe d’élus de cette assemblée ; son nom est public.',
    en: 'A group of members of this assembly; its name is public.',
  },
  leaving: { fr: 'Membre sortant', en: 'Outgoing member' },
  arriving: { fr: 'Nouveau membre', en: 'New member' },
  name: { fr: 'Nom', en: 'Name' },
  nameHint: { fr: 'Prénom et nom.', en: 'First name and surname.' },
  nameGiven: {
    fr: (name: string) => `Dans un essai, le nom est attribué automatiquement : « ${name} ».`,
    en: (name: string) => `In a test, the name is set automatically: "${name}".`,
  },
  email: { fr: 'Adresse électronique', en: 'E-mail' },
  emailHint: {
    fr: 'Elle permet au membre de se connecter et de voter. Laissez vide si vous ne la connaissez pas.',
    en: 'Needed to sign in and vote. Leave blank if you do not know it.',
  },
  group: { fr: 'Groupe', en: 'Group' },
  newGroup: { fr: 'Nouveau groupe', en: 'New group' },
  choose: { fr: 'Choisir', en: 'Choose' },
  noGroup: {
    fr: 'Cette assemblée n’a pas encore de groupe : créez-en un d’abord.',
    en: 'This assembly has no group yet: create one first.',
  },
  starts: { fr: 'Membre à partir du', en: 'Member from' },
  startsHint: { fr: 'Jour de l’installation.', en: 'The date they take office.' },
  replaceStartsHint: {
    fr: 'Le jour du départ du membre sortant, ou plus tard. Le siège reste vacant entre ces deux dates.',
    en: 'The day the outgoing member leaves, or later. The seat is vacant between the two dates.',
  },
  cause: { fr: 'Motif', en: 'Reason' },
  ends: { fr: 'Ne siège plus à partir du', en: 'No longer a member from' },
  endsHint: {
    fr: 'Démission : le jour où le président la reçoit (L2121-4 du CGCT). Décès : le lendemain.',
    en: 'Resignation: the day the president receives it (L2121-4 CGCT). Death: the day after.',
  },
  day: { fr: 'Dans ce groupe à partir du', en: 'In this group from' },
  dayHint: {
    fr: 'Pour corriger une erreur de groupe, saisissez la date d’entrée dans ce groupe. C’est possible si aucune séance n’a eu lieu depuis.',
    en: 'To correct a wrong group, enter the date the member joined it. You can do so if no meeting has been held since.',
  },
  bulkGroupLead: {
    fr: 'Pour corriger un changement de groupe déjà prévu, choisissez le bon groupe et saisissez la date prévue.',
    en: 'To correct a change of group that is already scheduled, choose the right group and enter the scheduled date.',
  },
  groupName: { fr: 'Nom du groupe', en: 'Name of the group' },
  groupNameFictitious: {
    fr: 'Dans une assemblée d’essai, le nom doit finir par « (fictif) ».',
    en: 'This is a test assembly, so the name must end with "(fictif)".',
  },
  assemblyTitle: { fr: 'Créer l’assemblée', en: 'Create the assembly' },
  assemblyLead: {
    fr: 'Créez l’assemblée délibérante de votre organisation. Vous ajouterez ensuite ses groupes et ses membres.',
    en: 'Your organisation’s council or governing body. You will add its groups and members next.',
  },
  assemblyName: { fr: 'Nom de l’assemblée', en: 'Name of the assembly' },
  seats: { fr: 'Nombre de sièges', en: 'Number of seats' },
  seatsHint: {
    fr: 'Le nombre fixé par l’arrêté préfectoral ou par les statuts, sièges vacants compris.',
    en: 'The number set by the prefectural order or the articles of association, including vacant seats.',
  },
  profile: { fr: 'Droit applicable', en: 'Applicable law' },
  common: {
    fr: 'Métropole, communauté urbaine (droit commun)',
    en: 'Métropole, urban community (general rules)',
  },
  sourceTitle: { fr: 'Acte qui fixe le nombre de sièges', en: 'Document that sets the number of seats' },
  sourceTitleHint: {
    fr: 'Par exemple : arrêté préfectoral du 14 octobre 2025.',
    en: 'For example: prefectural order of 14 October 2025.',
  },
  sourceUrl: { fr: 'Lien vers cet acte', en: 'Link to this document' },
  create: { fr: 'Créer', en: 'Create' },
  STATUTES_ARTICLE_REQUIRED: {
    fr: 'Saisissez les articles des statuts concernés, en 200 caractères au plus.',
    en: 'Enter the relevant articles of association, in 200 characters or fewer.',
  },
  STATUTES_FOR_ASSOCIATION: {
    fr: 'Ces clauses ne valent que pour une association : effacez-les, ou choisissez l’association comme droit applicable.',
    en: 'These clauses only apply to an association. Clear them, or choose association as the applicable law.',
  },
  NAME_REQUIRED: { fr: 'Saisissez le nom.', en: 'Enter the name.' },
  COMMUNE_TOO_LONG: {
    fr: 'Le nom de la commune dépasse 120 caractères.',
    en: 'The name of the commune is over 120 characters.',
  },
  NAME_TOO_LONG: { fr: 'Le nom dépasse 200 caractères.', en: 'The name is over 200 characters.' },
  presidentLead: {
    fr: 'Choisissez le membre élu président par l’assemblée. Il a besoin d’une adresse électronique pour se connecter, mais peut laisser le secrétariat faire toute la saisie en séance.',
    en: 'Choose the member elected by the assembly. The president needs an e-mail address to sign in, but can leave all data entry during meetings to the clerk.',
  },
  member: { fr: 'Membre', en: 'Member' },
  PRESIDENT_EXISTS: {
    fr: 'L’assemblée a déjà un président, ou ce rôle vient de prendre fin. Vérifiez la liste des rôles.',
    en: 'The assembly already has a president, or that role has just ended. Check the list of roles.',
  },
  demoAddress: {
    fr: 'En démonstration, utilisez une adresse en .invalid.',
    en: 'In the demo, use an e-mail address that ends in .invalid.',
  },
  EMAIL_INVALID: {
    fr: 'Cette adresse électronique n’est pas complète.',
    en: 'This e-mail address is not complete.',
  },
  GROUP_REQUIRED: { fr: 'Choisissez le groupe.', en: 'Choose the group.' },
  GROUP_UNKNOWN: {
    fr: 'Ce groupe n’appartient pas à cette assemblée.',
    en: 'This group does not belong to this assembly.',
  },
  SAME_GROUP: { fr: 'Le membre est déjà dans ce groupe.', en: 'The member is already in this group.' },
  START_INVALID: {
    fr: 'Saisissez une date, par exemple 31/12/2026.',
    en: 'Enter a date, for example 31/12/2026.',
  },
  SEAT_HELD: {
    fr: 'Ce siège est déjà occupé à cette date ou plus tard.',
    en: 'This seat is already taken on or after that date.',
  },
  STARTS_BEFORE_LEAVING: {
    fr: 'Cette date précède le départ du membre sortant.',
    en: 'This date is before the outgoing member leaves.',
  },
  SEAT_UNKNOWN: { fr: 'L’assemblée n’a pas ce siège.', en: 'The assembly has no such seat.' },
  PERSON_SITS_ALREADY: {
    fr: 'Cette adresse est celle d’un membre qui occupe déjà un siège à cette date.',
    en: 'This address belongs to someone who already has a seat on that date.',
  },
  CAUSE_REQUIRED: { fr: 'Choisissez le motif du départ.', en: 'Choose the reason for leaving.' },
  END_INVALID: {
    fr: 'Saisissez une date, par exemple 31/12/2026.',
    en: 'Enter a date, for example 31/12/2026.',
  },
  END_BEFORE_START: {
    fr: 'Saisissez une date postérieure à l’arrivée du membre à ce siège ou dans ce groupe.',
    en: 'Enter a date after the member took this seat or joined this group.',
  },
  END_TO_COME: {
    fr: 'Cette date est dans le futur. Une démission prend effet à sa réception (L2121-4 du CGCT). Seule une fin de mandat peut être saisie à l’avance.',
    en: 'This date is in the future. A resignation takes effect when it is received (L2121-4 CGCT). Only the end of a term can be entered in advance.',
  },
  SAT_SINCE: {
    fr: 'Ce membre figure dans une séance à cette date ou après. Saisissez une date postérieure à cette séance.',
    en: 'This member is recorded at a meeting on or after that date. Enter a date after that meeting.',
  },
  SEAT_NOT_HELD: {
    fr: 'Ce siège est vacant, ou le départ de son membre est déjà enregistré.',
    en: 'This seat is vacant, or its member’s departure is already recorded.',
  },
  SEAT_CHANGED: {
    fr: 'Ce siège a changé depuis l’ouverture de la page. Rechargez-la.',
    en: 'This seat has changed since you opened the page. Reload it.',
  },
  SUBSTITUTES_NOT_KNOWN: {
    fr: 'Cette assemblée n’a pas de suppléants : seule une communauté de communes ou d’agglomération en a (L5211-6 du CGCT).',
    en: 'This assembly has no substitutes. Only a communauté de communes or a communauté d’agglomération has them (L5211-6 CGCT).',
  },
  SUBSTITUTE_OF_NOBODY: {
    fr: 'Ce siège est vacant : installez d’abord son titulaire.',
    en: 'This seat is vacant. Add its member first.',
  },
  SUBSTITUTE_NAMED: {
    fr: 'Ce siège a déjà un suppléant à cette date ou plus tard.',
    en: 'This seat already has a substitute on or after that date.',
  },
  SUBSTITUTE_HAS_SEAT: {
    fr: 'Cette adresse est celle d’un membre de l’assemblée, qui ne peut pas être aussi suppléant.',
    en: 'This address belongs to a member of the assembly, who cannot also be a substitute.',
  },
  SUBSTITUTE_CHANGED: {
    fr: 'Le suppléant de ce siège a changé depuis l’ouverture de la page. Rechargez-la.',
    en: 'This seat’s substitute has changed since you opened the page. Reload it.',
  },
  MEMBER_SUBSTITUTES: {
    fr: 'Cette adresse est celle d’un suppléant à cette date. Mettez d’abord fin à sa suppléance.',
    en: 'This address belongs to someone who is a substitute on that date. End that appointment first.',
  },
  GROUP_NAME_REQUIRED: { fr: 'Saisissez le nom du groupe.', en: 'Enter the group’s name.' },
  GROUP_NAME_TOO_LONG: { fr: 'Ce nom dépasse 120 caractères.', en: 'This name is over 120 characters.' },
  GROUP_NAME_TAKEN: { fr: 'Un groupe porte déjà ce nom.', en: 'A group already has this name.' },
  GROUP_NOT_FICTITIOUS: {
    fr: 'Dans un essai, le nom doit finir par « (fictif) ».',
    en: 'In a test, the name must end with "(fictif)".',
  },
  ASSEMBLY_NAME_REQUIRED: { fr: 'Saisissez le nom de l’assemblée.', en: 'Enter the assembly’s name.' },
  SEATS_INVALID: { fr: 'Saisissez un nombre de 1 à 500.', en: 'Enter a number from 1 to 500.' },
  PROFILE_REQUIRED: { fr: 'Choisissez le droit applicable.', en: 'Choose the applicable law.' },
  SOURCE_TITLE_REQUIRED: {
    fr: 'Saisissez l’acte qui fixe ce nombre.',
    en: 'Enter the document that sets this number.',
  },
  URL_INVALID: {
    fr: 'Saisissez un lien qui commence par https:// ou http://.',
    en: 'Enter a link that starts with https:// or http://.',
  },
  ASSEMBLY_EXISTS: {
    fr: 'Votre organisation a déjà son assemblée.',
    en: 'Your organisation already has its assembly.',
  },
  mailSubject: { fr: 'Votre accès de membre du conseil', en: 'Your access as a council member' },
  mailBody: {
    fr: (seat: number, assembly: string, from: string, href: string) =>
      [
        'Bonjour,',
        `Le secrétariat ${de(assembly)} vous a installé au siège ${seat}, à partir du ${from}.`,
        'Pour suivre une séance et voter, demandez un lien de connexion sur cette page, avec votre adresse électronique :',
        href,
      ].join('\n\n'),
    en: (seat: number, assembly: string, from: string, href: string) =>
      [
        'Hello,',
        `The secretariat of ${assembly} has added you as a member in seat ${seat}, from ${from}.`,
        'To follow a meeting and vote, request a sign-in link on this page, using this e-mail address:',
        href,
      ].join('\n\n'),
  },
} as const;
