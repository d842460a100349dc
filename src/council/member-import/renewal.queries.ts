import { ok, type Result, refuse } from '#kit/base/result.ts';
import { isPlainDate } from '#kit/dates/calendar.ts';
import type { ReadDb } from '#kit/db/database.ts';
import type { Form } from '#kit/http/form.ts';
import type { PersonCard } from '#people/public.ts';
import { seatsMax } from '../assemblies/new-assembly.rules.ts';
import { isConvenedFrom, lastSittingDay } from '../assemblies/renewals.queries.ts';
import type { AssemblyNow } from '../model/assembly.rules.ts';
import { readMembers } from './import-file.rules.ts';
import { correctable, earliestDay, planRenewal, type RenewalPlan } from './renewal.rules.ts';

export type RenewalFault =
  | { readonly code: 'DAY_INVALID' | 'SEATS_INVALID' | 'SEATS_TOO_FEW' | 'NOT_CORRECTABLE' }
  | { readonly code: 'FILE_HAS_FAULTS' | 'IMPORT_NOT_IN_REHEARSAL' | 'SITTING_CONVENED' }
  | { readonly code: 'DAY_TOO_EARLY'; readonly earliest: string };

/** What a renewal would do, from the text of its file and the fields `day`, `seats` and `corrects`. For the preview and the action. */
export async function judgeRenewal(
  db: ReadDb,
  assembly: AssemblyNow,
  cards: ReadonlyMap<string, PersonCard>,
  text: string,
  form: Form,
): Promise<Result<RenewalPlan, RenewalFault>> {
  if (assembly.standing === 'rehearsal') return refuse({ code: 'IMPORT_NOT_IN_REHEARSAL' });
  const table = await readMembers(Buffer.from(text), { assembly: '', freeSeats: [], isRenewal: true });
  if (!table.ok) return refuse({ code: 'FILE_HAS_FAULTS' });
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
  else if (seats < table.value.rows.length) faults.push({ code: 'SEATS_TOO_FEW' });
  if (faults.length > 0) return refuse(...faults);
  const people = [...cards].map(([personId, { name, email }]) => ({ personId, name, email }));
  return ok(planRenewal(assembly, people, table.value.rows, { day, seats, corrects }, corrected));
}
