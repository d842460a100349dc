// The full forms of a plan's head, of an action, of a funding line and of a target.
import { isDeepStrictEqual } from 'node:util';
import type { Lang } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField, Label } from '#kit/fields/form-field.ts';
import type { FormValues } from '#kit/forms/form-spec.ts';
import {
  type PlanAction,
  type PlanAmount,
  type PlanTarget,
  planPrioritiesMax,
} from '../../model/plan.rules.ts';
import { type FundingDraft, type PlanChange, type PlanDraft, planTextMax, planYears } from './draft.rules.ts';
import { columnWords, funderKindNames, planWords, recordWords as w } from './page.messages.ts';
import { fundingStateNames } from './state-names.rules.ts';
import { centsWithoutYear } from './sums.rules.ts';

/** A field is posted under the name that `planFaults` gives it. */
export interface RecordForm {
  readonly field: FormField<PlanChange[]>;
  texts(lang: Lang): FormValues;
}

export type FindingChoice = Pick<NonNullable<PlanAction['finding']>, 'key' | 'title'> & {
  /** An action that names a weakness answers it. */
  readonly isWeak?: boolean;
};

function recordForm<Values>(
  field: FormField<Values>,
  saved: Values,
  changes: (values: Values) => PlanChange[],
): RecordForm {
  return { field: field.map(changes), texts: (lang) => field.parts.texts('', saved, lang) };
}

/** The total is never typed here, so it cannot disagree with the years. */
function amountField(draft: PlanDraft, saved: PlanAmount): FormField<PlanAmount> {
  const years = [...new Set([...planYears(draft), ...Object.keys(saved.byYear).map(Number)])];
  const euros = (label: Label): FormField<number | null> =>
    ask.amount(label, { min: 0, width: 'short' }).map(Number, BigInt).optional();
  const shown = ({
    byYear,
    totalCents,
  }: PlanAmount): { cents: readonly (number | null)[]; total: number | null } => ({
    cents: years.map((year) => byYear[year] ?? null),
    total: Object.keys(byYear).length === 0 ? totalCents : centsWithoutYear({ byYear, totalCents }) || null,
  });
  return ask
    .group({
      cents: ask.each(years, (year) => euros(String(year)).named(String(year))),
      total: euros(w.rest),
    })
    .map((typed): PlanAmount => {
      if (isDeepStrictEqual({ ...typed }, shown(saved))) return saved;
      const parts = [...typed.cents, typed.total].filter((cents) => cents !== null);
      const entries = years.map((year, rank) => [year, typed.cents[rank] ?? null]);
      return {
        totalCents: parts.length > 0 ? parts.reduce((sum, cents) => sum + cents, 0) : null,
        byYear: Object.fromEntries(entries.filter(([, cents]) => cents !== null)),
      };
    }, shown);
}

function actionIdField({ actions }: PlanDraft): FormField<string | null> {
  const titles = Object.fromEntries(actions.map(({ id, title }) => [id, title]));
  return ask
    .choice(w.actionId, titles, { prompt: w.wholePlan })
    .optional()
    .askedIf(actions.length > 0);
}

type Aim = Omit<PlanTarget, 'id' | 'actionId'>;

function aimField(wording: FormField<string>): FormField<Aim> {
  return ask.group<Aim>({
    wording,
    startValue: ask.number(w.startValue, { width: 'short' }).optional(),
    value: ask.number(w.value, { width: 'short' }).optional(),
    due: ask.date(w.due).optional(),
  });
}

const wordingField = ask.text(w.wording, { hint: w.wordingHint, max: planTextMax.wording });

export function newTarget(id: string, actionId: string | null): PlanTarget {
  return { id, actionId, wording: '', startValue: null, value: null, due: null };
}

export function targetForm(draft: PlanDraft, target: PlanTarget): RecordForm {
  const field = ask.group({ aim: aimField(wordingField), actionId: actionIdField(draft) });
  return recordForm(field, { aim: target, actionId: target.actionId }, ({ aim, actionId }) => [
    { kind: 'target', target: { id: target.id, actionId, ...aim } },
  ]);
}

