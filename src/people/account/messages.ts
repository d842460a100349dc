import { peopleWords } from '../core/messages.ts';

/** The pages and messages for changing one's name and address. */
export const accountWords = {
  mailLang: peopleWords.mailLang,
  signInLang: { fr: 'Celle de ma dernière connexion', en: 'That of my last sign-in' },
  french: peopleWords.french,
  english: peopleWords.english,
  ownData: { fr: 'Mes données personnelles', en: 'My personal data' },
  title: peopleWords.accountTitle,
  lead: {
    fr: 'Modifiez votre nom ou votre adresse électronique.',
    en: 'Change your name or your e-mail address.',
  },
  emailHint: {
    fr: 'Pour changer d’adresse, vous devrez confirmer la nouvelle avec le lien reçu par courriel.',
    en: 'Your address only changes once you confirm the new one using the link we send you.',
  },
  unconfirmed: {
    fr: (email: string) => `L’adresse ${email} doit être confirmée.`,
    en: (email: string) => `The address ${email} still needs to be confirmed.`,
  },
  pending: {
    fr: (email: string, until: string) =>
      `L’adresse ${email} doit être confirmée. Ouvrez le lien envoyé à cette adresse avant le ${until}, sans vous déconnecter.`,
    en: (email: string, until: string) =>
      `The address ${email} needs to be confirmed. Before ${until}, open the link sent to that address. You must be signed in when you open it.`,
  },
  confirm: { fr: 'Confirmer ma nouvelle adresse', en: 'Confirm my new address' },
  confirmLead: {
    fr: (email: string) =>
      `Vous vous connecterez désormais avec ${email}. Vos autres sessions seront fermées.`,
    en: (email: string) =>
      `From now on you will sign in with ${email}. You will be signed out of your other sessions.`,
  },
  confirmBody: {
    fr: (href: string, hours: number) =>
      `Bonjour,\n\nPour utiliser cette adresse pour votre compte, ouvrez ce lien dans les ${hours} heures. S’il faut vous connecter, donnez votre ancienne adresse.\n\n${href}\n\nSi vous n’avez rien demandé, ne transmettez ce lien à personne.`,
    en: (href: string, hours: number) =>
      `Hello,\n\nTo use this address for your account, open this link within ${hours} hours. If you need to sign in, use your old address.\n\n${href}\n\nIf you did not ask for this, do not pass this link on.`,
  },
  changedSubject: {
    fr: 'Votre adresse a changé sur le site {site}',
    en: 'Your address has changed on {site}',
  },
  changedBody: {
    fr: (email: string) =>
      `Bonjour,\n\nVotre compte utilise désormais l’adresse ${email}. Si vous ne l’avez pas demandé, prévenez l’administrateur du site.`,
    en: (email: string) =>
      `Hello,\n\nYour account now uses the address ${email}. If you did not ask for this, tell the site’s administrator.`,
  },
} as const;

export const accountRefusals = {
  LANGUAGE_UNKNOWN: { fr: 'Choisissez le français ou l’anglais.', en: 'Choose French or English.' },
  SEAT_NAME_FIXED: {
    fr: 'Le nom d’un membre fictif reprend son numéro de siège et ne peut pas être modifié.',
    en: 'Fictitious members are named after their seat number, so this name cannot be changed.',
  },
  TOO_MANY_REQUESTS: {
    fr: 'Vous avez déjà demandé plusieurs changements d’adresse : réessayez dans une heure.',
    en: 'You have asked to change your address several times already. Try again in an hour.',
  },
  EMAIL_TAKEN: {
    fr: 'Un autre compte utilise déjà cette adresse.',
    en: 'Another account already uses this address.',
  },
  LINK_CLOSED: {
    fr: 'Ce lien a déjà été utilisé, a expiré ou a été remplacé par une demande plus récente.',
    en: 'This link has already been used, has expired or was replaced by a later request.',
  },
} as const;
