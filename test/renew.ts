// `npm run test:renew [-- FOLDER]`: takes a run's timings, and its forms' senders, from `test-results` or another folder.
import { copyFileSync, existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { root } from './kinds.ts';
import { mergeTimings, readTimings, writeTimings } from './timings.ts';

const results = resolve(process.env['INIT_CWD'] ?? '.', process.argv[2] ?? join(root, 'test-results'));
const folder = join(root, 'test');
const measured = readTimings(results);
const count = Object.values(measured).flatMap(Object.keys).length;
if (count === 0) {
  process.stderr.write(`${results} has no timings. Run the tests first.\n`);
  process.exit(2);
}
writeTimings(folder, mergeTimings(readTimings(folder), measured));
process.stdout.write(`test/timings.json: ${count} times renewed\n`);
if (existsSync(join(results, 'form-senders.json'))) {
  copyFileSync(join(results, 'form-senders.json'), join(folder, 'form-senders.json'));
  process.stdout.write('test/form-senders.json: renewed\n');
}
