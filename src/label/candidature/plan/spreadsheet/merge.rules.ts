// The changes that a file makes to a plan. A line of the file updates the one that has its identifier or its name.
import { isDeepStrictEqual } from 'node:util';
import { memoize } from '#kit/base/memoize.ts';
import { numberIn } from '#kit/base/parse-number.ts';
import { plainWords, tidyValue } from '#kit/base/text.ts';
import type { PlanAction, PlanAmount, PlanTarget } from '../../../model/plan.rules.ts';
import {
  type FundingDraft,
  newAction,
  newFundingLine,
  type PlanChange,
  type PlanDraft,
  planFaults,
  planTextMax,
  planYears,
} from '../draft.rules.ts';
import { centsWithoutYear } from '../sums.rules.ts';
import { readWord } from './cells.rules.ts';
import { changesBetween } from './changes.rules.ts';
import type { Asker, Place } from './doubts.rules.ts';
import { saysInKind } from './headings.rules.ts';
import type { FileLine } from './lines.rules.ts';
import type { FilePlan } from './read.rules.ts';

export interface Merging {
  readonly before: PlanDraft;
  readonly ask: Asker;
  /** The same name gives the same id, from the preview to the import. */
  newId(name: string): string;
}

function keyOf(text: string): string {
  return plainWords(text) || text;
}

/** Rows that give other years of one line, on other rows or sheets, become one. */
function withYearsJoined(lines: readonly FileLine[]): FileLine[] {
  const joined: FileLine[] = [];
  const key = ({ title, cells }: FileLine): string =>
    keyOf([title, ...['kind', 'wording', 'action'].map((role) => cells[role]?.text)].join(' '));
  for (const group of Map.groupBy(lines, (line) => (line.years ? key(line) : line)).values()) {
    const start = joined.length;
    for (const line of group) {
      const rank = joined.findIndex(
        (other, index) => index >= start && !other.years?.some((year) => line.years?.includes(year)),
      );
      const first = joined[rank];
      if (!first?.amount || !line.amount) {
        joined.push(line);
        continue;
      }
      const totals = [first.amount.totalCents, line.amount.totalCents];
      const totalCents = totals.includes(null) ? null : (totals[0] ?? 0) + (totals[1] ?? 0);
      const amount = { totalCents, byYear: { ...first.amount.byYear, ...line.amount.byYear } };
      joined[rank] = { ...first, amount, years: [...(first.years ?? []), ...(line.years ?? [])] };
    }
  }
  return joined;
}

/** Each stored record is matched once, by the first of `keys` that it shares with a line. */
function matched<Stored extends { readonly id: string }>(
  lines: readonly FileLine[],
  records: readonly Stored[],
  keys: readonly (readonly [(line: FileLine) => string, (record: Stored) => string])[],
): Map<FileLine, Stored> {
  const found = new Map<FileLine, Stored>();
  const byId = [
    (line: FileLine): string => line.cells['id']?.text ?? '',
    ({ id }: Stored): string => id,
  ] as const;
  for (const [ofLine, ofRecord] of [byId, ...keys]) {
    const taken = new Set(found.values());
    const free = Map.groupBy(
      records.filter((record) => !taken.has(record)),
      (record) => keyOf(ofRecord(record)),
    );
    for (const line of lines.filter((one) => !found.has(one))) {
      const record = free.get(keyOf(ofLine(line)))?.shift();
      if (record) found.set(line, record);
    }
  }
  return found;
}

/** A blank cell erases a value only on a line of Totem's own workbook. */
function erases({ cells }: FileLine): boolean {
  return Boolean(cells['id']?.text);
}

function given<Value>(line: FileLine, value: Value | null | undefined, stored: Value | null): Value | null {
  return value === undefined || (value === null && !erases(line)) ? stored : value;
}

