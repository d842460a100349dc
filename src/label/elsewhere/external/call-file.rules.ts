import type { Said } from '#kit/base/i18n.ts';
import { present, type Result, refuse } from '#kit/base/result.ts';
import { parseBoundedJson } from '#kit/formats/bounded-json.ts';
import {
  type CallFault,
  callFileOf,
  type ReadEdition,
  readCallFile,
} from '../../call/calls/call-file.rules.ts';
import type { CallContent } from '../../model/call-content.rules.ts';

interface FileFault {
  readonly code: CallFault['code'] | 'NOT_JSON';
  readonly at: string;
}

/** Reads a call file, or the JSON that a published call's page offers. */
export function readCallText(text: string): Result<ReadEdition, FileFault> {
  let value: unknown;
  try {
    value = parseBoundedJson(text.replace(/^\ufeff/, ''));
  } catch (error) {
    return refuse({ code: 'NOT_JSON', at: (error as Error).message });
  }
  return readCallFile(asCallFile(value));
}

function asCallFile(value: unknown): unknown {
  try {
    return callFileOf(value as ReadEdition);
  } catch {
    // Not a published call's JSON: the call file's own checks name what is wrong.
    return value;
  }
}

/** A shipped template lacks only what belongs to one edition. */
export function templateContent(template: { readonly name: Said }): CallContent {
  const read = readCallFile({
    slug: 'modele',
    version: 1,
    opens: null,
    closes: null,
    sources: { reglement: { name: template.name.fr, url: null } },
    facts: [],
    conflicts: [],
    unknowns: [],
    ...template,
  });
  return present(read.ok ? read.value.content : null, 'a shipped template is a valid call');
}
