import type { VNode } from 'preact';
import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { formatAmount, readAmount } from '#kit/base/money.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { fieldsOf, type Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { differenceWords } from './messages.ts';
import type { Difference } from './rules.ts';

interface Props {
  readonly visit: Visit;
  readonly title: string;
  readonly sides?: readonly [was: string, now: string];
  readonly differences: readonly Difference[];
}

/** What differs between two versions, one row for each field. */
export function DifferenceTable({ visit, title, sides, differences }: Props): VNode {
  const { lang } = visit;
  const w = inLang(differenceWords, lang);
  return (
    <DataTable
      caption={title}
      hideCaption
      scroll
      rows={differences}
      columns={[
        { head: w.where, cell: (one) => one.where[lang] },
        {
          head: sides?.[0] ?? w.was,
          cell: (one) => (one.was === null ? <em>{w.absent}</em> : <TypedText text={one.was[lang]} />),
        },
        {
          head: sides?.[1] ?? w.now,
          cell: (one) => (one.now === null ? <em>{w.gone}</em> : <TypedText text={one.now[lang]} />),
        },
      ]}
    />
  );
}

type Texts = Readonly<Record<string, string>>;

/** The differences between two states of a form, in the language of its questions. */
export function formDifferences(
  questions: readonly Question[],
  was: Texts,
  now: Texts,
  lang: Lang,
): Difference[] {
  return fieldsOf(questions, lang)
    .filter(({ name }) => (was[name] ?? '') !== (now[name] ?? ''))
    .map((field) => ({
      where: { fr: field.label, en: field.label },
      was: shownValue(field, was[field.name], lang),
      now: shownValue(field, now[field.name], lang),
    }));
}

function shownValue(field: Question, value: string | undefined, lang: Lang): Said | null {
  if (!value) return null;
  if (field.kind === 'tick') return differenceWords.ticked;
  const chosen = 'choices' in field ? field.choices.find((one) => one.value === value)?.label : undefined;
  const read = field.kind === 'amount' ? readAmount(value) : null;
  const amount = read?.ok ? formatAmount(read.value, lang) : undefined;
  const text = field.kind === 'day' ? formatPartialDate(value, lang) : (chosen ?? amount ?? value);
  return { fr: text, en: text };
}
