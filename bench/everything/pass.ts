// The process that times routes at one size: first the example's pages and files, then what the stories reach.
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { routes } from '#app/routes.ts';
import type { ConnectionSource } from '#kit/db/connection.ts';
import { usualAddress } from '../../test/harness/addresses.ts';
import { exampleMandate, exampleRoles, readersOf } from '../../test/harness/readers.ts';
import { Searchable } from '../../test/harness/seen-part.ts';
import { inSandbox } from '../../test/harness/test-database.ts';
import type { Visitor } from '../../test/harness/visitor.ts';
import { type Story, stories, type World } from '../../test/harness/world.ts';
import { addressesOf, linksIn, type Page } from '../pages-readers.ts';
import { openGrown } from './data.ts';
import { type FiledStory, mostVariedFirst } from './story-order.ts';
import { processorMs, TimedWorld } from './timed-world.ts';
import { type Origin, type Pass, readTimings, routesNotIn, saveTiming } from './timings.ts';

/** A story is left after so much processor time without a new route, or so long by the clock. */
const patienceMs = 5000;
const longestStoryMs = 300_000;

const done = new Set<string>();
const databases = new Map<Story['content'], ConnectionSource>();

/** By path, what loads each story file. */
type StoryFiles = Readonly<Record<string, () => Promise<unknown>>>;

export async function timeRoutes(pass: Pass, files: StoryFiles): Promise<void> {
  if (!pass.repeated) for (const key of readTimings(pass.size).keys()) done.add(key);
  setFlagsFromString('--heap-growing-percent=0');
  ignoreAssertions();
  await timePages(pass);
  await timeStories(pass, files);
  process.exit(0);
}

/** What stories assert of the directory is wrong at these sizes, and they must go on. */
function ignoreAssertions(): void {
  const checks = ['ok', 'equal', 'notEqual', 'deepEqual', 'partialDeepStrictEqual', 'match', 'doesNotMatch'];
  for (const name of checks) Reflect.set(assert, name, () => {});
  for (const name of ['shows', 'lacks', 'is'])
    Reflect.set(Searchable.prototype, name, function (this: Searchable) {
      return this;
    });
}

/** Times these routes, or every new one, while `work` runs. */
async function play(
  size: number,
  { content, work }: Omit<Story, 'name'>,
  originOf: () => Origin,
  keys: readonly string[] | undefined,
  patience: number,
): Promise<void> {
  const base = databases.get(content) ?? (await openGrown(content, size));
  databases.set(content, base);
  await inSandbox(base, async (source) => {
    let deadline = processorMs() + patience;
    const { world } = new TimedWorld(base, await source.acquire(), content, {
      wants: (key) => {
        const isWanted = !done.has(key) && (keys?.includes(key) ?? true);
        if (isWanted) deadline = Number.POSITIVE_INFINITY;
        else deadline = Math.min(deadline, processorMs() + patience);
        return isWanted;
      },
      timed: (key, afterWrite, again) => {
        done.add(key);
        saveTiming({ key, size, origin: originOf(), afterWrite, again });
        deadline = processorMs() + patience;
      },
      isOver: () => processorMs() > deadline || keys?.every((key) => done.has(key)) === true,
    });
    // A story that fails has still given its timings up to there.
    const played = work(world).catch((error: unknown) =>
      process.stderr.write(`${JSON.stringify(originOf())}: ${String(error).slice(0, 200)}\n`),
    );
    await (patience === patienceMs ? Promise.race([played, sleep(longestStoryMs)]) : played);
    deadline = 0;
  });
}

async function timePages(pass: Pass): Promise<void> {
  const repeated = pass.repeated?.flatMap(({ key, origin }) => ('page' in origin ? { key, ...origin } : []));
  if (repeated?.length === 0) return;
  let page: Page = { path: '', role: 'territory_lead' };
  const work = async (world: World): Promise<void> => {
    const visitors = new Map<string, Visitor>();
    for (const role of exampleRoles) visitors.set(role, await world.enter(exampleMandate(role)));
    const read = async (next: Page): Promise<Response | undefined> => {
      page = next;
      return visitors.get(next.role)?.raw(next.path);
    };
    if (repeated) for (const one of repeated) await read(one.page);
    else await readEveryPage(read);
  };
  await play(
    pass.size,
    { content: 'example', work },
    () => ({ page }),
    repeated?.map(({ key }) => key),
    Number.POSITIVE_INFINITY,
  );
}

/** Each route at its usual address, else at one made from the links met on other pages. */
async function readEveryPage(read: (page: Page) => Promise<Response | undefined>): Promise<void> {
  const links = new Set<string>();
  const pages = routes.filter(({ method }) => method === 'GET');
  for (const isUsual of [true, false])
    for (const route of pages) {
      const paths = isUsual ? [usualAddress(route.path) ?? []].flat() : addressesOf(route, links).slice(0, 1);
      for (const path of paths)
        for (const role of readersOf(route).slice(0, 2)) {
          if (done.has(`GET ${route.path}`)) break;
          const answer = await read({ path, role });
          if (answer?.headers.get('content-type')?.startsWith('text/html'))
            for (const link of linksIn(await answer.text())) links.add(link);
        }
    }
}

async function timeStories(pass: Pass, files: StoryFiles): Promise<void> {
  const all: FiledStory[] = [];
  for (const [file, load] of Object.entries(files)) {
    stories.collect = (story) => all.push({ ...story, file });
    await load();
  }
  const played = new Set([...readTimings(pass.size).values()].map(({ origin }) => JSON.stringify(origin)));
  const wasPlayed = ({ file, name }: FiledStory): boolean =>
    played.has(JSON.stringify({ file, story: name }));
  const untimed = (): string[] => routesNotIn(done).map(({ path }) => path);
  for (const story of pass.repeated ? all : mostVariedFirst(all, wasPlayed, untimed)) {
    if (pass.minutes !== undefined && processorMs() > pass.minutes * 60_000) return;
    const origin = { file: story.file, story: story.name };
    const keys = pass.repeated
      ?.filter((one) => JSON.stringify(one.origin) === JSON.stringify(origin))
      .map(({ key }) => key);
    if (keys?.length !== 0)
      await play(pass.size, story, () => origin, keys, keys ? Number.POSITIVE_INFINITY : patienceMs);
  }
}
