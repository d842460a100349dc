// Adds these fixtures to checksums.json. Runs in the checkout of their release: see ../README.md.
import { writeFileSync } from 'node:fs';
import { fixture, readSnapshot } from '../snapshot.ts';
import { checksumAt, checksums, checksumsFile, onFixture } from './checksums.ts';
import { storedDocuments } from './stored-documents.ts';

// The example's records keep their addresses from one release to the next.
const previousExample = Object.keys(checksums).findLast((name) => name.endsWith('-example')) ?? '';

for (const name of process.argv.slice(2)) {
  const stored = storedDocuments(readSnapshot(fixture(`${name}.json.br`))).flatMap(({ who, path }) =>
    [path, `/en${path}`].map((one) => `${who || 'public'} ${one}`),
  );
  const earlier = name.endsWith('-example') ? Object.keys(checksums[previousExample] ?? {}) : [];
  const found: Record<string, string> = {};
  await onFixture(name, async (instance) => {
    for (const address of new Set([...stored, ...earlier])) {
      const checksum = await checksumAt(instance, address);
      if (checksum.length === 64) found[address] = checksum;
    }
  });
  checksums[name] = found;
}
writeFileSync(checksumsFile, `${JSON.stringify(checksums, null, 2)}\n`);
process.exit(0);
