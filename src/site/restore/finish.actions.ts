// The last step of a restore, once the tables are loaded and migrated.
import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { recordAsOne } from '#journal/record.ts';
import type { Said } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ObligationKind } from '#kit/context/declaration-shape.ts';
import type { Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { sitePermissions } from '../core/permissions.ts';
import { restoreSubject, resumeWhatRestorePaused, storeRestoreState } from './actions.ts';
import { readIssuedNumbers, readRestoreState } from './queries.ts';
import { chooseRecords, knowsAllOf, type ObligationRecord } from './record.rules.ts';
import type { ChosenMode, RestoreState } from './rules.ts';

interface Restore {
  readonly backupAt: Date;
  /** The length of the backup's journal. */
  readonly seq: number;
  readonly found: readonly ObligationRecord[];
  readonly mode: ChosenMode | null;
}

export interface FinishedRestore {
  readonly state: RestoreState;
  /** How many records were changed. */
  readonly applied: Readonly<Record<ObligationKind, number>>;
  /** What was taken off the public site again. */
  readonly withdrawn: readonly { readonly label: Said; readonly names: readonly string[] }[];
}

export function finishRestore(outer: Ctx, { backupAt, seq, found, mode }: Restore): Promise<FinishedRestore> {
  return recordAsOne(outer, async (ctx, tx) => {
    const before = await readRestoreState(ctx);
    await pauseOutsideWork(tx, before);
    const backup = { at: backupAt.getTime(), seq, since: before.since?.getTime() ?? 0 };
    const { records, knownUntil } = chooseRecords(found, backup);
    const { recordedNumbers, advanced } = await mergeNumbers(ctx, before, records);
    const applied = { erasures: 0, refusals: 0, access: 0, hidden: 0, numbers: advanced };
    const withdrawn: FinishedRestore['withdrawn'][number][] = [];
    for (const one of records)
      for (const { name, label, kind, listsWhatRemains, apply } of ctx.data.flatMap(
        (data) => data.obligations ?? [],
      )) {
        const rows = one.obligations[name];
        if (!rows || (listsWhatRemains && !knowsAllOf(one, backup))) continue;
        const changed = await apply(tx, sql`${JSON.stringify(rows)}::jsonb`, ctx);
        applied[kind] += typeof changed === 'number' ? changed : changed.length;
        if (label && typeof changed !== 'number' && changed.length > 0)
          withdrawn.push({ label, names: changed });
      }
    const state: RestoreState = {
      mode: mode ?? (before.mode === 'copy' ? 'copy' : 'unconfirmed'),
      address: mode === 'live' ? null : before.address,
      since: ctx.now(),
      heldSince: mode === 'live' ? null : ctx.now(),
      backupAt,
      obligationsAt: knownUntil,
      needsReview: mode !== 'copy',
      recordedNumbers,
      typedNumbers: before.typedNumbers,
    };
    await storeRestoreState(tx, state);
    if (mode === 'live') await resumeWhatRestorePaused(tx);
    const data = {
      createdAt: backupAt.toISOString(),
      mode: state.mode,
      obligationsAt: knownUntil?.toISOString() ?? null,
    };
    await runAction(ctx, {
      allowed: those(sitePermissions, 'settings.edit'),
      once: null,
      events: { event: 'backup.restored', subject: restoreSubject, data },
      work: async () => ok(null),
    });
    return { state, applied, withdrawn };
  });
}

async function pauseOutsideWork(tx: Tx, { address }: RestoreState): Promise<void> {
  await sql`update people.webhook_endpoint set state = 'restored' where state = 'active'`.execute(tx);
  // The list is read again from the destination, as backups that this site did not write.
  await sql`delete from totem.backup`.execute(tx);
  // A backup of an earlier release has no address, so nothing would tell a copy from the live site.
  if (address === null)
    await sql`update totem.backup_settings set state = 'restored' where state = 'on' and bucket is not null`.execute(
      tx,
    );
}

async function mergeNumbers(
  ctx: Ctx,
  before: RestoreState,
  records: readonly ObligationRecord[],
): Promise<Pick<RestoreState, 'recordedNumbers'> & { readonly advanced: number }> {
  const recordedNumbers = { ...before.recordedNumbers };
  let advanced = 0;
  for (const { key, latest } of await readIssuedNumbers(ctx, before)) {
    const known = latest.concat(before.typedNumbers[key] ?? []);
    const lost = records.flatMap((one) => one.numbers[key] ?? []).filter((number) => !known.includes(number));
    if (lost.length === 0) continue;
    recordedNumbers[key] = lost.concat(recordedNumbers[key] ?? []);
    advanced += 1;
  }
  return { recordedNumbers, advanced };
}
