import type { Said } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { cohortWords } from './messages.ts';

/** The team's own words, in the mail that carries a badge. */
export const messageField: FormField<Said | null> = ask
  .said(cohortWords.message, { lines: 3, max: 2000 })
  .optional();
