import { z } from 'zod';
import { exportFormats, exportsPath } from '#funding/exports/files.rules.ts';
import { exportRefusals, formatWords } from '#funding/exports/messages.ts';
import { groupings } from '#funding/ledger/breakdown.rules.ts';
import { standings } from '#funding/model/envelope.rules.ts';
import type { ApiOperation } from '#opendata/public.ts';
import { jsonError } from './errors.ts';

const [books, text, euros] = [z.enum(standings), z.string(), z.number()];
const file = z.object({ format: z.enum(exportFormats), books, address: text, file: text });
const grant = z.looseObject({ id: text, title: text, amountAwarded: euros, amountDisbursed: euros });

const row = z.object({
  books,
  as_of: text,
  by: z.enum(groupings),
  key: text.nullable(),
  name: text.nullable(),
  awards: z.int(),
  committed_eur: text,
  payable_eur: text,
  paid_eur: text,
  repaid_eur: text,
});
const shared = { tag: 'funding', method: 'GET', fields: [] } as const;
const type = 'application/json';
const data = (shape: z.ZodType) => ({
  status: 200,
  said: { fr: 'Les données', en: 'The data' },
  type,
  shape,
});

/** What the funding publishes in JSON. */
export const fundingOperations: readonly ApiOperation[] = [
  {
    ...shared,
    id: 'fundingTable',
    route: '/financements/tableau.json',
    path: '/financements/tableau.json',
    title: {
      fr: 'Montants engagés, liquidés et payés à une date donnée',
      en: 'Amounts committed, payable and paid on a given date',
    },
    parameters: [
      {
        name: 'par',
        in: 'query',
        said: { fr: 'Regroupement', en: 'Grouping' },
        shape: z.enum(groupings),
        example: 'territoire',
      },
      {
        name: 'au',
        in: 'query',
        said: { fr: 'Jour ; aujourd’hui par défaut', en: 'Date; defaults to today' },
        shape: text,
        example: '2026-06-30',
      },
      {
        name: 'livres',
        in: 'query',
        said: { fr: 'Comptes réels ou comptes d’essai', en: 'Real or test accounts' },
        shape: z.enum(['reels', 'repetition']),
        example: 'repetition',
      },
    ],
    answers: [
      data(z.object({ source: text, definitions: z.record(text, text), rows: z.array(row) })),
      {
        status: 400,
        said: { fr: 'Date ou regroupement non valide', en: 'Invalid date or grouping' },
        type: 'text/plain',
        shape: null,
      },
    ],
  },
  {
    ...shared,
    id: 'fundingFiles',
    route: `${exportsPath}.json`,
    path: `${exportsPath}.json`,
    title: { fr: 'Les fichiers SCDL, 360Giving, IATI et FEC', en: 'The SCDL, 360Giving, IATI and FEC files' },
    parameters: [],
    answers: [data(z.object({ defaultBooks: books, files: z.array(file) }))],
  },
  {
    ...shared,
    id: 'grants',
    route: `${exportsPath}/:slug`,
    path: `${exportsPath}/{slug}.json`,
    title: formatWords['360giving'].title,
    parameters: [
      {
        name: 'slug',
        in: 'path',
        said: { fr: 'Comptes réels ou comptes d’essai', en: 'Real or test accounts' },
        shape: z.enum(['360giving', '360giving-repetition']),
        example: '360giving-repetition',
      },
      {
        name: 'annee',
        in: 'query',
        said: { fr: 'Année de la décision', en: 'Year of the decision' },
        shape: text,
        example: '2026',
      },
    ],
    answers: [
      data(z.looseObject({ grants: z.array(grant).min(1) })),
      jsonError(400, exportRefusals.BAD_OPTIONS),
      jsonError(404, exportRefusals.NOTHING_TO_EXPORT),
    ],
  },
];
