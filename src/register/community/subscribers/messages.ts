import { subscriberLimits } from './rules.ts';

export const subscribeWords = {
  lead: {
    fr: 'Recevez nos actualités et nos invitations. C’est gratuit et ouvert à tous, avec ou sans entreprise.',
    en: 'Get our news and invitations. It is free and open to everybody, with or without a company.',
  },
  email: { fr: 'Adresse électronique', en: 'E-mail address' },
  firstName: { fr: 'Prénom', en: 'First name' },
  lastName: { fr: 'Nom', en: 'Last name' },
  organisation: { fr: 'Entreprise ou école', en: 'Company or school' },
  profile: { fr: 'Vous êtes', en: 'You are' },
  lang: { fr: 'Langue des courriels', en: 'Language of emails' },
  privacy: {
    fr: 'Seule l’équipe voit vos coordonnées. Chaque envoi contient un lien pour vous désabonner.',
    en: 'Only the team sees your details. Every mailing has a link to unsubscribe.',
  },
  join: { fr: 'M’inscrire', en: 'Sign up' },
  already: {
    fr: 'Déjà inscrit ? Saisissez votre adresse : le lien reçu permet aussi de corriger vos coordonnées ou de partir.',
    en: 'Already signed up? Enter your address: the link also lets you correct your details or leave.',
  },
  checkMail: {
    fr: `Ouvrez le lien que nous vous envoyons pour confirmer votre adresse. Il est valable ${subscriberLimits.unconfirmedDays} jours.`,
    en: `Open the link that we are sending you to confirm your address. It is valid for ${subscriberLimits.unconfirmedDays} days.`,
  },
  left: { fr: 'Votre inscription est effacée.', en: 'Your sign-up has been deleted.' },
  linkGone: {
    fr: 'Ce lien n’est plus valable. Pour en recevoir un autre, saisissez votre adresse dans le formulaire d’inscription.',
    en: 'This link is no longer valid. To get another, enter your address in the sign-up form.',
  },
  confirmTitle: { fr: 'Confirmez votre inscription', en: 'Confirm your sign-up' },
  confirmMoveTitle: { fr: 'Confirmez votre nouvelle adresse', en: 'Confirm your new address' },
  confirm: { fr: 'Confirmer', en: 'Confirm' },
  cancel: { fr: 'Annuler la demande', en: 'Cancel the request' },
  ownTitle: { fr: 'Votre inscription', en: 'Your sign-up' },
  subscribed: {
    fr: 'Vous recevez nos actualités et nos invitations.',
    en: 'You get our news and invitations.',
  },
  notSubscribed: { fr: 'Vous ne recevez pas nos actualités.', en: 'You do not get our news.' },
  subscribeAgain: { fr: 'Me réabonner', en: 'Subscribe again' },
  keepLink: {
    fr: 'Gardez ce lien pour vous : il permet de modifier votre inscription pendant un an.',
    en: 'Keep this link to yourself: it lets you change your sign-up for a year.',
  },
  correct: { fr: 'Corriger mes coordonnées', en: 'Correct my details' },
  save: { fr: 'Enregistrer', en: 'Save' },
  saved: { fr: 'Vos coordonnées sont enregistrées.', en: 'Your details have been saved.' },
  move: { fr: 'Changer d’adresse', en: 'Change my address' },
  newEmail: { fr: 'Nouvelle adresse électronique', en: 'New e-mail address' },
  moveHint: {
    fr: 'Si vous êtes aussi le contact d’une organisation, demandez à l’équipe de changer cette adresse-là.',
    en: 'If you are also an organisation’s contact, ask the team to change that address.',
  },
  sendLink: { fr: 'Recevoir le lien', en: 'Send me the link' },
  leave: { fr: 'Quitter la communauté', en: 'Leave the community' },
  leaveIntro: {
    fr: 'Votre inscription sera effacée, et vous ne recevrez plus nos envois groupés.',
    en: 'Your sign-up will be deleted, and you will no longer get our mailings.',
  },
  confirmLeave: { fr: 'Effacer mon inscription', en: 'Delete my sign-up' },
  asPerson: {
    fr: 'Sans entreprise ? Rejoignez la communauté à titre personnel',
    en: 'No company? Join the community in your own name',
  },
} as const;

