import type { Said } from '#kit/base/i18n.ts';

/** Who writes the file, who is invited to, who only reads it. */
export const teamWords = {
  title: { fr: 'L’équipe', en: 'The team' },
  lead: {
    fr: 'Un mandat vaut pour toutes les candidatures de votre organisation. Le responsable dépose ; les contributeurs écrivent.',
    en: 'A mandate holds for every candidature of your organisation. The lead files; the editors write.',
  },
  manage: { fr: 'Gérer l’équipe et les lecteurs', en: 'Manage the team and the readers' },
  members: { fr: 'Qui écrit', en: 'Who writes' },
  member: { fr: 'Personne', en: 'Person' },
  role: { fr: 'Mandat', en: 'Mandate' },
  since: { fr: 'Depuis', en: 'Since' },
  came: { fr: 'Est venu', en: 'Came' },
  notCame: { fr: 'Pas encore', en: 'Not yet' },
  acts: { fr: 'Actions', en: 'Actions' },
  erased: { fr: 'personne effacée', en: 'erased person' },
  until: { fr: (day: string) => `jusqu’au ${day}`, en: (day: string) => `until ${day}` },
  end: { fr: 'Mettre fin au mandat', en: 'End the mandate' },
  endMeans: {
    fr: 'Cette personne n’ouvrira plus le dossier dès maintenant. Ce qu’elle a écrit reste.',
    en: 'This person no longer opens the file from now on. What they wrote stays.',
  },
  endNow: { fr: 'Mettre fin maintenant', en: 'End it now' },
  inviteEditor: { fr: 'Inviter un contributeur', en: 'Invite an editor' },
  name: { fr: 'Nom', en: 'Name' },
  nameHint: { fr: 'Pour que l’équipe sache qui a écrit.', en: 'So that the team knows who wrote.' },
  email: { fr: 'Adresse électronique', en: 'E-mail address' },
  emailHint: {
    fr: 'Sert à lui envoyer l’invitation, puis ses liens de connexion.',
    en: 'Serves to send the invitation, then their sign-in links.',
  },
  invite: { fr: 'Envoyer l’invitation', en: 'Send the invitation' },
  leadOnly: {
    fr: 'Le responsable de la candidature invite et met fin aux mandats.',
    en: 'The team lead invites and ends mandates.',
  },
  readers: { fr: 'Qui lit sans écrire', en: 'Who reads without writing' },
  readersLead: {
    fr: 'Un lien personnel ouvre le brouillon en lecture, sans compte. Il expire, et vous pouvez le fermer avant.',
    en: 'A personal link opens the draft for reading, without an account. It expires, and you may close it before.',
  },
  noReader: { fr: 'Personne pour le moment.', en: 'Nobody for now.' },
  reader: { fr: 'Pour qui', en: 'For whom' },
  readerHint: {
    fr: 'Ce que l’équipe lira dans cette liste : « relecture, CCI ».',
    en: 'What the team will read in this list: “proofreading, chamber of commerce”.',
  },
  readerEmailHint: {
    fr: 'Sert à envoyer le lien une fois. Elle n’est gardée qu’avec le courriel.',
    en: 'Serves to send the link once. It is kept with the e-mail only.',
  },
  days: { fr: 'Ouvert pendant', en: 'Open for' },
  daysOf: { fr: (days: number) => `${days} jours`, en: (days: number) => `${days} days` },
  lend: { fr: 'Envoyer un lien de lecture', en: 'Send a reading link' },
  state: { fr: 'État', en: 'State' },
  ends: { fr: 'Expire le', en: 'Expires on' },
  waiting: { fr: 'envoyé', en: 'sent' },
  notSent: { fr: 'à transmettre', en: 'to be passed on' },
  opened: { fr: 'ouvert', en: 'opened' },
  expired: { fr: 'expiré', en: 'expired' },
  closed: { fr: 'fermé', en: 'closed' },
  close: { fr: 'Fermer le lien', en: 'Close the link' },
  linkOnce: { fr: 'Lien de lecture, montré cette seule fois', en: 'Reading link, shown this once' },
  linkOnceHint: {
    fr: 'Cette démonstration n’envoie aucun courriel : le voici. Seule son empreinte est gardée.',
    en: 'This demonstration sends no e-mail: here it is. Only its fingerprint is kept.',
  },
  editorSubject: {
    fr: (title: string) => `Vous êtes invité à écrire « ${title} »`,
    en: (title: string) => `You are invited to write “${title}”`,
  },
  editorBody: {
    fr: (title: string, organisation: string, href: string) =>
      `Bonjour,\n\n${organisation} vous invite à écrire avec elle le dossier « ${title} ».\n\nDemandez un lien de connexion à cette adresse, avec l’adresse électronique qui reçoit ce message :\n\n${href}`,
    en: (title: string, organisation: string, href: string) =>
      `Hello,\n\n${organisation} invites you to write the file “${title}” with them.\n\nAsk for a sign-in link at this address, with the e-mail address that receives this message:\n\n${href}`,
  },
  readerSubject: {
    fr: (title: string) => `À lire : « ${title} »`,
    en: (title: string) => `To read: “${title}”`,
  },
  readerBody: {
    fr: (title: string, day: string, href: string) =>
      `Bonjour,\n\nVoici le brouillon du dossier « ${title} », à lire jusqu’au ${day}. Ce lien est personnel :\n\n${href}`,
    en: (title: string, day: string, href: string) =>
      `Hello,\n\nHere is the draft of the file “${title}”, to read until ${day}. This link is personal:\n\n${href}`,
  },
  reading: { fr: 'Brouillon, en lecture seule', en: 'Draft, for reading only' },
  readingLead: {
    fr: (day: string) =>
      `Ce lien est personnel et s’ouvre jusqu’au ${day}. L’équipe peut encore tout changer.`,
    en: (day: string) =>
      `This link is personal and opens until ${day}. The team may still change everything.`,
  },
  gone: { fr: 'Ce lien ne s’ouvre pas', en: 'This link does not open' },
  goneHint: {
    fr: 'Il a expiré, l’équipe l’a fermé, ou l’adresse est incomplète. Demandez-en un autre à qui vous l’a envoyé.',
    en: 'It expired, the team closed it, or the address is incomplete. Ask whoever sent it for another one.',
  },
} as const;

