import type { Said } from '#kit/base/i18n.ts';

export const lateWords = {
  title: {
    fr: (count: number): string => (count === 1 ? '1 membre à convoquer' : `${count} membres à convoquer`),
    en: (count: number): string =>
      count === 1 ? '1 member needs the meeting notice' : `${count} members need the meeting notice`,
  },
  law: {
    fr: 'Chaque membre en exercice doit être convoqué, même s’il a pris ses fonctions après l’envoi de la convocation (L2121-10 CGCT). Un oubli peut entraîner l’annulation des délibérations.',
    en: 'Every member in office must receive the notice, even one who joined after it was sent (L2121-10 CGCT). Otherwise a court may annul the resolutions.',
  },
  new_member: { fr: 'nouveau membre', en: 'new member' },
  new_address: { fr: 'adresse corrigée', en: 'corrected address' },
  short: {
    fr: (days: string): string => `Délai plus court que le délai légal. Jours francs : ${days}`,
    en: (days: string): string => `Shorter than the legal notice period. Clear days: ${days}`,
  },
  send: { fr: 'Envoyer la convocation à ces membres', en: 'Send the notice to these members' },
  open: { fr: 'Voir les membres à convoquer', en: 'See who needs the notice' },
  left: { fr: 'N’est plus membre', en: 'No longer a member' },
};

export const lateRefusals: Readonly<Record<'NOBODY_TO_CONVENE', Said>> = {
  NOBODY_TO_CONVENE: {
    fr: 'Rien n’a été envoyé : tous les membres sont convoqués, ou la séance a été ouverte ou annulée.',
    en: 'Nothing was sent: every member has the notice, or the meeting was opened or cancelled.',
  },
};
