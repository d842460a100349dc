import type { Settings } from '#app/settings.ts';
import type { Scheduler } from '#journal/scheduler/actions.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Hosting } from '#kit/context/hosting.ts';
import type { ConnectionSource } from '#kit/db/connection.ts';
import { freeBytes } from '#kit/db/disk-space.ts';
import { supportsPasskeys } from '#people/passkeys/rules.ts';
import { createBackupHost } from './backup/host.ts';
import { deleteOldUpgradeCopies } from './embedded-folder.ts';
import { placeOfFiles } from './file-store-checks.ts';
import { totemVersion } from './version.ts';

export interface ServerHosting extends Hosting {
  /** Set once the site has its port, which the tasks need. */
  scheduler: Scheduler | null;
}

export function siteAddress({ publicUrl, port }: Settings): string {
  return publicUrl ?? `http://localhost:${port}`;
}

export function createHosting(
  ctx: Ctx,
  settings: Settings,
  source: ConnectionSource,
  isExample: boolean,
): ServerHosting {
  const isEmbedded = settings.databaseUrl === null;
  const backups = createBackupHost(ctx, settings, source);
  const isDemo = isExample && settings.demo;
  const hosting: ServerHosting = {
    scheduler: null,
    versions: { totem: totemVersion(), node: process.versions.node },
    address: siteAddress(settings),
    isExample,
    isEmbedded,
    mailLimits: settings.mailLimits,
    signIn: {
      byMail: settings.smtpUrl !== null,
      byPasskey: supportsPasskeys(settings.publicUrl ?? 'http://localhost'),
      byProvider: settings.oidc !== null,
    },
    isKeyInVariable: settings.signingKey !== undefined,
    placeOfFiles: placeOfFiles(settings),
    // Anybody can be a demo's administrator: no backup leaves it.
    backups: backups && isDemo ? { ...backups, allowsDownload: false, isPlaceFixed: true } : backups,
    freeBytes() {
      const free = freeBytes(settings.dataFolder);
      return (isEmbedded || !settings.s3) && Number.isFinite(free) ? free : null;
    },
    deleteOldUpgradeCopies: (now) => deleteOldUpgradeCopies(settings.dataFolder, now),
    taskNames: () => hosting.scheduler?.taskNames ?? [],
    runSoon: (name) => hosting.scheduler?.runSoon(name),
  };
  return hosting;
}
