import { assert } from '../base/result.ts';
import { civilDay } from '../dates/instant.ts';
import { type Form, formOf } from '../http/form.ts';
import type { Visit } from '../http/visit.ts';
import type { FormField } from './form-field.ts';
import { readValues } from './submitted.ts';

/** In `load`, for a page that is worked out from its own answers. A refused answer counts as blank, so every field must accept a blank. */
export async function typedSoFar<Values>(field: FormField<Values>, visit: Visit): Promise<Values> {
  const form = visit.request.method === 'POST' ? await visit.form() : formOf(new URLSearchParams());
  const context = { lang: visit.lang, today: civilDay(visit.ctx.now()) };
  const read = await readValues(field, { ...context, form });
  if (read.ok) return read.value;
  const refused = new Set(read.refusals.map((one) => one.field));
  const others: Form = {
    values: form.values,
    text: (name) => (refused.has(name) ? '' : form.text(name)),
    all: (name) => (refused.has(name) ? [] : form.all(name)),
  };
  const again = await readValues(field, { ...context, form: others });
  assert(again.ok, 'every field accepts a blank');
  return again.value;
}