/** A priority that is typed over takes its actions along, unless it is still in the list. */
export function headForm(draft: PlanDraft): RecordForm {
  const { ambition, priorities } = draft.head;
  const years = planYears(draft);
  const ranks = Array.from({ length: planPrioritiesMax }, (_, index) => index + 1);
  const priority = (rank: number): FormField<string> =>
    ask
      .text({ fr: `${w.priority.fr} ${rank}`, en: `${w.priority.en} ${rank}` }, { max: planTextMax.priority })
      .or('')
      .named(`priority${rank}`);
  const field = ask.group({
    ambition: ask
      .text(planWords.ambition, { hint: planWords.ambitionHint, max: planTextMax.ambition })
      .or(''),
    first: ask.year(w.first),
    last: ask.year(w.last, { hint: w.lastHint }),
    ...ask.section(w.priorities, { typed: ask.each(ranks, priority) }),
  });
  const saved = { ambition, first: years[0] ?? 0, last: years.at(-1) ?? 0, typed: priorities };
  return recordForm(field, saved, ({ first, last, typed, ...values }) => {
    const kept = [...new Set(typed.filter(Boolean))];
    const renamed = draft.actions.flatMap((action): PlanChange[] => {
      const name = typed[priorities.indexOf(action.priority ?? '')];
      const isRenamed = name && !priorities.includes(name) && !kept.includes(action.priority ?? '');
      return isRenamed ? [{ kind: 'action', action: { ...action, priority: name } }] : [];
    });
    return [{ kind: 'head', head: { ...values, period: { first, last }, priorities: kept } }, ...renamed];
  });
}

/** It edits `target` too: the action's first one, or a blank one. A finding that is no longer kept stays offered. */
export function actionForm(
  draft: PlanDraft,
  action: PlanAction,
  target: PlanTarget,
  kept: readonly FindingChoice[],
): RecordForm {
  const { priorities } = draft.head;
  const isGone = action.finding && !kept.some(({ key }) => key === action.finding?.key);
  const findings: readonly FindingChoice[] = action.finding && isGone ? [...kept, action.finding] : kept;
  const field = ask.group({
    title: ask.text(w.title, { max: planTextMax.title }),
    description: ask.long(w.description, { max: planTextMax.description, lines: 4 }).or(''),
    priority: ask
      .one(w.priority, priorities, (name) => ({ value: name, label: name }), { prompt: '–' })
      .optional()
      .askedIf(priorities.length > 0),
    lead: ask.text(columnWords.lead, { hint: w.leadHint, max: planTextMax.lead }).optional(),
    start: ask.date(columnWords.start).optional(),
    end: ask.date(columnWords.end).optional(),
    basis: ask
      .one(w.finding, findings, ({ key, title }) => ({ value: key, label: title }), { prompt: '–' })
      .optional()
      .askedIf(findings.length > 0),
    isAnswered: ask.tick(w.isAnswered).askedIf(findings.length > 0),
    ...ask.section(
      w.costs,
      { cost: amountField(draft, action.cost), isRunningCosts: ask.tick(w.isRunningCosts) },
      { hint: w.amountsHint },
    ),
    ...ask.section(columnWords.target, { aim: aimField(wordingField.or('')) }),
  });
  const saved = {
    ...action,
    basis: action.finding,
    isAnswered: action.finding?.isAnswered ?? false,
    aim: target,
  };
  return recordForm(field, saved, ({ basis, isAnswered, aim, ...values }) => {
    const finding = basis && { key: basis.key, title: basis.title, isAnswered: basis.isWeak || isAnswered };
    const hasAim = aim.wording !== '' || aim.value !== null || aim.startValue !== null;
    return [
      { kind: 'action', action: { ...values, id: action.id, finding } },
      hasAim
        ? { kind: 'target', target: { ...target, ...aim } }
        : { kind: 'remove', of: 'target', id: target.id },
    ];
  });
}

export function fundingForm(draft: PlanDraft, line: FundingDraft): RecordForm {
  const field = ask.group<Omit<FundingDraft, 'id'>>({
    funder: ask.text(columnWords.funder, { max: planTextMax.funder }),
    funderKind: ask.choice(columnWords.funderKind, funderKindNames).optional(),
    kind: ask.choice(w.kind, { cash: w.cash, in_kind: w.in_kind }, { kind: 'radio' }),
    wording: ask.long(w.purpose, { max: planTextMax.wording, lines: 2 }).or(''),
    actionId: actionIdField(draft),
    ...ask.section(w.amounts, { amount: amountField(draft, line.amount) }, { hint: w.amountsHint }),
    ...ask.section(planWords.state, {
      statedState: ask.choice(w.statedState, fundingStateNames, { hint: w.statedHint, prompt: false }),
      statedDay: ask.date(w.statedDay).optional(),
      mayBeNamed: ask.tick(w.mayBeNamed),
    }),
  });
  return recordForm(field, line, (values) => [{ kind: 'funding', line: { ...values, id: line.id } }]);
}
