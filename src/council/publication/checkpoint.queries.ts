import { type Checkpoint, documentCheckpoint } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';

/** The checkpoint printed on an extract: the last row that changed the deliberation. */
export function extractCheckpoint(ctx: Ctx, deliberationId: string): Promise<Checkpoint | null> {
  return documentCheckpoint(ctx, `council/deliberation/${deliberationId}`, [
    'deliberation.recorded',
    'deliberation.completed',
    'deliberation.numbered',
    'deliberation.classified',
    'deliberation.corrected',
  ]);
}
