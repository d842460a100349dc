// The survey's question about needs. A team-only need is kept with the confidential answers, which a forwarded link does not show.
import type { Lang } from '#kit/base/i18n.ts';
import { ok, type Result } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import type { CellValue } from '#kit/fields/field.ts';
import { formContent } from '#kit/fields/field-form.ts';
import { readValues } from '#kit/fields/submitted.ts';
import type { FormContent } from '#kit/forms/form-spec.ts';
import type { Form } from '#kit/http/form.ts';
import type { Objection } from '#kit/http/objection.ts';
import { needCell, needFields, needKey, needOfCell } from '#register/actors/needs/cells.rules.ts';
import { answersOf, wantedNeed } from '../needs/answers.rules.ts';
import { needsField } from '../needs/fields.component.ts';
import { needWords } from '../needs/messages.ts';
import { needsAmong, type Sorted } from './answer.rules.ts';
import type { Values } from './questions.rules.ts';

const field = ask.group({
  ...ask.section(needWords.question, { needs: needsField.ifSent() }, { hint: needWords.surveyHint }),
});

/** `shown` has the public needs and the last open answers; `kept` has the confidential ones. */
export function needsContent(shown: Values, kept: Values, lang: Lang, day: string): FormContent {
  const needs = needFields.flatMap(({ key }) => (key in kept ? null : needOfCell(shown[key])) ?? []);
  return formContent(field, { saved: { needs: answersOf(needs, day) } }, lang);
}

/** The needs that the answer changes. `held` has today's public ones, and `last` is what this link sent before. */
export async function readNeedAnswers(
  posted: { readonly form: Form; readonly lang: Lang; readonly today: string },
  held: Values,
  last: Sorted,
): Promise<Result<Sorted, Objection>> {
  const read = await readValues(field, posted);
  if (!read.ok) return read;
  if (read.value.needs === undefined) return ok(needsAmong(last));
  const answers: Record<string, CellValue> = {};
  const confidential: Record<string, CellValue> = {};
  for (const answer of read.value.needs) {
    const [key, need] = [needKey(answer.kind), wantedNeed(answer)];
    const [value, kept] = [needCell(need), last.confidential[key]];
    if (need && !need.isPublic) confidential[key] = value;
    else if (!need && kept) confidential[key] = kept;
    else if (value !== (held[key] ?? null)) answers[key] = value;
  }
  return ok({ answers, confidential });
}
