// The filters of an address that a list cannot apply. Ignoring one would show rows that its reader meant to leave out.

import { inLang, type Lang, type Said } from '../base/i18n.ts';
import { ambiguityOf, type Condition, conditionParameters, type Filter, isUnreadable } from './filters.ts';
import type { List } from './list.ts';
import { boundFaults, unappliedWords } from './messages.ts';

export interface UnappliedFilter {
  /** `absent` is a value that no row has any more: it is applied, and only mentioned. */
  readonly reason: 'column' | 'choice' | 'operator' | 'value' | 'absent' | keyof typeof boundFaults;
  /** The column's id. */
  readonly id: string;
  readonly label: string;
  /** The choice, operator or value at fault. */
  readonly text: string;
  /** Those to take out of the address to remove it. */
  readonly parameters: readonly [string, string][];
  /** False where the rest of the filter still gives the right rows, as the other choices of « one of » do. */
  readonly blocksRows: boolean;
  readonly ambiguity?: Said | undefined;
}

interface Asked {
  readonly id: string;
  /** Empty for « one of ». */
  readonly operator: string;
  readonly name: string;
  readonly value: string;
}

const listParameters = [
  'q',
  'filtres',
  'tri',
  'replie',
  'colonne',
  'page',
  'selection',
  'ligne',
  'fiche',
  'filtre',
  'onglet',
];

const operatorsByType = {
  choice: ['', 'sauf', 'vide', 'operateur'],
  text: ['contient', 'vide'],
  number: ['min', 'max', 'vide'],
  money: ['min', 'max', 'vide'],
  date: ['min', 'max', 'vide'],
} as const;

const withOperator = /^(.+)-(sauf|contient|min|max|vide|operateur)$/;

/** The value of `<column>-operateur` that means « one of », as its absence does. */
const isOneOfOperator = 'est';

function isFilterName<Row>(list: List<Row>, name: string): boolean {
  const others = [...(list.keptParameters ?? []), ...(list.sections?.all.map(({ id }) => id) ?? [])];
  return !listParameters.includes(name) && !others.includes(name);
}

/** Null for a parameter of the page itself, such as that of a notice. */
function splitName<Row>(
  list: List<Row>,
  ids: readonly string[],
  name: string,
  parameters: URLSearchParams,
): Pick<Asked, 'id' | 'operator'> | null {
  if (ids.includes(name)) return { id: name, operator: '' };
  const [, id, operator] = withOperator.exec(name) ?? [];
  if (id && operator) return { id, operator };
  if (parameters.has(`${name}-operateur`)) return { id: name, operator: '' };
  const [longest] = ids.filter((one) => name.startsWith(`${one}-`)).sort((a, b) => b.length - a.length);
  if (longest) return { id: longest, operator: name.slice(longest.length + 1) };
  return list.removableFilters?.test(name) ? { id: name, operator: '' } : null;
}

function askedFilters<Row>(list: List<Row>, ids: readonly string[], parameters: URLSearchParams): Asked[] {
  const asked = new Map<string, Asked>();
  for (const [name, typed] of parameters) {
    const value = typed.trim();
    // `groupe` names the column to group by, unless the list has a column of that name.
    const isGrouping = name === 'groupe' && (!ids.includes(name) || ids.includes(value));
    const isForAction = list.actionParameters?.includes(`${name}=${value}`);
    if (value === '' || isGrouping || isForAction || !isFilterName(list, name)) continue;
    const parts = splitName(list, ids, name, parameters);
    if (parts) asked.set(`${name}=${value}`, { ...parts, name, value });
  }
  return [...asked.values()];
}

function pairs(asked: readonly Asked[]): [string, string][] {
  return asked.map(({ name, value }) => [name, value]);
}

function missingColumn<Row>(list: List<Row>, id: string, asked: readonly Asked[]): UnappliedFilter[] {
  if (asked.every(({ operator }) => operator === 'operateur')) return [];
  const label = list.formerName?.(id) ?? id;
  return [{ reason: 'column', id, label, text: '', parameters: pairs(asked), blocksRows: true }];
}

