import { counted } from '#kit/base/grammar.ts';
import { sessionHours } from '../core/session.rules.ts';

export const tokenWords = {
  title: { fr: 'Jetons d’API', en: 'API tokens' },
  lead: {
    fr: 'Un jeton permet à un autre logiciel de lire ou de modifier les données en votre nom, dans la limite de vos rôles.',
    en: 'A token lets other software read or change data on your behalf, with the permissions of your roles.',
  },
  manual: { fr: 'Documentation de l’API', en: 'API documentation' },
  caption: { fr: 'Vos jetons', en: 'Your tokens' },
  none: {
    fr: 'Vous n’avez aucun jeton. Créez-en un pour chaque logiciel à connecter.',
    en: 'You have no tokens. Create one for each program that you want to connect.',
  },
  name: { fr: 'Nom', en: 'Name' },
  nameHint: {
    fr: 'Par exemple, le logiciel qui l’utilisera.',
    en: 'For example, the program that will use it.',
  },
  scope: { fr: 'Accès', en: 'Access' },
  read: { fr: 'Lecture seule', en: 'Read only' },
  write: { fr: 'Lecture et écriture', en: 'Read and write' },
  limited: {
    fr: 'Ancien jeton : sans les notes, inscriptions, réponses et autres données ajoutées depuis à l’API.',
    en: 'Older token: without notes, registrations, answers and other data added to the API since.',
  },
  duration: { fr: 'Durée de validité', en: 'Valid for' },
  days: {
    fr: (count: number): string => counted(count, 'fr', 'jour'),
    en: (count: number): string => counted(count, 'en', 'day'),
  },
  demo: {
    fr: `Dans la démonstration, un jeton est valable ${sessionHours} heures.`,
    en: `In the demo, a token is valid for ${sessionHours} hours.`,
  },
  expires: { fr: 'Expiration', en: 'Expires' },
  ended: { fr: 'Expiré', en: 'Expired' },
  lastUse: { fr: 'Dernière utilisation', en: 'Last used' },
  never: { fr: 'Jamais', en: 'Never' },
  action: { fr: 'Action', en: 'Action' },
  revoke: { fr: 'Révoquer', en: 'Revoke' },
  revoked: { fr: 'Le jeton est révoqué.', en: 'The token is revoked.' },
  newToken: { fr: 'Nouveau jeton', en: 'New token' },
  create: { fr: 'Créer le jeton', en: 'Create the token' },
  created: { fr: 'Le jeton est créé', en: 'Token created' },
  copy: {
    fr: 'Copiez-le maintenant : il ne sera plus affiché. Gardez-le secret, comme un mot de passe.',
    en: 'Copy it now: it will not be shown again. Keep it secret, like a password.',
  },
} as const;

export const tokenRefusals = {
  NO_ROLE: {
    fr: 'Vous n’avez aucun rôle en cours : vous ne pouvez pas créer de jeton.',
    en: 'You have no current role, so you cannot create a token.',
  },
} as const;
