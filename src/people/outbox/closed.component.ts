// The question that a mailing, a survey or a renewal asks when its selection holds closed or archived organisations.
import type { Lang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { formContent } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { readValues } from '#kit/fields/submitted.ts';
import type { FormValues } from '#kit/forms/form-spec.ts';
import type { Question } from '#kit/forms/questions.tsx';
import type { Form } from '#kit/http/form.ts';
import type { Visit } from '#kit/http/visit.ts';
import { closedWords } from './mailing.messages.ts';

const namesShown = 20;

export function closedField(names: readonly string[], lang: Lang): FormField<'skip' | 'include'> {
  const hint = names.slice(0, namesShown).join(', ') + (names.length > namesShown ? '…' : '');
  const choices = { skip: closedWords.skip, include: closedWords.include };
  return ask
    .choice(closedWords.question[lang](names.length), choices, { kind: 'radio', hint })
    .ifBlank('skip')
    .askedIf(names.length > 0)
    .named('closed');
}

/** `closed` gives each organisation's name by its id. They are left out unless the sender chooses otherwise. */
export function closedQuestion(
  closed: ReadonlyMap<string, string>,
  lang: Lang,
): { readonly questions: readonly Question[]; readonly values: FormValues | undefined } {
  const { questions, values } = formContent(
    closedField([...closed.values()], lang),
    { values: 'skip' },
    lang,
  );
  return { questions, values };
}

/** The posted answer. One that is not offered leaves them out. */
export async function skipsClosed({ ctx, lang }: Visit, form: Form): Promise<boolean> {
  const answer = await readValues(closedField([], lang), { form, lang, today: civilDay(ctx.now()) });
  return !answer.ok || answer.value === 'skip';
}
