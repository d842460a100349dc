export const copiedLinkWords = {
  offer: {
    fr: 'La page suivante vous dira comment transmettre l’invitation : pour un collègue de votre équipe, un lien à copier.',
    en: 'The next page tells you how to pass the invitation on: for a colleague in your team, a link to copy.',
  },
  intro: {
    fr: 'Transmettez vous-même un lien à cette personne.',
    en: 'Give this person a link yourself.',
  },
  byHost: { fr: 'Passer par l’hébergeur', en: 'Ask the host instead' },
  create: { fr: 'Créer un lien d’invitation', en: 'Create an invitation link' },
  title: { fr: 'Lien d’invitation', en: 'Invitation link' },
  hint: {
    fr: (days: number) =>
      `Il sert une seule fois, dans les ${days} jours, et ne sera plus affiché. La personne devra ajouter une clé d’accès pour se reconnecter.`,
    en: (days: number) =>
      `It works once, within ${days} days, and will not be shown again. They will need to add a passkey to sign in again.`,
  },
  unconfirmed: {
    fr: 'L’adresse de ce compte n’est pas confirmée : il n’a que les rôles de son lien d’invitation. Une connexion par un lien reçu par courriel, ou fourni par l’hébergeur, la confirme.',
    en: 'This account’s address is not confirmed, so it only has the roles of its invitation link. Signing in by an e-mailed link, or one from the host, confirms it.',
  },
  notCopiable: {
    fr: 'Un lien à copier n’existe que sans serveur de courriel, pour un compte jamais utilisé et un rôle que vous avez vous-même.',
    en: 'A link to copy exists only without a mail server, for an unused account and a role that you hold yourself.',
  },
} as const;
