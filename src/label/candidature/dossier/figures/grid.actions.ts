import type { CitedFigure } from '#evidence/public.ts';
import { type Repeated, runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { hidden } from '#kit/http/route-line.ts';
import { labelPermissions } from '../../../core/permissions.ts';
import { mayStillChange } from '../../../model/support-window.rules.ts';
import { holdCandidature } from '../../candidatures/locks.queries.ts';
import { lockDraft } from '../draft.actions.ts';
import { type Choice, keepFigure, writeChoice } from './actions.ts';

/** What one indicator presents from now on. */
export type FigureChange = { readonly key: string } & (
  | { readonly kind: 'chosen'; readonly choice: Choice }
  | { readonly kind: 'counted' | 'entered'; readonly cited: CitedFigure }
);

/** Stores all these changes in the caller's own dossier, or none. The journal gets the events of each one made alone. */
export function saveFigures(
  ctx: Ctx,
  viewer: Viewer,
  candidatureId: string,
  changes: readonly FigureChange[],
  once: string,
): Promise<Result<JournalEvent[], 'DRAFT_CLOSED' | Repeated>> {
  const subject = `label/draft/${candidatureId}`;
  return runAction<JournalEvent[], 'DRAFT_CLOSED'>(ctx, {
    allowed: hidden(labelPermissions, 'candidature.edit'),
    once,
    events: (events) => events,
    work: async (tx) => {
      if (!mayStillChange((await holdCandidature(tx, candidatureId)).state)) return refuse('DRAFT_CLOSED');
      await lockDraft(tx, candidatureId);
      const events: JournalEvent[] = [];
      for (const change of changes) {
        const indicator = change.key;
        if (change.kind === 'chosen') {
          const version = await writeChoice(tx, viewer, ctx.now(), candidatureId, indicator, change.choice);
          const figure = 'figureId' in change.choice ? change.choice.figureId : null;
          events.push({ event: 'figure.chosen', subject, data: { indicator, version, figure } });
          continue;
        }
        await keepFigure(tx, viewer, ctx.now(), candidatureId, { ...change.cited, presentedFor: indicator });
        events.push(
          change.kind === 'counted'
            ? { event: 'figure.counted', subject, data: { indicator } }
            : { event: 'figure.entered', subject },
        );
      }
      return ok(events);
    },
  });
}
