import { type TestContext, test } from 'node:test';
import { type AppParts, contextOf, createApp } from '#app/app.ts';
import { loadExample } from '#app/example.ts';
import { exampleId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ConnectionSource } from '#kit/db/connection.ts';
import { openDatabase } from '#kit/db/database.ts';
import { createDiskStore } from '#kit/files/disk-store.ts';
import { createLive } from '#kit/live/live.ts';
import { loadPeopleExample } from '#people/example/example.ts';
import { afterAllFiles } from '../current-test.ts';
import { MissingProgram } from '../programs.ts';
import { probe } from '../write-leaks/probe.ts';
import { probesFolder } from '../write-leaks/recorded.ts';
import { assets } from './assets.ts';
import { cachedExample, copyFiles } from './example-cache.ts';
import { memoryKeyFile } from './key-file.ts';
import { sharedData } from './shared-data.ts';
import {
  closeTestDatabases,
  inSandbox,
  testDatabase,
  uploadsFolder,
  writeLoadedArchive,
} from './test-database.ts';
import { Visitor } from './visitor.ts';

const landed = new Set<string>();
let currentStory = '';

/** What a story plays in: the whole program on a real database, a clock it can move, and people who visit. */
export interface World {
  /** The context of the program itself, for views and actions called directly. */
  readonly ctx: Ctx;
  readonly parts: AppParts;
  readonly source: ConnectionSource;
  /** Moves the clock to this moment. */
  at(moment: string): void;
  /** Somebody without an account. */
  visitor(): Visitor;
  /** The same, on a site that is not a demonstration, and so has no outbox. */
  visitorWithoutMail(): Visitor;
  /** Somebody of the example, by the mandate's example name (`mandate/…`), already signed in. */
  enter(mandate: string): Promise<Visitor>;
}

afterAllFiles.push(closeTestDatabases);

type Work = (world: World) => Promise<void>;

const loaders = {
  empty: async () => {},
  people: loadPeopleExample,
  example: (ctx: Ctx) => loadExample(ctx, () => {}),
};

export interface Story {
  readonly name: string;
  readonly content: keyof typeof loaders;
  readonly work: Work;
}

/** A benchmark that plays the stories itself sets `collect`, and they are then not declared as tests. */
export const stories: { collect?: (story: Story) => void } = {};

function declare(name: string, content: Story['content'], work: Work): void {
  if (stories.collect) stories.collect({ name, content, work });
  else test(name, (t) => play(t, content, work));
}

/** A test on a migrated, empty database, rolled back at its end. */
export function onEmpty(name: string, work: Work): void {
  declare(name, 'empty', work);
}

/** A test where the people of the example begin with nothing, rolled back at its end. */
export function onPeople(name: string, work: Work): void {
  declare(name, 'people', work);
}

/** A test on the Grenoble example, rolled back at its end. */
export function story(name: string, work: Work): void {
  declare(name, 'example', work);
}

/** A story that is given the path of a file of ../shared/data, and is skipped where that file is absent. */
export function storyWithData(
  file: string,
  name: string,
  work: (world: World, path: string) => Promise<void>,
): void {
  const path = sharedData(file);
  if (path === null) test(name, { skip: `../shared/data/${file} is not here` });
  else story(name, (world) => work(world, path));
}

async function play(t: TestContext, content: keyof typeof loaders, work: Work): Promise<void> {
  const example = content === 'example';
  const base = await testDatabase(
    content,
    (source) => load(source, content),
    example ? exampleArchive : undefined,
  );
  currentStory = t.fullName;
  try {
    await inSandbox(base, (source) => work(worldOn(source, { example })));
  } catch (error) {
    if (!(error instanceof MissingProgram)) throw error;
    t.skip(error.message);
  }
}

async function load(
  source: ConnectionSource,
  content: keyof typeof loaders,
  files = uploadsFolder(),
): Promise<void> {
  const { ctx } = worldOn(source, { example: content === 'example', sandbox: false });
  const author = { kind: 'system', id: 'example', mandateId: null } as const;
  await loaders[content]({ ...ctx, files: createDiskStore(files), author });
}

/** The archive of the embedded database with the example, whose uploads are then among this process's files. */
export async function exampleArchive(): Promise<string> {
  const cached = await cachedExample(({ archive, files }) =>
    writeLoadedArchive(archive, (source) => load(source, 'example', files)),
  );
  copyFiles(cached, uploadsFolder());
  return cached.archive;
}

/** The program on this database. What is done in a sandbox is rolled back; `publicUrl`: where a browser reaches it. */
export function worldOn(
  source: ConnectionSource,
  options: {
    example: boolean;
    sandbox?: boolean;
    publicUrl?: string;
    onlineRegister?: AppParts['onlineRegister'];
    onlineMaps?: AppParts['onlineMaps'];
    data?: Ctx['data'];
    /** Stands between the visitors and the program. */
    relay?: (request: Request, app: ReturnType<typeof createApp>) => Promise<Response>;
  },
): World {
  const { example, sandbox = true, publicUrl = 'http://localhost:3000' } = options;
  const clock = { now: new Date('2026-11-23T09:00:00Z') };
  const database = openDatabase(source, { sandbox });
  const parts: AppParts = {
    database,
    now: () => clock.now,
    files: createDiskStore(uploadsFolder()),
    keyFile: memoryKeyFile(),
    live: createLive(),
    log: (line) => process.stderr.write(`${JSON.stringify(line)}\n`),
    assets,
    demo: true,
    example,
    publicUrl,
    onlineRegister: options.onlineRegister,
    onlineMaps: options.onlineMaps,
    ...(options.data && { data: options.data }),
    // A busy machine must not change what a story is answered.
    jobDelays: { job: Number.POSITIVE_INFINITY, heldUp: Number.POSITIVE_INFINITY },
  };
  const app = createApp(parts);
  const visitorOf = (app: ReturnType<typeof createApp>, parts: AppParts): Visitor => {
    const visitor = new Visitor((request) => options.relay?.(request, app) ?? app(request));
    if (sandbox && probesFolder) visitor.beforeSending = (form) => probe(parts, source, form, currentStory);
    return visitor;
  };
  const newVisitor = (): Visitor => visitorOf(app, parts);
  return {
    parts,
    source,
    ctx: contextOf(parts, { personId: null, name: null, acting: null, mandates: [] }),
    at: (moment) => {
      clock.now = new Date(moment);
    },
    visitor: newVisitor,
    visitorWithoutMail: () => {
      const real = { ...parts, demo: false };
      return visitorOf(createApp(real), real);
    },
    enter: async (mandate) => {
      const visitor = newVisitor();
      const body = new URLSearchParams({ mandate: exampleId(mandate) });
      const answer = await visitor.raw('/entrer-comme', { method: 'POST', body });
      if (answer.status !== 303 || !answer.headers.has('set-cookie'))
        throw new Error(`could not enter as ${mandate}: ${answer.status}`);
      // The landing page reads every module: it is checked once for each mandate, not at each sign-in.
      if (!landed.has(`${example} ${mandate}`)) {
        const page = await visitor.get(answer.headers.get('location') ?? '');
        if (page.status !== 200)
          throw new Error(`${mandate} lands on ${page.status} ${page.text.slice(0, 200)}`);
        landed.add(`${example} ${mandate}`);
      }
      return visitor;
    },
  };
}
