// Runs the action of one file on each row of a selection. Each row is saved whole or left as it was.
import { keyWithContent } from '#journal/action.ts';
import { sha256 } from '#kit/base/ids.ts';
import { type Result, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { formOf } from '#kit/http/form.ts';
import type { Objection } from '#kit/http/objection.ts';
import { enqueueForApplication } from '../applications/queue.actions.ts';
import type { Line } from './rules.ts';

export type RowAction = (hand: ActionContext, sent: Sent) => Promise<Result<unknown, Objection>>;

export interface RowJob {
  readonly line: Line;
  readonly action: RowAction;
  /** Of the form of that one file. */
  readonly fields: Readonly<Record<string, string>>;
}

export interface RowResult {
  readonly line: Line;
  /** Empty if it was saved. */
  readonly refusals: readonly Objection[];
}

/** For a row that cannot be done. It is queued all the same, to learn whether this very form has already saved it. */
export function refusing({ award }: Line, refusal: Objection): RowAction {
  return (hand, sent) => enqueueForApplication(hand, award, sent, async () => refuse(refusal));
}

/** Queues all the rows at once, so that they share a transaction. Sent again, the same form saves only what it had not saved. */
export function runRows(hand: ActionContext, jobs: readonly RowJob[], sent: Sent): Promise<RowResult[]> {
  const key = sha256(`${hand.viewer.acting?.id} ${keyWithContent(sent)}`);
  return Promise.all(
    jobs.map(async ({ line, action, fields }) => {
      const form = formOf(new URLSearchParams(fields), sent.form.lang);
      const done = await action(hand, { form, files: [], once: sha256(`${key} ${line.key}`) });
      // The key holds the form's content: if it is spent, this form spent it.
      const isSaved =
        done.ok || done.refusals.some(({ code }) => code === 'ALREADY_DONE' || code === 'KEY_REUSED');
      return { line, refusals: isSaved ? [] : done.refusals };
    }),
  );
}
