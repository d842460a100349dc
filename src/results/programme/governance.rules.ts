// Who decides, steers, operates and pays on a day.
import { type Envelope, managerOn } from '#funding/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { lastDay } from '#kit/dates/calendar.ts';
import { earliestDay } from '#kit/dates/partial-date.ts';
import { type FunctionHeld, functionNames, type Organisation } from '#people/public.ts';

const roles = [
  { role: 'decides', kind: 'ministry', main: 'decides', others: ['hosts'] },
  { role: 'steers', kind: 'programme_office', main: 'steers', others: [] },
  {
    role: 'operates',
    kind: 'operator',
    main: 'operates',
    others: ['supports_acceleration', 'promotes_abroad', 'coordinated'],
  },
  { role: 'pays', kind: 'fund_manager', main: 'manages_fund', others: [] },
] as const;

interface Holder {
  readonly name: string;
  readonly details: Said[];
}

export interface GovernanceStep {
  readonly role: (typeof roles)[number]['role'];
  readonly holders: Holder[];
}

interface Records {
  readonly functions: readonly FunctionHeld[];
  readonly organisations: readonly Pick<Organisation, 'kind' | 'name'>[];
  /** Of the real books. */
  readonly envelopes: readonly Envelope[];
}

function holderOf({ organisation, function: name, of }: FunctionHeld): Holder {
  const { fr, en } = functionNames[name];
  const other = of ? ` ${of.name}` : '';
  return { name: organisation.name, details: [{ fr: fr + other, en: en + other }] };
}

/** Each envelope's manager on that day, or else its funder. */
function payers(envelopes: readonly Envelope[], day: string): Holder[] {
  const byName = Map.groupBy(envelopes, (one) => managerOn(one, day)?.name ?? one.funder.name);
  return [...byName].map(([name, own]) => ({ name, details: own.map((one) => one.name) }));
}

/** A function counts unless its dates rule it out. Where none was ever recorded, the organisations of that kind hold the role. */
export function governanceOf(
  { functions, organisations, envelopes }: Records,
  day: string,
): GovernanceStep[] {
  const current = functions.filter(
    ({ starts, ends }) => (!starts || earliestDay(starts) <= day) && (!ends || day <= lastDay(ends)),
  );
  return roles.flatMap(({ role, kind, main, others }) => {
    const paying = role === 'pays' ? payers(envelopes, day) : [];
    const isRecorded = paying.length > 0 || functions.some((one) => one.function === main);
    const all: Holder[] = [
      ...paying,
      ...organisations
        .filter((one) => !isRecorded && one.kind === kind)
        .map(({ name }) => ({ name, details: [] })),
      ...[main, ...others].flatMap((name) => current.filter((one) => one.function === name).map(holderOf)),
    ];
    const holders = all.filter((one) => all.find(({ name }) => name === one.name) === one);
    return holders.length > 0 ? [{ role, holders }] : [];
  });
}
