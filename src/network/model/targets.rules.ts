import { z } from 'zod';
import { partialDateShape } from './details.rules.ts';
import { lineShape, saidShape, slugShape } from './summary.rules.ts';

export const targetsShape = z
  .array(
    z.object({
      label: slugShape,
      commitmentId: z.uuid(),
      name: saidShape,
      value: z.number(),
      due: partialDateShape.nullable(),
      code: lineShape.describe(
        'A definition that a directory counts, or `call:` and the key of a call’s indicator',
      ),
      places: z
        .array(z.string().max(9))
        .max(1000)
        .describe('The communes, EPCIs or departments that it is limited to'),
    }),
  )
  .max(10_000)
  .describe('The targets that published commitments set');

export const earlierLabelsShape = z
  .array(z.object({ label: slugShape, slug: slugShape, since: partialDateShape.nullable() }))
  .max(10_000)
  .describe('For each `label`, the earlier ones of its territory, oldest first');
