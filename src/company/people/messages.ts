import { de } from '#kit/base/grammar.ts';
import { companyWords } from '../core/messages.ts';

export const peopleWords = {
  title: companyWords.people,
  teamTitle: { fr: 'Accès et courriels', en: 'Access and mail' },
  lead: {
    fr: 'Qui a accès à cet espace, et qui reçoit quels courriels.',
    en: 'Who has access to these pages, and who gets which mail.',
  },
  teamLead: {
    fr: 'L’organisation voit cette même liste dans son espace, sans vos notes.',
    en: 'The organisation sees this same list on its own pages, without your notes.',
  },
  nobody: { fr: 'Personne pour l’instant.', en: 'Nobody yet.' },
  add: { fr: 'Ajouter une personne', en: 'Add a person' },
  edit: { fr: 'Modifier', en: 'Edit' },
  save: { fr: 'Enregistrer', en: 'Save' },
  cancel: { fr: 'Annuler', en: 'Cancel' },
  you: { fr: 'vous', en: 'you' },
  name: { fr: 'Prénom et nom', en: 'Full name' },
  jobTitle: { fr: 'Fonction', en: 'Job title' },
  email: { fr: 'Adresse électronique', en: 'E-mail address' },
  emailHint: {
    fr: 'Si vous la corrigez, l’ancienne adresse perd son accès et ses liens, et la nouvelle est invitée.',
    en: 'If you correct it, the old address loses its access and its links, and the new one is invited.',
  },
  ownAddress: { fr: 'Changer mon adresse électronique', en: 'Change my e-mail address' },
  theirAddress: {
    fr: 'Cette personne change elle-même son adresse, dans « Mon compte ».',
    en: 'This person changes their own address, under “My account”.',
  },
  phoneHint: {
    fr: 'Si vous saisissez le nom de quelqu’un d’autre, ce numéro est retiré.',
    en: 'If you enter somebody else’s name, this number is removed.',
  },
  phone: { fr: 'Téléphone', en: 'Phone' },
  access: { fr: 'Accès à l’espace de l’entreprise', en: 'Access to the company’s pages' },
  main: { fr: 'Contact principal', en: 'Main contact' },
  mainHint: {
    fr: 'Reçoit les enquêtes, les mises en relation et les nouvelles du territoire.',
    en: 'Gets the surveys, the introductions and the territory’s news.',
  },
  billing: { fr: 'Facturation', en: 'Billing' },
  billingHint: { fr: 'Reçoit les courriels sur la cotisation.', en: 'Gets the mail about dues.' },
  shares: { fr: 'Candidatures et aides', en: 'Applications and awards' },
  sharesHint: {
    fr: 'Voit et modifie les mêmes dossiers que vous, coordonnées bancaires comprises, et reçoit leurs courriels.',
    en: 'Sees and edits the same applications as you, bank details included, and gets their mail.',
  },
  remove: { fr: 'Retirer de l’équipe', en: 'Remove from the team' },
  leave: { fr: 'Passer la main et partir', en: 'Hand over and leave' },
  removeTitle: { fr: (name: string) => `Retirer ${name}`, en: (name: string) => `Remove ${name}` },
  departureLead: {
    fr: 'L’accès, les liens personnels et les courriels de l’entreprise prennent fin tout de suite pour cette personne.',
    en: 'This person’s access, personal links and mail for the company end at once.',
  },
  keepsApplications: {
    fr: 'Ses dossiers de candidature restent les siens : seuls l’entreprise et l’organisateur de l’appel peuvent les lui retirer.',
    en: 'They keep their applications: only the company and the call’s organiser can take those away.',
  },
  successor: { fr: 'Qui prend la suite ?', en: 'Who takes over?' },
  successorHint: {
    fr: 'Cette personne reçoit désormais ses courriels. Elle devient responsable s’il n’en reste aucun.',
    en: 'This person gets their mail from now on, and becomes a manager if none is left.',
  },
  passOn: {
    fr: 'Lui confier aussi les candidatures et les aides',
    en: 'Also give them the applications and awards',
  },
  unread: { fr: 'Retirer quand même cette personne', en: 'Remove this person anyway' },
  unreadHint: {
    fr: 'Elle seule voit certains dossiers, que vous ne pouvez pas confier à un autre. Demandez-lui d’abord de les partager ; sinon, l’organisateur de l’appel est prévenu, et peut les confier à un responsable.',
    en: 'They alone see some applications, which you cannot give to somebody else. Ask them to share these first. Otherwise the call’s organiser is told, and can give them to a manager.',
  },
  requests: { fr: 'Demandes d’accès', en: 'Requests for access' },
  requestsLead: {
    fr: 'N’acceptez que des personnes que vous connaissez.',
    en: 'Only accept people you know.',
  },
  requestTask: {
    fr: (name: string) => `${name} demande l’accès à cet espace`,
    en: (name: string) => `${name} asks for access to these pages`,
  },
  review: { fr: 'Examiner', en: 'Review' },
  accept: { fr: 'Donner l’accès', en: 'Give access' },
  decline: { fr: 'Refuser', en: 'Decline' },
  colleagues: { fr: 'Dossiers de vos collègues', en: 'Your colleagues’ applications' },
  accessAsked: { fr: 'Demandes d’accès à vos dossiers', en: 'Requests for access to your applications' },
  askColleague: { fr: 'Demander l’accès à mes collègues', en: 'Ask my colleagues for access' },
  askOrganiser: { fr: 'Demander l’accès à l’organisateur', en: 'Ask the organiser for access' },
  askedColleague: { fr: 'Accès demandé à vos collègues', en: 'You asked your colleagues for access' },
  askedOrganiser: { fr: 'Accès demandé à l’organisateur', en: 'You asked the organiser for access' },
  withdrawRequest: { fr: 'Retirer ma demande', en: 'Withdraw my request' },
  ifColleaguesAsked: {
    fr: 'vos collègues, si vous leur demandez l’accès',
    en: 'your colleagues, if you ask them for access',
  },
  asksForApplication: {
    fr: (name: string, call: string) => `${name} demande l’accès au dossier « ${call} »`,
    en: (name: string, call: string) => `${name} asks for access to the application for “${call}”`,
  },
  applicants: { fr: 'Vos comptes de candidat', en: 'Your applicant accounts' },
  applicantsLead: {
    fr: 'Rattachez ceux de cette entreprise : leurs dossiers s’afficheront dans votre accueil, et leur équipe dans cette liste. Personne d’autre n’y gagne l’accès.',
    en: 'Link those of this company: their applications will show on your home page, and their team in this list. Nobody else gains access to them.',
  },
  linked: { fr: 'Rattaché à cette entreprise', en: 'Linked to this company' },
  link: { fr: 'Rattacher', en: 'Link' },
  unlink: { fr: 'Détacher', en: 'Unlink' },
  otherApplications: {
    fr: 'Vous avez d’autres dossiers, qui ne sont pas rattachés à une entreprise',
    en: 'You have other applications, which are not linked to a company',
  },
} as const;

