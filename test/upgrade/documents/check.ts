import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setUpKeys } from '#journal/checkpoints/keys.actions.ts';
import { withoutDejaVu } from '../../harness/host-fonts.ts';
import { checksumAt, checksums, onFixture } from './checksums.ts';

/** Recorded, but not issued documents. */
const notIssued: Readonly<Record<string, RegExp>> = {
  // Extracts that were not published: one is an account of 2014, and the other says so.
  '2431bf4': /extrait\.pdf/,
  bd009a60: /extrait\.pdf/,
  // A recovery letter was issued in French only. Its English address gives that letter.
  '27228120': / \/en\/.*\/recouvrements\//,
};

/** Declares the tests of one release. */
export function testDocuments(release: string): void {
  const fixtures = Object.entries(checksums).filter(([name]) => name.startsWith(release));
  assert.ok(fixtures.length > 0);
  for (const [name, recorded] of fixtures)
    test(`${name}: issued documents keep their bytes`, { skip: withoutDejaVu }, () =>
      onFixture(name, async (instance) => {
        // As the first start does: what was issued before the first key has no checkpoint.
        if (release === '2431bf4') await setUpKeys(instance.world.ctx);
        const changed: string[] = [];
        for (const [address, checksum] of Object.entries(recorded))
          if (!notIssued[release]?.test(address) && (await checksumAt(instance, address)) !== checksum)
            changed.push(address);
        assert.deepEqual(changed, []);
      }),
    );
}
