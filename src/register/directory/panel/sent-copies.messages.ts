export const copyWords = {
  read: { fr: 'Lire le message', en: 'Read the message' },
  states: {
    fr: { sent: 'Envoyé le', waiting: 'En attente d’envoi depuis le', failed: 'Non distribué, écrit le' },
    en: { sent: 'Sent on', waiting: 'Waiting to be sent since', failed: 'Not delivered, written on' },
  },
  notKept: { fr: 'Le texte de ce message n’est pas conservé.', en: 'The text of this message is not kept.' },
  hidden: {
    fr: (mark: string) => `${mark} remplace un lien personnel, que seul le destinataire peut ouvrir.`,
    en: (mark: string) => `${mark} replaces a personal link, which only the recipient can open.`,
  },
} as const;