function wrongParts<Row>(list: List<Row>, filter: Filter<Row>, asked: readonly Asked[]): UnappliedFilter[] {
  const { id, label } = filter;
  const operators: readonly string[] = operatorsByType[filter.type];
  const isKnown = (value: string): boolean =>
    filter.type === 'choice' &&
    (value === filter.emptyValue || filter.choices.some((one) => one.value === value));
  const excludesAll = asked.some(({ operator, value }) => operator === 'operateur' && value === 'sauf');
  const hasKnownChoice = asked.some(({ operator, value }) => operator === '' && isKnown(value));
  return asked.flatMap((one): UnappliedFilter[] => {
    const { operator, value } = one;
    const fault = { id, label, text: value, parameters: pairs([one]), blocksRows: true };
    if (operator === 'operateur' && value === isOneOfOperator) return [];
    if (!operators.includes(operator))
      return [{ ...fault, reason: 'operator', text: `${one.name}=${value}` }];
    if (operator === 'operateur') return value === 'sauf' ? [] : [{ ...fault, reason: 'operator' }];
    if (operator === 'vide') return ['oui', 'non'].includes(value) ? [] : [{ ...fault, reason: 'value' }];
    if (filter.type !== 'choice' || isKnown(value)) return [];
    const excludes = excludesAll || operator === 'sauf';
    return [
      {
        ...fault,
        reason: 'choice',
        text: list.formerName?.(id, value) ?? value,
        parameters: [[excludes ? `${id}-sauf` : id, value]],
        blocksRows: excludes || !hasKnownChoice,
      },
    ];
  });
}

/** The kept parameters whose value the page cannot read. */
function wrongKept<Row>(list: List<Row>, parameters: URLSearchParams): UnappliedFilter[] {
  return Object.entries(list.keptValues ?? {}).flatMap(([id, { label, accepts }]): UnappliedFilter[] => {
    const text = parameters.get(id) ?? '';
    if (text === '' || accepts(text)) return [];
    return [{ reason: 'value', id, label, text, parameters: [[id, text]], blocksRows: true }];
  });
}

/** What the address asks that no condition holds. */
export function readUnapplied<Row>(
  list: List<Row>,
  filters: readonly Filter<Row>[],
  parameters: URLSearchParams,
): UnappliedFilter[] {
  const ids = filters.map((one) => one.id);
  const byColumn = Map.groupBy(askedFilters(list, ids, parameters), (one) => one.id);
  const ofColumns = [...byColumn].flatMap(([id, asked]) => {
    const filter = filters.find((one) => one.id === id);
    return filter ? wrongParts(list, filter, asked) : missingColumn(list, id, asked);
  });
  return [...wrongKept(list, parameters), ...ofColumns];
}

/**
 * A stored query holds nothing but the list's parameters, so a name that the list does not know is that of a column that is gone.
 * This says so in the address, where it could be any parameter of the page.
 */
export function withMissingColumnsMarked<Row>(
  list: List<Row>,
  filters: readonly Filter<Row>[],
  stored: URLSearchParams,
): URLSearchParams {
  const ids = [...filters.map((one) => one.id), ...Object.values(list.datedIds ?? {}), 'groupe'];
  const marked = new URLSearchParams(stored);
  for (const name of new Set(stored.keys()))
    if (isFilterName(list, name) && splitName(list, ids, name, stored) === null)
      marked.append(`${name}-operateur`, isOneOfOperator);
  return marked;
}

interface Filtered<Row> {
  readonly conditions: readonly Condition<Row>[];
  readonly unapplied: readonly UnappliedFilter[];
}

function conditionFaults<Row>(condition: Condition<Row>): UnappliedFilter[] {
  const { filter } = condition;
  const { id, label } = filter;
  if (filter.type === 'text') return [];
  const parameters = conditionParameters(condition);
  const ambiguity = ambiguityOf(condition);
  if (filter.type !== 'choice')
    return isUnreadable(condition)
      ? [{ reason: filter.type, id, label, text: '', parameters, blocksRows: true, ambiguity }]
      : [];
  return filter.choices
    .filter((choice) => choice.isAbsent)
    .map((choice) => ({
      reason: 'absent',
      id,
      label,
      text: choice.label,
      parameters: parameters.filter(([, value]) => value === choice.value),
      blocksRows: false,
    }));
}

/** All that the reader is told about the filters. */
export function filterFaults<Row>({ conditions, unapplied }: Filtered<Row>): UnappliedFilter[] {
  return [...unapplied, ...conditions.flatMap(conditionFaults)];
}

/** Whether the query gives no rows, whatever the list holds. */
export function isBlocked<Row>(query: Filtered<Row>): boolean {
  return filterFaults(query).some((one) => one.blocksRows);
}

export function faultText({ reason, label, text, ambiguity }: UnappliedFilter, lang: Lang): string {
  if (reason === 'number' || reason === 'money' || reason === 'date')
    return `${label} — ${(ambiguity ?? boundFaults[reason])[lang]}`;
  return inLang(unappliedWords, lang)[reason](label.slice(0, 100), text.slice(0, 100));
}
