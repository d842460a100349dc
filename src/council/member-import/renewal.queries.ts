import { ok, type Result, refuse } from '#kit/base/result.ts';
import { isPlainDate } from '#kit/dates/calendar.ts';
import type { ReadDb } from '#kit/db/database.ts';
import type { Form } from '#kit/http/form.ts';
import { seatsMax } from '../assemblies/new-assembly.rules.ts';
import { isConvenedFrom, lastSittingDay } from '../assemblies/renewals.queries.ts';
import type { AssemblyNow } from '../model/assembly.rules.ts';
import { correctable, earliestDay, type RenewalAsked } from './renewal.rules.ts';

export type RenewalFault =
  | { readonly code: 'DAY_INVALID' | 'SEATS_INVALID' | 'NOT_CORRECTABLE' | 'SITTING_CONVENED' }
  | { readonly code: 'DAY_TOO_EARLY'; readonly earliest: string };

/** Reads the fields `day`, `seats` and `corrects`, and checks them against what is recorded. */
export async function readRenewalAsked(
  db: ReadDb,
  assembly: AssemblyNow,
  form: Form,
): Promise<Result<RenewalAsked, RenewalFault>> {
  const day = form.text('day');
  const seats = /^\d{1,3}$/.test(form.text('seats')) ? Number(form.text('seats')) : 0;
  const lastSitting = await lastSittingDay(db, assembly.id);
  const last = correctable(assembly, lastSitting);
  const corrects = form.text('corrects') !== '' || (last !== null && day <= last.startsOn);
  const corrected = corrects ? last : null;
  const earliest = earliestDay(assembly, lastSitting, corrected);
  const faults: RenewalFault[] = [];
  if (corrects && last === null) faults.push({ code: 'NOT_CORRECTABLE' });
  if (!isPlainDate(day)) faults.push({ code: 'DAY_INVALID' });
  else if (day < earliest) faults.push({ code: 'DAY_TOO_EARLY', earliest });
  else if (
    await isConvenedFrom(db, assembly.id, corrected && corrected.startsOn < day ? corrected.startsOn : day)
  )
    faults.push({ code: 'SITTING_CONVENED' });
  if (seats < 1 || seats > seatsMax) faults.push({ code: 'SEATS_INVALID' });
  return faults.length > 0 ? refuse(...faults) : ok({ day, seats, corrected });
}
