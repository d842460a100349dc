// Started by `verify.ts`: verifies the database given as its argument, and prints what that took.
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { verifyAll } from '#journal/public.ts';
import { databaseAnswers, openDatabase, readOnly } from '#kit/db/database.ts';
import { type Measured, openAt } from './verify.ts';

const megabytes = (): number => process.memoryUsage.rss() / 1e6;
const source = await openAt(process.argv[2] ?? '');
const database = openDatabase(source);
await databaseAnswers(database);
// The lowest of a few seconds: opening the embedded database takes memory that it then gives back.
let idleMb = megabytes();
for (let turn = 0; turn < 6; turn += 1) idleMb = Math.min(idleMb, await sleep(500).then(megabytes));

let peakMb = idleMb;
const sampling = setInterval(() => {
  peakMb = Math.max(peakMb, megabytes());
}, 20);
const began = performance.now();
const { chain, records } = await verifyAll({ db: readOnly(database), files: null, data: [] });
const seconds = (performance.now() - began) / 1000;
clearInterval(sampling);
await source.close();
assert.ok(records?.intact, JSON.stringify(records));
const measured: Measured = { entries: Number(chain.rows), records: records.rows, seconds, idleMb, peakMb };
process.stdout.write(JSON.stringify(measured));
