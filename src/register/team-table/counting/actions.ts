import { type Repeated, runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { countsOf } from '#register/actors/fields/change.rules.ts';
import { storeChange } from '#register/actors/fields/history.actions.ts';
import type { FieldEdit } from '#register/actors/fields/queries.ts';
import { writeFields } from '#register/actors/fields/values.actions.ts';
import { writeInBatches } from '../table/bulk.actions.ts';
import { editors, openWriter, type Requester } from '../table/change.actions.ts';
import { type LocalJobsChange, writeLocalJobs } from './local-jobs.actions.ts';

export interface CountingChanges {
  /** Towns, and the team's choices. */
  readonly edits: readonly FieldEdit[];
  readonly jobs: readonly LocalJobsChange[];
}

interface Saved {
  readonly changeId: string | null;
  readonly events: readonly JournalEvent[];
}

type Refusal = Repeated<'INDICATOR_UNUSABLE' | 'SELECTION_CHANGED'>;

/** The caller gives only what differs from the page that it showed. */
export function saveCounting(
  requester: Requester,
  { edits, jobs }: CountingChanges,
  once: string,
): Promise<Result<Saved, Refusal | Repeated>> {
  return runAction<Saved, Refusal>(requester.ctx, {
    allowed: editors,
    once,
    events: (saved) => saved.events,
    work: async (tx) => {
      const writer = await openWriter(tx, requester);
      const cells = await writeInBatches(requester, edits, (some) => writeFields(tx, writer, some, writer));
      const changeId = await storeChange(tx, writer, cells, writer);
      const events = await writeLocalJobs(writer, jobs);
      if (changeId !== null)
        events.push({
          event: 'actors.changed',
          subject: `register/change/${changeId}`,
          data: countsOf(cells),
        });
      return events.length > 0
        ? ok({ changeId, events })
        : refuse({ field: null, code: 'SELECTION_CHANGED' });
    },
    constraints: { indicator_code: { field: null, code: 'INDICATOR_UNUSABLE' } },
  });
}