function textOf(line: FileLine, role: string, stored: string | null, max: number, ask: Asker): string | null {
  const cell = role === 'title' ? line.title : line.cells[role]?.text;
  if (cell === undefined || tidyValue(cell) === tidyValue(stored ?? '')) return stored;
  const text = role === 'description' ? cell.replace(/[^\P{Cc}\n\t]/gu, '') : tidyValue(cell);
  if (text.length <= max) return given(line, text || null, stored);
  ask(
    { kind: 'tooLong', texts: [line.cells[role]?.heading ?? '', String(max)], options: ['cut'] },
    line.title.slice(0, 60),
  );
  return `${text.slice(0, max - 1).toWellFormed()}…`;
}

/** The stored years for which the file has no column stay. */
function amountOf(line: FileLine, stored: PlanAmount): PlanAmount {
  const { amount, years } = line;
  if (!amount) return stored;
  const hasYears = Object.keys(amount.byYear).length > 0;
  if (!erases(line) && !hasYears && [null, stored.totalCents].includes(amount.totalCents)) return stored;
  const kept = Object.entries(stored.byYear).filter(
    ([year]) => years && !years.includes(year) && !centsWithoutYear(amount),
  );
  const keptCents = kept.reduce((sum, [, cents]) => sum + cents, 0);
  const isKnown = amount.totalCents !== null && (kept.length === 0 || stored.totalCents !== null);
  return {
    totalCents: isKnown ? (amount.totalCents ?? 0) + keptCents : null,
    byYear: { ...Object.fromEntries(kept), ...amount.byYear },
  };
}

function wordIn(line: FileLine, role: string): { text: string; heading: string } {
  return line.cells[role] ?? { text: '', heading: '' };
}

function kindOf(line: FileLine, ask: Asker): FundingDraft['kind'] | undefined {
  return readWord('kind', wordIn(line, 'kind'), ask) ?? (saysInKind(line.title) ? 'in_kind' : undefined);
}

function actionOf(line: FileLine, stored: PlanAction, ask: Asker): PlanAction {
  const isRunning = readWord('isRunningCosts', wordIn(line, 'isRunningCosts'), ask);
  const action = {
    ...stored,
    title: textOf(line, 'title', stored.title, planTextMax.title, ask) ?? '',
    description: textOf(line, 'description', stored.description, planTextMax.description, ask) ?? '',
    priority: textOf(line, 'priority', stored.priority, planTextMax.priority, ask),
    lead: textOf(line, 'lead', stored.lead, planTextMax.lead, ask),
    start: given(line, line.dates['start'], stored.start),
    end: given(line, line.dates['end'], stored.end),
    cost: amountOf(line, stored.cost),
    isRunningCosts: isRunning ? isRunning === 'yes' : stored.isRunningCosts,
  };
  return withDatesSettled(action, line.place, ask);
}

function withDatesSettled(action: PlanAction, place: Place, ask: Asker): PlanAction {
  const alone: PlanDraft = {
    head: { ambition: '', period: null, priorities: [] },
    actions: [],
    funding: [],
    targets: [],
  };
  const faults = planFaults(alone, [{ kind: 'action', action }]);
  const { title, start, end } = action;
  const about = { place, texts: [title, start ?? '…', end ?? '…'] };
  if (faults.some(({ code }) => code === 'END_BEFORE_START')) {
    const answer = ask({ kind: 'endBeforeStart', ...about, options: ['swap', 'noDates'] });
    if (answer !== 'swap') return { ...action, start: null, end: null };
    return withDatesSettled({ ...action, start: end, end: start }, place, ask);
  }
  const years = faults.flatMap(({ code, field }) => (code === 'COST_OUTSIDE_DATES' ? (field ?? []) : []));
  if (years.length === 0) return action;
  const texts = [...about.texts, years.join(', ')];
  if (ask({ kind: 'outsideDates', place, texts, options: ['extend', 'noDates'] }) !== 'extend')
    return { ...action, start: null, end: null };
  return {
    ...action,
    start: start && (years.find((year) => year < start.slice(0, 4)) ?? start),
    end: end && (years.findLast((year) => year > end) ?? end),
  };
}

const titleKeyOf = memoize(({ title }: PlanAction) => keyOf(title));

