// Loaded into the server under test, so that a council's legal notice period can pass: its clock runs DAYS_LATER ahead.
// With CLOCK_START, it runs from that moment instead.
// With CLOCK_FILE, it goes to the moment that a test writes there, without a restart.
import { readFileSync, watchFile } from 'node:fs';
import { isMainThread } from 'node:worker_threads';

const { CLOCK_FILE, CLOCK_START, DAYS_LATER } = process.env;
let offset = CLOCK_START ? Date.parse(CLOCK_START) - Date.now() : Number(DAYS_LATER) * 86_400_000;
const RealDate = Date;
const realNow = Date.now;
const now = () => realNow() + offset;
// Assigned, so that a test can still mock it.
RealDate.now = now;

globalThis.Date = new Proxy(RealDate, {
  construct: (target, args, newTarget) =>
    Reflect.construct(target, args.length > 0 ? args : [now()], newTarget),
});

if (CLOCK_FILE) {
  // Time has passed, so what runs every minute runs now: the scheduler decides what is due.
  const everyMinute = [];
  const realSetInterval = setInterval;
  globalThis.setInterval = (run, ms, ...rest) => {
    if (ms === 60_000) everyMinute.push(run);
    return realSetInterval(run, ms, ...rest);
  };
  watchFile(CLOCK_FILE, { interval: 50, persistent: false }, async () => {
    const moment = readFileSync(CLOCK_FILE, 'utf8');
    if (Number.isNaN(Date.parse(moment))) return;
    offset = Date.parse(moment) - realNow();
    // Twice, since the first call may only join a round that began before the move.
    for (let round = 0; round < 2; round += 1) await Promise.all(everyMinute.map((run) => run()));
    if (isMainThread) process.stdout.write(`Clock moved to ${moment}\n`);
  });
}
