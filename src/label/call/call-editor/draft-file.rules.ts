import type { Said } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { jsonLimits, parseBoundedJson } from '#kit/formats/bounded-json.ts';
import type { Json } from '#kit/formats/canonical-json.ts';
import { emptyQuestionnaire, type Questionnaire, questionnaireShape } from '#kit/questionnaire/definition.ts';
import { type JsonObject, listUnder, under } from '../../model/draft-field.rules.ts';
import { frameFields } from '../calls/call-fields.rules.ts';
import { callFile, callFileOf, type ReadEdition } from '../calls/call-file.rules.ts';
import { blankOf } from './draft-form.rules.ts';
import { withNewCriterion } from './draft-parts.rules.ts';

interface Started {
  readonly slug: string;
  readonly name: Said;
}

/** A blank page: one criterion to begin with, and the regulation itself as its first source. */
export function blankFile({ slug, name }: Started): JsonObject {
  return withNewCriterion({
    ...blankOf(frameFields),
    ...{ slug, version: 1, name: { ...name }, regulation: null },
    sources: { reglement: { name: name.fr, url: null } },
    ...{ criteria: [], indicators: [], pieces: [], rules: [], cases: [] },
    ...{ facts: [], conflicts: [], unknowns: [] },
  });
}

/** The file of a published edition as its next version: an erratum, whose effect remains to be said. */
export function erratumFile(edition: ReadEdition): JsonObject {
  const { slug, version, name, kind, opens, closes, numerusClausus } = edition;
  const content = { ...edition.content, effect: null };
  const next = { slug, version: version + 1, name, kind, opens, closes, numerusClausus, content };
  return callFileOf(next) as JsonObject;
}

/**
 * Another edition that begins with what a published one asks for: its dates, what it gave and what was said of it are its own and
 * stay behind.
 */
export function nextEditionFile(edition: ReadEdition, { slug, name }: Started): JsonObject {
  const file = erratumFile(edition);
  const variants = listUnder(file, 'variants').map((one): Json => ({ ...(one as JsonObject), given: null }));
  return {
    ...file,
    ...('closesAt' in file && { closesAt: null }),
    ...{ slug, version: 1, name: { ...name }, opens: null, closes: null, variants },
    ...{ facts: [], conflicts: [], unknowns: [] },
  };
}

export interface DraftFileFault {
  readonly code: 'NOT_JSON' | 'SHAPE';
  readonly at: string;
}

/**
 * Reads the file of a draft: what is missing or empty may remain so, what is there must be of the shape that a call has, or the forms
 * would lose it. Every fault at once.
 */
export function readDraftFile(text: string): Result<JsonObject, DraftFileFault> {
  let value: JsonObject;
  try {
    value = parseBoundedJson(text, { valuesMax: jsonLimits.smallValues }) as JsonObject;
  } catch (error) {
    return refuse({ code: 'NOT_JSON', at: (error as Error).message });
  }
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    return refuse({ code: 'SHAPE', at: '{}' });
  const misshapen = (callFile.safeParse(value).error?.issues ?? []).filter((issue) => {
    const { path } = issue;
    // The key of a criterion is the address of its page.
    if (path[0] === 'criteria' && path[2] === 'key') return true;
    // Its editor cannot open a questionnaire of another shape.
    if (path[0] === 'questionnaire') return true;
    if (issue.code !== 'invalid_type') return false;
    const found = path.reduce<Json>((held, name) => under(held, String(name)), value);
    // A number that is none is kept as typed, as the forms keep it.
    return found !== null && !(typeof found === 'string' && /^(number|int)$/.test(issue.expected));
  });
  if (misshapen.length === 0) return ok(value);
  return refuse(...misshapen.map(({ path }) => ({ code: 'SHAPE' as const, at: path.join('.') })));
}

export function questionnaireIn(file: JsonObject): Questionnaire {
  return questionnaireShape.safeParse(file['questionnaire']).data ?? emptyQuestionnaire;
}
