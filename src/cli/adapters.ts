import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import type { Settings } from '#app/settings.ts';
import { fromKeyVariable } from '#journal/checkpoints/keys.rules.ts';
import { outsideFetch } from '#kit/base/outside-fetch.ts';
import { createDiskStore } from '#kit/files/disk-store.ts';
import type { FileStore } from '#kit/files/file-store.ts';
import { type KeyFile, keyFileAt, keyFileInMemory } from '#kit/files/key-file.ts';
import { createS3Store } from '#kit/files/s3-store.ts';
import { rechercheEntreprises } from '#sirene/online/recherche-entreprises.gateway.ts';
import type { OnlineRegister } from '#sirene/public.ts';

/** Where uploaded pieces live: an S3-compatible store when one is configured, else the data folder. */
export function fileStoreOf(settings: Settings): FileStore {
  return settings.s3 ? createS3Store(settings.s3) : createDiskStore(join(settings.dataFolder, 'files'));
}

/** TOTEM_SIGNING_KEY when it is set, and the key file is then neither read nor written. */
export function keyFileOf({ signingKey, keyFile }: Settings): KeyFile {
  return signingKey ? keyFileInMemory(fromKeyVariable(signingKey)) : keyFileAt(keyFile);
}

/** The online register that the settings allow to be asked; null, the rule: nothing goes out. One a process, which keeps its pace. */
export function onlineRegisterOf(
  settings: Pick<Settings, 'onlineRegister' | 'onlineDatasets'>,
  patience?: number,
): OnlineRegister | null {
  if (settings.onlineRegister === null) return null;
  return rechercheEntreprises({
    base: settings.onlineRegister,
    datasets: settings.onlineDatasets,
    now: () => performance.timeOrigin + performance.now(),
    wait: (milliseconds) => wait(milliseconds),
    fetch: outsideFetch,
    ...(patience === undefined ? {} : { patience }),
  });
}
