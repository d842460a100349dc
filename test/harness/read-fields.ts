// Reads declared fields without a page or a database.
import assert from 'node:assert/strict';
import type { FieldOrFields } from '#kit/fields/grouped-fields.ts';
import { readValues } from '#kit/fields/submitted.ts';
import { formOf } from '#kit/http/form.ts';

type Answers = Record<string, string>;

export const today = '2027-06-15';

/** `fileField` names a file question that is answered. */
function read<F extends FieldOrFields>(fields: F, answers: Answers, fileField?: string) {
  const files = (name: string) => (name === fileField ? [{ name: 'preuve.pdf' } as never] : []);
  return readValues(fields, { form: formOf(new URLSearchParams(answers)), lang: 'fr', today, files });
}

/** What the action gets. */
export async function answersOf<F extends FieldOrFields>(fields: F, answers: Answers, fileField?: string) {
  const done = await read(fields, answers, fileField);
  assert.ok(done.ok, `refused: ${done.ok || done.refusals.map((one) => `${one.field} ${one.code}`)}`);
  return done.value;
}

/** The fault codes by posted name. Those of the whole form are under `_form`. */
export async function faultsOf(fields: FieldOrFields, answers: Answers, fileField?: string) {
  const done = await read(fields, answers, fileField);
  return Object.fromEntries(done.ok ? [] : done.refusals.map(({ field, code }) => [field ?? '_form', code]));
}