export const subscribeSettingsWords = {
  title: { fr: 'Inscription à la communauté', en: 'Community sign-up' },
  lead: {
    fr: 'Le formulaire public par lequel une personne s’abonne à vos actualités.',
    en: 'The public form with which a person subscribes to your news.',
  },
  settings: { fr: 'Réglages', en: 'Settings' },
  isOpen: { fr: 'Ouvrir les inscriptions', en: 'Open sign-ups' },
  isOpenHint: {
    fr: 'L’inscription est proposée sur « Nous rejoindre », dans les actualités et sur les inscriptions aux événements. Le site doit envoyer des courriels.',
    en: 'Sign-up is offered on “Join us”, in the news and on event registrations. The site must send email.',
  },
  profiles: { fr: 'Profils proposés', en: 'Choices for “You are”' },
  profilesHint: {
    fr: 'Séparés par des virgules, par exemple Étudiant, Mentor. Le profil choisi devient une étiquette.',
    en: 'Separated by commas, for example Student, Mentor. The person’s choice becomes a tag.',
  },
  welcomeFr: { fr: 'Message de bienvenue', en: 'Welcome message, in French' },
  welcomeEn: { fr: 'Message de bienvenue, en anglais', en: 'Welcome message, in English' },
  welcomeHint: {
    fr: 'Affiché une fois l’adresse confirmée, par exemple avec le lien de votre messagerie de groupe.',
    en: 'Shown once the address is confirmed, for example with the link to your group chat.',
  },
} as const;

export const subscribeMailWords = {
  join: {
    subject: { fr: 'Confirmez votre inscription', en: 'Confirm your sign-up' },
    text: {
      fr: 'Pour confirmer votre adresse et recevoir nos actualités, ouvrez ce lien. Il vous permettra aussi de corriger vos coordonnées ou de partir :',
      en: 'To confirm your address and get our news, open this link. It will also let you correct your details or leave:',
    },
  },
  move: {
    subject: { fr: 'Confirmez votre nouvelle adresse', en: 'Confirm your new address' },
    text: {
      fr: 'Pour recevoir désormais nos actualités à cette adresse, ouvrez ce lien :',
      en: 'To get our news at this address from now on, open this link:',
    },
  },
  notYou: {
    fr: (days: number) =>
      `Si vous n’avez rien demandé, ignorez ce message : la demande est effacée dans ${days} jours.`,
    en: (days: number) =>
      `If you did not ask for this, ignore this message: the request is deleted in ${days} days.`,
  },
} as const;

export const subscribeRefusals = {
  TOO_MANY_TODAY: {
    fr: 'Trop d’inscriptions ont été demandées aujourd’hui.',
    en: 'Too many sign-ups have been requested today.',
  },
  FORM_CLOSED: { fr: 'Les inscriptions sont fermées.', en: 'Sign-ups are closed.' },
  NO_MAIL: {
    fr: 'Ce site n’envoie pas de courriel. Contactez directement l’équipe.',
    en: 'This site does not send email. Contact the team directly.',
  },
  SAME_ADDRESS: { fr: 'C’est déjà votre adresse.', en: 'This is already your address.' },
  TAGS_INVALID: {
    fr: `Saisissez ${subscriberLimits.tags} étiquettes au plus, de ${subscriberLimits.tagLength} caractères au plus chacune.`,
    en: `Enter at most ${subscriberLimits.tags} tags, each of ${subscriberLimits.tagLength} characters or fewer.`,
  },
} as const;

export const subscribeLanguages = {
  fr: { fr: 'Français', en: 'French' },
  en: { fr: 'Anglais', en: 'English' },
} as const;
