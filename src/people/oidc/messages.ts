export const oidcWords = {
  signIn: { fr: (name: string) => `S’identifier avec ${name}`, en: (name: string) => `Sign in with ${name}` },
  aboutProConnect: { fr: 'Qu’est-ce que ProConnect ?', en: 'What is ProConnect?' },
  identities: { fr: 'Identités associées', en: 'Linked identities' },
  none: {
    fr: (name: string) =>
      `Associez votre identité ${name} à ce compte : vous n’aurez plus besoin d’un lien de connexion.`,
    en: (name: string) =>
      `Link your ${name} identity to this account so that you no longer need a sign-in link.`,
  },
  provider: { fr: 'Fournisseur d’identité', en: 'Identity provider' },
  linkedOn: { fr: 'Associée le', en: 'Linked' },
  action: { fr: 'Action', en: 'Action' },
  link: {
    fr: (name: string) => `Associer une identité ${name}`,
    en: (name: string) => `Link an identity from ${name}`,
  },
  linkEndsTokens: {
    fr: 'Associer une identité ferme vos autres sessions et révoque vos jetons d’API.',
    en: 'Linking an identity ends your other sessions and revokes your API tokens.',
  },
  tokensRevoked: {
    fr: 'Vos jetons d’API ont été révoqués. Créez-en d’autres dans « Mon compte », « Jetons d’API ».',
    en: 'Your API tokens have been revoked. Create new ones under "My account", "API tokens".',
  },
  unlink: { fr: 'Dissocier', en: 'Unlink' },
  lastIdentity: {
    fr: 'Ce site impose la connexion par son fournisseur d’identité. Associez une autre identité avant de dissocier celle-ci, ou demandez un lien de connexion à la personne qui gère le serveur.',
    en: 'This site requires you to sign in through its identity provider. Link another identity before unlinking this one, or ask the server’s operator for a sign-in link.',
  },
  continueTo: { fr: (name: string) => `Continuer vers ${name}`, en: (name: string) => `Continue to ${name}` },
  signedOut: { fr: 'Vous êtes déconnecté de ce site', en: 'You are signed out of this site' },
  stillSignedIn: {
    fr: (name: string) =>
      `${name} ne répond pas : votre session y reste peut-être ouverte. Sur un ordinateur partagé, fermez le navigateur.`,
    en: (name: string) =>
      `${name} is not responding: you may still be signed in there. On a shared computer, close the browser.`,
  },
  failed: { fr: 'La connexion a échoué', en: 'Sign-in failed' },
  byLink: { fr: 'Se connecter par un lien', en: 'Sign in with a link' },
  back: { fr: 'Revenir à mes connexions', en: 'Back to my sessions' },
  linkedSubject: {
    fr: 'Une identité a été associée à votre compte {site}',
    en: 'An identity was linked to your {site} account',
  },
  linkedBody: {
    fr: (name: string) =>
      `Bonjour,\n\nUne identité ${name} permet désormais de se connecter à votre compte. Si ce n’est pas vous, dissociez-la dans « Mon compte », « Mes connexions », et prévenez l’administrateur du site.`,
    en: (name: string) =>
      `Hello,\n\nAn identity from ${name} can now be used to sign in to your account. If this was not you, unlink it under "My account", "My sessions", and tell the site’s administrator.`,
  },
} as const;

/** `{text}` is the provider's name. */
export const oidcRefusals = {
  PROVIDER_DOWN: {
    fr: '{text} ne répond pas. Réessayez dans quelques minutes ; la connexion par un lien reste possible.',
    en: '{text} is not responding. Try again in a few minutes; signing in with a link still works.',
  },
  PROVIDER_DOWN_NO_LINK: {
    fr: '{text} ne répond pas. Réessayez dans quelques minutes. En cas d’urgence, demandez un lien de connexion à la personne qui exploite le serveur.',
    en: '{text} is not responding. Try again in a few minutes. If it is urgent, ask the server’s operator for a sign-in link.',
  },
  PROVIDER_DENIED: {
    fr: 'L’identification a été annulée, ou refusée par {text}.',
    en: 'Sign-in was cancelled, or was refused by {text}.',
  },
  ANSWER_INVALID: {
    fr: 'La réponse de {text} n’a pas pu être vérifiée. Recommencez ; si cela se répète, prévenez l’administrateur du site.',
    en: 'The response from {text} could not be verified. Start again; if this happens again, tell the site’s administrator.',
  },
  LEVEL_TOO_LOW: {
    fr: 'Ce site demande une identification plus forte, par exemple à deux facteurs. Activez-la chez {text}, puis recommencez.',
    en: 'This site requires a more secure sign-in, such as two-factor authentication. Turn it on in {text}, then start again.',
  },
  ATTEMPT_UNKNOWN: {
    fr: 'Cette identification a expiré, ou a commencé dans un autre navigateur. Vérifiez que les cookies sont acceptés, puis recommencez.',
    en: 'This sign-in attempt has expired, or was started in another browser. Check that cookies are allowed, then start again.',
  },
  NOT_LINKED: {
    fr: 'Cette identité {text} n’est associée à aucun compte. Si vous avez été invité, connectez-vous une fois par un lien, puis associez-la dans « Mes connexions ».',
    en: 'This {text} identity is not linked to any account. If you were invited, sign in once with a link, then link the identity under "My sessions".',
  },
  LINKED_ELSEWHERE: {
    fr: 'Cette identité {text} est déjà associée à un autre compte.',
    en: 'This {text} identity is already linked to another account.',
  },
  DEMO_ACCOUNT: {
    fr: 'Une identité {text} ne peut pas être associée à un compte de démonstration.',
    en: 'An identity from {text} cannot be linked to a demonstration account.',
  },
} as const;
