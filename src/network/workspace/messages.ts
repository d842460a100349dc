import { counted } from '#kit/base/grammar.ts';

export const taskWords = {
  asked: {
    fr: (count: number) => `Répondre à ${counted(count, 'fr', 'demande')} pour rejoindre le réseau`,
    en: (count: number) => `Answer ${counted(count, 'en', 'request')} to join the network`,
  },
  key: {
    fr: (count: number) => `Vérifier la nouvelle clé de ${counted(count, 'fr', 'territoire')}`,
    en: (count: number) => `Check the new key of ${counted(count, 'en', 'territory', 'territories')}`,
  },
  stale: {
    fr: (count: number) =>
      `Relancer ${counted(count, 'fr', 'territoire')} dont les chiffres ne sont pas à jour`,
    en: (count: number) =>
      `Follow up ${counted(count, 'en', 'territory', 'territories')} with out-of-date figures`,
  },
  unconfirmed: {
    fr: 'La direction du programme doit confirmer cette adresse.',
    en: 'The programme office has yet to confirm this address.',
  },
  chooseDossier: {
    fr: 'Indiquer le dossier qui a reçu le label',
    en: 'Say which application received the label',
  },
  officeKey: {
    fr: 'Vérifier la nouvelle clé du site du programme',
    en: 'Check the new key of the programme’s site',
  },
} as const;
