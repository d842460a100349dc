import { counted } from '#kit/base/grammar.ts';

export const stopWords = {
  heldCaption: {
    fr: 'Envois bloqués : ce site n’a pas de serveur de courriel',
    en: 'Mailings on hold: this site has no mail server',
  },
  caption: { fr: 'Envois groupés en cours', en: 'Mailings being sent' },
  note: {
    fr: 'Les messages déjà partis ne peuvent pas être rappelés.',
    en: 'Messages that have already left cannot be recalled.',
  },
  subject: { fr: 'Objet', en: 'Subject' },
  written: { fr: 'Écrit le', en: 'Written on' },
  waiting: { fr: 'Messages en attente', en: 'Messages waiting' },
  action: { fr: 'Action', en: 'Action' },
  stop: { fr: 'Arrêter l’envoi', en: 'Stop sending' },
  stopped: {
    fr: (count: number) =>
      `Envoi arrêté : ${counted(count, 'fr', 'message ne partira pas', 'messages ne partiront pas')}.`,
    en: (count: number) => `Mailing stopped: ${counted(count, 'en', 'message')} will not be sent.`,
  },
  tooLate: {
    fr: 'Aucun message de cet envoi n’était encore en attente.',
    en: 'No message of this mailing was still waiting.',
  },
} as const;
