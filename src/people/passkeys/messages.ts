import { passkeysMax } from './rules.ts';

export const passkeyWords = {
  title: { fr: 'Mes clés d’accès', en: 'My passkeys' },
  lead: {
    fr: 'Une clé d’accès permet de vous connecter sans courriel, avec le code de votre appareil, votre empreinte digitale ou une clé de sécurité.',
    en: 'A passkey lets you sign in with your device’s PIN, fingerprint or security key instead of an e-mail link.',
  },
  required: {
    fr: 'Ce site exige une clé d’accès validée pour approuver un paiement ou signer une décision.',
    en: 'This site requires an approved passkey to approve a payment or sign a decision.',
  },
  approvalOptional: {
    fr: 'Vous pouvez vous connecter avec n’importe laquelle de vos clés. Dès que l’une d’elles est validée, vous confirmez avec elle vos paiements et vos décisions.',
    en: 'You can sign in with any passkey. Once one of them is approved, you confirm your payments and decisions with it.',
  },
  unnamed: { fr: 'Clé d’accès', en: 'Passkey' },
  approvalHint: {
    fr: 'Pour faire valider une clé, donnez son code de vive voix à un administrateur. Ne le faites que pour une clé que vous avez ajoutée vous-même. Si vous perdez une clé, faites-la retirer par un administrateur, ajoutez-en une autre et faites-la valider.',
    en: 'To get a passkey approved, read its code aloud to an administrator. Only do this for a passkey you added yourself. If you lose a passkey, ask an administrator to remove it, then add another and get it approved.',
  },
  caption: { fr: 'Clés enregistrées', en: 'Registered passkeys' },
  none: { fr: 'Aucune clé d’accès n’est enregistrée.', en: 'No passkeys are registered.' },
  name: { fr: 'Nom de la clé', en: 'Passkey name' },
  nameHint: {
    fr: 'Pour la reconnaître, par exemple « Téléphone ».',
    en: 'A name to help you recognise it, for example “Phone”.',
  },
  added: { fr: 'Ajoutée le', en: 'Added' },
  lastUsed: { fr: 'Dernière utilisation', en: 'Last used' },
  never: { fr: 'Jamais', en: 'Never' },
  use: { fr: 'Paiements et décisions', en: 'Payments and decisions' },
  approved: { fr: 'Validée', en: 'Approved' },
  unapproved: { fr: 'Non validée', en: 'Not approved' },
  code: { fr: 'Code', en: 'Code' },
  actions: { fr: 'Actions', en: 'Actions' },
  addTitle: { fr: 'Nouvelle clé', en: 'New passkey' },
  add: { fr: 'Ajouter une clé d’accès', en: 'Add a passkey' },
  rename: { fr: 'Renommer', en: 'Rename' },
  renameTitle: { fr: 'Renommer la clé', en: 'Rename the passkey' },
  remove: { fr: 'Retirer', en: 'Remove' },
  removeTitle: { fr: 'Retirer la clé', en: 'Remove the passkey' },
  removeLead: {
    fr: 'Cette clé ne sera plus utilisable. Les autres connexions ouvertes avec elle seront fermées.',
    en: 'This passkey will stop working, and the other sessions opened with it will end.',
  },
  approve: { fr: 'Valider', en: 'Approve' },
  approveTitle: { fr: 'Valider la clé', en: 'Approve the passkey' },
  approveOwnLead: {
    fr: 'Cette clé permettra de confirmer des paiements et des décisions. Pour la valider, vous devrez utiliser une de vos clés déjà validées.',
    en: 'This passkey will be able to confirm payments and decisions. You will be asked to use one of your approved passkeys.',
  },
  alreadyApproved: { fr: 'Cette clé est déjà validée.', en: 'This passkey is already approved.' },
  signIn: { fr: 'Se connecter avec une clé d’accès', en: 'Sign in with a passkey' },
  byLink: { fr: 'Se connecter par un lien', en: 'Sign in with a link' },
  confirm: { fr: 'Confirmer avec ma clé d’accès', en: 'Confirm with my passkey' },
  confirmLead: {
    fr: 'Rien n’est encore enregistré. Votre saisie est conservée sur cette page.',
    en: 'Nothing has been saved yet. What you entered is kept on this page.',
  },
  noApproved: {
    fr: 'Cette action nécessite une clé d’accès validée, et vous n’en avez pas. Gardez cette page ouverte, ajoutez une clé et faites-la valider par un administrateur.',
    en: 'You need an approved passkey to do this, and you do not have one. Keep this page open, add a passkey and ask an administrator to approve it.',
  },
  openPasskeys: { fr: 'Mes clés d’accès (nouvel onglet)', en: 'My passkeys (new tab)' },
  retry: { fr: 'Réessayer', en: 'Try again' },
  needsHttps: {
    fr: 'Les clés d’accès ne fonctionnent que sur un nom de domaine en HTTPS. La personne qui gère le serveur doit indiquer une telle adresse dans PUBLIC_URL.',
    en: 'Passkeys work only on a domain name over HTTPS. Whoever runs the server must set PUBLIC_URL to an HTTPS domain.',
  },
  wrongOrigin: {
    fr: (origin: string) => `Les clés d’accès de ce site ne fonctionnent qu’à l’adresse ${origin}.`,
    en: (origin: string) => `This site’s passkeys work only at ${origin}.`,
  },
  unsupported: {
    fr: 'Ce navigateur ne prend pas en charge les clés d’accès.',
    en: 'This browser does not support passkeys.',
  },
  cancelled: {
    fr: 'La clé n’a pas répondu, ou la demande a été annulée. Vous pouvez réessayer.',
    en: 'The passkey did not respond, or the request was cancelled. You can try again.',
  },
  waiting: {
    fr: 'Veuillez patienter : le site est occupé, par un import par exemple. Votre clé d’accès vous sera demandée ensuite.',
    en: 'Please wait: the site is busy, for example with an import. You will then be asked for your passkey.',
  },
  noChallenge: {
    fr: 'Le site n’a pas répondu, ou votre connexion a expiré. Reconnectez-vous au besoin dans un autre onglet, puis réessayez.',
    en: 'The site did not respond, or your session has expired. Sign in again in another tab if needed, then try again.',
  },
} as const;

