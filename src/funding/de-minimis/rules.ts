import { sha256 } from '#kit/base/ids.ts';
import { memoize } from '#kit/base/memoize.ts';
import type { Cents } from '#kit/base/money.ts';
import { addWorkingDays } from '#kit/dates/working-days.ts';
import type { Award } from '../model/application.rules.ts';
import { aidAmount, grantEquivalent, suppliedAidNumber } from '../model/de-minimis.rules.ts';
import type { Entry } from '../model/entry.rules.ts';

/** An aid is declared within 20 working days (regulation (EU) 2023/2831, art. 6; décret 2025-1361). */
const workingDays = 20;

export interface Declaration {
  readonly day: string;
  readonly aidNumber: string | null;
  /** The award's amount when it was declared. */
  readonly cents: Cents;
  readonly equivalent: Cents | null;
}

/** An award, as the de minimis register needs it. */
export interface Aid {
  readonly award: Award;
  /** The one that it was declared under, or else Totem's. */
  readonly number: string;
  /** Its current amount in the ledger, less what was repaid. */
  readonly cents: Cents;
  /** Its gross grant equivalent, if the manager recorded one. */
  readonly equivalent: Cents | null;
  readonly declaration: Declaration | null;
  /** `changed`: its amount is not the one that was declared. */
  readonly state: 'late' | 'due' | 'changed' | 'declared';
  /** Null when nothing is left to declare. */
  readonly deadline: string | null;
}

const deadlineFrom = memoize((_award: Award, day: string) => addWorkingDays(day, workingDays));

function changesAid({ instrument, recoveries }: Award, { id, kind, reverses }: Entry): boolean {
  if (kind !== 'repayment') return kind === 'commitment' || kind === 'decommitment';
  return instrument === 'grant' || recoveries.some((one) => one.entryIds.includes(reverses ?? id));
}

/** Null for an award that was cancelled or repaid before it was declared. */
export function aidOf(award: Award, declaration: Declaration | null, today: string): Aid | null {
  const cents = aidAmount(award);
  const equivalent = grantEquivalent(award, cents);
  const aid = {
    award,
    cents,
    equivalent,
    declaration,
    number: declaration?.aidNumber ?? suppliedAidNumber(award),
  };
  if (declaration?.cents === cents && declaration.equivalent === equivalent)
    return { ...aid, state: 'declared', deadline: null };
  if (declaration) {
    const change =
      declaration.cents === cents
        ? award.deMinimisBasis
        : award.entries.findLast((one) => changesAid(award, one));
    return { ...aid, state: 'changed', deadline: deadlineFrom(award, (change ?? award.decision).day) };
  }
  const deadline = deadlineFrom(award, award.decision.day);
  return cents === 0n ? null : { ...aid, state: deadline < today ? 'late' : 'due', deadline };
}

/** Changes with the amount or the declaration of one of these aids. */
export function versionOf(aids: readonly Aid[]): string {
  const lines = aids.map(({ award, cents, equivalent, declaration }) =>
    [award.id, cents, equivalent, declaration?.day, declaration?.aidNumber, declaration?.cents].join(),
  );
  return sha256(lines.sort().join('\n'));
}

export function numberField({ award }: Aid): string {
  return `number-${award.id}`;
}
