import { ask } from '#kit/fields/ask.ts';
import type { FormField, Label } from '#kit/fields/form-field.ts';
import type { Look } from '#kit/fields/typed-fields.ts';
import { deadlineWords } from '../deadline/messages.ts';
import { modelWords as w } from './messages.ts';
import { type LetterModel, unknownField } from './rules.ts';

const max = 5000;

/** A text that may hold `{organisation}`. */
export function mergedText(label: Label, look: Look): FormField<string> {
  return ask.long(label, { ...look, max }).check((typed) => {
    const text = unknownField(typed);
    return text !== undefined && { code: 'FIELD_UNKNOWN', text };
  });
}

export const modelField: FormField<LetterModel> = ask
  .group({
    neededBy: ask.day(deadlineWords.field, { hint: deadlineWords.hint }).optional(),
    summary: ask.long(w.summary, { hint: w.summaryHint, lines: 3, max }),
    model: mergedText(w.body, { hint: w.bodyHint, lines: 6 }),
    summaryEn: ask.long(w.summaryEn, { lines: 3, max }).or(''),
    modelEn: mergedText(w.bodyEn, { lines: 6 }).or(''),
  })
  .folding(w.english, ['summaryEn', 'modelEn'])
  .map<LetterModel>(
    (typed) => ({
      neededBy: typed.neededBy,
      summary: { fr: typed.summary, en: typed.summaryEn },
      body: { fr: typed.model, en: typed.modelEn },
    }),
    ({ summary, body, neededBy = null }) => ({
      neededBy,
      summary: summary.fr,
      summaryEn: summary.en,
      model: body.fr,
      modelEn: body.en,
    }),
  );
