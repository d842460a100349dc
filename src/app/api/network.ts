import { z } from 'zod';
import { directoryPageShape, networkFileShape, summaryShape } from '#network/public.ts';
import type { ApiOperation } from '#opendata/public.ts';

const type = 'application/json';
const shared = { tag: 'network', method: 'GET', fields: [] } as const;

const day = {
  name: 'au',
  in: 'query',
  shape: z.iso.date(),
  example: '2026-06-30',
  said: { fr: 'Date ; aujourd’hui par défaut', en: 'Date; defaults to today' },
} as const;

const year = {
  name: 'annee',
  in: 'query',
  shape: z.int().min(1000).max(2999),
  example: '2025',
  said: { fr: 'Année des emplois et des fonds levés', en: 'Year of the jobs and the funds raised' },
} as const;

const badQuestion = {
  status: 400,
  type,
  shape: z.object({
    code: z.enum(['DAY_INVALID', 'YEAR_INVALID']),
    why: z.object({ fr: z.string(), en: z.string() }),
  }),
  said: { fr: 'Date ou année non valide', en: 'Invalid date or year' },
} as const;

export const networkOperations: readonly ApiOperation[] = [
  {
    ...shared,
    id: 'territorySummary',
    route: '/.well-known/totem.json',
    path: '/.well-known/totem.json',
    title: { fr: 'Le résumé signé du territoire', en: 'The territory’s signed summary' },
    parameters: [
      {
        name: 'page',
        in: 'query',
        shape: z.int().min(1),
        example: '1',
        said: {
          fr: 'Une page de l’annuaire, à la place du résumé',
          en: 'A page of the directory, instead of the summary',
        },
      },
    ],
    answers: [
      {
        status: 200,
        type,
        shape: z.union([summaryShape, directoryPageShape]),
        said: { fr: 'Le résumé, ou la page demandée', en: 'The summary, or the page asked for' },
      },
      {
        status: 404,
        type,
        shape: z.object({ error: z.literal('NOT_FOUND') }),
        said: {
          fr: 'Ce site n’a pas de territoire, ou pas cette page',
          en: 'This site has no territory, or no such page',
        },
      },
    ],
  },
  {
    ...shared,
    id: 'network',
    route: '/reseau.json',
    path: '/reseau.json',
    title: {
      fr: 'Les territoires du réseau et leurs totaux',
      en: 'The network’s territories and their totals',
    },
    parameters: [day, year],
    answers: [
      { status: 200, type, shape: networkFileShape, said: { fr: 'Le réseau', en: 'The network' } },
      badQuestion,
    ],
  },
  {
    ...shared,
    id: 'networkCsv',
    route: '/reseau.csv',
    path: '/reseau.csv',
    title: { fr: 'Les territoires du réseau, un par ligne', en: 'The network’s territories, one per row' },
    parameters: [day, year],
    answers: [
      { status: 200, type: 'text/csv', shape: null, said: { fr: 'Le tableau', en: 'The table' } },
      badQuestion,
    ],
  },
];
