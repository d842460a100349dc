import { counted } from '#kit/base/grammar.ts';

export const submissionWords = {
  invites: {
    fr: 'Inviter l’auteur dans l’espace de l’entreprise',
    en: 'Invite the sender to the company’s pages',
  },
  mayBeKnown: {
    fr: (company: string, others: string) =>
      `« ${company} » est peut-être un doublon : ${others}. Ouvrez cette demande pour la rattacher.`,
    en: (company: string, others: string) =>
      `“${company}” may be a duplicate: ${others}. Open that request to attach it.`,
  },
  invitesHint: {
    fr: 'Si vous acceptez, il reçoit un lien de connexion, et devient responsable s’il n’y en a aucun. Si l’entreprise est déjà dans l’annuaire, vérifiez d’abord qu’il en fait partie.',
    en: 'If you accept, they get a sign-in link, and become a manager if there is none. If the company is already in the directory, first check that they belong to it.',
  },
  lead: {
    fr: 'Votre entreprise n’est pas dans l’annuaire ? Décrivez-la : l’équipe examinera votre demande.',
    en: 'Is your company missing from the directory? Describe it, and the team will review your request.',
  },
  profile: { fr: 'Page publique', en: 'Public page' },
  privacy: {
    fr: 'Si votre demande est acceptée, l’équipe garde vos coordonnées et peut vous écrire, par exemple pour son enquête annuelle. Vous pourrez vous désabonner.',
    en: 'If your request is accepted, the team keeps your details and may write to you, for example about its annual survey. You can unsubscribe.',
  },
  send: { fr: 'Envoyer la demande', en: 'Send the request' },
  sent: {
    fr: 'Votre demande est enregistrée. L’équipe vous répondra par courriel.',
    en: 'Your request is saved. The team will reply by email.',
  },
  sentWithoutMail: {
    fr: 'Votre demande est enregistrée. L’équipe va l’examiner.',
    en: 'Your request is saved. The team will review it.',
  },
  title: { fr: 'Demandes d’ajout', en: 'Requests to be listed' },
  count: {
    fr: (count: number) => counted(count, 'fr', 'demande'),
    en: (count: number) => counted(count, 'en', 'request'),
  },
  empty: { fr: 'Aucune demande', en: 'No requests yet' },
  emptyHint: {
    fr: 'Les demandes envoyées avec le formulaire public « Ajouter mon entreprise » s’afficheront ici.',
    en: 'Requests sent with the public “Add my company” form will appear here.',
  },
  openForm: { fr: 'Voir le formulaire public', en: 'View the public form' },
  author: { fr: 'Demandeur', en: 'Requested by' },
  duplicates: { fr: 'Doublons possibles', en: 'Possible duplicates' },
  otherRequest: { fr: 'une autre demande', en: 'another request' },
  edit: { fr: 'Corriger la demande', en: 'Correct the request' },
  existing: { fr: 'Rattacher à une organisation existante', en: 'Attach to an existing organisation' },
  existingHint: {
    fr: 'L’organisation ne sera pas modifiée. Le demandeur sera ajouté à ses contacts.',
    en: 'The organisation will not change. The person will be added to its contacts.',
  },
  isKnown: {
    fr: 'Cette organisation est-elle déjà dans l’annuaire ?',
    en: 'Is this organisation already in the directory?',
  },
  attachTo: {
    fr: (name: string) => `Oui, rattacher la demande à ${name}`,
    en: (name: string) => `Yes, attach the request to ${name}`,
  },
  attachHint: {
    fr: 'Si vous acceptez, le demandeur est ajouté aux contacts de l’organisation. Une organisation existante n’est pas modifiée.',
    en: 'Accepting adds the requester to the organisation’s contacts. An existing organisation does not change.',
  },
  staysTeamOnly: {
    fr: 'Elle reste visible seulement par l’équipe. Pour la publier, changez d’abord sa visibilité.',
    en: 'It stays visible to the team only. To publish it, change its visibility first.',
  },
  newProfile: { fr: 'Non, créer une organisation', en: 'No, add an organisation' },
  attached: { fr: (name: string) => `Rattachée à ${name}`, en: (name: string) => `Attached to ${name}` },
  decideLead: {
    fr: 'Si vous acceptez, l’organisation est ajoutée à l’annuaire et le demandeur est ajouté à vos contacts.',
    en: 'Accepting lists the organisation and adds the requester to your contacts.',
  },
  membership: { fr: (year: number) => `Adhésion ${year}`, en: (year: number) => `${year} membership` },
  enrols: {
    fr: 'Son adhésion est enregistrée, non payée.',
    en: 'Its membership is recorded, not yet paid.',
  },
  mailed: {
    fr: 'Le demandeur est prévenu par courriel, même en cas de refus.',
    en: 'The requester is notified by email, whatever you decide.',
  },
  skipped: {
    fr: 'Les demandes dont le nom ou le SIREN est déjà connu restent en attente. Corrigez-les, rattachez-les à une organisation ou refusez-les.',
    en: 'Requests with a name or SIREN that already exists are still pending. Correct them, attach them to an organisation or refuse them.',
  },
} as const;