export const accessNames = {
  company_manager: { fr: 'Responsable', en: 'Manager' },
  company_member: { fr: 'Membre', en: 'Member' },
  none: { fr: 'Sans accès', en: 'No access' },
} as const;

export const accessChoices = {
  company_manager: { fr: 'Responsable : gère aussi l’équipe', en: 'Manager: also manages the team' },
  company_member: { fr: 'Membre : consulte, répond et candidate', en: 'Member: reads, answers and applies' },
  none: { fr: 'Sans accès : reçoit seulement des courriels', en: 'No access: only gets mail' },
} as const;

export const noticeMail = {
  subject: {
    fr: (company: string, territory: string) => `${territory} : votre rôle pour ${company}`,
    en: (company: string, territory: string) => `${territory}: your role for ${company}`,
  },
  shared: {
    fr: (by: string, company: string) =>
      `${by} a partagé avec vous les candidatures et les aides ${de(company)}.`,
    en: (by: string, company: string) =>
      `${by} has shared the applications and awards of ${company} with you.`,
  },
  takesOver: {
    fr: (leaver: string, company: string) =>
      `Vous prenez la suite ${de(leaver)} pour ${company}, et recevrez désormais ses courriels.`,
    en: (leaver: string, company: string) =>
      `You are taking over from ${leaver} for ${company}, and will get their mail from now on.`,
  },
} as const;

export const peopleRefusals = {
  ADDRESS_TAKEN: {
    fr: 'Une personne de la liste a déjà cette adresse.',
    en: 'Somebody in the list already has this address.',
  },
  ADDRESS_NEEDED: {
    fr: 'Saisissez une adresse : il en faut une pour se connecter et recevoir des courriels.',
    en: 'Enter an address: it is needed to sign in and to get mail.',
  },
  LAST_MANAGER: { fr: 'Nommez d’abord un autre responsable.', en: 'Make somebody else a manager first.' },
  ACCESS_NEEDED: {
    fr: 'Cette personne doit d’abord avoir accès à l’espace de l’entreprise.',
    en: 'This person needs access to the company’s pages first.',
  },
  TOO_MANY_PEOPLE: { fr: 'La liste compte déjà 100 personnes.', en: 'The list already has 100 people.' },
  MUST_ACCEPT: {
    fr: 'Cette personne examine des dossiers sur ce site, et doit accepter elle-même : invitez-la depuis la page « Votre équipe » de la demande.',
    en: 'This person examines applications on this site, and must accept for themselves: invite them from the application’s “Your team” page.',
  },
  DEMO_ADDRESS: {
    fr: 'En démonstration, utilisez une adresse en .invalid.',
    en: 'In a demo, use an address that ends in .invalid.',
  },
  MAILBOX_LIMIT: {
    fr: 'Cette adresse a déjà reçu cinq invitations en 24 heures.',
    en: 'This address has already been sent five invitations in 24 hours.',
  },
  PERSON_GONE: {
    fr: 'Cette personne n’est plus dans la liste.',
    en: 'This person is no longer in the list.',
  },
  SUCCESSOR_NEEDED: {
    fr: 'Ajoutez d’abord la personne qui prend la suite.',
    en: 'First add the person who takes over.',
  },
  LAST_READER: {
    fr: 'Personne d’autre ne voit vos dossiers : confiez-les à la personne qui prend la suite.',
    en: 'Nobody else sees your applications: give them to the person who takes over.',
  },
  UNREAD: { fr: 'Cochez la case pour confirmer.', en: 'Tick the box to confirm.' },
  NO_LONGER_WAITING: {
    fr: 'Cette demande a déjà reçu une réponse.',
    en: 'This request has already been answered.',
  },
  LINKED_ELSEWHERE: {
    fr: 'Ce compte est déjà rattaché à une autre entreprise.',
    en: 'This account is already linked to another company.',
  },
} as const;
