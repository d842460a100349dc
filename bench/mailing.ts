// A mailing through Debian's Postfix on loopback. It needs root.
// Options: RECIPIENTS (20,000), KILLS (10), PARTS (crashes,speed,limit,erasure; or peak, for the large mailing alone;
// or ratio, for a tenth of it beside a bare loop), ROUNDS (3, of ratio).
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { createTransport } from 'nodemailer';
import { startApp } from '../test/browser/start-app.ts';
import {
  Copies,
  crashWhileMailing,
  letter,
  mailFrom,
  mailSubscribers,
  signInLead,
  subscribersSql,
  untilCount,
} from '../test/crash/crash-while-mailing.ts';
import { visitorAt } from '../test/harness/http-visitor.ts';
import { type Postfix, startPostfix, withoutPostfix } from '../test/harness/postfix.ts';
import { freshDatabase, postgresServer } from '../test/postgres/server.ts';
import { inTurns } from './load.ts';
import { measureErasure, measureLimit, runSql } from './mailing-trials.ts';
import { launch, untilIdle } from './peer-side.ts';
import { medianSpent, processorSeconds, ratioText, type Spent, spentText } from './processor-time.ts';
import { launchOf } from './small-host.ts';

type Say = (line: string) => void;

const root = fileURLToPath(new URL('../', import.meta.url));
const recipients = Number(process.env['RECIPIENTS'] ?? 20_000);
const kills = Number(process.env['KILLS'] ?? 10);
const rounds = Number(process.env['ROUNDS'] ?? 3);
const parts = process.env['PARTS'] ?? 'crashes,speed,limit,erasure';

export async function benchMailing(say: Say): Promise<void> {
  if (withoutPostfix) return say(`mailing: skipped, it ${withoutPostfix}`);
  const postfix = await startPostfix();
  const folder = mkdtempSync(join(tmpdir(), 'totem-mailing-'));
  try {
    if (parts.includes('crashes')) await measureCrashes(say, postfix, join(folder, 'crashes'));
    const example = join(folder, 'example');
    if (parts !== 'crashes') await (await startApp({ dataFolder: example })).stop();
    if (parts.includes('limit')) await measureLimit(say, postfix, example);
    if (parts.includes('erasure')) await measureErasure(say, example);
    if (/speed|peak|ratio/.test(parts)) await measureSpeed(say, postfix, example);
  } finally {
    postfix.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}

async function measureCrashes(say: Say, postfix: Postfix, dataFolder: string): Promise<void> {
  const server = await postgresServer();
  if (!server) return say('mailing: the crashes need a PostgreSQL server');
  try {
    const instance = { dataFolder, env: { DATABASE_URL: await freshDatabase(server) } };
    const { interrupted, repeats } = await crashWhileMailing({ postfix, instance, recipients, kills });
    say(
      `${recipients} recipients, two processes, a pause and ${kills} kills: nobody missed, ${interrupted} messages interrupted, ${repeats} repeated (at most ${kills})`,
    );
  } finally {
    await server.stop();
  }
}

async function measureSpeed(say: Say, postfix: Postfix, example: string): Promise<void> {
  say('Seconds by the clock (and of processor, without Postfix’s), from the form to the last delivery');
  const measure = async (count: number): Promise<Spent> => {
    const data = mkdtempSync(`${example}-`);
    cpSync(example, data, { recursive: true });
    await runSql(data, subscribersSql(count));
    const { peak, ...spent } = await timeMailing(postfix, data, count);
    say(`${count} recipients: ${spentText(spent)}, peak ${Math.round(peak)} MB (target: 480)`);
    return spent;
  };
  if (!/speed|ratio/.test(parts)) return void (await measure(recipients));
  const sides = [measure, (count: number): Promise<Spent> => timeBareLoop(postfix, count)];
  const all = await inTurns(sides, rounds, (side) => side(recipients / 10));
  const [small, bare] = all.map(medianSpent) as [Spent, Spent];
  say(
    `medians of ${rounds}, ${recipients / 10} messages: Totem ${spentText(small)}, a bare loop of nodemailer ${spentText(bare)}; ratio ${ratioText(small, bare)} (target: 2.5)`,
  );
  if (parts.includes('speed'))
    say(
      `ten times the recipients: ${ratioText(await measure(recipients), small)} times as long (target: 11)`,
    );
}

function timeProcess(pid: number | string): () => Spent {
  const [began, before] = [performance.now(), processorSeconds(pid)];
  return () => ({ clock: (performance.now() - began) / 1000, processor: processorSeconds(pid) - before });
}

async function timeMailing(postfix: Postfix, data: string, count: number): Promise<Spent & { peak: number }> {
  const program = await launch({
    ...launchOf(root, data),
    env: { SMTP_URL: postfix.url, MAIL_FROM: mailFrom },
  });
  try {
    const lead = visitorAt(program.url);
    await signInLead(lead, postfix);
    await untilIdle(program);
    const spent = timeProcess(program.pid ?? '');
    await mailSubscribers(lead);
    const copies = new Copies();
    await untilCount('the mailing', count, () => copies.collect(postfix));
    return { ...spent(), peak: program.peakMegabytes() };
  } finally {
    await program.stop();
  }
}

/** The same text, in both parts, over one encrypted connection. It stores nothing. */
async function timeBareLoop(postfix: Postfix, count: number): Promise<Spent> {
  const transport = createTransport({
    url: postfix.url,
    pool: true,
    maxConnections: 1,
    tls: { rejectUnauthorized: false },
  });
  const spent = timeProcess(process.pid);
  for (let rank = 1; rank <= count; rank += 1)
    await transport.sendMail({
      from: mailFrom,
      to: `n${rank}@courrier.invalid`,
      subject: 'Lettre',
      text: letter,
      html: `<p>${letter}</p>`,
    });
  const sending = spent();
  transport.close();
  const copies = new Copies();
  await untilCount('the bare loop', count, () => copies.collect(postfix));
  return sending;
}
