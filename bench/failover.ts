// Kills one of two processes, then the primary database, during a vote. Option: TOTEM_BENCH_MEMBERS, the number of voters.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { deskWords } from '#council/sittings/desk.messages.ts';
import { resultWords } from '#council/votes/messages.ts';
import { openServer } from '#kit/db/server-source.ts';
import { launchChromium } from '../test/browser/chromium.ts';
import { type RunningApp, startApp } from '../test/browser/start-app.ts';
import { assertStoredOnce } from '../test/crash/stored-ballots.ts';
import { freePorts, until } from '../test/harness/local-servers.ts';
import { type Databases, findPrograms, Servers } from './failover-servers.ts';
import { enterTeam, Traffic } from './failover-traffic.ts';
import { enter, formOf, openScreens, press, seats, sitting } from './hall-people.ts';
import { HallScreen } from './hall-screen.ts';
import { HttpLine } from './http-line.ts';

type Say = (line: string) => void;
type Defer = (cleanUp: () => unknown) => void;

const voters = Math.min(seats, Number(process.env['TOTEM_BENCH_MEMBERS'] ?? seats));
const spectators = Math.ceil(voters / 2);
const uploaders = 4;
/** The time of traffic before each failure, and without a primary. */
const stepMs = 6_000;
const noticeTargetSeconds = 5;
const recoveryTargetSeconds = 10;
const limitMs = 600_000;
const chairDesk = `${sitting}/bureau`;

interface Site {
  readonly url: string;
  readonly processes: readonly [RunningApp, RunningApp];
  readonly databases: Databases;
}

interface Hall {
  readonly president: HttpLine;
  readonly members: readonly HttpLine[];
  readonly vote: string;
  readonly screens: readonly HallScreen[];
  /** The hall screen in Chromium. */
  readonly browser: Page;
}

/**
 * Behind HAProxy, two processes share a PostgreSQL primary, its synchronous standby and an S3 server. While 124 members vote and
 * files are uploaded, one process is killed, then the primary, and the standby is promoted. Throws on a loss or a missed target.
 */
export async function benchFailover(say: Say): Promise<void> {
  const programs = findPrograms();
  if (!programs)
    return say('failover: skipped, since PostgreSQL, HAProxy or SeaweedFS could not be installed');
  const servers = new Servers(programs);
  const cleanUps: (() => unknown)[] = [() => servers.stop()];
  const defer: Defer = (cleanUp) => cleanUps.unshift(cleanUp);
  // Exit handlers end the servers and the processes.
  const interrupt = (): never => process.exit(1);
  process.once('SIGINT', interrupt).once('SIGTERM', interrupt);
  const tooLong = wait(limitMs, null, { ref: false }).then(() => assert.fail('the benchmark did not end'));
  let inTime: boolean;
  try {
    inTime = await Promise.race([startSite(servers, defer).then((site) => drill(site, defer, say)), tooLong]);
  } catch (error) {
    process.stderr.write(`${servers.logs()}\n`);
    throw error;
  } finally {
    for (const cleanUp of cleanUps) await cleanUp();
    process.off('SIGINT', interrupt).off('SIGTERM', interrupt);
  }
  assert.ok(inTime, 'a time target was missed; they hold for a machine that does nothing else');
}

async function startSite(servers: Servers, defer: Defer): Promise<Site> {
  const databases = await servers.startDatabases();
  const store = await servers.startStore();
  const ports = await freePorts('TOTEM_HTTP', 'TOTEM_HTTPS', 'TOTEM_1', 'TOTEM_2');
  servers.startProxy(ports);
  const url = `http://127.0.0.1:${ports.TOTEM_HTTPS}`;
  const env = {
    ...store,
    PUBLIC_URL: url,
    TRUSTED_PROXIES: '127.0.0.1',
    DATABASE_URL: databases.url,
  };
  const start = async (port: number): Promise<RunningApp> => {
    const args = ['--demo', '--host', '127.0.0.1', '--port', String(port)];
    const app = await startApp({
      dataFolder: join(servers.folder, `totem-${port}`),
      args,
      env,
      timeoutMs: 300_000,
    });
    defer(() => app.kill9());
    return app;
  };
  const processes = [await start(ports.TOTEM_1), await start(ports.TOTEM_2)] as const;
  // HAProxy found it down while it was starting.
  await until('HAProxy to see the second process', 30, () => servers.logs().includes('totem2 is UP'));
  return { url, processes, databases };
}

