// The nightly backup. Its rows have no journal entry: each would empty the caches.
import { type RawBuilder, sql } from 'kysely';
import { storedError } from '#journal/public.ts';
import { record } from '#journal/record.ts';
import { ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import {
  type BackupDestination,
  BackupFailed,
  type BackupFailure,
  type BackupHost,
} from '#kit/context/hosting.ts';
import { asDiskFull } from '#kit/db/database-error.ts';
import type { TaskRun } from '#kit/jobs/recurring-task.ts';
import { deleteOld, deleteOldAtFormerPlace } from './expiry.actions.ts';
import { openDestination, readBackupStatus } from './queries.ts';
import { type Backup, backupName, backupsAmong, isBackupDue, type NamedBackup } from './rules.ts';

/** Answers how many rows it changed. */
async function store(ctx: Ctx, statement: RawBuilder<unknown>): Promise<number> {
  const done = await record<number, never>(ctx, [], async (tx) =>
    ok(Number((await statement.execute(tx)).numAffectedRows)),
  );
  return done.ok ? done.value : 0;
}

/** At a start. It changes nothing once somebody has chosen. */
export async function startBackups(ctx: Ctx): Promise<void> {
  await store(
    ctx,
    sql`insert into totem.backup_settings (state, changed_at, sends_alerts) values ('on', ${ctx.now()}, true)
      on conflict do nothing`,
  );
}

/** Answers whether anything happened. The scheduler lets one process run it at a time. */
export async function runDueBackup(ctx: Ctx, host: BackupHost, { signal, log }: TaskRun): Promise<boolean> {
  const { settings, backups, target } = await readBackupStatus(ctx);
  const killed = backups.find(({ state }) => state === 'running');
  if (killed) {
    await storeFailure(ctx, killed.name, 'INTERRUPTED', '');
    return true;
  }
  if (!settings || !target || !isBackupDue(settings, backups[0], ctx.now())) return false;
  // A failure is met again, and stored, below.
  const files = await openDestination(ctx, host, settings, signal)
    .then((one) => one.list())
    .catch(() => []);
  const at = unusedSecond([...files, ...backups.map((one) => one.name)], settings.series, ctx.now());
  const name = backupName(settings.series, at, target.publicKey !== null);
  await store(
    ctx,
    sql`with request as (update totem.backup_settings set is_requested = false,
        outside_place = coalesce(${target.disk === 'other' ? target.place : null}, outside_place))
      insert into totem.backup (name, place, state, started_at) values (${name}, ${target.place}, 'running', ${at})`,
  );
  try {
    const destination = await openDestination(ctx, host, settings, signal);
    await removeLeftovers(destination, backups);
    const report = await destination.write(name, target.publicKey);
    const changed = await store(
      ctx,
      sql`update totem.backup set state = 'checked', ended_at = ${ctx.now()}, report = ${JSON.stringify(report)}::jsonb
        where name = ${name} and state = 'running'`,
    );
    // Another process took this one for dead.
    if (changed === 0) return true;
    const made = { name, series: settings.series, bytes: report.bytes };
    const left = await deleteOld(ctx, destination, made);
    await storeList(ctx, destination.place, left, name);
    await deleteOldAtFormerPlace(ctx, host.folder(signal), destination, made, left);
  } catch (error) {
    const failure = signal.aborted ? 'INTERRUPTED' : failureOf(error);
    const detail = error instanceof Error ? error.message : String(error);
    log({ level: signal.aborted ? 'warn' : 'error', part: 'backups', failure, error: detail });
    await storeFailure(ctx, name, failure, detail);
  }
  return true;
}

/** A name holds the time to the second. A restored site may be writing to the same place. */
function unusedSecond(names: readonly string[], series: string, now: Date): Date {
  const used = new Set(backupsAmong(names, series).map(({ at }) => at.getTime()));
  let time = now.getTime() - now.getMilliseconds();
  while (used.has(time)) time += 1000;
  return new Date(time);
}

function failureOf(error: unknown): BackupFailure {
  if (error instanceof BackupFailed) return error.failure;
  return asDiskFull(error) ? 'NO_SPACE' : 'OTHER';
}

/** A backup that was read back stays good: its error is then that of deleting the older ones. */
async function storeFailure(ctx: Ctx, name: string, failure: BackupFailure, detail: string): Promise<void> {
  await store(
    ctx,
    sql`update totem.backup set state = case state when 'running' then 'failed' else state end,
      ended_at = coalesce(ended_at, ${ctx.now()}), failure = ${failure}, error = ${storedError(detail)}
      where name = ${name}`,
  );
}

/** What failed attempts left. The listing also finds a bucket that is down, before the database is read for nothing. */
async function removeLeftovers(destination: BackupDestination, backups: readonly Backup[]): Promise<void> {
  const files = await destination.list();
  for (const { name, state } of backups)
    if (state === 'failed' && files.some((file) => file.startsWith(name)))
      // This must not prevent a backup. `deleteOld` tries again, and reports it.
      await destination.remove(name).catch(() => {});
}

async function storeList(ctx: Ctx, place: string, left: readonly NamedBackup[], made: string): Promise<void> {
  await store(
    ctx,
    sql`with gone as (delete from totem.backup where name <> all(${[made, ...left.map((one) => one.name)]}::text[]))
      insert into totem.backup (name, place, state, started_at)
      select name, ${place}, 'found', at from jsonb_to_recordset(${JSON.stringify(left)}::jsonb) as given (name text, at timestamptz)
      on conflict (name) do update set place = excluded.place`,
  );
}
