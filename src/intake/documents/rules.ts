import type { Sent } from '#kit/forms/act-screens.tsx';
import type { Objection } from '#kit/http/objection.ts';
import type { Questionnaire } from '#kit/questionnaire/definition.ts';
import { documentSlots } from '#kit/questionnaire/files.ts';

/** What one upload takes. */
export const documentFiles = {
  maxBytes: 20_000_000,
  maxCount: 10,
  allowed: ['pdf', 'png', 'jpeg', 'docx', 'odt', 'xlsx', 'ods', 'csv'],
} as const;

/** For one application. */
const filesMax = 40;

/** Why the uploaded files cannot join a record that has `attached` already, if they cannot. */
export function uploadFault(
  questionnaire: Questionnaire,
  attached: readonly unknown[],
  sent: Sent,
): Objection<'NOT_OFFERED' | 'FILE_REQUIRED' | 'TOO_MANY_FILES'> | null {
  if (!documentSlots(questionnaire).some((one) => one.slot === sent.form.text('slot')))
    return { field: 'slot', code: 'NOT_OFFERED' };
  if (sent.files.length === 0) return { field: 'files', code: 'FILE_REQUIRED' };
  return attached.length + sent.files.length > filesMax ? { field: 'files', code: 'TOO_MANY_FILES' } : null;
}