export const receiptWords = {
  listing: {
    subject: {
      fr: 'Nous avons reçu votre demande d’inscription',
      en: 'We have received your request to be listed',
    },
    text: {
      fr: 'Nous avons bien reçu votre demande d’inscription dans l’annuaire. L’équipe va l’examiner, puis vous répondra à cette adresse.',
      en: 'We have received your request to be listed in the directory. The team will review it, then reply to this address.',
    },
  },
  membership: {
    subject: {
      fr: 'Nous avons reçu votre demande d’adhésion',
      en: 'We have received your membership request',
    },
    text: {
      fr: 'Nous avons bien reçu votre demande d’adhésion. L’équipe va l’examiner, puis vous répondra à cette adresse. Vous n’avez rien à payer avant sa réponse.',
      en: 'We have received your membership request. The team will review it, then reply to this address. You have nothing to pay until then.',
    },
  },
  notYou: {
    fr: 'Si vous n’avez pas fait cette demande, ignorez ce message.',
    en: 'If you did not make this request, ignore this message.',
  },
} as const;

export const replyWords = {
  subject: {
    fr: (name: string) => `Votre demande d’ajout : ${name}`,
    en: (name: string) => `Your request to list ${name}`,
  },
  joiningSubject: {
    fr: (name: string) => `Votre demande d’adhésion : ${name}`,
    en: (name: string) => `Your membership request: ${name}`,
  },
  joiningRefused: {
    fr: 'L’équipe n’a pas retenu votre demande d’adhésion.',
    en: 'The team did not accept your membership request.',
  },
  alreadyMember: {
    fr: (year: number) => `Votre entreprise a déjà une adhésion pour ${year}.`,
    en: (year: number) => `Your company already has a membership for ${year}.`,
  },
  hello: { fr: 'Bonjour,', en: 'Hello,' },
  recorded: {
    fr: 'L’équipe a bien enregistré votre demande. Votre entreprise ne figure pas dans l’annuaire public pour le moment.\n\nVos coordonnées ne sont pas publiées. L’équipe les garde pour vous écrire.',
    en: 'The team has recorded your request. Your company is not in the public directory for now.\n\nYour contact details are not published. The team keeps them so that it can contact you.',
  },
  accepted: {
    fr: (url: string) =>
      `Votre entreprise figure dans l’annuaire :\n${url}\n\nVos coordonnées ne sont pas publiées. L’équipe les garde pour vous écrire.`,
    en: (url: string) =>
      `Your company is listed in the directory:\n${url}\n\nYour contact details are not published. The team keeps them so that it can contact you.`,
  },
  refused: {
    fr: 'L’équipe n’a pas retenu votre demande d’ajout à l’annuaire.',
    en: 'The team did not accept your request to be listed in the directory.',
  },
} as const;

export const submissionRefusals = {
  TOO_MANY_TODAY: {
    fr: 'Trop de demandes ont été envoyées en 24 heures.',
    en: 'Too many requests were sent in the last 24 hours.',
  },
  ALL_KNOWN: submissionWords.skipped,
} as const;
