/** What the pages of accounts and mandates say. */
export const peopleWords = {
  mailLang: { fr: 'Langue des courriels', en: 'Language of e-mails' },
  french: { fr: 'Français', en: 'French' },
  english: { fr: 'Anglais', en: 'English' },
  enterTitle: { fr: 'Entrer comme…', en: 'Enter as…' },
  enterLead: {
    fr: 'Ce site est une démonstration. Choisissez une personne fictive pour essayer son rôle. Vos modifications sont enregistrées.',
    en: 'This site is a demo. Choose a fictitious person to try their role. Your changes are saved.',
  },
  enterAs: { fr: (name: string) => `Entrer comme ${name}`, en: (name: string) => `Sign in as ${name}` },
  enterSeat: { fr: 'Entrer comme ce membre', en: 'Sign in as this member' },
  seat: { fr: 'Numéro du siège', en: 'Seat number' },
  seatHint: {
    fr: (seats: string) => `De 1 à ${seats} : un siège par membre de l’assemblée.`,
    en: (seats: string) => `From 1 to ${seats}: one seat per member of the council.`,
  },
  SEAT_UNKNOWN: {
    fr: 'Ce siège n’existe pas : saisissez un numéro de la liste.',
    en: 'This seat does not exist. Enter a number in the range shown.',
  },
  none: { fr: 'Aucun compte de démonstration', en: 'No demo accounts' },
  noneHint: {
    fr: 'Les données d’exemple ne sont pas chargées. Lancez « totem example load » pour les installer.',
    en: 'The example data is not loaded. Run “totem example load” to install it.',
  },
  spaceTitle: { fr: 'Mon espace', en: 'My workspace' },
  accountTitle: { fr: 'Mon compte', en: 'My account' },
  spaceLead: {
    fr: (name: string) => `Bonjour ${name}`,
    en: (name: string) => `Hello ${name}`,
  },
  tasksTitle: { fr: 'À faire', en: 'To do' },
  noTask: { fr: 'Vous n’avez rien à faire pour l’instant.', en: 'You have nothing to do for now.' },
  due: { fr: 'Pour le', en: 'Due' },
  overdue: { fr: 'En retard :', en: 'Overdue:' },
  mandatesTitle: { fr: 'Mes rôles', en: 'My roles' },
  actAs: { fr: 'Utiliser ce rôle', en: 'Use this role' },
  noMandate: { fr: 'Aucun rôle en cours', en: 'No current role' },
  noMandateHint: {
    fr: 'Vous pouvez consulter les pages publiques. Pour en faire plus, demandez un rôle à l’administrateur du site.',
    en: 'You can view the public pages. To do more, ask the site’s administrator for a role.',
  },
  automatic: {
    fr: 'Le rôle nécessaire est choisi automatiquement sur chaque page. Il est indiqué dans le journal.',
    en: 'The role you need is selected automatically on each page. It is recorded in the audit log.',
  },
  preference: {
    fr: 'Choisir le rôle à utiliser quand plusieurs conviennent',
    en: 'Choose the role to use when several apply',
  },
} as const;

/** What the messages say. Plain text: it reads the same everywhere, and hides no other address behind a link. */
export const mailWords = {
  linkSubject: { fr: 'Votre lien pour vous connecter à {site}', en: 'Your link to sign in to {site}' },
  linkBody: {
    fr: (href: string, minutes: number) =>
      [
        'Bonjour,',
        'Vous avez demandé à vous connecter. Ouvrez cette adresse, puis appuyez sur « Me connecter » :',
        href,
        `Ce lien est à usage unique et valable ${minutes} minutes.`,
        'Si vous n’êtes pas à l’origine de cette demande, ignorez ce message.',
      ].join('\n\n'),
    en: (href: string, minutes: number) =>
      [
        'Hello,',
        'You asked to sign in. Open this address, then press "Sign me in":',
        href,
        `This link works once, for ${minutes} minutes.`,
        'If you did not ask for this, you can ignore this message.',
      ].join('\n\n'),
  },
  mandateSubject: { fr: 'Votre accès à {site}', en: 'Your access to {site}' },
  invitedBy: {
    fr: (inviter: string, site: string) => `${inviter} vous invite sur le site ${site}.`,
    en: (inviter: string, site: string) => `${inviter} invites you to the site ${site}.`,
  },
  mandateBody: {
    fr: (invitation: string, titles: readonly string[], from: string, href: string) =>
      [
        'Bonjour,',
        invitation,
        ...titles.map((title) => `Un rôle vous a été attribué : ${title}, à partir du ${from}.`),
        'Pour vous connecter, ouvrez cette page et saisissez votre adresse électronique :',
        href,
      ].join('\n\n'),
    en: (invitation: string, titles: readonly string[], from: string, href: string) =>
      [
        'Hello,',
        invitation,
        ...titles.map((title) => `You have been given a role: ${title}, from ${from}.`),
        'To sign in, open this page and enter your e-mail address:',
        href,
      ].join('\n\n'),
  },
} as const;