export const teamRefusals: Readonly<Record<string, Said>> = {
  NAME_REQUIRED: { fr: 'Écrivez un nom.', en: 'Write a name.' },
  READER_REQUIRED: { fr: 'Dites pour qui est ce lien.', en: 'Say for whom this link is.' },
  EMAIL_INVALID: {
    fr: 'Écrivez une adresse complète : nom@exemple.fr.',
    en: 'Write a whole address: name@example.com.',
  },
  DAYS_UNKNOWN: { fr: 'Choisissez une durée de la liste.', en: 'Choose a duration from the list.' },
  DEMO_ADDRESS: {
    fr: 'En démonstration, utilisez une adresse en .invalid.',
    en: 'In a demonstration, use an address ending in .invalid.',
  },
  ALREADY_HELD: {
    fr: 'Cette personne écrit déjà avec vous. Si vous avez mis fin à son mandat aujourd’hui, invitez à nouveau demain.',
    en: 'This person already writes with you. If you ended their mandate today, invite again tomorrow.',
  },
};

export const councilRequestWords = {
  title: { fr: 'Proposer la candidature à une assemblée', en: 'Offer the candidature to a council' },
  lead: {
    fr: 'Son secrétariat pourra l’inscrire à un ordre du jour avant le dépôt. Il n’en lira que le titre.',
    en: 'Its secretariat will be able to put it on an agenda before it is filed. It will only read the title.',
  },
  council: { fr: 'Assemblée', en: 'Council' },
  offered: { fr: 'Déjà proposée à :', en: 'Already offered to:' },
  none: {
    fr: 'Il n’y a aucune autre assemblée à qui la proposer.',
    en: 'There is no other council to offer it to.',
  },
} as const;
