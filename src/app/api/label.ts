import { z } from 'zod';
import { labelsShape } from '#label/model/label-on.rules.ts';
import type { ApiOperation } from '#opendata/public.ts';

/** Who held the label on a day. */
export const labelOperations: readonly ApiOperation[] = [
  {
    ...{ id: 'labels', tag: 'label', method: 'GET', route: '/labels.json', path: '/labels.json', fields: [] },
    title: { fr: 'Les titulaires du label à une date donnée', en: 'Label holders on a given date' },
    parameters: [
      {
        ...{ name: 'au', in: 'query', shape: z.iso.date(), example: '2026-06-30' },
        said: { fr: 'Date ; aujourd’hui par défaut', en: 'Date; defaults to today' },
      },
    ],
    answers: [
      {
        ...{ status: 200, type: 'application/json', shape: labelsShape },
        said: {
          fr: 'L’état de chaque candidature à cette date',
          en: 'The status of each application on that date',
        },
      },
      {
        status: 400,
        type: 'application/json',
        shape: z.object({
          code: z.literal('DAY_INVALID'),
          why: z.object({ fr: z.string(), en: z.string() }),
        }),
        said: { fr: 'Date non valide', en: 'Invalid date' },
      },
    ],
  },
];
