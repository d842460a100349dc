// A questionnaire in words: what each item asks, and what changed between two versions.

import { isDeepStrictEqual } from 'node:util';
import { inLang, type Lang, type Said } from '../base/i18n.ts';
import type { Field } from '../fields/field.ts';
import { withAgeNeed } from './age.ts';
import { budgetRuleTexts } from './budget-rules.ts';
import { conditionText, testableFields } from './conditions.ts';
import {
  allItems,
  type BudgetItem,
  budgetSides,
  type Entry,
  emptyQuestionnaire,
  fieldOf,
  type Item,
  type QuestionItem,
  type Questionnaire,
} from './definition.ts';
import {
  checkNames,
  companyFieldNames,
  factNames,
  fillingWords,
  kindNames,
  summaryWords,
  typeNames,
} from './messages.ts';
import { hasHiddenType } from './reading/for-jury.ts';

/** Null where a version does not have it. */
export interface Difference {
  readonly where: Said;
  readonly was: Said | null;
  readonly now: Said | null;
}

export function inBothLanguages(text: (lang: Lang) => string): Said {
  return { fr: text('fr'), en: text('en') };
}

export function boundsText(item: QuestionItem, lang: Lang): string {
  const w = inLang(summaryWords, lang);
  const [min, max] = [item.min, item.max].map((one) => one !== undefined && fieldOf(item).show(one, lang));
  const [from, upTo] = item.type === 'day' ? [w.earliest, w.latest] : [w.atLeast, w.atMost];
  return [min && from(min), max && upTo(max), item.maxLength && w.characters(item.maxLength)]
    .filter(Boolean)
    .join(' ');
}

function listed(entries: readonly Entry[], lang: Lang): string {
  return entries.map((one) => one.label[lang]).join(' ; ');
}

function budgetDetails(item: BudgetItem, lang: Lang): string[] {
  const w = inLang(summaryWords, lang);
  return [
    ...budgetSides
      .filter((side) => item[side].length > 0)
      .map((side) => w.named(fillingWords[side][lang], listed(item[side], lang))),
    item.open ? w.openBudget : '',
    ...item.checks.map((one) => `${checkNames[one][lang]}.`),
    ...budgetRuleTexts(item, lang),
  ];
}

/** Its type, then its settings, one to a line. `fields` are those that its condition may name. */
export function itemDetails(item: Item, fields: readonly Field[], lang: Lang): string[] {
  const w = inLang(summaryWords, lang);
  const type = (item.kind === 'question' ? typeNames[item.type] : kindNames[item.kind])[lang];
  return [
    'required' in item ? `${type}, ${item.required ? w.required : w.optional}` : type,
    item.hint?.[lang] ?? '',
    ...(item.kind === 'question'
      ? [
          item.choices ? w.named(w.choices, listed(item.choices, lang)) : '',
          boundsText(item, lang),
          item.prefill ? w.named(w.prefilled, factNames[item.prefill.fact][lang]) : '',
          item.companyField
            ? w.named(
                w.companyField,
                `${companyFieldNames[item.companyField][lang]} ${item.companyYear ?? ''}`.trim(),
              )
            : '',
        ]
      : []),
    ...(item.kind === 'budget' ? budgetDetails(item, lang) : []),
    'hiddenFromJury' in item && item.hiddenFromJury !== undefined && !hasHiddenType(item)
      ? w[item.hiddenFromJury ? 'hiddenFromJury' : 'readByJury']
      : '',
    item.when ? w.shownIf(conditionText(item.when, fields, lang)) : '',
  ].filter((line) => line !== '');
}

/** What each item asks and whom each rule excludes, for somebody who has not begun to answer. */
export function questionnaireSummary(
  questionnaire: Questionnaire | undefined,
  lang: Lang,
  ownFields: readonly Field[] = [],
  allowsFounders = false,
): { readonly label: string; readonly value: string }[] {
  const stored = questionnaire ?? emptyQuestionnaire;
  const items = stored.items.map((one) =>
    one.kind === 'question' ? withAgeNeed(one, stored, allowsFounders) : one,
  );
  const fields = testableFields(items, ownFields);
  const entry = (item: Item, prefix = ''): { label: string; value: string } => {
    const details = itemDetails(item, fields, lang);
    return item.kind === 'note'
      ? { label: kindNames.note[lang], value: [item.label[lang], ...details].join('\n') }
      : { label: prefix + item.label[lang], value: details.join('\n') };
  };
  return [
    ...items.flatMap((item) => [
      entry(item),
      ...(item.kind === 'rows' ? item.columns.map((column) => entry(column, `${item.label[lang]}, `)) : []),
    ]),
    ...stored.rules.map((rule) => ({
      label: fillingWords.eligibility[lang],
      value: ruleText(rule, fields, lang),
    })),
  ];
}

function ruleText(
  { when, message }: Questionnaire['rules'][number],
  fields: readonly Field[],
  lang: Lang,
): string {
  return `${summaryWords.ineligibleIf[lang](conditionText(when, fields, lang))}\n${message[lang]}`;
}

/** Each item and rule that was added, changed or removed, then the order if it differs. */
export function questionnaireDifferences(
  was: Questionnaire,
  now: Questionnaire,
  ownFields: readonly Field[] = [],
): Difference[] {
  const described = (one: Questionnaire): Map<string, { where: Said; text: Said }> => {
    const fields = testableFields(one.items, ownFields);
    const items = allItems(one).map((item) => {
      const text = inBothLanguages((lang) =>
        [item.label[lang], ...itemDetails(item, fields, lang)].join('\n'),
      );
      return [item.key, { where: item.kind === 'note' ? kindNames.note : item.label, text }] as const;
    });
    const rules = one.rules.map((rule) => {
      const text = inBothLanguages((lang) => ruleText(rule, fields, lang));
      return [rule.key, { where: fillingWords.eligibility, text }] as const;
    });
    return new Map([...items, ...rules]);
  };
  const [before, after] = [described(was), described(now)];
  const changed = [...new Map([...after, ...before, ...after])]
    .map(([key, { where }]) => ({
      where,
      was: before.get(key)?.text ?? null,
      now: after.get(key)?.text ?? null,
    }))
    .filter((one) => !isDeepStrictEqual(one.was, one.now));
  const [first = [], second = []] = [was, now].map((one) =>
    allItems(one).filter(({ key }) => before.has(key) && after.has(key)),
  );
  if (first.every((one, rank) => one.key === second[rank]?.key)) return changed;
  const order = (items: Item[]): Said =>
    inBothLanguages((lang) => items.map((one) => one.label[lang]).join('\n'));
  return [...changed, { where: summaryWords.order, was: order(first), now: order(second) }];
}
