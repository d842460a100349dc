// What a record's fields held before each correction: how it is noted, and how it is shown.
import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount, readAmount } from '#kit/base/money.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { FormField, textsOf } from '#kit/fields/form-field.ts';
import { asTexts } from '#kit/forms/form-spec.ts';
import { fieldsOf, type Question } from '#kit/forms/questions.tsx';
import { typedTexts } from '#kit/forms/typed-answers.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { correctionWords } from './messages.ts';
import type { Correction } from './rules.ts';

function questionsOf({ parts }: FormField<unknown>, lang: Lang): Question[] {
  return fieldsOf(parts.questions('', lang), lang);
}

/** An amount is written as on a page, however it was typed. */
function answerTo({ kind, name }: Question, texts: Readonly<Record<string, string>>, lang: Lang): string {
  const text = texts[name] ?? '';
  const amount = kind === 'amount' ? readAmount(text) : null;
  return amount?.ok && amount.value !== null ? formatAmount(amount.value, lang) : text;
}

/** Asks nothing. Gives the saved text of each question of `field` that the post changes. */
export function formerValuesField(
  field: FormField<unknown>,
  saved: unknown,
): FormField<Correction['former']> {
  const plain = (text: string): string => text.replace(/\s+/g, ' ').trim();
  return new FormField<Correction['former']>({
    questions: () => [],
    read: (_, { form, lang }) => {
      const questions = questionsOf(field, lang);
      const [before, after] = [asTexts(textsOf(field.parts, '', saved, lang)), typedTexts(form, questions)];
      const changed = questions.filter(
        (one) => plain(answerTo(one, before, lang)) !== plain(answerTo(one, after, lang)),
      );
      return Object.fromEntries(changed.map((one) => [one.name, answerTo(one, before, lang)]));
    },
    texts: () => ({}),
  });
}

interface Props {
  readonly lang: Lang;
  readonly history: readonly Correction[];
  readonly field: FormField<unknown>;
}

export function History({ lang, history, field }: Props): VNode {
  const w = inLang(correctionWords, lang);
  const questions = questionsOf(field, lang);
  const formerOf = ({ former }: Correction): VNode[] =>
    questions
      .filter(({ name }) => name in former)
      .map((question) => {
        const value = former[question.name];
        const choice =
          'choices' in question ? question.choices.find((one) => one.value === value) : undefined;
        return (
          <div key={question.name}>
            {lang === 'fr' ? `${question.label} : ` : `${question.label}: `}
            {choice?.label ?? (question.kind === 'tick' && value ? '✓' : value || w.blank)}
          </div>
        );
      });
  return (
    <DataTable
      caption={w.corrections}
      rows={history}
      columns={[
        { head: w.date, cell: (one) => formatDay(one.at, lang) },
        { head: w.action, cell: (one) => w[one.action] },
        { head: w.reason, text: true, cell: (one) => one.reason },
        { head: w.former, text: true, cell: (one) => (one.action === 'corrected' ? formerOf(one) : '—') },
      ]}
    />
  );
}
