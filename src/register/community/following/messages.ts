import { counted } from '#kit/base/grammar.ts';
import { followLimits } from './rules.ts';

export const followWords = {
  title: { fr: 'Suivre cette recherche', en: 'Follow this search' },
  lead: {
    fr: 'Recevez les nouvelles organisations qui y répondent, leurs besoins et leurs levées de fonds. Un courriel par mois au plus, et aucun s’il n’y a rien de nouveau.',
    en: 'Get the new organisations that match it, their needs and their funding rounds. One email a month at most, and none when nothing is new.',
  },
  search: { fr: 'Recherche :', en: 'Search:' },
  wholeDirectory: { fr: 'Tout l’annuaire', en: 'The whole directory' },
  news: {
    fr: (search: string) => `Du nouveau dans l’annuaire${search && `\u00a0: ${search}`}`,
    en: (search: string) => `New in the directory${search && `: ${search}`}`,
  },
  email: { fr: 'Votre adresse électronique', en: 'Your email address' },
  privacy: {
    fr: (months: number) =>
      `Votre adresse ne sert qu’à cet envoi, et aucune entreprise ne la voit. Elle est effacée après ${months} mois, ou dès que vous vous désabonnez.`,
    en: (months: number) =>
      `Your address is used for these emails only, and no company sees it. It is erased after ${months} months, or as soon as you unsubscribe.`,
  },
  follow: { fr: 'Recevoir le courriel mensuel', en: 'Get the monthly email' },
  checkMail: {
    fr: (days: number) =>
      `Il reste une étape : ouvrez sous ${days} jours le lien que nous venons de vous envoyer par courriel.`,
    en: (days: number) => `One step left: within ${days} days, open the link that we have just emailed you.`,
  },
  feedTitle: { fr: 'Dans un lecteur de flux', en: 'In a feed reader' },
  feedHint: {
    fr: 'Le flux donne les mêmes nouvelles dès leur parution, sans adresse électronique.',
    en: 'The feed gives the same news as soon as it appears, without an email address.',
  },
  feed: { fr: 'Flux Atom', en: 'Atom feed' },
  confirmTitle: { fr: 'Confirmez votre abonnement', en: 'Confirm your subscription' },
  confirm: { fr: 'Confirmer l’abonnement', en: 'Confirm the subscription' },
  ownTitle: { fr: 'Votre abonnement', en: 'Your subscription' },
  sentTo: {
    fr: (email: string, day: string) =>
      `Jusqu’au ${day}, ${email} reçoit un courriel par mois s’il y a du nouveau.`,
    en: (email: string, day: string) =>
      `Until ${day}, ${email} gets one email a month if there is something new.`,
  },
  extend: { fr: 'Prolonger l’abonnement', en: 'Extend the subscription' },
  stop: { fr: 'Se désabonner', en: 'Unsubscribe' },
  stopAll: { fr: 'Se désabonner de toutes mes recherches', en: 'Unsubscribe from all my searches' },
  cancel: { fr: 'Effacer cette demande', en: 'Erase this request' },
  stopped: {
    fr: 'L’abonnement est supprimé, avec votre adresse.',
    en: 'The subscription has been deleted, with your address.',
  },
  linkGone: {
    fr: 'Cet abonnement n’existe plus : il a été arrêté, il a pris fin, ou il n’a pas été confirmé à temps. Plus rien n’est envoyé.',
    en: 'This subscription no longer exists: it was stopped, it ended, or it was not confirmed in time. Nothing more is sent.',
  },
} as const;

export const followMailWords = {
  confirmSubject: {
    fr: 'Confirmez votre abonnement à l’annuaire',
    en: 'Confirm your subscription to the directory',
  },
  confirm: {
    fr: 'Un courriel mensuel sur les nouveautés de notre annuaire a été demandé avec votre adresse. Pour voir la recherche et confirmer, ouvrez ce lien :',
    en: 'A monthly email about what is new in our directory was requested with your address. To see the search and confirm, open this link:',
  },
  notYou: {
    fr: (days: number) =>
      `Si ce n’est pas vous, ignorez ce message. Vous ne recevrez rien, et la demande est effacée dans ${days} jours.`,
    en: (days: number) =>
      `If this was not you, ignore this message. You will get nothing, and the request is erased in ${days} days.`,
  },
  since: {
    fr: (day: string) => `Voici ce qui répond à votre recherche depuis le ${day}.`,
    en: (day: string) => `Here is what has matched your search since ${day}.`,
  },
  more: {
    fr: (count: number) => `Et ${counted(count, 'fr', 'autre nouveauté', 'autres nouveautés')}.`,
    en: (count: number) => `And ${counted(count, 'en', 'more item')}.`,
  },
  results: { fr: 'Tous les résultats :', en: 'All the results:' },
  until: {
    fr: (day: string) =>
      `Votre abonnement prend fin le ${day}. Le lien ci-dessous permet de l’arrêter, ou de le prolonger.`,
    en: (day: string) => `Your subscription ends on ${day}. The link below lets you stop or extend it.`,
  },
} as const;

export const followRefusals = {
  TOO_MANY_TODAY: {
    fr: 'Trop d’abonnements ont été demandés aujourd’hui.',
    en: 'Too many subscriptions have been requested today.',
  },
  NO_MAIL: {
    fr: 'Ce site n’envoie pas de courriel. Vous pouvez suivre cette recherche par son flux.',
    en: 'This site does not send email. You can follow this search with its feed.',
  },
  TOO_MANY_SEARCHES: {
    fr: `Une adresse peut suivre ${followLimits.searchesPerAddress} recherches. Désabonnez-vous de l’une d’elles par le lien de son courriel, puis confirmez celle-ci.`,
    en: `An address can follow ${followLimits.searchesPerAddress} searches. Unsubscribe from one with the link in its email, then confirm this one.`,
  },
} as const;
