import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { Tabs } from '#kit/ui/page-head.tsx';
import { codesOf } from '../core/vocabulary.rules.ts';
import { type FactType, factTypes, isYearly, kindsOf, measures } from '../figure-data/fact.rules.ts';
import { factFormWords, factWords, partyLabels } from './messages.ts';

/** A parameter of the address, or the hidden field that carries it when the form is sent. */
export async function formParameter(visit: Visit, name: string): Promise<string> {
  return visit.request.method === 'POST'
    ? (await visit.form()).text(name)
    : (visit.url.searchParams.get(name) ?? '');
}

export async function askedType(visit: Visit): Promise<FactType> {
  const asked = await formParameter(visit, 'type');
  return codesOf(factTypes).find((type) => type === asked) ?? 'round';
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
    path: `${path}?type=${type}`,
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

function valueQuestions(type: FactType, lang: Lang): Question[] {
  const w = inLang(factFormWords, lang);
  const measure = measures[type];
  if (measure === 'people' || measure === 'share')
    return [{ kind: 'number', name: 'value', label: w[measure] }];
  if (measure === 'yes_no')
    return [
      {
        kind: 'choice',
        name: 'value',
        label: factTypes[type][lang],
        choices: choicesOf({ yes: w.yes, no: w.no }),
      },
    ];
  if (measure === 'place')
    return [
      { kind: 'text', name: 'country', label: w.country },
      { kind: 'text', name: 'city', label: w.city, optional: true, maxlength: 120 },
      { kind: 'date', name: 'until', label: w.until, optional: true },
    ];
  const optional = measure === 'deal';
  return [
    { kind: 'text', name: 'value', label: w.amount, hint: optional ? w.dealHint : w.amountHint, optional },
    {
      kind: 'group',
      name: 'foreign',
      label: w.otherCurrency,
      hint: w.otherCurrencyHint,
      folded: true,
      questions: [
        { kind: 'text', name: 'currency', label: w.currency, hint: w.currencyHint, optional: true },
        { kind: 'text', name: 'euros', label: w.euros, optional: true },
      ],
    },
  ];
}

/** The fields of one type of fact, without its source. */
export function factQuestions(type: FactType, lang: Lang): Question[] {
  const w = inLang(factFormWords, lang);
  const isEvent = measures[type] === 'deal' || type === 'valuation';
  const date = isYearly(type)
    ? { label: w.year, hint: w.yearHint }
    : { label: isEvent ? factWords.date[lang] : w.since, hint: w.dateHint };
  const choices = Object.entries(kindsOf(type)).map(([value, name]) => ({ value, label: name[lang] }));
  const parties = partyLabels[type]?.[lang];
  const questions: (Question | false)[] = [
    { kind: 'date', name: 'date', ...date },
    ...valueQuestions(type, lang),
    choices.length > 0 && {
      kind: 'choice',
      name: 'kind',
      label: w.kind,
      hint: type === 'round' ? w.yearTotalHint : '',
      prompt: w.otherKind,
      choices,
      optional: true,
    },
    parties !== undefined && {
      kind: 'text',
      name: 'parties',
      label: parties,
      hint: w.partiesHint,
      optional: true,
    },
    measures[type] === 'deal' && { kind: 'tick', name: 'separate', label: w.separate, hint: w.separateHint },
    { kind: 'tick', name: 'confidential', label: factWords.confidential[lang], hint: w.confidentialHint },
    { kind: 'long', name: 'note', label: w.note, optional: true, lines: 2, maxlength: 500 },
  ];
  return questions.filter((one) => one !== false);
}
