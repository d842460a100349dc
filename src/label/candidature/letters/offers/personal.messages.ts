import { formatNumber } from '#kit/base/numbers.ts';

export const personalWords = {
  title: { fr: 'Soutenir à titre personnel', en: 'Support it in your own name' },
  lead: {
    fr: 'Votre soutien est compté sur la page de la candidature. Votre nom n’est ni publié ni transmis.',
    en: 'Your support is counted on the application’s page. Your name is neither published nor passed on.',
  },
  instead: { fr: 'Vous ne représentez pas une organisation ?', en: 'Not writing for an organisation?' },
  name: { fr: 'Vos prénom et nom', en: 'Your full name' },
  send: { fr: 'Je soutiens', en: 'Add my support' },
  privacy: {
    fr: (days: number) =>
      `Votre nom et votre adresse servent à ne vous compter qu’une fois. Ils sont effacés après ${days} jours, sauf si vous demandez les actualités.`,
    en: (days: number) =>
      `Your name and address are used to count you only once. They are erased after ${days} days, unless you ask for the news.`,
  },
  checkMail: {
    fr: (days: number) =>
      `Dernière étape : ouvrez le lien envoyé à votre adresse et confirmez, sous ${days} jours.`,
    en: (days: number) =>
      `One last step: open the link sent to your address and confirm within ${days} days.`,
  },
  closed: {
    fr: 'Cette candidature ne recueille pas de soutiens personnels.',
    en: 'This application is not taking personal support.',
  },
  own: { fr: 'Votre soutien', en: 'Your support' },
  unconfirmed: {
    fr: 'Confirmez votre soutien pour qu’il soit compté.',
    en: 'Confirm your support so that it is counted.',
  },
  counted: { fr: 'Merci. Votre soutien est compté.', en: 'Thank you. Your support is counted.' },
  alsoAgrees: { fr: 'Vous confirmez aussi ce choix :', en: 'You also confirm this choice:' },
  confirm: { fr: 'Confirmer mon soutien', en: 'Confirm my support' },
  withdraw: { fr: 'Retirer mon soutien', en: 'Withdraw my support' },
  unknown: {
    fr: 'Ce lien n’est plus valable. Si vous avez confirmé plusieurs fois, utilisez le dernier courriel reçu.',
    en: 'This link is no longer valid. If you confirmed more than once, use the latest email.',
  },
  confirmBody: {
    fr: (link: string, days: number) =>
      `Confirmez votre soutien sous ${days} jours pour qu’il soit compté. Le même lien permet ensuite de le retirer.\n\n${link}\n\nSi vous n’avez rien demandé, ignorez ce message.`,
    en: (link: string, days: number) =>
      `Confirm your support within ${days} days so that it is counted. The same link then lets you withdraw it.\n\n${link}\n\nIf you did not ask for this, ignore this message.`,
  },
  count: {
    fr: (count: number) => `${formatNumber(count, 'fr')} soutien${count > 1 ? 's' : ''} à titre personnel`,
    en: (count: number) => `${formatNumber(count, 'en')} individual supporter${count === 1 ? '' : 's'}`,
  },
  definition: {
    fr: 'Personnes qui ont confirmé leur adresse électronique, comptées une fois et à part des lettres.',
    en: 'People who confirmed their email address, counted once and apart from the letters.',
  },
  tooMany: {
    fr: 'Trop de demandes ont été envoyées aujourd’hui.',
    en: 'Too many requests have been sent today.',
  },
} as const;
