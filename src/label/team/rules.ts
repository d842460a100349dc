import { z } from 'zod';

/** How long a reading link may stay open, in days. */
export const readingDays = [7, 14, 30] as const;

const email = z
  .string()
  .trim()
  .toLowerCase()
  .max(254, 'EMAIL_INVALID')
  .refine((text) => z.email().safeParse(text).success, 'EMAIL_INVALID')
  .prefault('');
const text = (required: string) => z.string().trim().min(1, required).max(200, required).prefault('');

export const editorForm = z.object({ name: text('NAME_REQUIRED'), email });
export type EditorInvited = z.output<typeof editorForm>;

export const readerForm = z.object({
  reader: text('READER_REQUIRED'),
  readerEmail: email,
  days: z
    .string()
    .transform(Number)
    .refine((days) => readingDays.some((one) => one === days), 'DAYS_UNKNOWN')
    .prefault('14'),
});
export type ReaderInvited = z.output<typeof readerForm>;

/** Where a reading link stands, from records only. Closed wins: the team shut it. */
export type ReadingState = 'waiting' | 'opened' | 'expired' | 'closed';
