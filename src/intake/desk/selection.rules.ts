// The two forms of a selection, read once for all its rows.
import { z } from 'zod';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { type Fault, type Form, readForm } from '#kit/http/form.ts';
import {
  type Check,
  type Completeness,
  missingRefusals,
  missingText,
  readMissing,
} from '../completeness/rules.ts';
import { dueField, type RequestReason, requiredText, saidMax } from '../requests/rules.ts';
import type { RequestDraft } from './rules.ts';

const missingFields = { MISSING_ITEM_REQUIRED: 'others', ITEM_UNKNOWN: null, DUE_PAST: 'due' } as const;

export function readCheck(
  form: Form,
  outcomes: readonly Completeness[],
  today: string,
): Result<Check, Fault> {
  const outcome = outcomes.find((one) => one === form.text('outcome'));
  if (!outcome) return refuse({ field: 'outcome', code: 'OUTCOME_REQUIRED' });
  if (outcome !== 'incomplete') return ok({ outcome });
  const read = readMissing(form);
  if (!read.ok) return read;
  const faults: Fault[] = missingRefusals(read.value, [], today).map((code) => ({
    field: missingFields[code],
    code,
  }));
  if (missingText(read.value).length > saidMax) faults.push({ field: 'others', code: 'TOO_LONG' });
  return faults.length > 0 ? refuse(...faults) : ok({ outcome, missing: read.value });
}

export function readRequest(
  form: Form,
  reasons: readonly string[],
  today: string,
): Result<RequestDraft, Fault> {
  const shape = z.object({
    reason: z.custom<RequestReason>((typed) => reasons.includes(String(typed)), 'REASON_REQUIRED'),
    said: requiredText('MESSAGE_REQUIRED'),
    due: dueField.refine((due) => due === null || due >= today, 'DUE_PAST'),
  });
  return readForm(form, shape);
}
