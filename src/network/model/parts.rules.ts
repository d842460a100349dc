import type { z } from 'zod';
import { firstIssueOnly } from '#kit/formats/bounded-json.ts';

/** Each optional member of a document that is there and valid. An invalid one is left out, so that it does not stop the reading. */
export function validParts<Shape extends z.ZodObject>(
  { shape }: Shape,
  document: Readonly<Record<string, unknown>>,
): z.output<Shape> {
  const parts = Object.entries<z.ZodType>(shape).flatMap(([name, part]) => {
    const { data } = part.safeParse(document[name], firstIssueOnly);
    return data === undefined ? [] : [[name, data]];
  });
  return Object.fromEntries(parts);
}
