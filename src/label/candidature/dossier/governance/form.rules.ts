import type { Lang } from '#kit/base/i18n.ts';
import { typedNumber } from '#kit/base/numbers.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Fault, Form } from '#kit/http/form.ts';
import { type Declared, type Measure, measureIn, measures } from '../../../model/call-content.rules.ts';
import { type GovernanceContent, holderKeys, type SeatGroup } from '../../../model/governance.rules.ts';

/** What an address declares: `boardMembers=12&fullTimeStaff=2,5&legalPerson=oui`. Empty is not known. */
export interface ReadDeclared {
  readonly declared: Declared;
  /** Measures whose text is no number. */
  readonly faults: readonly Measure[];
}

export function readDeclared(asked: URLSearchParams, wanted: readonly Measure[], lang?: Lang): ReadDeclared {
  const declared: Partial<Record<Measure, number>> = {};
  const faults: Measure[] = [];
  for (const measure of wanted) {
    const text = (asked.get(measure) ?? '').trim();
    if (text === '') continue;
    const value = measures[measure].unit === 'yes' ? yesNoNumber(text) : measureIn(text, measure, lang);
    if (value === null || !(value >= 0 && value < 1e9)) faults.push(measure);
    else declared[measure] = value;
  }
  return { declared, faults };
}

function yesNoNumber(text: string): number | null {
  if (text === 'oui') return 1;
  return text === 'non' ? 0 : null;
}

/** Groups of seats that a form may hold: more than any board that a source tells of. */
export const seatGroupsMax = 40;
const seatsMax = 500;

/** Reads the composer: one group of seats per row, rows left empty skipped; every fault at once, each at its field. */
export function readGovernance(form: Form, means: readonly Measure[]): Result<GovernanceContent, Fault> {
  const faults: Fault[] = [];
  const seats: SeatGroup[] = [];
  for (let row = 0; row < seatGroupsMax; row += 1) {
    const text = (name: string) => form.text(`${name}-${row}`);
    if (isEmptyGroup(form, row)) continue;
    const fault = (name: string, code: string) => faults.push({ field: `${name}-${row}`, code });
    const count = whole(text('seats') || '1');
    const laureates = text('laureates') === '' ? null : whole(text('laureates'));
    const holder = holderKeys.find((one) => one === text('holder'));
    if (text('college') === '' || text('college').length > 150) fault('college', 'COLLEGE_REQUIRED');
    if (text('capacity').length > 150) fault('capacity', 'TOO_LONG');
    if (count === null || count === 0) fault('seats', 'SEATS_REQUIRED');
    if (text('laureates') !== '' && (laureates ?? seatsMax) > (count ?? seatsMax))
      fault('laureates', 'LAUREATES_TOO_MANY');
    if (text('name').length > 150) fault('name', 'TOO_LONG');
    if (text('name') !== '' && count !== null && count > 1) fault('name', 'NAME_FOR_ONE_SEAT');
    if (text('presides') === 'yes' && seats.some((one) => one.presides)) fault('presides', 'ONE_PRESIDENT');
    seats.push({
      ...{ college: text('college'), capacity: text('capacity'), holder: holder ?? 'qualified' },
      ...{ seats: count ?? 1, laureates, name: text('name') || null },
      ...{ presides: text('presides') === 'yes', byRight: yesNo[text('byRight')] ?? null },
    });
  }
  const declared = readDeclared(new URLSearchParams({ ...form.values }), means, form.lang);
  faults.push(...declared.faults.map((field) => ({ field, code: 'NUMBER_INVALID' })));
  return faults.length > 0 ? { ok: false, refusals: faults } : ok({ seats, means: declared.declared });
}

/** How many groups of seats a form holds, up to the last one with something typed. */
export function typedGroups(form: Form): number {
  const rows = Array.from({ length: seatGroupsMax }, (_, row) => row);
  return rows.findLastIndex((row) => !isEmptyGroup(form, row)) + 1;
}

function isEmptyGroup(form: Form, row: number): boolean {
  return ['college', 'capacity', 'seats', 'name'].every((name) => form.text(`${name}-${row}`) === '');
}

/** A composition as its form would have typed it. */
export function typedGovernance({ seats, means }: GovernanceContent, lang: Lang): Record<string, string> {
  const rows = seats.flatMap((one, row) =>
    Object.entries({
      ...{ college: one.college, capacity: one.capacity, holder: one.holder, seats: String(one.seats) },
      ...{ name: one.name ?? '', laureates: String(one.laureates ?? '') },
      ...{
        presides: one.presides ? 'yes' : '',
        byRight: one.byRight === null ? '' : one.byRight ? 'oui' : 'non',
      },
    }).map(([name, value]) => [`${name}-${row}`, value] as const),
  );
  const typed = Object.entries(means).map(([measure, value]) => {
    const { unit } = measures[measure as Measure];
    return [measure, unit !== 'yes' ? typedNumber(value, lang) : value === 1 ? 'oui' : 'non'] as const;
  });
  return Object.fromEntries([...rows, ...typed]);
}

const yesNo: Readonly<Record<string, boolean>> = { oui: true, non: false };

function whole(text: string): number | null {
  return /^\d{1,3}$/.test(text) && Number(text) <= seatsMax ? Number(text) : null;
}
