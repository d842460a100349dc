import { z } from 'zod';
import type { ApiOperation } from '#opendata/public.ts';
import { programmeFileShape } from '#results/public.ts';

const type = 'application/json';

const year = {
  name: 'annee',
  in: 'query',
  shape: z.int().min(1990),
  example: '2025',
  said: {
    fr: 'Les résultats à la fin de cette année ; aujourd’hui par défaut',
    en: 'The results at the end of this year; defaults to today',
  },
} as const;

const shared = { tag: 'network', method: 'GET', fields: [], parameters: [year] } as const;

const badYear = {
  status: 400,
  type,
  shape: z.object({ code: z.literal('YEAR_INVALID'), why: z.object({ fr: z.string(), en: z.string() }) }),
  said: { fr: 'Année non valide', en: 'Invalid year' },
} as const;

export const resultOperations: readonly ApiOperation[] = [
  {
    ...shared,
    id: 'programmeResults',
    route: '/programme.json',
    path: '/programme.json',
    title: {
      fr: 'Les résultats du programme, par axe et par territoire',
      en: 'The programme’s results, by priority and territory',
    },
    answers: [
      { status: 200, type, shape: programmeFileShape, said: { fr: 'Les résultats', en: 'The results' } },
      badYear,
    ],
  },
  {
    ...shared,
    id: 'programmeResultsCsv',
    route: '/programme.csv',
    path: '/programme.csv',
    title: {
      fr: 'Les résultats du programme, un chiffre par ligne',
      en: 'The programme’s results, one figure per row',
    },
    answers: [
      { status: 200, type: 'text/csv', shape: null, said: { fr: 'Le tableau', en: 'The table' } },
      badYear,
    ],
  },
];