async function openHall(url: string, defer: Defer): Promise<Hall> {
  const secretariat = await enter(url, 'council-secretariat');
  const president = await enter(url, 'council-president');
  await press(secretariat, `${sitting}/secretariat`, 'Noter l’arrivée de tous les membres');
  for (const button of ['Ouvrir la séance', 'Ouvrir le point 1', 'Mettre aux voix le point 1'])
    await press(president, chairDesk, button);
  const members: HttpLine[] = [];
  for (let seat = 1; seat <= voters; seat += 1) members.push(await enter(url, `council-member-${seat}`));
  const { fields } = await formOf(members[0] as HttpLine, `${sitting}/ma-place`, 'Voter');
  const screens = [
    ...members.map((line) => new HallScreen(line, `${sitting}/ma-place`)),
    ...Array.from({ length: spectators }, () => new HallScreen(new HttpLine(url), sitting)),
    new HallScreen(president, chairDesk),
    new HallScreen(secretariat, `${sitting}/secretariat`),
  ];
  for (const screen of screens) defer(() => screen.leave());
  await openScreens(screens);
  const chromium = await launchChromium();
  defer(() => chromium.close());
  const browser = await chromium.newPage();
  await browser.goto(`${url}${sitting}/ecran`);
  return { president, members, vote: fields['vote'] ?? '', screens, browser };
}

/** Answers whether the time targets were met. */
async function drill(site: Site, defer: Defer, say: Say): Promise<boolean> {
  const hall = await openHall(site.url, defer);
  const team = await enterTeam(site.url);
  const traffic = new Traffic();
  defer(() => traffic.abandon());
  const tell = (step: string): void => {
    const ballots = traffic.ballots.filter((one) => one.answered === 'yes').length;
    say(`failover: ${step}, with ${ballots} ballots and ${traffic.uploads.size} uploads acknowledged`);
  };
  traffic.vote(hall.members, hall.vote);
  for (let uploader = 0; uploader < uploaders; uploader += 1) traffic.upload(team);
  await until('the first uploads', 60, () => traffic.uploads.size >= uploaders);
  await wait(stepMs);
  await site.processes[0].kill9();
  tell('one process killed');
  await wait(stepMs);
  const following = hall.screens.filter((one) => one.isCurrent()).length;
  say(
    `failover: ${following} of ${hall.screens.length} screens follow the other process ${stepMs / 1000} s later`,
  );

  const killed = performance.now();
  await site.databases.killPrimary();
  tell('primary killed');
  await until('every screen to show the loss', 30, () => !hall.screens.some((one) => one.isCurrent()));
  await hall.browser.getByRole('alert').getByText('Connexion perdue').waitFor();
  const notice = secondsSince(killed);
  await wait(Math.max(0, killed + stepMs - performance.now()));

  const promoted = performance.now();
  await site.databases.promoteStandby();
  await traffic.finish();
  const acknowledged = secondsSince(promoted);
  await closeVote(hall);
  const recovery = secondsSince(promoted);
  tell('standby promoted and vote closed');

  const screens = `all ${hall.screens.length + 1} screens (one in Chromium)`;
  const failures = [...traffic.failures].map(([kind, count]) => `${count} × ${kind}`).join(', ');
  say(`failover: attempts that failed and were sent again: ${failures}`);
  say(`failover: loss of the primary shown on ${screens} after ${notice} s (target ${noticeTargetSeconds})`);
  say(`failover: every waiting form acknowledged ${acknowledged} s after the order to promote`);
  say(`failover: result on ${screens} ${recovery} s after that order (target ${recoveryTargetSeconds})`);
  const lost = await traffic.lostUploads(team);
  assert.deepEqual(lost, [], 'uploads acknowledged, then lost');
  await assertBallotsKept(site, hall, traffic);
  say(
    `failover: 0 of ${traffic.ballots.length} ballots and 0 of ${traffic.uploads.size} uploads lost or doubled; journal intact`,
  );
  return notice <= noticeTargetSeconds && recovery <= recoveryTargetSeconds;
}

/** The chair closes the vote; ends when every screen shows its result. */
async function closeVote({ president, screens, browser }: Hall): Promise<void> {
  await until('the closing of the vote', 30, async () =>
    Boolean(await press(president, chairDesk, 'Clore le scrutin du point 1')),
  );
  const showsResult = (screen: HallScreen): boolean => {
    const words = /\/(bureau|secretariat)$/.test(screen.path) ? deskWords.proposed : resultWords.awaiting;
    return screen.isCurrent() && screen.text().includes(words.fr);
  };
  await until('the result on every screen', 120, () => screens.every(showsResult));
  await browser.getByText('Connexion perdue').waitFor({ state: 'detached' });
  await browser.locator('.count-number').first().waitFor();
}

async function assertBallotsKept(site: Site, hall: Hall, { ballots }: Traffic): Promise<void> {
  const stored = openServer(site.databases.url);
  try {
    await assertStoredOnce(stored, { ballots, kills: 2, acknowledged: ballots.length, sentAgain: 0 });
  } finally {
    await stored.close();
  }
  const last = [...new Map(ballots.map((one) => [one.seat, one.choice])).values()];
  const counts = ['for', 'against', 'abstain'].map((choice) => last.filter((one) => one === choice).length);
  const shown = await hall.browser.locator('.count-number').allInnerTexts();
  assert.deepEqual(
    shown.slice(0, 3).map(Number),
    counts,
    'the hall screen counts the last ballot of each member',
  );
  const verdict = await fetch(`${site.url}/journal/verification?format=json`);
  assert.equal(((await verdict.json()) as { intact: boolean }).intact, true, 'the journal is broken');
}

function secondsSince(moment: number): number {
  return Math.round((performance.now() - moment) / 100) / 10;
}
