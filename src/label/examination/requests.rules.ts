import { z } from 'zod';
import {
  correctionReasons,
  dueField,
  optionalText,
  type RequestReason,
  requiredText,
} from '#intake/public.ts';

const noneWhenEmpty = (typed: string) => (typed === '' ? null : typed);

/** What the office asks, and why (JRY-05): `item` null is the whole file; `clock` counts only while completeness is checked. */
export const requestForm = z.object({
  item: optionalText(200).transform(noneWhenEmpty),
  reason: z.enum(['question', ...correctionReasons], { error: 'REASON_REQUIRED' }),
  said: requiredText('MESSAGE_REQUIRED'),
  due: dueField,
  clock: z.enum(['continue', 'reset'], { error: 'CLOCK_REQUIRED' }).default('continue'),
});
export type RequestDraft = Omit<z.output<typeof requestForm>, 'reason'> & { readonly reason: RequestReason };

/** The team's answer: `how` is « explained », « promised », or « version-3 » for a version already filed. */
export const answerForm = z
  .object({
    how: z
      .string()
      .regex(/^(explained|promised|version-[1-9]\d{0,5})$/, 'HOW_REQUIRED')
      .prefault(''),
    said: optionalText(),
  })
  .superRefine(({ how, said }, check) => {
    if (how === 'explained' && said === '')
      check.addIssue({ code: 'custom', path: ['said'], message: 'ANSWER_REQUIRED' });
  })
  .transform(({ how, said }) => ({
    said,
    answer: how.startsWith('version-')
      ? { how: 'corrected' as const, version: Number(how.slice('version-'.length)) }
      : { how: how === 'promised' ? ('promised' as const) : ('explained' as const) },
  }));
export type AnswerDraft = z.output<typeof answerForm>;

/** An item that need not be filled in (LBL-09), why, and on which act that rests. The public reads it beside the item. */
export const waiverForm = z.object({
  item: requiredText('ITEM_REQUIRED', 200),
  reason: requiredText('WHY_REQUIRED', 2000),
  reason_en: optionalText(2000),
  basis: requiredText('BASIS_REQUIRED', 500),
});
export type WaiverDraft = z.output<typeof waiverForm>;
