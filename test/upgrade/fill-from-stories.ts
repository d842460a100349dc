// Plays a release's own stories one after another on an instance, and keeps what those that fill a new column wrote.
// Runs in a checkout of the released version: see README.md.
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { CompiledQuery } from 'kysely';
import { contextOf, createApp } from '#app/app.ts';
import { record } from '#journal/record.ts';
import { verifyRecords } from '#journal/verification.queries.ts';
import { exampleId } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import { nobody } from '#kit/context/viewer.ts';
import type { Connection, ConnectionSource } from '#kit/db/connection.ts';
import { openDatabase, readOnly } from '#kit/db/database.ts';
import { webhooksPath } from '#people/webhooks/rules.ts';
import { analyzeFilledTables, borrowed } from '../harness/test-database.ts';
import { Visitor } from '../harness/visitor.ts';
import { type World, worldOn } from '../harness/world.ts';
import { columnsOf, emptyColumns } from './new-columns.ts';
import { otherSteps } from './other-steps.ts';
import { dump, fixture, readSnapshot, select } from './snapshot.ts';
import { collected, type Story } from './stand-ins.ts';

const previous = '88e26ce64';
const release = 'b9f855037';

/**
 * Story files under src/ or in test/stories/, and after `#` the rank of one story. With `!`, it must pass, and is kept whole.
 * Stories that would use the same names go to different instances.
 */
const storiesOf = {
  example: '',
  'people-1': 'other-steps#1! other-steps#5! funding/in-kind/in-kind#4!',
  'people-2': 'other-steps#2! other-steps#3! other-steps#4! site/links#2!',
  'people-3': 'other-steps#6! other-steps#7!',
  'people-4':
    'funding/de-minimis/undertaking#5 register/imports/no-guess#5 people/outbox/mailings/leaving#2!',
};

export type StoryInstance = keyof typeof storiesOf;
export const storyInstances = Object.keys(storiesOf) as StoryInstance[];

const storiesByFile = new Map<string, Story[]>([['other-steps', [...otherSteps]]]);

async function storiesNamed(name: string): Promise<Story[]> {
  const [file = '', rank] = name.replace('!', '').split('#');
  if (!storiesByFile.has(file))
    await (file.includes('/')
      ? import(`../../src/${file}.story.test.ts`)
      : import(`../stories/${file}.test.ts`));
  const stories = storiesByFile.get(file) ?? collected.splice(0);
  storiesByFile.set(file, stories);
  return rank ? stories.slice(Number(rank) - 1, Number(rank)) : stories;
}

export async function fillFromStories(world: World, instance: StoryInstance): Promise<void> {
  const { source } = world;
  const known = new Set(columnsOf(readSnapshot(fixture(`${previous}-example.json.br`)).tables));
  const emptyElsewhere = readdirSync(fixture(''))
    .filter((name) => name.startsWith(release) && name.endsWith('.json.br') && !name.includes(instance))
    .map((name) => emptyColumns(readSnapshot(fixture(name)).tables));
  let empty = emptyColumns((await dump(source)).tables).filter(
    (one) => !known.has(one) && emptyElsewhere.every((columns) => columns.includes(one)),
  );
  await analyzeFilledTables(source);
  for (const name of storiesOf[instance].match(/\S+/g) ?? [])
    for (const story of await storiesNamed(name)) {
      const filled = await keepIfUseful(world, story, empty, name.endsWith('!'));
      process.stdout.write(`${name}: ${filled.length} columns filled by “${story.name}”\n`);
      empty = empty.filter((one) => !filled.includes(one));
    }
  process.stdout.write(`Still empty after ${instance}: ${empty.join(' ')}\n`);
  await pauseWebhooks(world);
}

/**
 * Commits the story up to the step that filled the most of these columns, since many end by erasing their data, if every
 * seal still holds. Answers the columns that it filled.
 */
