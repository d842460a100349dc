import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { fieldQuestion } from '#kit/fields/form.ts';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import { Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Tabs } from '#kit/ui/page-head.tsx';
import { codesOf } from '../core/vocabulary.rules.ts';
import { type FactType, factTypes, isYearly, kindsOf, measures } from '../figures/data/fact.rules.ts';
import { factFields, fieldsOfType } from './fields.rules.ts';
import { factFormWords, factWords, partyLabels } from './messages.ts';

/** A parameter of the address, or the hidden field that carries it when the form is sent. */
export async function formParameter(visit: Visit, name: string): Promise<string> {
  return visit.request.method === 'POST'
    ? (await visit.form()).text(name)
    : (visit.url.searchParams.get(name) ?? '');
}

export async function askedType(visit: Visit): Promise<FactType> {
  const asked = await formParameter(visit, 'type');
  const type = codesOf(factTypes).find((one) => one === asked);
  // A turnover that was sent without its type must not be stored as a public round.
  if (type === undefined && visit.request.method === 'POST' && (await visit.form()).text('date') !== '')
    throw new Stop('BODY_UNREADABLE');
  return type ?? 'round';
}

/** Names the current type, and unfolds into links to the form of each type. */
export function TypeLinks({
  visit,
  path,
  current,
}: {
  visit: Visit;
  path: string;
  current: FactType;
}): VNode {
  const { lang } = visit;
  const tabs = codesOf(factTypes).map((type) => ({
    path: `${path}${path.includes('?') ? '&' : '?'}type=${type}`,
    label: factTypes[type][lang],
    current: type === current,
  }));
  return (
    <details class="question-more">
      <summary>
        <strong>{factTypes[current][lang]}</strong> · {factFormWords.otherType[lang]}
      </summary>
      <Tabs visit={visit} tabs={tabs} />
    </details>
  );
}

/** The parts of a field's question that depend on the type of fact. */
function partsByType(type: FactType, lang: Lang): Readonly<Record<string, object>> {
  const w = inLang(factFormWords, lang);
  const measure = measures[type];
  const isDeal = measure === 'deal';
  return {
    date: isYearly(type)
      ? { label: w.year, hint: w.yearHint }
      : { label: isDeal || type === 'valuation' ? factWords.date[lang] : w.since },
    cents: { hint: isDeal ? w.dealHint : w.amountHint, optional: isDeal },
    number:
      measure === 'yes_no'
        ? { kind: 'choice', label: factTypes[type][lang], choices: choicesOf({ yes: w.yes, no: w.no }) }
        : { label: measure === 'share' ? w.share : w.people },
    kind: {
      hint: type === 'round' ? w.yearTotalHint : '',
      prompt: w.otherKind,
      choices: Object.entries(kindsOf(type)).map(([value, name]) => ({ value, label: name[lang] })),
    },
    parties: { label: partyLabels[type]?.[lang] },
    confidential: {
      kind: 'radio',
      label: w.visibility,
      optional: false,
      choices: choicesOf({ no: w.public, yes: factFields.confidential.label[lang] }),
    },
  };
}

/** The fields of one type of fact, without its source. */
export function factQuestions(type: FactType, lang: Lang): Question[] {
  const w = inLang(factFormWords, lang);
  const parts = partsByType(type, lang);
  const questions = fieldsOfType(type)
    .filter((field) => field.names?.form !== false)
    .map((field): Question => ({ ...fieldQuestion(field, lang), ...parts[field.key] }));
  const foreign = questions.filter(({ name }) => name === 'currency' || name === 'euros');
  const group: Question = {
    kind: 'group',
    name: 'foreign',
    label: w.otherCurrency,
    hint: w.otherCurrencyHint,
    folded: true,
    questions: foreign,
  };
  return questions.flatMap((one) => (one === foreign[0] ? [group] : foreign.includes(one) ? [] : [one]));
}
