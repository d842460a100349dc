// For JSON that comes from outside. Three bytes of text make an object in memory, so a limit on bytes is not enough.
import type { z } from 'zod';

export const jsonLimits = {
  depth: 100,
  values: 300_000,
  /** Up to this, every fault of a value can be listed. */
  smallValues: 20_000,
  /** One commune's outline, or the cells pasted in a grid. */
  largeValues: 1_000_000,
  /** A command's input, which holds up no site. */
  commandValues: 10_000_000,
} as const;

export class JsonTooLarge extends SyntaxError {}

interface JsonOptions {
  readonly valuesMax?: number;
  readonly reviver?: (key: string, value: unknown) => unknown;
}

/** `JSON.parse`, after counting. Throws a `SyntaxError`, which is a `JsonTooLarge` past a limit. */
export function parseBoundedJson(text: string, { valuesMax, reviver }: JsonOptions = {}): unknown {
  checkJsonSize(text, valuesMax);
  return JSON.parse(text, reviver);
}

/** Counts commas and opening brackets outside strings, so an empty object or array counts twice. */
function checkJsonSize(text: string, valuesMax: number = jsonLimits.values): void {
  let depth = 0;
  let values = 0;
  for (let at = 0; at < text.length; at += 1) {
    const sign = text[at];
    if (sign === '"') at = closingQuote(text, at);
    else if (sign === ']' || sign === '}') depth -= 1;
    else if (sign === ',' || sign === '[' || sign === '{') {
      values += 1;
      if (sign !== ',') depth += 1;
      if (depth > jsonLimits.depth) throw new JsonTooLarge(`JSON nested over ${jsonLimits.depth} levels`);
      if (values > valuesMax) throw new JsonTooLarge(`JSON with over ${valuesMax} values`);
    }
  }
}

function closingQuote(text: string, opening: number): number {
  let at = opening + 1;
  while (at < text.length && text[at] !== '"') at += text[at] === '\\' ? 2 : 1;
  return at;
}

const answerBytesMax = 2_000_000;

/** The text of a service's short answer, within the same limits. */
export async function boundedJsonText({ body }: Response): Promise<string> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of body ?? []) {
    size += chunk.length;
    if (size > answerBytesMax) throw new JsonTooLarge(`JSON of over ${answerBytesMax} bytes`);
    chunks.push(chunk);
  }
  const text = new TextDecoder().decode(Buffer.concat(chunks));
  checkJsonSize(text);
  return text;
}

/** For Zod's `parse` and `safeParse`, which otherwise build an issue for each missing member of each item. */
export const firstIssueOnly: z.core.ParseContext<z.core.$ZodIssue> & { readonly abortEarly: true } = {
  abortEarly: true,
};

/** For a reader that lists every fault: it gets only the first one of a large value. */
export function firstIssueIfLarge(value: unknown): Partial<typeof firstIssueOnly> {
  const all = [value];
  for (const one of all)
    for (const inner of typeof one === 'object' && one !== null ? Object.values(one) : [])
      if (all.push(inner) > jsonLimits.smallValues) return firstIssueOnly;
  return {};
}
