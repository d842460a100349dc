import { callWords } from '../../call/calls/messages.ts';

export const territorySignUpWords = {
  territory: { fr: 'Nom du territoire', en: 'Name of the territory' },
  site: { fr: 'Adresse de votre propre site Totem', en: 'Address of your own Totem site' },
  siteHint: {
    fr: 'Votre territoire a déjà son site Totem ? Votre annuaire y reste, et vous déposez ici le dossier que vous y préparez. Sinon, laissez vide : vous aurez un annuaire ici.',
    en: 'Does your territory already have its own Totem site? Your directory stays there, and you upload here the application that you prepare there. If not, leave this blank: you will have a directory here.',
  },
  ownSite: { fr: 'Site du territoire', en: 'Territory’s site' },
  hosted: { fr: 'Hébergé ici', en: 'Hosted here' },
  siteUnconfirmed: { fr: 'Adresse à confirmer', en: 'Address to confirm' },
  knownTitle: {
    fr: 'Votre territoire a déjà un compte ?',
    en: 'Does your territory already have an account?',
  },
  knownText: {
    fr: 'S’il a une équipe, demandez-lui de vous inviter. S’il a déjà eu un label, inscrivez-vous sous son nom : l’organisateur vérifiera votre demande. Si plus personne n’a accès au compte, adressez-vous à l’organisateur de l’appel.',
    en: 'If it has a team, ask them to invite you. If it has had a label before, sign up under its name: the organiser will check your request. If nobody can access the account any more, ask the call’s organiser.',
  },
  notOffered: callWords.byInvitation,
  isOpen: {
    fr: 'Tant que l’appel est ouvert, un territoire peut créer son compte depuis la page de l’appel.',
    en: 'While the call is open, a territory can create its account from the call’s page.',
  },
  isClosed: {
    fr: 'Cet appel ne propose pas d’inscription : l’administrateur crée les comptes des territoires.',
    en: 'This call does not offer sign-up: the administrator creates the territories’ accounts.',
  },
  howToChange: {
    fr: 'Pour changer ce choix, préparez un erratum et modifiez « Inscription des territoires ».',
    en: 'To change this, prepare a correction of the call and edit “Sign-up for territories”.',
  },
  noContact: {
    fr: 'La page d’inscription ne donne aucun moyen de vous joindre.',
    en: 'The sign-up page gives no way to reach you.',
  },
  addContact: {
    fr: 'Ajouter vos coordonnées à l’en-tête des documents',
    en: 'Add your contact details to the letterhead',
  },
  signedUp: { fr: 'Territoires inscrits', en: 'Territories that signed up' },
  signedUpNote: {
    fr: 'Vérifiez que ces personnes représentent bien leur territoire.',
    en: 'Check that these people do represent their territory.',
  },
  none: { fr: 'Aucun territoire ne s’est inscrit.', en: 'No territory has signed up.' },
  name: { fr: 'Territoire', en: 'Territory' },
  leads: { fr: 'Responsables', en: 'Leads' },
  on: { fr: 'Inscrit le', en: 'Signed up on' },
  noAccess: { fr: 'Plus personne n’a accès', en: 'Nobody has access any more' },
  unconfirmed: { fr: 'En attente de confirmation par courriel', en: 'Waiting for confirmation by e-mail' },
  withdraw: { fr: 'Retirer l’accès', en: 'Withdraw access' },
  withdrawIntro: {
    fr: 'Toute l’équipe perd son accès, et une autre personne pourra s’inscrire sous ce nom. L’administrateur peut rétablir l’accès.',
    en: 'The whole team loses access, and someone else will be able to sign up under this name. The administrator can restore access.',
  },
  withdrawNow: { fr: 'Confirmer le retrait', en: 'Confirm the withdrawal' },
  withdrawn: { fr: 'L’accès est retiré.', en: 'Access has been withdrawn.' },
  accepted: {
    fr: 'Cette personne a maintenant accès à son territoire.',
    en: 'This person now has access to their territory.',
  },
  acceptedSubject: {
    fr: (call: string) => `Inscription acceptée : ${call}`,
    en: (call: string) => `Sign-up accepted: ${call}`,
  },
  acceptedMail: {
    fr: 'L’organisateur a accepté votre inscription. Connectez-vous avec cette adresse pour préparer la candidature de votre territoire.',
    en: 'The organiser has accepted your sign-up. Sign in with this address to prepare your territory’s application.',
  },
  rejected: { fr: 'L’inscription est refusée.', en: 'The sign-up has been rejected.' },
} as const;

export const territorySignUpRefusals = {
  HAS_FILED: {
    fr: 'Ce territoire a déposé une candidature. Seul l’administrateur peut modifier son équipe.',
    en: 'This territory has submitted an application. Only the administrator can change its team.',
  },
} as const;
