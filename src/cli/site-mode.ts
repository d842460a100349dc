// What a server does about restores, at its start and at its stop.
import type { Settings } from '#app/settings.ts';
import { within } from '#kit/base/within.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Log } from '#kit/ui/handle.ts';
import { ObligationRecorder } from '#site/backups/record.actions.ts';
import { settleSiteMode } from '#site/restore/actions.ts';
import { modeWords, restoreWords } from '#site/restore/messages.ts';
import { type ChosenMode, restorePath } from '#site/restore/rules.ts';
import { backupWords } from './backup/messages.ts';
import { siteAddress } from './hosting.ts';
import type { Io } from './io.ts';

export async function startInMode(
  ctx: Ctx,
  settings: Settings,
  io: Io,
  chosen: ChosenMode | null,
): Promise<void> {
  const { mode, heldSince } = await settleSiteMode(ctx, siteAddress(settings), chosen);
  // A held site is printed with the hosting problems.
  if (mode === 'unconfirmed' || mode === 'copy') io.err(modeWords[mode][io.lang]);
  if (mode === 'unconfirmed' && heldSince) io.err(restoreWords.mailWaits[io.lang]);
  if (mode === 'unconfirmed' || mode === 'held')
    io.err(backupWords.review[io.lang](siteAddress(settings) + restorePath));
}

const lastRecordMs = 3_000;

/** What happened since the task's last run. */
export async function recordLastObligations(ctx: Ctx, log: Log): Promise<void> {
  if (!ctx.hosting?.backups) return;
  const written = new ObligationRecorder(ctx.hosting.backups)
    .update(ctx, AbortSignal.timeout(lastRecordMs))
    .catch((error: unknown) => log({ level: 'warn', part: 'obligations', error: String(error) }));
  await within(lastRecordMs, written);
}
