import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { setUpKeys } from '#journal/checkpoints/keys.actions.ts';
import { sha256 } from '#kit/base/ids.ts';
import { issuedBefore09 } from '#kit/context/releases.ts';
import { isStored } from '#kit/files/file-store.ts';
import { saysReplacement } from '../../harness/issued-files.ts';
import { pdfText, withoutPdftotext } from '../../harness/pdf-text.ts';
import type { Instance } from '../instance.ts';
import { checksums, onFixture, responseAt } from './checksums.ts';
import { assertDossiers, assertReports } from './figures.ts';

/** The amounts that the originals of releases 0.1 to 0.8 print, without their spaces. By fixture, then by address. */
const amounts: Record<string, Record<string, string>> = JSON.parse(
  readFileSync(new URL('amounts.json', import.meta.url), 'utf8'),
);

/** Declares the tests of one release. `otherFixtures` have dossiers or reports, and no recorded checksum. */
export function testDocuments(release: string, otherFixtures: readonly string[] = []): void {
  const fixtures = Object.keys(checksums).filter((name) => name.startsWith(release));
  assert.ok(fixtures.length > 0);
  for (const name of [...fixtures, ...otherFixtures])
    test(
      `${name}: stored files keep their bytes, and other documents their figures`,
      { skip: withoutPdftotext },
      () =>
        onFixture(name, async (instance) => {
          // As the first start does: what was issued before the first key has no checkpoint.
          if (release === '2431bf4') await setUpKeys(instance.world.ctx);
          const faults: string[] = [];
          for (const [address, checksum] of Object.entries(checksums[name] ?? {}))
            for (const fault of await faultsAt(instance, address, checksum, amounts[name]?.[address]))
              faults.push(`${address}: ${fault}`);
          assert.deepEqual(faults, []);
          await assertDossiers(instance.world);
          await assertReports(instance.world);
        }),
    );
}

async function faultsAt(
  instance: Instance,
  address: string,
  checksum: string,
  printed = '',
): Promise<string[]> {
  const { ctx, parts } = instance.world;
  const wasStored = await isStored(parts.files, checksum);
  // An extract that was not published is not an issued document.
  if (!wasStored && address.endsWith('/extrait.pdf')) return [];
  const response = await responseAt(instance, address);
  if (!response.ok) return [`status ${response.status}`];
  const bytes = Buffer.from(await response.arrayBuffer());
  if (wasStored) return sha256(bytes) === checksum ? [] : ['other bytes'];
  const text = pdfText(bytes);
  const unspaced = text.replace(/\s/g, '');
  const faults = printed.split(' ').filter((amount) => !unspaced.includes(amount));
  const isReplacement = await issuedBefore09(ctx, new Date(0));
  return saysReplacement(text) === isReplacement ? faults : [...faults, 'wrong replacement mark'];
}
