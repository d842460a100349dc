// The records of a followed plan that a territory's summary gives. None depends on the day: the reader computes what is late.
import { z } from 'zod';
import { isPartialDate } from '#kit/dates/partial-date.ts';
import {
  newAction,
  newFundingLine,
  planCentsMax,
  planYearMax,
  planYearMin,
} from '../../../candidature/plan/draft.rules.ts';
import type { FundingLine, Plan } from '../../../model/plan.rules.ts';
import { amountsByYear, noNews, reportedStates } from '../../../model/progress.rules.ts';
import { type ProgressRecords, planProgress } from '../progress.rules.ts';

const rowsMax = 500;
const newsMax = 5000;

const id = z.guid();
const text = z.string().overwrite((typed) =>
  typed
    .slice(0, 1000)
    .toWellFormed()
    .replace(/\p{Cc}/gu, ' '),
);
const date = z.string().refine(isPartialDate);
const year = z.int().min(planYearMin).max(planYearMax);
const cents = z.int().min(0).max(planCentsMax);
const amount = z.object({
  totalCents: cents.nullable(),
  byYear: z.record(z.string().regex(/^\d{4}$/), cents),
});

const action = z.object({
  id,
  title: text,
  start: date.nullable(),
  end: date.nullable(),
  cost: amount,
  isRunningCosts: z.boolean(),
});

const target = z.object({ id, actionId: id.nullable(), wording: text, value: z.number() });

const line = z.object({
  id,
  amount,
  state: z.enum(['planned', 'paid']).describe('`planned` stands for any state but `paid`'),
  stateDay: date.nullable(),
});

const rows = z.object({
  years: z.array(year).max(100),
  actions: z.array(action).max(rowsMax),
  targets: z.array(target).max(rowsMax),
  funding: z.array(line).max(rowsMax).describe('In cash, without the funders’ names'),
});

const news = z.object({
  kind: z.enum(['action', 'targets', 'funding', 'change']),
  subjectId: id.nullable(),
  day: z.iso.date(),
  state: z.enum(reportedStates).nullable(),
  expectedEnd: date.nullable(),
  year: year.nullable(),
  cents: z
    .int()
    .min(-planCentsMax)
    .max(planCentsMax)
    .nullable()
    .describe('All that was spent or received in `year`, less what was paid back'),
  results: z.record(id, z.number().nullable()),
});

export const sharedPlanShape = z.object({
  since: z.iso.date().nullable().describe('The label’s day'),
  filed: rows.nullable(),
  current: rows,
  removed: rows.describe('What was filed or has news, and was taken out of the plan'),
  news: z.array(news).max(newsMax).describe('Oldest first, without their texts'),
  fromFund: z
    .array(id)
    .max(rowsMax)
    .describe('The funding lines whose payments come from a ledger, and are complete'),
  broken: z.record(id, date).describe('When a funding line was found not kept or void'),
  counted: z.record(id, z.number()).describe('The results that its site counted'),
});

export type SharedPlan = z.output<typeof sharedPlanShape>;

/** The shape keeps only the fields that are published. Undefined if the records exceed it. */
export function sharedPlan(
  records: ProgressRecords,
  isShown: (id: string) => boolean,
): SharedPlan | undefined {
  const { since, filed, current, receipts } = records;
  const rowsOf = (plan: Plan): Plan => ({
    ...plan,
    targets: plan.targets.filter((one) => one.value !== null && isShown(one.id)),
    funding: plan.funding
      .filter(({ kind }) => kind === 'cash')
      .map((one) => (one.state === 'paid' ? one : { ...one, state: 'planned', stateDay: null })),
  });
  const { actions, funders } = planProgress(records);
  const removed = rowsOf({
    ...current,
    actions: actions.map((one) => one.action).filter((one) => !current.actions.includes(one)),
    funding: funders.map((one) => one.line).filter((one) => !current.funding.includes(one)),
    targets: [],
  });
  const shown = { filed: filed && rowsOf(filed), current: rowsOf(current), removed };
  const listed = Object.values(shown).flatMap((plan) => (plan ? [...plan.targets, ...plan.funding] : []));
  const ids = new Set(listed.map((one) => one.id));
  const ofListed = <Value>(entries: Iterable<[string, Value]>): Record<string, Value> =>
    Object.fromEntries([...entries].filter(([key]) => ids.has(key)));
  // A fund's payments are given as news, so that the reader has one kind of record.
  const payments = [...receipts].flatMap(([subjectId, { awardId, byYear, day }]) =>
    [...(awardId && ids.has(subjectId) ? byYear : [])].map(([year, cents]) => {
      const [first] = [day ?? '9999', `${year}-12-31`].toSorted();
      return { ...noNews, kind: 'funding', subjectId, year, cents, day: first };
    }),
  );
  const isTypedCash = (key: string): boolean => ids.has(key) && !receipts.get(key)?.awardId;
  const typed = records.news.filter(
    ({ kind, subjectId }) => kind !== 'funding' || isTypedCash(subjectId ?? ''),
  );
  return sharedPlanShape.safeParse({
    since,
    ...shown,
    news: [...typed, ...payments].map((one) => ({ ...one, results: ofListed(Object.entries(one.results)) })),
    fromFund: [...ids].filter((key) => receipts.get(key)?.awardId),
    broken: ofListed(records.broken),
    counted: ofListed(records.counted),
  }).data;
}

const unnamed = { funder: '', funderKind: null, wording: '', kind: 'cash', actionId: null } as const;

function planOf({ years, actions, targets, funding }: SharedPlan['current']): Plan {
  return {
    ...{ ambition: '', years, priorities: [], posts: [], board: [], place: null },
    actions: actions.map((one) => ({ ...newAction(one.id, one.title), ...one })),
    targets: targets.map((one) => ({ ...one, startValue: null, due: null })),
    funding: funding.map(
      (one): FundingLine => ({ ...unnamed, ...one, isStatedByTeam: true, isNamedInPublic: false }),
    ),
  };
}

/** What `planProgress` reads, on the reader's day. */
export function sharedRecords(shared: SharedPlan, day: string): ProgressRecords {
  const all = shared.news.map((one) => ({ ...noNews, ...one, id: '', status: 'accepted' as const }));
  const payments = all.filter((one) => one.kind === 'funding' && one.day <= day);
  const byLine = Map.groupBy(payments, ({ subjectId }) => subjectId ?? '');
  const receipts = [...byLine.keys(), ...shared.fromFund].map((key) => {
    const awardId = shared.fromFund.includes(key) ? key : null;
    return [key, { byYear: amountsByYear(byLine.get(key) ?? []), awardId, day: null }] as const;
  });
  return {
    day,
    since: shared.since,
    filed: shared.filed && planOf(shared.filed),
    current: planOf(shared.current),
    removed: [
      ...planOf(shared.removed).actions.map((action) => ({ kind: 'action', action }) as const),
      ...shared.removed.funding.map(
        ({ id, amount }) => ({ kind: 'funding', line: { ...newFundingLine(id, ''), amount } }) as const,
      ),
    ],
    news: all,
    receipts: new Map(receipts),
    broken: new Map(Object.entries(shared.broken)),
    counted: new Map(Object.entries(shared.counted)),
  };
}
