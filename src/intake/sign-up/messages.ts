import { registrationRefusals } from '#kit/fields/registration.messages.ts';
import { siretRefusals } from '#kit/forms/read-siret.ts';

export const signUpWords = {
  signUp: { fr: 'Créer un compte', en: 'Create an account' },
  signUpLead: {
    fr: 'Avec un compte, vous préparez votre demande à votre rythme, puis vous suivez son examen.',
    en: 'With an account, you can prepare your application at your own pace, then track its progress.',
  },
  haveAccount: { fr: 'J’ai déjà un compte : me connecter', en: 'I already have an account: sign in' },
  founderHint: {
    fr: 'Laissez-le vide si votre entreprise n’est pas encore créée, et donnez le nom du projet comme raison sociale.',
    en: 'Leave it blank if your company does not exist yet, and give the project’s name as the legal name.',
  },
  whoApplies: { fr: 'Qui candidate ?', en: 'Who is applying?' },
  whoAppliesLead: {
    fr: 'Votre compte suffit. Le formulaire reprend ce que le site sait déjà de votre entreprise.',
    en: 'Your account is all you need. The form starts with what the site already knows about your company.',
  },
  applyFor: {
    fr: (name: string): string => `Candidater pour ${name}`,
    en: (name: string): string => `Apply for ${name}`,
  },
  otherOrganisation: { fr: 'Inscrire une autre organisation', en: 'Sign up another organisation' },
  yourName: { fr: 'Votre nom', en: 'Your name' },
  checkMail: { fr: 'Consultez votre messagerie', en: 'Check your e-mail' },
  checkMailText: {
    fr: 'Un lien de confirmation vous a été envoyé. Il est valable 7 jours. Pensez à regarder dans les courriers indésirables.',
    en: 'A confirmation link has been sent to you. It is valid for 7 days. Remember to check your spam folder.',
  },
  awaitsManager: {
    fr: 'Inscription à valider par le gestionnaire',
    en: 'The manager has to approve your sign-up',
  },
  awaitsManagerText: {
    fr: 'Ce site n’envoie pas de courriel. Prévenez l’organisateur de l’appel : il a 7 jours pour valider l’inscription, puis vous transmet un lien de connexion.',
    en: 'This site does not send e-mail. Tell the call’s organiser that you have signed up. They have 7 days to approve your sign-up, and will then give you a sign-in link.',
  },
  awaitsCheckText: {
    fr: 'Ce nom ressemble à un nom déjà enregistré. L’organisateur de l’appel a 7 jours pour vérifier votre demande. S’il l’accepte, vous recevrez un e-mail pour vous connecter.',
    en: 'This name resembles one that is already recorded. The call’s organiser has 7 days to check your request. If they accept it, you will get an e-mail to sign in.',
  },
  alreadyKnown: { fr: 'déjà enregistré, sans équipe', en: 'already recorded, without a team' },
  mayBe: {
    fr: (names: string): string => `est-ce ${names} ?`,
    en: (names: string): string => `is it ${names}?`,
  },
  giveAccess: { fr: 'Donner l’accès à', en: 'Give access to' },
  giveAccessHint: {
    fr: 'Sans choix, un nouveau compte est créé sous le nom saisi.',
    en: 'If you choose none, a new account is created under the name typed.',
  },
  confirm: { fr: 'Confirmer mon inscription', en: 'Confirm my sign-up' },
  join: { fr: 'Rejoindre l’équipe', en: 'Join the team' },
  linkGone: { fr: 'Ce lien n’est plus valable', en: 'This link is no longer valid' },
  linkGoneText: {
    fr: 'Il a déjà servi ou il a expiré. Connectez-vous si votre compte existe ; sinon, recommencez depuis la page de l’appel.',
    en: 'It has been used or has expired. Sign in if you have an account; otherwise start again from the call’s page.',
  },
  toApprove: { fr: 'Inscriptions à valider', en: 'Sign-ups to approve' },
  toApproveNote: {
    fr: 'Ces adresses n’ont pas été vérifiées par courriel. Contactez la personne avant d’accepter.',
    en: 'These e-mail addresses have not been verified. Contact each person before you accept.',
  },
  joins: { fr: 'invitation par un membre', en: 'invited by a member' },
  accept: { fr: 'Accepter', en: 'Accept' },
  reject: { fr: 'Refuser', en: 'Reject' },
  call: { fr: 'Appel', en: 'Call' },
  contact: { fr: 'Contact', en: 'Contact' },
  organiser: {
    fr: 'Organisateur de l’appel',
    en: 'Call organiser',
  },
  noContact: {
    fr: 'L’organisateur n’a pas publié ses coordonnées sur ce site. Cherchez-les sur son propre site ou dans l’annonce de l’appel.',
    en: 'The organiser has not published contact details on this site. Look for them on its own website or in the announcement of the call.',
  },
  organisation: { fr: 'Organisation', en: 'Organisation' },
  person: { fr: 'Nom de la personne', en: 'Name of the person' },
  email: { fr: 'Adresse électronique', en: 'E-mail address' },
  action: { fr: 'Action', en: 'Action' },
} as const;

