// Reads a request's parameters and body with the shapes that also describe them.
import { z } from 'zod';
import { en, fr } from 'zod/locales';
import type { Lang } from '../base/i18n.ts';
import { firstIssueIfLarge, parseBoundedJson } from '../formats/bounded-json.ts';
import { apiLimits } from './messages.ts';
import { type ApiFault, apiFault, Problem } from './problem.ts';

const errorMaps = { fr: fr().localeError, en: en().localeError };

/** Reported for one list or object, however long it is. */
const faultsMax = 100;

export interface Read {
  /** The fields without a fault. */
  readonly values: Record<string, unknown>;
  readonly faults: ApiFault[];
}

export function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** PostgreSQL stores neither NUL nor half a surrogate pair. */
function hasBadCharacter(value: unknown): boolean {
  if (typeof value === 'string') return value.includes('\0') || /\p{Cs}/u.test(value);
  return typeof value === 'object' && value !== null && Object.values(value).some(hasBadCharacter);
}

export function issueFaults(issues: readonly z.core.$ZodIssue[], path: string[], lang: Lang): ApiFault[] {
  return issues.slice(0, faultsMax).flatMap((issue) => {
    const names = [...path, ...issue.path.filter((part) => typeof part === 'string')];
    if (issue.code === 'unrecognized_keys')
      return issue.keys
        .slice(0, faultsMax)
        .map((key) => apiFault([...names, key].join('.'), 'UNKNOWN_FIELD', lang));
    return [{ field: names.join('.') || null, code: 'INVALID', detail: issue.message }];
  });
}

export function parseIn<Value>(
  lang: Lang,
  shape: z.ZodType<Value>,
  given: unknown,
): z.ZodSafeParseResult<Value> {
  return shape.safeParse(given, { ...firstIssueIfLarge(given), error: errorMaps[lang] });
}

function readField(read: Read, name: string, shape: z.ZodType, given: unknown, lang: Lang): void {
  const parsed = parseIn(lang, shape, given);
  if (!parsed.success) read.faults.push(...issueFaults(parsed.error.issues, [name], lang));
  else if (hasBadCharacter(parsed.data)) read.faults.push(apiFault(name, 'BAD_CHARACTER', lang));
  else read.values[name] = parsed.data;
}

/** `readOnly`: the names that a record has, so that they are not called unknown. */
export function readJsonFields(
  { shape }: z.ZodObject,
  given: Readonly<Record<string, unknown>>,
  readOnly: readonly string[],
  lang: Lang,
): Read {
  const read: Read = { values: {}, faults: [] };
  for (const [name, field] of Object.entries<z.ZodType>(shape)) {
    if (Object.hasOwn(given, name)) readField(read, name, field, given[name], lang);
    else if (!(field instanceof z.ZodOptional)) read.faults.push(apiFault(name, 'REQUIRED', lang));
  }
  const unknown = Object.keys(given).filter((name) => !Object.hasOwn(shape, name));
  for (const name of unknown.slice(0, faultsMax))
    read.faults.push(apiFault(name, readOnly.includes(name) ? 'READ_ONLY' : 'UNKNOWN_FIELD', lang));
  return read;
}

export function readParameters(
  declared: Readonly<Record<string, { readonly shape: z.ZodType }>>,
  params: URLSearchParams,
  lang: Lang,
): Read {
  const read: Read = { values: {}, faults: [] };
  for (const name of new Set(params.keys())) {
    const shape = Object.hasOwn(declared, name) ? declared[name]?.shape : undefined;
    const given = params.getAll(name);
    if (!shape) read.faults.push(apiFault(name, 'UNKNOWN_PARAMETER', lang));
    else if (shape instanceof z.ZodArray) readField(read, name, shape, given, lang);
    else if (given.length > 1) read.faults.push(apiFault(name, 'REPEATED_PARAMETER', lang));
    else readField(read, name, shape, given[0], lang);
  }
  return read;
}

export interface JsonBody {
  readonly value: unknown;
  /** The same text for the same value, whatever its spaces and the order of its keys. */
  readonly canonical: string;
}

export async function readJson(request: Request): Promise<JsonBody> {
  if (!/^application\/(merge-patch\+)?json\s*(;|$)/i.test(request.headers.get('content-type') ?? ''))
    throw new Problem('NOT_JSON');
  try {
    const value: unknown = parseBoundedJson(
      new TextDecoder('utf-8', { fatal: true }).decode(await bytesOf(request)),
    );
    const sorted = (_: string, one: unknown): unknown =>
      isObject(one) ? Object.fromEntries(Object.entries(one).sort(([a], [b]) => (a < b ? -1 : 1))) : one;
    return { value, canonical: JSON.stringify(value, sorted) };
  } catch (error) {
    throw error instanceof Problem ? error : new Problem('BAD_JSON');
  }
}

async function bytesOf(request: Request): Promise<Uint8Array> {
  const length = request.headers.get('content-length');
  if (Number(length) > apiLimits.bodyBytes) throw new Problem('BODY_TOO_LARGE');
  // The HTTP server reads no further than the stated length.
  if (length !== null) return new Uint8Array(await request.arrayBuffer());
  const chunks: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of request.body?.values({ preventCancel: true }) ?? []) {
    size += chunk.length;
    if (size > apiLimits.bodyBytes) throw new Problem('BODY_TOO_LARGE');
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}
