import { z } from 'zod';
import type { CallContent, CallCriterion, CallQuestion } from '../../model/call-content.rules.ts';

/** The longest answer, in characters: about twenty pages. */
export const answerMax = 50_000;
/** The longest reason for a blank. */
export const reasonMax = 2_000;

/** What the buttons of a question ask: keep the text, keep it and go on, or leave blank with a reason. */
const answerActs = ['save', 'next', 'blank'] as const;

/** Reads a posted answer. Messages are codes of `labelWords`; nothing is trimmed inside the text. */
export const answerForm = z
  .object({
    act: z.enum(answerActs, { error: 'ACT_UNKNOWN' }).default('save'),
    text: z.string().max(answerMax, 'TEXT_TOO_LONG').prefault(''),
    reason: z.string().trim().max(reasonMax, 'REASON_TOO_LONG').prefault(''),
    ready: z.string().prefault(''),
    version: z
      .string()
      .regex(/^\d{1,9}$/, 'VERSION_REQUIRED')
      .transform(Number),
  })
  .superRefine((typed, check) => {
    if (typed.act === 'blank' && typed.reason === '') {
      check.addIssue({ code: 'custom', path: ['reason'], message: 'REASON_REQUIRED' });
    }
  });

/** A question with its criterion, its rank among all (from 1), and its neighbours. */
export interface QuestionPlace {
  readonly question: CallQuestion;
  readonly criterion: CallCriterion;
  readonly rank: number;
  readonly all: number;
  readonly previous: CallQuestion | null;
  readonly next: CallQuestion | null;
}

/** Where a question stands in the call; null when the call does not ask it. */
export function questionPlace(call: CallContent, key: string): QuestionPlace | null {
  const all = call.criteria.flatMap((criterion) =>
    criterion.questions.map((question) => ({ criterion, question })),
  );
  const index = all.findIndex(({ question }) => question.key === key);
  const here = all[index];
  if (!here) return null;
  return {
    ...here,
    rank: index + 1,
    all: all.length,
    previous: all[index - 1]?.question ?? null,
    next: all[index + 1]?.question ?? null,
  };
}
