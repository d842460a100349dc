import { nameWithAddress } from '#kit/base/email.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import { formContent } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { FormContent } from '#kit/forms/form-spec.ts';
import type { Visit } from '#kit/http/visit.ts';
import { mergeAccessWords } from './access.messages.ts';
import { readMergeNewcomers } from './access.queries.ts';
import type { MergeNewcomer } from './access.rules.ts';

/** One question for each person. */
export function newcomersField(
  newcomers: readonly MergeNewcomer[],
  lang: Lang,
): FormField<readonly ('keep' | 'remove')[]> {
  const w = inLang(mergeAccessWords, lang);
  return ask.each(newcomers, ({ field, from, to, role, isRequester, proposed, ...person }) => {
    const choices = { keep: w.keep, remove: isRequester ? w.removeContact : w.endAccess };
    const hint = [w[role ?? 'contact'], from.isRequested && w.requested].filter(Boolean).join(' ');
    return ask
      .choice(w.question(nameWithAddress(person), from.name, to.name), choices, { kind: 'radio', hint })
      .ifBlank(proposed)
      .named(field);
  });
}

/** Adds them to a form that merges these pairs of slugs. */
export async function withNewcomers(
  { ctx, lang }: Visit,
  pairs: readonly (readonly string[])[],
  content: FormContent,
): Promise<FormContent> {
  const newcomers: MergeNewcomer[] = [];
  for (const slugs of pairs) newcomers.push(...(await readMergeNewcomers(ctx, slugs)));
  const proposed = newcomers.map((one) => one.proposed);
  const { questions, values } = formContent(newcomersField(newcomers, lang), { values: proposed }, lang);
  return {
    questions: [...(content.questions ?? []), ...questions],
    values: { ...content.values, ...values },
  };
}
