import { counted } from '#kit/base/grammar.ts';

export const championNewsWords = {
  title: {
    fr: (cohort: string, count: number) => `${cohort} : ${counted(count, 'fr', 'entreprise')} à suivre`,
    en: (cohort: string, count: number) =>
      `${cohort}: ${counted(count, 'en', 'company', 'companies')} to watch`,
  },
  opening: {
    fr: (owner: string, cohort: string) => `${owner} présente son palmarès « ${cohort} ».`,
    en: (owner: string, cohort: string) => `${owner} announces its “${cohort}” cohort.`,
  },
  picked: { fr: 'Voici le choix de l’équipe.', en: 'Here is the team’s choice.' },
  link: { fr: 'Découvrir tout le palmarès', en: 'See the whole cohort' },
  exists: {
    fr: 'Une actualité parle déjà de ce palmarès : ',
    en: 'There is already news about this cohort: ',
  },
} as const;