export const signUpMail = {
  fr: 'Pour créer votre compte et préparer votre demande, ouvrez ce lien dans les 7 jours. Si vous n’avez rien demandé, ignorez ce message.',
  en: 'To create your account and prepare your application, open this link within 7 days. If you did not ask for this, ignore this message.',
} as const;

export const signUpRefusals = {
  ...siretRefusals,
  ...registrationRefusals,
  CALL_NOT_OPEN: { fr: 'Cet appel n’est pas ouvert aujourd’hui.', en: 'This call is not open today.' },
  DEMO_ADDRESS: {
    fr: 'En démonstration, utilisez une adresse en .invalid.',
    en: 'In a demo, use an address that ends in .invalid.',
  },
  SITE_INVALID: {
    fr: 'Saisissez l’adresse de votre site, par exemple https://annuaire.exemple.fr, ou laissez ce champ vide.',
    en: 'Enter your site’s address, for example https://directory.example.org, or leave this blank.',
  },
  SITE_IS_THIS_ONE: {
    fr: 'Cette adresse est celle du programme. Si vous n’avez pas votre propre site Totem, laissez ce champ vide.',
    en: 'This is the programme’s address. If you have no Totem site of your own, leave this blank.',
  },
  NAME_TAKEN: {
    fr: 'Ce nom est déjà inscrit. Si vous faites partie de son équipe, connectez-vous ou demandez-lui de vous inviter. Sinon, prévenez l’organisateur de l’appel.',
    en: 'This name is already registered. If you belong to its team, sign in or ask the team to invite you. Otherwise, tell the call’s organiser.',
  },
  MAILBOX_LIMIT: {
    fr: 'Trois demandes ont déjà été faites pour cette adresse en 24 heures. Vous pouvez utiliser un lien déjà reçu.',
    en: 'Three requests have already been made for this address in the last 24 hours. You can use one of the links already sent.',
  },
  CALL_LIMIT: {
    fr: 'Cet appel a reçu trop de demandes de compte en 24 heures.',
    en: 'This call has had too many requests for an account in the last 24 hours.',
  },
  TOO_MANY_INVITATIONS: {
    fr: 'Dix invitations sont déjà en attente. Retirez-en une avant d’en envoyer une autre.',
    en: 'Ten invitations are already pending. Remove one before sending another.',
  },
  ALREADY_MEMBER: {
    fr: 'Cette personne fait déjà partie de l’équipe.',
    en: 'This person is already in the team.',
  },
  ALREADY_CLAIMED: {
    fr: 'Cette organisation a maintenant une équipe, qui peut inviter cette personne.',
    en: 'This organisation now has a team, which can invite this person.',
  },
  SIGN_UP_GONE: {
    fr: 'Cette inscription est déjà traitée ou a expiré.',
    en: 'This sign-up has already been processed or has expired.',
  },
} as const;
