import { civilDay } from '../dates/instant.ts';
import type { FieldOrFields } from '../fields/grouped-fields.ts';
import { readValues } from '../fields/submitted.ts';
import { formOf, withStoredTexts } from '../http/form.ts';
import type { ApiRequest } from './resource.ts';

/** Checks texts with the fields of a form, for a record that has no `declareFields`. Null is a blank. `stored` are the texts that it holds. */
export function readAsForm<F extends FieldOrFields>(
  { ctx, lang }: ApiRequest,
  fields: F,
  texts: Readonly<Record<string, string | null | undefined>>,
  stored: typeof texts = {},
): ReturnType<typeof readValues<F>> {
  const posted = Object.entries(texts).map(([name, text]): [string, string] => [name, text ?? '']);
  const form = withStoredTexts(formOf(new URLSearchParams(posted)), stored);
  return readValues(fields, { form, lang, today: civilDay(ctx.now()), files: () => [] });
}
