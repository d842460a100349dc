import { ok, type Result, refuse } from '#kit/base/result.ts';
import { sirenIn } from '#kit/base/siren.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField, Label, RuleFault } from '#kit/fields/form-field.ts';

/** Numbers are separated by commas, semicolons or lines, or by spaces if they have none inside. A SIRET gives its SIREN. */
function readSirens(text: string): Result<readonly string[], RuleFault> {
  const parts = text
    .split(/[,;\n]/)
    .flatMap((part) => (/\d{9}\s+\d{9}/.test(part) ? part.split(/\s+/) : part.trim()))
    .filter((part) => part !== '');
  const wrong = parts.find((part) => sirenIn(part) === null);
  if (wrong !== undefined) return refuse({ code: 'LINKED_SIREN_INVALID', text: wrong.slice(0, 40) });
  return ok([...new Set(parts.flatMap((part) => sirenIn(part) ?? []))].sort());
}

/** A list of SIRENs, which may be empty. */
export function sirensField(label: Label, hint?: Label): FormField<readonly string[]> {
  return ask
    .text(label, { hint, max: 2000 })
    .resolve(readSirens, (sirens) => sirens.join(', '))
    .or([]);
}
