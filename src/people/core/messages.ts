/** What the pages of accounts and mandates say. */
export const peopleWords = {
  enterTitle: { fr: 'Entrer comme…', en: 'Enter as…' },
  enterLead: {
    fr: 'Cette instance est une démonstration : choisissez une personne fictive et essayez ce que son mandat permet. Les faits publiés ne changent pas.',
    en: 'This instance is a demonstration: choose a fictitious person and try what their mandate allows. The published facts do not change.',
  },
  enterAs: { fr: (name: string) => `Entrer comme ${name}`, en: (name: string) => `Enter as ${name}` },
  enterSeat: { fr: 'Entrer à ce siège', en: 'Enter at this seat' },
  seat: { fr: 'Numéro du siège', en: 'Seat number' },
  seatHint: {
    fr: (seats: string) => `De 1 à ${seats} : un siège par membre de l’assemblée.`,
    en: (seats: string) => `From 1 to ${seats}: one seat per member of the assembly.`,
  },
  SEAT_UNKNOWN: {
    fr: 'Ce siège n’existe pas : donnez un numéro de la liste.',
    en: 'There is no such seat: give a number in the range.',
  },
  none: { fr: 'Personne à essayer pour l’instant', en: 'Nobody to try for now' },
  noneHint: {
    fr: 'L’exemple n’est pas chargé : « totem example load » l’installe.',
    en: 'The example is not loaded: "totem example load" installs it.',
  },
  spaceTitle: { fr: 'Mon espace', en: 'My workspace' },
  accountTitle: { fr: 'Mon compte', en: 'My account' },
  spaceLead: {
    fr: (name: string) => `Vous êtes ${name}.`,
    en: (name: string) => `You are ${name}.`,
  },
  nameErased: { fr: 'une personne dont le nom a été effacé', en: 'a person whose name was erased' },
  tasksTitle: { fr: 'À faire', en: 'To do' },
  noTask: { fr: 'Rien ne vous attend pour l’instant.', en: 'Nothing waits for you at the moment.' },
  due: { fr: 'Pour le', en: 'Due' },
  overdue: { fr: 'En retard :', en: 'Overdue:' },
  mandatesTitle: { fr: 'Mes mandats', en: 'My mandates' },
  actAs: { fr: 'Agir sous ce mandat', en: 'Act under this mandate' },
  noMandate: { fr: 'Aucun mandat en cours', en: 'No current mandate' },
  noMandateHint: {
    fr: 'Vous pouvez lire tout ce qui est public. Pour agir, demandez un mandat à l’administrateur de l’instance.',
    en: 'You can read all that is public. To act, ask the administrator of the instance for a mandate.',
  },
  automatic: {
    fr: 'Chaque page utilise d’elle-même le mandat qui convient, et le journal note lequel.',
    en: 'Each page uses the fitting mandate by itself, and the journal records which one.',
  },
  preference: {
    fr: 'Préférer un mandat quand plusieurs conviennent',
    en: 'Prefer one mandate when several fit',
  },
} as const;

/** What the messages say. Plain text: it reads the same everywhere, and hides no other address behind a link. */
export const mailWords = {
  linkSubject: { fr: 'Votre lien pour vous connecter à Totem', en: 'Your link to sign in to Totem' },
  linkBody: {
    fr: (href: string, minutes: number) =>
      [
        'Bonjour,',
        'Vous avez demandé à vous connecter à Totem. Ouvrez cette adresse, puis appuyez sur « Me connecter » :',
        href,
        `Ce lien sert une seule fois, pendant ${minutes} minutes.`,
        'Si vous n’avez rien demandé, ne faites rien : personne n’entre sans ce lien.',
      ].join('\n\n'),
    en: (href: string, minutes: number) =>
      [
        'Hello,',
        'You asked to sign in to Totem. Open this address, then press "Sign me in":',
        href,
        `This link works once, for ${minutes} minutes.`,
        'If you asked for nothing, do nothing: nobody gets in without this link.',
      ].join('\n\n'),
  },
  mandateSubject: {
    fr: 'Un mandat vous est confié dans Totem',
    en: 'A mandate is entrusted to you in Totem',
  },
  mandateBody: {
    fr: (titles: readonly string[], from: string, href: string) =>
      [
        'Bonjour,',
        ...titles.map((title) => `Vous recevez un mandat : ${title}, à partir du ${from}.`),
        'Pour agir, demandez un lien de connexion à cette adresse, avec l’adresse électronique qui reçoit ce message :',
        href,
      ].join('\n\n'),
    en: (titles: readonly string[], from: string, href: string) =>
      [
        'Hello,',
        ...titles.map((title) => `You receive a mandate: ${title}, from ${from}.`),
        'To act, ask for a sign-in link at this address, with the e-mail address that receives this message:',
        href,
      ].join('\n\n'),
  },
} as const;

