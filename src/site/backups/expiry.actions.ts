// Deletes old backups, once a new one has been read back.
import type { Ctx } from '#kit/context/ctx.ts';
import type { BackupDestination } from '#kit/context/hosting.ts';
import { modeAllows, siteMay } from '#kit/context/site-mode.ts';
import { journalPosition, readRestoreState } from '../restore/queries.ts';
import { recordSince } from '../restore/record.rules.ts';
import { listBackups } from './queries.ts';
import { backupsAmong, keyCopyName, type NamedBackup, namesToKeep } from './rules.ts';

interface NewBackup {
  readonly name: string;
  readonly series: string;
  readonly bytes: number;
}

/** Never the new backup, nor the last complete one before it if the new one lacks files. Answers those that are left. */
export async function deleteOld(
  ctx: Ctx,
  destination: BackupDestination,
  made: NewBackup,
): Promise<NamedBackup[]> {
  const { mode, since } = await readRestoreState(ctx);
  const deletesOthers = modeAllows(mode, 'delete');
  const own = new Map(
    (await listBackups(ctx)).filter(({ state }) => state !== 'found').map((one) => [one.name, one]),
  );
  const found = backupsAmong(await destination.list(), made.series);
  const usable = found.filter(({ name }) => own.get(name)?.state !== 'failed');
  const lastComplete = usable.findLast(({ name }) => !own.get(name)?.report?.missingFiles)?.name ?? made.name;
  const isProtected = (name: string): boolean =>
    name === made.name || name === lastComplete || !(deletesOthers || own.has(name));
  // Its own are also counted apart, so that another writer's never take their place.
  const written = usable.filter(({ name }) => own.has(name));
  const kept = new Set([
    ...namesToKeep(usable, ctx.now()),
    ...namesToKeep(written, ctx.now()),
    ...found.map(({ name }) => name).filter(isProtected),
  ]);
  for (const { name } of found) if (!kept.has(name)) await destination.remove(name);
  // On a small disk, the oldest make room for the next one, which may be larger.
  for (const { name } of usable.filter((one) => kept.has(one.name) && !isProtected(one.name))) {
    if (kept.size <= 2 || (await destination.hasRoomFor(made.bytes * 1.5))) break;
    await destination.remove(name);
    kept.delete(name);
  }
  const left = usable.filter(({ name }) => kept.has(name));
  if (deletesOthers && made.name.endsWith('.age')) await deleteUnusedKeyCopy(destination, made.series);
  if (deletesOthers && since && left.every(({ name }) => own.has(name)))
    await deleteRecords(ctx, destination, since.getTime());
  return left;
}

/** Backups made in the data folder before a bucket was entered expire like the others. */
export async function deleteOldAtFormerPlace(
  ctx: Ctx,
  former: BackupDestination,
  current: BackupDestination,
  { series }: NewBackup,
  left: readonly NamedBackup[],
): Promise<void> {
  if (former.place === current.place || !(await siteMay(ctx, 'delete'))) return;
  const files = await former.list();
  const kept = namesToKeep(backupsAmong([...files, ...left.map(({ name }) => name)], series), ctx.now());
  for (const { name } of backupsAmong(files, series)) if (!kept.has(name)) await former.remove(name);
  await deleteUnusedKeyCopy(former, series);
  // They are no longer updated there, and a restore must not take them for current.
  await deleteRecords(ctx, former, Number.POSITIVE_INFINITY);
}

/** The signing key stays in clear only beside unencrypted backups. */
async function deleteUnusedKeyCopy(destination: BackupDestination, series: string): Promise<void> {
  const files = await destination.list();
  const isUsed = backupsAmong(files, series).some(({ name }) => !name.endsWith('.age'));
  if (!isUsed && files.includes(keyCopyName(series))) await destination.remove(keyCopyName(series));
}

/** This site's records of obligations, from the writers that began before this time. */
async function deleteRecords(ctx: Ctx, destination: BackupDestination, before: number): Promise<void> {
  const { siteId } = await journalPosition(ctx);
  for (const name of await destination.list())
    if ((recordSince(name, siteId) ?? before) < before) await destination.remove(name);
}
