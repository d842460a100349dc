// The label calls of a programme office that runs on another site.
import { z } from 'zod';
import { callFileOf, type ReadEdition, readCallFile } from '../../call/calls/call-file.rules.ts';

export const labelCallsShape = z
  .array(
    z.object({
      id: z.uuid().describe('Of this version of the call'),
      file: z
        .record(z.string(), z.unknown())
        // The database stores neither a null character nor half a surrogate pair.
        .refine((file) => !/(?<!\\)(\\\\)*\\u(0000|d[89a-f])/.test(JSON.stringify(file)))
        .describe('Its call file: dates, questions, indicators and documents'),
    }),
  )
  .max(50)
  .describe('The label calls that are open or about to open');

export type LabelCalls = z.output<typeof labelCallsShape>;

export interface OfficeCall extends ReadEdition {
  readonly id: string;
  readonly office: { readonly name: string; readonly url: string };
}

/** A territory refuses a network file of over 4 MB. */
const callsBytesMax = 1_500_000;

/** The calls as the office publishes them. One that does not fit is left to be downloaded from its page. */
export function labelCallsOf(calls: readonly (ReadEdition & { readonly id: string })[]): LabelCalls {
  let room = callsBytesMax;
  return calls.slice(0, 50).flatMap(({ id, ...call }) => {
    const file = callFileOf(call);
    const bytes = Buffer.byteLength(JSON.stringify(file));
    if (bytes > room) return [];
    room -= bytes;
    return { id, file };
  });
}

/** Those that this release can read. */
export function readLabelCalls(office: OfficeCall['office'], calls: LabelCalls): OfficeCall[] {
  return calls.flatMap(({ id, file }) => {
    const read = readCallFile(file);
    return read.ok ? { ...read.value, id, office } : [];
  });
}