/** What the pages of signing in say. */
export const signInWords = {
  title: { fr: 'Se connecter', en: 'Sign in' },
  lead: {
    fr: 'Pas de mot de passe : vous entrez par un lien personnel, qui sert une fois.',
    en: 'No password: you get in through a personal link that works once.',
  },
  email: { fr: 'Votre adresse électronique', en: 'Your e-mail address' },
  emailHint: {
    fr: 'Celle à laquelle votre mandat a été confié.',
    en: 'The one your mandate was entrusted to.',
  },
  send: { fr: 'Recevoir un lien', en: 'Receive a link' },
  EMAIL_INVALID: {
    fr: 'Donnez une adresse électronique complète, par exemple nom@exemple.fr',
    en: 'Give a whole e-mail address, for example name@example.org',
  },
  demoInstead: {
    fr: 'Ceci est une démonstration : aucun courriel ne part. Le plus simple est d’entrer comme une personne de l’exemple.',
    en: 'This is a demonstration: no mail leaves. The simplest is to enter as a person of the example.',
  },
  demoEnterAs: { fr: 'Choisir une personne', en: 'Choose a person' },
  noMail: { fr: 'Aucun courriel ne part de ce site', en: 'This site sends no e-mail' },
  noMailHint: {
    fr: 'Il n’a pas de serveur de messagerie (SMTP). La personne qui gère le serveur peut afficher un lien personnel, puis le transmettre à son destinataire :',
    en: 'It has no mail server (SMTP). Whoever runs the server can print a personal link, then pass it on to its recipient:',
  },
  addressArgument: { fr: 'ADRESSE', en: 'ADDRESS' },
  demoMail: {
    fr: 'Aucun courriel ne part d’une démonstration :',
    en: 'A demonstration sends no e-mail:',
  },
  demoMailLink: { fr: 'ses messages se lisent sur le site', en: 'its messages are read on the site' },
  realAccountLink: {
    fr: 'Ceux d’un compte réel (pour un essai, prenez une adresse en « .invalid ») n’y figurent pas : ses liens s’obtiennent sur le serveur, avec',
    en: 'Those of a real account (for a trial, use an address ending in ".invalid") are left out: its links are printed on the server, with',
  },
  sentTitle: { fr: 'Regardez votre courriel', en: 'Look at your mail' },
  sentLead: {
    fr: (minutes: number) =>
      `Si cette adresse a un compte, un lien vient de lui être envoyé. Il sert une fois, pendant ${minutes} minutes.`,
    en: (minutes: number) =>
      `If this address has an account, a link was just sent to it. It works once, for ${minutes} minutes.`,
  },
  notSentTitle: {
    fr: 'Demandez votre lien à qui gère le serveur',
    en: 'Ask whoever runs the server for your link',
  },
  writtenLead: {
    fr: (minutes: number) =>
      `Si cette adresse a un compte, un lien vient de lui être envoyé dans la boîte locale, sauf si ce compte est réel. Il sert une fois, pendant ${minutes} minutes.`,
    en: (minutes: number) =>
      `If this address has an account, a link was just sent to it in the local outbox, unless the account is a real one. It works once, for ${minutes} minutes.`,
  },
  providerOnly: {
    fr: 'Si votre compte est associé au fournisseur d’identité de ce site, passez par lui pour vous connecter. Vous ne recevrez pas de lien, et ceux déjà reçus ne fonctionnent plus.',
    en: 'If your account is linked to this site’s identity provider, sign in through it. You will receive no link, and those already received do not work.',
  },
  sentNothing: {
    fr: 'Rien n’arrive ? Regardez les indésirables et vérifiez l’adresse. Après plusieurs demandes, aucun message ne part tant que le dernier lien reçu est valable : utilisez-le.',
    en: 'Nothing comes? Look among unwanted mail and check the address. After several requests, no message is sent while the last link you received still works: use that one.',
  },
  openOutbox: { fr: 'Ouvrir la boîte locale', en: 'Open the local outbox' },
  askAgain: { fr: 'Donner une autre adresse', en: 'Give another address' },
  askNew: { fr: 'Demander un nouveau lien', en: 'Ask for a new link' },
  useTitle: { fr: 'Un dernier geste', en: 'One last step' },
  useLead: {
    fr: 'Ce lien est valable. Il sera consommé quand vous appuierez.',
    en: 'This link is valid. It will be used up when you press.',
  },
  use: { fr: 'Me connecter', en: 'Sign me in' },
  LINK_USED: { fr: 'Ce lien a déjà servi', en: 'This link was already used' },
  LINK_EXPIRED: { fr: 'Ce lien a expiré', en: 'This link has expired' },
  LINK_UNKNOWN: { fr: 'Ce lien n’est pas connu', en: 'This link is not known' },
  refusedWhy: {
    fr: {
      LINK_USED:
        'Un lien ouvre une seule session. Si ce n’est pas vous qui l’avez ouvert, prévenez l’administrateur de l’instance.',
      LINK_EXPIRED:
        'Un lien sert pendant un quart d’heure (un jour s’il a été affiché par « totem sign-in-link »), puis n’ouvre plus rien.',
      LINK_UNKNOWN: 'L’adresse est peut-être coupée : copiez-la entière depuis le message.',
    },
    en: {
      LINK_USED:
        'A link opens one session only. If it was not you who opened it, tell the administrator of the instance.',
      LINK_EXPIRED:
        'A link works for a quarter of an hour (a day if "totem sign-in-link" printed it), then opens nothing.',
      LINK_UNKNOWN: 'The address may be cut: copy it whole from the message.',
    },
  },
  outboxTitle: { fr: 'Boîte locale', en: 'Local outbox' },
  outboxLead: {
    fr: 'Ceci est une démonstration : les messages ne partent pas, ils se lisent ici, le plus récent d’abord.',
    en: 'This is a demonstration: messages do not leave, they are read here, newest first.',
  },
  outboxEmpty: { fr: 'Aucun message pour l’instant', en: 'No message for now' },
  outboxEmptyHint: {
    fr: 'Demandez un lien pour une adresse de l’exemple, comme territory-lead@exemple.invalid.',
    en: 'Ask for a link for an address of the example, such as territory-lead@exemple.invalid.',
  },
  to: { fr: 'À', en: 'To' },
  writtenAt: { fr: 'Écrit le', en: 'Written on' },
} as const;
