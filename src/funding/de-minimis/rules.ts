import { sha256 } from '#kit/base/ids.ts';
import { memoize } from '#kit/base/memoize.ts';
import type { Cents } from '#kit/base/money.ts';
import { addWorkingDays } from '#kit/dates/working-days.ts';
import { type Application, type Award, isAward } from '../model/application.rules.ts';
import { awardTotals } from '../model/application-state.rules.ts';

/** Aid granted from that day on is declared, within 20 working days (regulation (EU) 2023/2831, art. 6; décret 2025-1361). */
const registerOpens = '2026-01-01';
const workingDays = 20;

export interface Declaration {
  readonly day: string;
  readonly aidNumber: string | null;
  /** The award's amount when it was declared. */
  readonly cents: Cents;
}

/** An award, as the de minimis register needs it. */
export interface Aid {
  readonly award: Award;
  /** Its current amount in the ledger. */
  readonly cents: Cents;
  readonly declaration: Declaration | null;
  /** `changed`: its amount is not the one that was declared. */
  readonly state: 'late' | 'due' | 'changed' | 'declared';
  /** Null when nothing is left to declare. */
  readonly deadline: string | null;
}

export function isForRegister(application: Application): application is Award {
  return (
    isAward(application) && application.deMinimisCents !== null && application.decision.day >= registerOpens
  );
}

const deadlineFrom = memoize((_award: Award, day: string) => addWorkingDays(day, workingDays));

/** Null for an award that was cancelled before it was declared. */
export function aidOf(award: Award, declaration: Declaration | null, today: string): Aid | null {
  const cents = awardTotals(award).committed;
  const aid = { award, cents, declaration };
  if (declaration?.cents === cents) return { ...aid, state: 'declared', deadline: null };
  if (declaration) {
    const change = award.entries.findLast((one) => one.kind === 'commitment' || one.kind === 'decommitment');
    return { ...aid, state: 'changed', deadline: deadlineFrom(award, (change ?? award.decision).day) };
  }
  const deadline = deadlineFrom(award, award.decision.day);
  return cents === 0n ? null : { ...aid, state: deadline < today ? 'late' : 'due', deadline };
}

/** Changes with the amount or the declaration of one of these aids. */
export function versionOf(aids: readonly Aid[]): string {
  const lines = aids.map(({ award, cents, declaration }) =>
    [award.id, cents, declaration?.day, declaration?.aidNumber, declaration?.cents].join(),
  );
  return sha256(lines.sort().join('\n'));
}

export function numberField({ award }: Aid): string {
  return `number-${award.id}`;
}
