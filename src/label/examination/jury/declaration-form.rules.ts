import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Fault } from '#kit/http/form.ts';
import { readSirens } from './expert-profile.rules.ts';

/** Who or what one is tied to, or challenges, and why. */
export interface Declaration {
  readonly named: string;
  readonly siren: string | null;
  readonly reason: string;
}

/** Reads a declaration: every fault at once. */
export function readDeclaration(values: Readonly<Record<string, string>>): Result<Declaration, Fault> {
  const [named, reason] = [values['named']?.trim() ?? '', values['reason']?.trim() ?? ''];
  const siren = readSirens(values['siren'] ?? '');
  const faults: Fault[] = [];
  if (named === '') faults.push({ field: 'named', code: 'NAMED_REQUIRED' });
  if (named.length > 200) faults.push({ field: 'named', code: 'TOO_LONG' });
  if (!siren.ok || siren.value.length > 1) faults.push({ field: 'siren', code: 'SIREN_INVALID' });
  faults.push(...reasonFaults(reason));
  if (faults.length > 0 || !siren.ok) return refuse(...faults);
  return ok({ named, siren: siren.value[0] ?? null, reason });
}

/** What is wrong with a reason: every act that takes something from somebody has one. */
export function reasonFaults(reason: string): Fault[] {
  if (reason.trim() === '') return [{ field: 'reason', code: 'REASON_REQUIRED' }];
  return reason.length > 1500 ? [{ field: 'reason', code: 'TOO_LONG' }] : [];
}
