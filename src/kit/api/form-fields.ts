import { civilDay } from '../dates/instant.ts';
import type { FieldOrFields } from '../fields/grouped-fields.ts';
import { readValues } from '../fields/submitted.ts';
import { formOf } from '../http/form.ts';
import type { ApiRequest } from './resource.ts';

/** Checks texts with the fields of a form, for a record that has no `declareFields`. Null is a blank. */
export function readAsForm<F extends FieldOrFields>(
  { ctx, lang }: ApiRequest,
  fields: F,
  texts: Readonly<Record<string, string | null | undefined>>,
): ReturnType<typeof readValues<F>> {
  const posted = Object.entries(texts).map(([name, text]): [string, string] => [name, text ?? '']);
  const form = formOf(new URLSearchParams(posted));
  return readValues(fields, { form, lang, today: civilDay(ctx.now()), files: () => [] });
}