/** An action may be named by its former title. */
function linkOf(
  line: FileLine,
  stored: string | null,
  actions: readonly PlanAction[],
  { before, ask }: Merging,
): string | null {
  const text = line.cells['action']?.text;
  if (!text) return given(line, text === '' ? null : undefined, stored);
  const key = keyOf(text);
  const named = [...actions, ...before.actions].filter((action) => titleKeyOf(action) === key);
  const found = named.find(({ id }) => id === stored) ?? named[0];
  if (found) return found.id;
  const labels = new Map(actions.map(({ id, title }) => [id, title]));
  const answer = ask({ kind: 'action', texts: [text], options: ['wholePlan', ...labels.keys()], labels });
  return answer && labels.has(answer) ? answer : null;
}

function fundingOf(
  line: FileLine,
  stored: FundingDraft,
  actions: readonly PlanAction[],
  merging: Merging,
): FundingDraft {
  const { ask } = merging;
  const state = readWord('state', wordIn(line, 'state'), ask);
  const mayBeNamed = readWord('mayBeNamed', wordIn(line, 'mayBeNamed'), ask);
  const wording = line.cells['wording']?.text === undefined ? 'description' : 'wording';
  return {
    ...stored,
    funder: textOf(line, 'title', stored.funder, planTextMax.funder, ask) ?? '',
    funderKind: readWord('funderKind', wordIn(line, 'funderKind'), ask) ?? stored.funderKind,
    wording: textOf(line, wording, stored.wording, planTextMax.wording, ask) ?? stored.wording,
    kind: kindOf(line, ask) ?? stored.kind,
    amount: amountOf(line, stored.amount),
    actionId: linkOf(line, stored.actionId, actions, merging),
    ...(state && { statedState: state, statedDay: given(line, line.dates['statedDay'], stored.statedDay) }),
    mayBeNamed: mayBeNamed ? mayBeNamed === 'yes' : stored.mayBeNamed,
  };
}

/** An action's target, as a line of its own. « 4 → 12 créations par an » has both of its values. */
function targetLine(line: FileLine, action: PlanAction): FileLine[] {
  const text = tidyValue(line.cells['target']?.text ?? '');
  if (text === '') return [];
  const [, from = '', to = '', rest = text] =
    /^(?:(\d[\d ]{0,12}) ?(?:→|->) ?)?(\d[\d ]{0,12}) (\p{L}.*)$/u.exec(text) ?? [];
  const startValue = from ? numberIn(from, 'count') : null;
  const value = to ? numberIn(to, 'count') : null;
  const isRead = !Number.isNaN(startValue) && !Number.isNaN(value) && !/^20\d\d$/.test(to);
  const numbers = { ...(isRead && { startValue, value }), ...line.numbers };
  const cells = { action: { heading: '', text: action.title } };
  return [{ ...line, side: 'target', title: isRead ? rest : text, cells, dates: {}, numbers }];
}

/** The stored records in their order, then the new ones. Those that the file lacks stay, unless the team says otherwise. */
function merged<Stored extends { readonly id: string }>(
  stored: readonly Stored[],
  read: readonly Stored[],
  isMissing: (record: Stored) => string | false,
  ask: Asker,
): Stored[] {
  const byId = new Map(read.map((record) => [record.id, record]));
  const kept = stored.flatMap((record) => {
    const updated = byId.get(record.id);
    byId.delete(record.id);
    const name = !updated && isMissing(record);
    const doubt = { kind: 'missing', options: ['keep', 'remove'], suggested: 'keep' } as const;
    return name && ask(doubt, name) === 'remove' ? [] : [updated ?? record];
  });
  return [...kept, ...byId.values()];
}

