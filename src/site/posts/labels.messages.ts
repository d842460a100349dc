import { counted } from '#kit/base/grammar.ts';

export const labelNewsWords = {
  title: {
    fr: (call: string, count: number, day: string) =>
      `${counted(count, 'fr', 'lauréat')} au ${day} : ${call}`,
    en: (call: string, count: number, day: string) =>
      `${counted(count, 'en', 'successful applicant')} as of ${day}: ${call}`,
  },
  opening: {
    fr: (call: string) => `Voici les résultats de l’appel « ${call} ».`,
    en: (call: string) => `These are the results of the “${call}” call.`,
  },
  link: { fr: 'Voir tous les labels', en: 'See all the labels' },
  exists: { fr: 'Une annonce existe déjà pour cet appel : ', en: 'This call already has an announcement: ' },
  onlyNew: {
    fr: 'Les lauréats déjà annoncés ne sont pas repris.',
    en: 'Those already announced are left out.',
  },
  undecided: {
    fr: (count: number) => `Il reste ${counted(count, 'fr', 'décision')} à signer pour cet appel.`,
    en: (count: number) => `This call has ${counted(count, 'en', 'decision')} left to sign.`,
  },
} as const;
