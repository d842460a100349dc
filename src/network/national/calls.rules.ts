// The office's own calls, as /reseau.json gives them to the territories.
import { z } from 'zod';
import { type CallPhase, hasClosed } from '#intake/public.ts';
import { lastDay } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { earliestDay } from '#kit/dates/partial-date.ts';
import { sharedDateShape } from '#register/public.ts';
import { lineShape, saidShape, slugShape } from '../model/summary.rules.ts';

export const nationalCallsMax = 100;

const callShape = z.object({
  id: z.uuid(),
  kind: slugShape.describe('As `?type=` at /appels'),
  kindName: saidShape,
  path: z
    .string()
    .max(300)
    .regex(/^(\/[a-z0-9-]+)+$/),
  title: saidShape,
  organiser: lineShape.nullable(),
  opensOn: sharedDateShape.nullable(),
  closesOn: sharedDateShape.nullable(),
  closesAt: z.iso.time({ precision: -1 }).nullable(),
  publishedAt: z.iso.datetime().nullable(),
  isRehearsal: z.boolean(),
  updatedAt: z.iso.datetime().optional(),
});
export type NationalCall = z.output<typeof callShape>;

export const nationalCallsShape = z
  .array(callShape)
  .max(nationalCallsMax)
  .describe('The programme’s open and upcoming calls');

/** From its dates, so that a call opens and closes on time while the office cannot be read. */
export function phaseAt({ opensOn, closesOn, closesAt }: NationalCall, now: Date): CallPhase {
  if (hasClosed({ closesOn: closesOn && lastDay(closesOn), closesAt }, now)) return 'closed';
  return opensOn !== null && civilDay(now) < earliestDay(opensOn) ? 'to_come' : 'open';
}