/** What the pages of signing in say. */
export const signInWords = {
  title: { fr: 'Se connecter', en: 'Sign in' },
  lead: {
    fr: 'Pas de mot de passe : vous recevez un lien de connexion à usage unique.',
    en: 'No password is needed: you receive a single-use sign-in link.',
  },
  email: { fr: 'Votre adresse électronique', en: 'Your e-mail address' },
  emailHint: {
    fr: 'L’adresse à laquelle vous avez reçu votre invitation.',
    en: 'The address your invitation was sent to.',
  },
  send: { fr: 'Recevoir un lien', en: 'Send me a link' },
  EMAIL_INVALID: {
    fr: 'Saisissez une adresse électronique complète, par exemple nom@exemple.fr',
    en: 'Enter a full e-mail address, for example name@example.org',
  },
  demoInstead: {
    fr: 'Ceci est une démonstration : aucun courriel n’est envoyé. Le plus simple est de choisir un compte de démonstration.',
    en: 'This is a demo and sends no e-mail. The easiest way in is to choose one of the demo users.',
  },
  demoEnterAs: { fr: 'Choisir une personne', en: 'Choose a person' },
  askTeam: {
    fr: 'Contactez directement l’équipe du territoire.',
    en: 'Contact the territory’s team directly.',
  },
  noMailHint: {
    fr: 'La personne qui gère le serveur peut générer un lien personnel, puis le transmettre à son destinataire :',
    en: 'Whoever runs the server can generate a personal link, then pass it on to its recipient:',
  },
  askAdministrator: {
    fr: 'Pour vous connecter, demandez un lien personnel à l’administrateur du site.',
    en: 'To sign in, ask the site’s administrator for a personal link.',
  },
  forAdministrator: {
    fr: 'L’administrateur obtient ce lien en lançant cette commande sur le serveur, avec votre adresse électronique à la place de « ADRESSE » :',
    en: 'The administrator gets this link by running this command on the server, with your e-mail address in place of “ADDRESS”:',
  },
  addressArgument: { fr: 'ADRESSE', en: 'ADDRESS' },
  demoMail: {
    fr: 'Un site de démonstration n’envoie pas de courriel :',
    en: 'A demo site does not send e-mail:',
  },
  demoMailLink: {
    fr: 'vous pouvez lire ses messages sur le site',
    en: 'you can read its messages on the site',
  },
  realAccountLink: {
    fr: 'Les messages destinés à un compte réel ne sont pas affichés. Pour un essai, utilisez une adresse qui se termine par « .invalid ». Pour obtenir le lien de connexion d’un compte réel, lancez cette commande sur le serveur :',
    en: 'Messages to real accounts are not shown. For a test, use an address ending in ".invalid". To get a sign-in link for a real account, run this on the server:',
  },
  sentTitle: { fr: 'Consultez votre messagerie', en: 'Check your e-mail' },
  sentLead: {
    fr: (minutes: number) =>
      `Si cette adresse a un compte, un lien vient de lui être envoyé. Il est à usage unique et valable ${minutes} minutes.`,
    en: (minutes: number) =>
      `If this address has an account, a link was just sent to it. It can be used once and is valid for ${minutes} minutes.`,
  },
  notSentTitle: {
    fr: 'Demandez votre lien à l’administrateur du serveur',
    en: 'Ask the server’s administrator for your link',
  },
  writtenLead: {
    fr: (minutes: number) =>
      `Si cette adresse a un compte de démonstration, un lien vient de lui être envoyé dans la boîte locale. Il est à usage unique et valable ${minutes} minutes.`,
    en: (minutes: number) =>
      `If this address has a demo account, a link is now in the local outbox. It can be used once and is valid for ${minutes} minutes.`,
  },
  providerOnly: {
    fr: 'Si votre compte est associé au fournisseur d’identité de ce site, passez par lui pour vous connecter. Vous ne recevrez pas de lien, et ceux déjà reçus ne fonctionnent plus.',
    en: 'If your account is linked to this site’s identity provider, use that provider to sign in. You will not be sent a link, and any earlier links no longer work.',
  },
  sentNothing: {
    fr: 'Vous n’avez rien reçu ? Consultez vos courriers indésirables et vérifiez l’adresse. Si vous avez fait plusieurs demandes, utilisez le dernier lien reçu : aucun autre ne sera envoyé tant qu’il est valable.',
    en: 'No message? Check your spam folder and the address you entered. If you asked several times, use the last link you received. No new link is sent while that one is valid.',
  },
  openOutbox: { fr: 'Ouvrir la boîte locale', en: 'Open the local outbox' },
  askAgain: { fr: 'Saisir une autre adresse', en: 'Use another address' },
  askNew: { fr: 'Demander un nouveau lien', en: 'Ask for a new link' },
  useTitle: { fr: 'Confirmez la connexion', en: 'Confirm your sign-in' },
  useLead: {
    fr: 'Ce lien est valable. Il ne sert qu’une fois.',
    en: 'This link is valid. It works only once.',
  },
  stay: { fr: 'Garder ma connexion 30 jours', en: 'Stay signed in for 30 days' },
  stayHint: { fr: 'Décochez sur un appareil partagé.', en: 'Untick this on a shared device.' },
  again: {
    fr: 'Par sécurité, reconnectez-vous avant de continuer. Le lien vous ramènera à la page demandée.',
    en: 'For security, sign in again before you continue. The link will bring you back to the page you asked for.',
  },
  use: { fr: 'Me connecter', en: 'Sign me in' },
  LINK_USED: { fr: 'Ce lien a déjà été utilisé', en: 'This link has already been used' },
  LINK_EXPIRED: { fr: 'Ce lien a expiré', en: 'This link has expired' },
  LINK_UNKNOWN: { fr: 'Ce lien n’est pas reconnu', en: 'This link is not recognised' },
  refusedWhy: {
    fr: {
      LINK_USED:
        'Un lien ne permet de se connecter qu’une fois. Si ce n’est pas vous qui l’avez ouvert, prévenez l’administrateur du site.',
      LINK_EXPIRED:
        'Un lien est valable un quart d’heure (un jour s’il a été généré par « totem sign-in-link »).',
      LINK_UNKNOWN: 'Le lien est peut-être incomplet. Copiez-le en entier depuis le message.',
    },
    en: {
      LINK_USED:
        'A link can be used to sign in only once. If you did not use it yourself, tell the site’s administrator.',
      LINK_EXPIRED: 'A link is valid for 15 minutes (one day if it was generated with "totem sign-in-link").',
      LINK_UNKNOWN: 'The link may be incomplete. Copy all of it from the message.',
    },
  },
  outboxTitle: { fr: 'Boîte locale', en: 'Local outbox' },
  outboxLead: {
    fr: 'Ceci est une démonstration : les messages ne sont pas envoyés. Ils s’affichent ici, le plus récent d’abord.',
    en: 'This is a demo: messages are not sent. They appear here, newest first.',
  },
  outboxEmpty: { fr: 'Aucun message pour l’instant', en: 'No messages yet' },
  outboxEmptyHint: {
    fr: 'Demandez un lien pour une adresse de démonstration, comme territory-lead@exemple.invalid.',
    en: 'Ask for a link for one of the demo addresses, such as territory-lead@exemple.invalid.',
  },
  to: { fr: 'À', en: 'To' },
  attachment: { fr: 'Pièce jointe', en: 'Attachment' },
  writtenAt: { fr: 'Écrit le', en: 'Created on' },
} as const;
