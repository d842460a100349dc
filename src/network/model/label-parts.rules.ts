// What two sites tell each other of a label: the office its decisions, the territory its commitments' progress.

import { z } from 'zod';
import { commitmentKinds } from '#evidence/public.ts';
import { announcedEvents, candidatureStates, commitmentOutcomes, sharedPlanShape } from '#label/public.ts';
import { lineShape, oneLine, saidShape, slugShape } from './summary.rules.ts';

export const commitmentsMax = 300;

const dateShape = z.union([z.iso.date(), z.string().regex(/^\d{4}(-(0[1-9]|1[0-2]))?$/)]).nullable();
const wordingShape = z.string().overwrite((text) => oneLine(text, 2000));

const textShape = z.object({ fr: wordingShape, en: wordingShape.nullable() });
const centsShape = z.int().min(0);

export const progressShape = z
  .array(
    z.object({
      application: slugShape.describe('The slug of its application on the office’s site'),
      id: z.guid(),
      wording: textShape,
      owner: lineShape,
      due: dateShape,
      isPostponed: z.boolean().describe('`due` is no longer the date first promised'),
      outcome: z.enum(commitmentOutcomes).nullable(),
      happened: dateShape,
      amount: z
        .object({ cents: centsShape, setOn: dateShape })
        .optional()
        .describe('Absent while it has none. `setOn` dates one that was not in the first pledge'),
    }),
  )
  .max(commitmentsMax)
  .describe('The commitments of its label whose progress its lead has agreed to publish');

export const plansMax = 5;

export const plansShape = z
  .array(sharedPlanShape.extend({ application: slugShape }))
  .max(plansMax)
  .describe('The plans of its label and of its renewals whose progress its lead has agreed to publish');

const termsShape = z.object({ cents: centsShape.nullable(), due: dateShape });

export const recordedCommitmentsShape = z
  .array(
    z.object({
      id: z.guid(),
      homeId: z.guid().nullable().describe('Its id on the territory’s site, once that site has published it'),
      wording: textShape,
      owner: lineShape,
      kind: z.enum(commitmentKinds),
      asOf: dateShape,
      first: termsShape,
      now: termsShape,
      changes: z.array(
        termsShape.extend({ kind: z.enum(['amount_set', 'due_changed', 'fulfilled']), at: dateShape }),
      ),
      findings: z.array(z.object({ outcome: z.enum(commitmentOutcomes), happened: dateShape.unwrap() })),
    }),
  )
  .max(commitmentsMax)
  .describe(
    'For a label, its published commitments and those of its renewals, as recorded on the office’s site',
  );

export const applicationsShape = z
  .array(
    z.object({
      territoryId: z.uuid().describe('As in its summary'),
      slug: slugShape,
      title: saidShape,
      call: z.object({ slug: slugShape, name: saidShape }),
      renews: slugShape.nullable().describe('For a renewal request, the slug of its label'),
      homeId: z.guid().nullable().describe('The id of the uploaded dossier on the territory’s site'),
      state: z.enum(candidatureStates).nullable().describe('For a granted renewal, that of its label'),
      decision: z.enum(['awarded', 'refused', 'withdrawn']).nullable(),
      decidedOn: dateShape,
      until: dateShape.describe('The label’s last day, after every confirmation, renewal or withdrawal'),
      steps: z.array(z.object({ event: z.enum(announcedEvents), on: dateShape })).max(500),
      commitments: recordedCommitmentsShape.optional(),
      labelGranted: z
        .object({ key: lineShape, name: saidShape })
        .optional()
        .describe('The last one granted, where a decision names one of the call’s several labels'),
    }),
  )
  .max(5000)
  .describe('The public applications and labels, ended or not, of the territories that have their own site');