export const passkeyAdminWords = {
  title: { fr: 'Clés d’accès', en: 'Passkeys' },
  lead: {
    fr: 'Exigez une clé d’accès pour les paiements et les décisions, et validez les clés de ceux qui signent.',
    en: 'Require a passkey for payments and decisions, and approve signatories’ passkeys.',
  },
  notRequired: {
    fr: 'Aucune clé d’accès n’est exigée pour approuver un paiement ou signer une décision, sauf des personnes qui en ont une validée.',
    en: 'No passkey is required to approve a payment or sign a decision, except from people who have an approved one.',
  },
  require: { fr: 'Exiger une clé d’accès', en: 'Require a passkey' },
  requireLead: {
    fr: 'Une clé validée sera obligatoire pour approuver un paiement ou signer une décision. Vous devrez confirmer ce réglage avec votre propre clé.',
    en: 'Nobody will be able to approve a payment or sign a decision without an approved passkey. You will be asked to confirm with your own passkey.',
  },
  stopRequiring: { fr: 'Ne plus exiger de clé d’accès', en: 'Stop requiring a passkey' },
  stopRequiringLead: {
    fr: 'Il suffira de nouveau d’avoir accès à la messagerie d’une personne habilitée pour approuver un paiement ou signer une décision.',
    en: 'Anyone with access to an authorised person’s mailbox will once again be able to approve a payment or sign a decision.',
  },
  ownKeyFirst: {
    fr: 'Pour modifier ce réglage, il vous faut une clé validée. Ajoutez-la, puis validez-la ici avec son code.',
    en: 'To change this setting you need an approved passkey. Add one, then approve it here with its code.',
  },
  ownKeyLost: {
    fr: 'Pour modifier ce réglage ou valider une clé, il vous faut une clé validée. Adressez-vous à un autre administrateur, ou à la personne qui gère le serveur.',
    en: 'To change this setting or approve a passkey you need an approved one. Ask another administrator, or whoever runs the server.',
  },
  holder: { fr: 'Titulaire', en: 'Holder' },
  person: { fr: 'Personne', en: 'Person' },
  email: { fr: 'Adresse électronique', en: 'E-mail address' },
  missing: {
    fr: 'Personnes qui ont encore besoin d’une clé validée',
    en: 'People who still need an approved passkey',
  },
  approveLead: {
    fr: 'Demandez le code au titulaire en personne, ou appelez-le à un numéro que vous connaissez. N’acceptez pas un code reçu par courriel : sa boîte peut être piratée.',
    en: 'Ask the holder for the code in person, or call them on a number you already know. Do not accept a code sent by e-mail: their mailbox may be compromised.',
  },
  codeHint: {
    fr: 'Le titulaire trouve ce code dans « Mes clés d’accès ».',
    en: 'The holder can find this code under "My passkeys".',
  },
} as const;

