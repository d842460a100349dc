import { attachFiles, storeFiles } from '#intake/writes.ts';
import type { JournalEvent } from '#journal/record.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import type { Objection } from '#kit/http/objection.ts';
import type { FundingRefusal } from '../core/refusals.messages.ts';
import { sign } from '../ledger/locking.queries.ts';
import type { Application } from '../model/application.rules.ts';
import { isOpenTo, type Step } from '../model/application-state.rules.ts';
import type { Posting } from '../model/entry.rules.ts';
import { applicationSubject } from '../model/paths.rules.ts';
import { stopUnlessMayTake } from '../model/rights.rules.ts';
import type { Held } from './locking.queries.ts';
import { entryKeys, type News } from './notify.actions.ts';
import { type ApplicationJob, enqueueForApplication, type Outcome } from './queue.actions.ts';

/** What an act on an application comes to. */
interface Decided
  extends Pick<JournalEvent, 'event' | 'data'>,
    Pick<Outcome, 'rows' | 'documents' | 'elsewhere'> {
  /** The application, unless it says otherwise. */
  readonly subject?: string;
  /** Dated today unless they say otherwise. */
  readonly postings?: readonly (Omit<Posting, 'key' | 'envelopeId' | 'day'> & { readonly day?: string })[];
  readonly news?: News;
}

/** Completes an action's result with its application, its author and the idempotency keys of its entries. */
export function outcomeOf(
  hand: ActionContext,
  application: Application,
  sent: Sent,
  decided: Decided,
): Outcome {
  const {
    event,
    subject = applicationSubject(application.id),
    data = {},
    postings = [],
    news,
    ...written
  } = decided;
  const own = { envelopeId: application.call.envelope.id, awardId: application.id, day: hand.today };
  const entries = postings.map((one, rank) => sign(hand, { ...own, ...one, key: `${sent.once}/${rank}` }));
  return {
    ...written,
    act: { event, subject, data },
    entries,
    letter: news && { announces: entryKeys(entries), ...news, hand, application },
  };
}

/** What a step decides on. */
export interface StepScene extends Sent, Held {
  readonly hand: ActionContext;
  /** The columns that most of its rows have. */
  readonly row: { readonly application_id: string; readonly on_day: string; readonly at: Date };
}

interface StepDone extends Decided {
  /** Under which name the files that came are kept. */
  readonly slot?: string;
  /** Which of `otherFiles` are kept, by slot. */
  readonly otherSlots?: ReadonlyMap<string, Sent['files']>;
}

export type StepResult = Result<StepDone, Objection<FundingRefusal>>;

/** A manager who comes second is told that the application is decided. */
export function whyClosed({ decision }: Application, step: Step): Objection<FundingRefusal> {
  if (!decision || !['propose', 'award', 'refuse'].includes(step)) return { field: null, code: 'NOT_NOW' };
  const codes = { awarded: 'WAS_AWARDED', refused: 'WAS_REFUSED', withdrawn: 'WAS_WITHDRAWN' } as const;
  return { field: null, code: codes[decision.outcome], day: decision.day };
}

export type StepAction = ReturnType<typeof stepAction>;

type StepWork = (scene: StepScene) => Promise<StepResult>;

/** A verb of the table of steps: who may, from which state, its files, its entries and its message are seen to here, once. */
export function stepAction(step: Step, work: StepWork) {
  return async (hand: ActionContext, seen: Application, sent: Sent) => {
    const { plan } = stepJob(step, work, hand, seen, sent);
    await storeFiles(hand.ctx, [...sent.files, ...[...(sent.otherFiles?.values() ?? [])].flat()]);
    return enqueueForApplication(hand, seen, sent, plan);
  };
}

/** A step as a job for the envelope. Throws for whoever may not take it. */
export function stepJob(
  step: Step,
  work: StepWork,
  hand: ActionContext,
  seen: Application,
  sent: Sent,
): ApplicationJob<FundingRefusal> {
  stopUnlessMayTake(hand, seen, step);
  return {
    application: seen,
    plan: async (held) => {
      if (!isOpenTo(held.application, step)) return refuse(whyClosed(held.application, step));
      if (held.application.version !== seen.version)
        return refuse({ field: null, code: 'CHANGED_MEANWHILE' });
      const at = hand.ctx.now();
      const row = { application_id: seen.id, on_day: hand.today, at };
      const done = await work({ ...sent, ...held, hand, row });
      if (!done.ok) return done;
      const { slot = step, otherSlots = [], ...decided } = done.value;
      const kept = {
        subject: applicationSubject(seen.id),
        slot,
        at,
        addedBy: `person/${hand.viewer.personId}`,
      };
      const elsewhere = async (tx: Tx) => {
        await decided.elsewhere?.(tx);
        await attachFiles(tx, sent.files, kept);
        for (const [other, files] of otherSlots) await attachFiles(tx, files, { ...kept, slot: other });
      };
      return ok(outcomeOf(hand, seen, sent, { ...decided, elsewhere }));
    },
  };
}
