import type { OpenDataset } from '#opendata/public.ts';
import { openLicence } from './register.ts';

export const championsDataFiles: readonly OpenDataset[] = [
  {
    address: '/champions/cohortes.csv',
    file: 'promotions-champions.csv',
    title: { fr: 'Les promotions de champions (CSV)', en: 'Champion cohorts (CSV)' },
    format: 'CSV',
    standard: null,
    licence: openLicence,
    holds: {
      fr: 'Une ligne par entreprise retenue dans chaque promotion, avec sa voie, la version des règles et l’empreinte.',
      en: 'One row per company selected in each cohort, with its track, the rule version and the checksum.',
    },
    lacks: [
      { fr: 'les rangs et les chiffres des entreprises', en: 'the companies’ ranks and figures' },
      {
        fr: 'les entreprises non retenues et les entreprises indécises',
        en: 'companies that were not selected or whose result is undecided',
      },
    ],
    subjects: ['champions/cohort'],
  },
];
