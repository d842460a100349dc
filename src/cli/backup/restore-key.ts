import type { Settings } from '#app/settings.ts';
import { keyWords } from '#journal/checkpoints/keys.messages.ts';
import { keyRingOf, parseKeyFile } from '#journal/checkpoints/keys.rules.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { keyFileAt } from '#kit/files/key-file.ts';
import { keyFileOf } from '../adapters.ts';
import { backupWords as w } from './messages.ts';
import type { RestoredSite } from './restore-site.ts';

/** Puts the backup's signing key back, and answers what to tell the host. A replaced site's key is kept under another name. */
export async function restoreKey(
  settings: Settings,
  { signingKeys, publicKeys }: RestoredSite,
  replacesSite: boolean,
  lang: Lang,
): Promise<string | null> {
  const file = keyFileOf(settings);
  const path = settings.keyFile;
  const current = await file.read().catch(() => '');
  if (current !== null && keyRingOf(parseKeyFile(current), publicKeys).problem !== 'KEY_DIFFERS') return null;
  if (settings.signingKey) return keyWords.variableDiffers[lang];
  if (!signingKeys) return w.keyNotRestored[lang](path);
  if (current !== null && !replacesSite) return keyWords.KEY_DIFFERS[lang](path);
  if (current !== null) await keyFileAt(`${path}.unused-${sha256(current).slice(0, 8)}`).create(current);
  await file.replace(signingKeys);
  return w.keyRestored[lang](path);
}
