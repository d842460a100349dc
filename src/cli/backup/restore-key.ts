import { readdir } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import type { Settings } from '#app/settings.ts';
import { keyWords } from '#journal/checkpoints/keys.messages.ts';
import { keyRingOf, parseKeyFile } from '#journal/checkpoints/keys.rules.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { keyFileAt } from '#kit/files/key-file.ts';
import { keyFileOf } from '../adapters.ts';
import { backupWords as w } from './messages.ts';
import type { RestoredSite } from './restore-site.ts';
import type { Place } from './restore-source.ts';

/** The site's key file, if it is beside the backup or in the data folder that holds its `backups`. That one is the newest. */
async function keyNear(folder: string, publicKeys: RestoredSite['publicKeys']): Promise<string | null> {
  const names = await readdir(folder).catch((): string[] => []);
  const paths = [
    ...(basename(folder) === 'backups' ? [join(dirname(folder), 'signing-keys.json')] : []),
    ...names.filter((name) => /^signing-keys(-\w+)?\.json$/.test(name)).map((name) => join(folder, name)),
  ];
  for (const path of publicKeys.length > 0 ? paths : []) {
    const text = await keyFileAt(path)
      .read()
      .catch(() => null);
    if (text !== null && keyRingOf(parseKeyFile(text), publicKeys).signer) return text;
  }
  return null;
}

/** Puts the backup's signing key back, and answers what to tell the host. A replaced site's key is kept under another name. */
export async function restoreKey(
  settings: Settings,
  { signingKeys: inBackup, publicKeys }: RestoredSite,
  place: Place,
  replacesSite: boolean,
  lang: Lang,
): Promise<string | null> {
  const file = keyFileOf(settings);
  const path = settings.keyFile;
  const current = await file.read().catch(() => '');
  if (current !== null && keyRingOf(parseKeyFile(current), publicKeys).problem !== 'KEY_DIFFERS') return null;
  if (settings.signingKey) return keyWords.variableDiffers[lang];
  const signingKeys = inBackup ?? (typeof place === 'string' ? await keyNear(place, publicKeys) : null);
  if (!signingKeys) return w.keyNotRestored[lang](path);
  if (current !== null && !replacesSite) return keyWords.KEY_DIFFERS[lang](path);
  if (current !== null) await keyFileAt(`${path}.unused-${sha256(current).slice(0, 8)}`).create(current);
  await file.replace(signingKeys);
  return w.keyRestored[lang](path);
}