async function keepIfUseful(
  base: World,
  story: Story,
  empty: readonly string[],
  isWhole: boolean,
): Promise<string[]> {
  const connection = await base.source.acquire();
  const source = borrowed(base.source, { ...connection });
  let best: string[] = [];
  let isKept = false;
  const noteStep = async (): Promise<void> => {
    const filled = await filledAmong(source, empty);
    if (filled.length <= best.length) return;
    best = filled;
    await select(source, 'savepoint best');
  };
  try {
    await connection.exec('begin; savepoint best');
    // A story expects an untouched instance, so it may stop early. What the release stored until then is as good.
    await story.work(worldIn(base, source, noteStep)).catch((error: Error) => {
      if (isWhole) throw error;
      process.stdout.write(`Stopped early: ${error.message.replace(/\s+/g, ' ').slice(0, 200)}\n`);
    });
    await noteStep().catch(() => {});
    if (!isWhole) await connection.exec('rollback to savepoint best');
    const reader = {
      db: readOnly(openDatabase(source, { sandbox: true })),
      files: base.parts.files,
      data: base.ctx.data,
    };
    const { intact, faults } = await verifyRecords(reader);
    if (!intact) process.stdout.write(`Not kept: ${JSON.stringify(faults).slice(0, 400)}\n`);
    isKept = (isWhole || best.length > 0) && intact;
    assert.ok(isKept || !isWhole, `“${story.name}” breaks a seal`);
  } finally {
    await connection.exec(isKept ? 'commit' : 'rollback');
    base.source.release(connection);
  }
  return isKept ? best : [];
}

async function filledAmong(source: ConnectionSource, columns: readonly string[]): Promise<string[]> {
  if (columns.length === 0) return [];
  const byTable = Map.groupBy(columns, (name) => name.replace(/\.\w+$/, ''));
  const checks = [...byTable].map(
    ([table]) =>
      `select distinct '${table}.' || jsonb_object_keys(jsonb_strip_nulls(to_jsonb(t.*))) as name from ${table} as t`,
  );
  const found = await select<{ name: string }>(source, checks.join(' union all '));
  return found.map(({ name }) => name).filter((name) => columns.includes(name));
}

/** The program inside a story's transaction, with the instance's files. */
function worldIn(
  { parts: { files, keyFile, example } }: World,
  source: ConnectionSource,
  afterPost: () => Promise<void>,
): World {
  const world = worldOn(source, { example });
  const parts = Object.assign(world.parts, { files, keyFile });
  const noting =
    (serve: ReturnType<typeof createApp>) =>
    async (request: Request): Promise<Response> => {
      const response = await serve(request);
      if (request.method === 'POST') await afterPost();
      return response;
    };
  const app = noting(createApp(parts));
  const visitorWithoutMail = (): Visitor => new Visitor(noting(createApp({ ...parts, demo: false })));
  const enter = async (mandate: string): Promise<Visitor> => {
    const visitor = new Visitor(app);
    const body = new URLSearchParams({ mandate: exampleId(mandate) });
    await visitor.raw('/entrer-comme', { method: 'POST', body });
    return visitor;
  };
  const ctx = contextOf(parts, nobody);
  return {
    ...world,
    parts,
    ctx,
    source: sealingWrites(world),
    visitor: () => new Visitor(app),
    visitorWithoutMail,
    enter,
  };
}

/** The harness writes some rows in SQL, and a row is sealed only inside an action. */
function sealingWrites({ ctx, source }: World): ConnectionSource {
  const query = async (text: string, parameters: readonly unknown[] = []): Promise<unknown> => {
    const statement = CompiledQuery.raw(text, [...parameters]);
    if (/^\s*select/i.test(text)) return ctx.db.executeQuery(statement);
    const entry = { event: 'example.loaded', subject: 'people/test' };
    const done = await record(ctx, entry, async (tx) => ok(await tx.executeQuery(statement)));
    assert.ok(done.ok);
    return done.value;
  };
  return { ...source, acquire: async () => ({ query }) as Connection, release: () => {} };
}

/** A server started on the fixture must call nobody. */
async function pauseWebhooks(world: World): Promise<void> {
  const active = `select id, mandate_id from people.webhook_endpoint where state = 'active'`;
  for (const { id, mandate_id } of await select<{ id: string; mandate_id: string }>(world.source, active)) {
    const owner = world.visitor();
    await owner.post('/entrer-comme', { mandate: mandate_id });
    await owner.post(`${webhooksPath}/${id}/pause`, {});
  }
  assert.deepEqual(await select(world.source, active), []);
}
