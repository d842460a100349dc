// The checksums of the documents that each release issued on its fixtures. It also runs in the checkout of the latest release.
import { readFileSync } from 'node:fs';
import { sha256 } from '#kit/base/ids.ts';
import { filesFolder } from '../../harness/files-folder.ts';
import { openInThread } from '../../harness/test-database.ts';
import { type Instance, onInstance, upgradeTime } from '../instance.ts';
import { fixture, readSnapshot } from '../snapshot.ts';
import { releasedTables } from '../upgraded.ts';

export const checksumsFile = new URL('checksums.json', import.meta.url);

/** By fixture, then by reader and address: `public /conseil/…`. */
export const checksums: Record<string, Record<string, string>> = JSON.parse(
  readFileSync(checksumsFile, 'utf8'),
);

export function responseAt(instance: Instance, address: string): Promise<Response> {
  const [who = '', path = ''] = address.split(' ');
  return instance.get({ who: who === 'public' ? '' : who, path });
}

/** The checksum, or the status of an answer that is not 200. */
export async function checksumAt(instance: Instance, address: string): Promise<string> {
  const response = await responseAt(instance, address);
  return response.ok ? sha256(Buffer.from(await response.arrayBuffer())) : String(response.status);
}

export async function onFixture(name: string, work: (instance: Instance) => Promise<void>): Promise<void> {
  const stored = readSnapshot(fixture(`${name}.json.br`));
  const snapshot = { ...stored, takenAt: upgradeTime(stored).toISOString() };
  const source = await openInThread(await releasedTables(snapshot));
  await onInstance({ source, snapshot, folder: filesFolder() }, work);
}