function mergeTargets(
  lines: readonly FileLine[],
  isListed: boolean,
  actions: readonly PlanAction[],
  merging: Merging,
): PlanTarget[] {
  const { before, ask, newId } = merging;
  const ofLine = (line: FileLine): string => `${linkOf(line, null, actions, merging)} ${line.title}`;
  const found = matched(lines, before.targets, [
    [ofLine, ({ actionId, wording }) => `${actionId} ${wording}`],
  ]);
  const read = lines.map((line, rank): PlanTarget => {
    const blank = {
      id: newId(`target/${rank}`),
      actionId: null,
      wording: '',
      startValue: null,
      value: null,
      due: null,
    };
    const stored = found.get(line) ?? blank;
    return {
      id: stored.id,
      actionId: linkOf(line, stored.actionId, actions, merging),
      wording: textOf(line, 'title', stored.wording, planTextMax.wording, ask) ?? '',
      startValue: given(line, line.numbers['startValue'], stored.startValue),
      value: given(line, line.numbers['value'], stored.value),
      due: given(line, line.dates['end'], stored.due),
    };
  });
  return merged(before.targets, read, ({ wording }) => isListed && wording, ask);
}

function mergeFunding(
  lines: readonly FileLine[],
  isListed: boolean,
  actions: readonly PlanAction[],
  merging: Merging,
): FundingDraft[] {
  const { before, ask, newId } = merging;
  const name = (line: FileLine): string => `${line.title} ${kindOf(line, ask) ?? 'cash'}`;
  const storedName = ({ funder, kind }: FundingDraft): string => `${funder} ${kind}`;
  const found = matched(lines, before.funding, [
    [(line) => `${name(line)} ${wordIn(line, 'wording').text}`, (one) => `${storedName(one)} ${one.wording}`],
    [
      (line) => `${name(line)} ${linkOf(line, null, actions, merging)}`,
      (one) => `${storedName(one)} ${one.actionId}`,
    ],
    [(line) => (line.cells['action']?.text ? '' : name(line)), storedName],
    [(line) => (line.cells['kind'] || line.cells['action'] ? '' : line.title), ({ funder }) => funder],
  ]);
  const read = lines.map((line, rank) =>
    fundingOf(line, found.get(line) ?? newFundingLine(newId(`funding/${rank}`), ''), actions, merging),
  );
  return merged(before.funding, read, ({ funder }) => isListed && funder, ask);
}

export function importChanges(file: FilePlan, merging: Merging): PlanChange[] {
  const { before, ask, newId } = merging;
  const linesOf = (side: FileLine['side']): FileLine[] =>
    withYearsJoined(file.lines.filter((line) => line.side === side));
  const costs = linesOf('cost');
  const income = linesOf('income');
  const listed = linesOf('target');
  const isWhole = file.head !== null;
  const found = matched(costs, before.actions, [[({ title }) => title, ({ title }) => title]]);
  const read = new Map(
    costs.map((line, rank) => [
      line,
      actionOf(line, found.get(line) ?? newAction(newId(`action/${rank}`), ''), ask),
    ]),
  );
  const actions = merged(
    before.actions,
    [...read.values()],
    ({ title }) => (isWhole || costs.length > 0) && title,
    ask,
  );
  const isKept = (id: string | null): boolean => id === null || actions.some((action) => action.id === id);
  const funding = mergeFunding(income, isWhole || income.length > 0, actions, merging);
  const ofActions = [...read].flatMap(([line, action]) => targetLine(line, action));
  const targets = mergeTargets([...listed, ...ofActions], isWhole || listed.length > 0, actions, merging);
  const head = file.head ?? before.head;
  const after = {
    head: {
      ...head,
      priorities: [...new Set([...head.priorities, ...actions.flatMap(({ priority }) => priority ?? [])])],
    },
    actions,
    funding: funding.map((line) => (isKept(line.actionId) ? line : { ...line, actionId: null })),
    targets: targets.filter(({ actionId }) => isKept(actionId)),
  };
  // The workbook shows the years of the amounts too, so its years are a choice only if they add some.
  const withPeriod = { ...after, head: { ...after.head, period: before.head.period } };
  return changesBetween(
    before,
    isDeepStrictEqual(planYears(withPeriod), planYears(after)) ? withPeriod : after,
  );
}
