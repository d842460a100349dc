import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { isLoopbackUrl } from '#people/public.ts';
import { dropMessages } from '#people/writes.ts';
import { sitePermissions } from '../core/permissions.ts';
import { settingsTopic } from '../core/settings.rules.ts';
import { readRestoreState } from './queries.ts';
import { type ChosenMode, isSameAddress, type RestoreState } from './rules.ts';

export const restoreSubject = 'site/restore';

export async function storeRestoreState(tx: Tx, state: RestoreState): Promise<void> {
  await sql`insert into totem.site_state default values on conflict do nothing`.execute(tx);
  await sql`update totem.site_state set mode = ${state.mode}, address = ${state.address}, since = ${state.since},
    backup_at = ${state.backupAt}, obligations_at = ${state.obligationsAt}, needs_review = ${state.needsReview},
    held_since = ${state.heldSince}, recorded_numbers = ${JSON.stringify(state.recordedNumbers)}::jsonb,
    typed_numbers = ${JSON.stringify(state.typedNumbers)}::jsonb`.execute(tx);
}

export async function resumeWhatRestorePaused(tx: Tx): Promise<void> {
  await sql`update people.webhook_endpoint set state = 'active' where state = 'restored'`.execute(tx);
  await sql`update totem.backup_settings set state = 'on' where state = 'restored'`.execute(tx);
}

interface ModeChoice {
  readonly mode: ChosenMode;
  readonly address: string | null;
  /** Given by the page, which ends the administrator's task. */
  readonly review?: { readonly numbers: RestoreState['typedNumbers']; readonly discardsMail: boolean };
}

export function chooseSiteMode(
  ctx: Ctx,
  { mode, address, review }: ModeChoice,
): Promise<Result<null, never>> {
  return runAction<null>(ctx, {
    allowed: those(sitePermissions, 'settings.edit'),
    once: null,
    events: { event: 'site_mode.chosen', subject: restoreSubject, data: { mode }, topic: settingsTopic },
    work: async (tx) => {
      const before = await readRestoreState({ db: tx });
      if (review?.discardsMail) await dropMessages(tx, sql`state = 'waiting'`, 'stopped');
      const copiedAt = before.mode === 'live' ? ctx.now() : (before.heldSince ?? before.since);
      await storeRestoreState(tx, {
        ...before,
        mode,
        heldSince: mode === 'live' ? null : copiedAt,
        ...(mode === 'live' && { address }),
        ...(review && { needsReview: false, typedNumbers: review.numbers }),
      });
      if (mode === 'live' && before.mode !== 'live') await resumeWhatRestorePaused(tx);
      return ok(null);
    },
  });
}

function stateAt(before: RestoreState, address: string, now: Date): RestoreState {
  if (before.mode === 'copy') return before;
  const isSame = isSameAddress(before, address);
  if (before.mode !== 'live')
    return isSame ? { ...before, mode: 'unconfirmed', address } : { ...before, mode: 'held' };
  if (isSame || isLoopbackUrl(before.address ?? '')) return { ...before, address };
  // No restore was run, and only a person can tell a site that has moved from a copy of its folder or database.
  return { ...before, mode: 'held', since: now, heldSince: now, backupAt: null, needsReview: true };
}

/** At each start, before any task runs. `chosen` is the command's option. */
export async function settleSiteMode(
  ctx: Ctx,
  address: string,
  chosen: ChosenMode | null,
): Promise<RestoreState> {
  const before = await readRestoreState(ctx);
  const state = stateAt(before, address, ctx.now());
  const { mode } = state;
  const events =
    mode === before.mode ? [] : [{ event: 'site_mode.changed', subject: restoreSubject, data: { mode } }];
  if (events.length > 0 || state.address !== before.address)
    await runAction(ctx, {
      allowed: those(sitePermissions, 'settings.edit'),
      once: null,
      events,
      work: async (tx) => {
        await storeRestoreState(tx, state);
        // The backups that it lists may be another site's.
        if (state.since !== before.since) await sql`delete from totem.backup`.execute(tx);
        return ok(null);
      },
    });
  if (chosen && chosen !== mode) await chooseSiteMode(ctx, { mode: chosen, address });
  return readRestoreState(ctx);
}
