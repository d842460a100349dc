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
import { listBackups, openDestination, readBackupStatus } from './queries.ts';
import { type Backup, backupName, backupsAmong, isBackupDue, namesToKeep } from './rules.ts';

/** Answers how many rows it changed. */
async function store(ctx: Ctx, statement: RawBuilder<unknown>): Promise<number> {
  const done = await record<number, never>(ctx, [], async (tx) =>
    ok(Number((await statement.execute(tx)).numAffectedRows)),
  );
  return done.ok ? done.value : 0;
}

/** At a start. It changes nothing once somebody has chosen. */
export async function startBackups(
  ctx: Ctx,
  { sendsAlerts }: { readonly sendsAlerts: boolean },
): Promise<void> {
  await store(
    ctx,
    sql`insert into totem.backup_settings (state, changed_at, sends_alerts) values ('on', ${ctx.now()}, ${sendsAlerts})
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
  const at = unusedSecond(backups, ctx.now());
  const name = backupName(settings.series, at, target.publicKey !== null);
  await store(
    ctx,
    sql`with request as (update totem.backup_settings set is_requested = false)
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
    await deleteOld(ctx, destination, settings.series, name, report.bytes);
    await deleteOldAtFormerPlace(ctx, host.destination(null, signal), destination, settings.series);
  } catch (error) {
    const failure = signal.aborted ? 'INTERRUPTED' : failureOf(error);
    const detail = error instanceof Error ? error.message : String(error);
    log({ level: signal.aborted ? 'warn' : 'error', part: 'backups', failure, error: detail });
    await storeFailure(ctx, name, failure, detail);
  }
  return true;
}

/** A name holds the time to the second. */
function unusedSecond(backups: readonly Backup[], now: Date): Date {
  const used = new Set(backups.map(({ startedAt }) => startedAt.getTime()));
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

/** Never the new backup, nor the last complete one before it if the new one lacks files. */
async function deleteOld(
  ctx: Ctx,
  destination: BackupDestination,
  series: string,
  made: string,
  bytes: number,
): Promise<void> {
  const known = new Map((await listBackups(ctx)).map((one) => [one.name, one]));
  const found = backupsAmong(await destination.list(), series);
  const usable = found.filter(({ name }) => known.get(name)?.state !== 'failed');
  const lastComplete = usable.findLast(({ name }) => !known.get(name)?.report?.missingFiles)?.name ?? made;
  const kept = namesToKeep(usable, ctx.now()).add(made).add(lastComplete);
  for (const { name } of found) if (!kept.has(name)) await destination.remove(name);
  // On a small disk, the oldest make room for the next one, which may be larger.
  for (const { name } of usable.filter((one) => kept.has(one.name))) {
    if (kept.size <= 2 || (await destination.hasRoomFor(bytes * 1.5))) break;
    if (name === made || name === lastComplete) continue;
    await destination.remove(name);
    kept.delete(name);
  }
  const left = JSON.stringify(usable.filter(({ name }) => kept.has(name)));
  await store(
    ctx,
    sql`with gone as (delete from totem.backup where name <> all(${[...kept]}::text[]))
      insert into totem.backup (name, place, state, started_at)
      select name, ${destination.place}, 'found', at from jsonb_to_recordset(${left}::jsonb) as given (name text, at timestamptz)
      on conflict (name) do update set place = excluded.place`,
  );
}

/** Backups made in the data folder before a bucket was entered expire like the others. */
async function deleteOldAtFormerPlace(
  ctx: Ctx,
  former: BackupDestination,
  current: BackupDestination,
  series: string,
): Promise<void> {
  if (former.place === current.place) return;
  const found = backupsAmong(await former.list(), series);
  const kept = namesToKeep(found, ctx.now());
  for (const { name } of found) if (!kept.has(name)) await former.remove(name);
}