/** The titles of the confirmation page. */
export const protectedActions = {
  approvePayment: { fr: 'Approuver un ordre de paiement', en: 'Approve a payment order' },
  sendPayments: { fr: 'Créer un fichier de virements', en: 'Create a bank transfer file' },
  award: { fr: 'Attribuer un financement', en: 'Award funding' },
  refuseApplication: { fr: 'Refuser une demande de financement', en: 'Refuse a funding application' },
  decommit: { fr: 'Libérer un financement non utilisé', en: 'Release unused funding' },
  signDecision: { fr: 'Signer une décision', en: 'Sign a decision' },
  answerAppeal: { fr: 'Répondre à un recours', en: 'Respond to an appeal' },
  suspendLabel: {
    fr: 'Suspendre un label ou lever sa suspension',
    en: 'Suspend a label or lift its suspension',
  },
  dropWithdrawal: { fr: 'Renoncer au retrait d’un label', en: 'Cancel the withdrawal of a label' },
  decideRenewal: { fr: 'Décider du renouvellement d’un label', en: 'Decide on the renewal of a label' },
  approvePasskey: { fr: 'Valider une clé d’accès', en: 'Approve a passkey' },
  removePasskey: { fr: 'Retirer une clé d’accès', en: 'Remove a passkey' },
  changeRequirement: { fr: 'Modifier l’exigence d’une clé d’accès', en: 'Change the passkey requirement' },
} as const;

export const passkeyRefusals = {
  NO_ANSWER: {
    fr: 'Les clés d’accès ont besoin de JavaScript. Activez-le dans ce navigateur pour en utiliser une.',
    en: 'Passkeys need JavaScript. Turn it on in this browser to use one.',
  },
  ANSWER_INVALID: {
    fr: 'La réponse de la clé n’a pas pu être vérifiée, ou a déjà servi.',
    en: 'The passkey’s response could not be verified, or was already used.',
  },
  CHALLENGE_CLOSED: {
    fr: 'Cette demande a expiré, a déjà servi ou concernait une autre action. Réessayez.',
    en: 'This request has expired, has already been used or was for a different action. Try again.',
  },
  PASSKEY_UNKNOWN: {
    fr: 'Cette clé n’est pas enregistrée sur ce site, ou a été retirée.',
    en: 'This passkey is not registered on this site, or was removed.',
  },
  USE_PROVIDER: {
    fr: 'Ce compte utilise le fournisseur d’identité du site. Pour vous connecter avec une clé d’accès, faites-la d’abord valider par un administrateur.',
    en: 'This account signs in through the identity provider. A passkey can be used only once an administrator has approved it.',
  },
  NOT_APPROVED: {
    fr: 'Cette clé n’est pas l’une de vos clés validées.',
    en: 'This is not one of your approved passkeys.',
  },
  PASSKEY_KNOWN: { fr: 'Cette clé est déjà enregistrée.', en: 'This passkey is already registered.' },
  TOO_MANY_PASSKEYS: {
    fr: `Un compte peut avoir ${passkeysMax} clés au plus : retirez-en une.`,
    en: `An account can have up to ${passkeysMax} passkeys: remove one.`,
  },
  CODE_WRONG: {
    fr: 'Ce code ne correspond pas à cette clé. Si le titulaire confirme que le code est exact, la clé ne lui appartient pas : retirez-la.',
    en: 'This code does not match the passkey. If the holder confirms the code is correct, the passkey is not theirs and you should remove it.',
  },
  PUBLIC_DEMO: {
    fr: 'Ce réglage ne peut pas être modifié dans une démonstration publique.',
    en: 'This setting cannot be changed in a public demonstration.',
  },
} as const;

export const passkeyMails = {
  added: {
    fr: 'Une clé d’accès a été ajoutée à votre compte',
    en: 'A passkey was added to your account',
  },
  approved: {
    fr: 'Une clé d’accès de votre compte a été validée',
    en: 'A passkey on your account was approved',
  },
  removed: {
    fr: 'Une clé d’accès a été retirée de votre compte',
    en: 'A passkey was removed from your account',
  },
  body: {
    fr: (change: string, name: string) =>
      `Bonjour,\n\n${change} : « ${name} ».\n\nSi vous ne l’avez pas demandé, vérifiez vos clés et vos connexions dans « Mon compte », et prévenez l’administrateur du site.`,
    en: (change: string, name: string) =>
      `Hello,\n\n${change}: "${name}".\n\nIf you did not ask for this, check your passkeys and sessions under "My account", and tell the site’s administrator.`,
  },
} as const;
