// The errors of /api/v1, as problem details (RFC 9457).
import { z } from 'zod';
import type { Lang, Said } from '../base/i18n.ts';
import type { FaultAt } from '../fields/record.ts';
import { fieldRefusals } from '../forms/messages.ts';
import { type Objection, worded } from '../http/objection.ts';
import { apiFaults, type ProblemCode, problems } from './messages.ts';

export const problemType = 'application/problem+json';

const faultShape = z.object({
  /** In a batch, the item's place from 0. */
  index: z.int().min(0).optional(),
  /** `summary.fr` for a field of a field; null for the whole record. */
  field: z.string().nullable(),
  code: z.string(),
  detail: z.string(),
});
export type ApiFault = z.output<typeof faultShape>;

export const problemShape = z.object({
  type: z.string(),
  title: z.string(),
  status: z.int(),
  code: z.string(),
  detail: z.string(),
  errors: z.array(faultShape).optional(),
  /** Names the log line of a 500. */
  reference: z.string().optional(),
});

interface Particulars {
  readonly errors?: readonly ApiFault[];
  readonly reference?: string;
  readonly headers?: Readonly<Record<string, string>>;
}

/** Ends a request with an error. */
export class Problem extends Error {
  readonly code: ProblemCode;
  readonly particulars: Particulars;
  constructor(code: ProblemCode, particulars: Particulars = {}) {
    super(code);
    this.code = code;
    this.particulars = particulars;
  }
}

export function problemText({ code, particulars }: Problem, lang: Lang): string {
  const { status, title, detail } = problems[code];
  const { errors, reference } = particulars;
  return JSON.stringify({
    type: 'about:blank',
    title,
    status,
    code,
    detail: detail[lang],
    errors,
    reference,
  });
}

export function apiFault(field: string | null, code: keyof typeof apiFaults, lang: Lang): ApiFault {
  return { field, code, detail: apiFaults[code][lang] };
}

/** An action's refusals with the form's own sentences. `names` gives the API's name of a field, or the field of a bare code. */
export function faultsFrom<Code extends string>(
  refusals: readonly (Objection<Code> | Code | (FaultAt & { readonly code: Code }))[],
  sentences: Readonly<Partial<Record<NoInfer<Code>, Said>>>,
  lang: Lang,
  names: Readonly<Record<string, string>> = {},
): ApiFault[] {
  if (refusals.length === 0) return [];
  const known: Readonly<Record<string, Said | undefined>> = { ...fieldRefusals, ...sentences };
  return refusals.map((refusal) => {
    const one = typeof refusal === 'string' ? { field: null, code: refusal } : refusal;
    const detail =
      'message' in one ? one.message[lang] : worded(known[one.code] ?? apiFaults.REFUSED, one, lang);
    return { field: names[one.field ?? one.code] ?? one.field, code: one.code, detail };
  });
}
