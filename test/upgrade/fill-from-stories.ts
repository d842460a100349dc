// Plays a release's own stories one after another on an instance, and keeps what those that fill a new column wrote.
// Runs in a checkout of the released version: see README.md.
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { contextOf, createApp } from '#app/app.ts';
import { verifyRecords } from '#journal/verification.queries.ts';
import { exampleId } from '#kit/base/ids.ts';
import { nobody } from '#kit/context/viewer.ts';
import type { ConnectionSource } from '#kit/db/connection.ts';
import { openDatabase, readOnly } from '#kit/db/database.ts';
import { webhooksPath } from '#people/webhooks/rules.ts';
import { analyzeFilledTables, borrowed } from '../harness/test-database.ts';
import { Visitor } from '../harness/visitor.ts';
import { type World, worldOn } from '../harness/world.ts';
import { columnsOf, emptyColumns } from './new-columns.ts';
import { otherSteps } from './other-steps.ts';
import { dump, fixture, readSnapshot, select } from './snapshot.ts';
import { collected, type Story } from './stand-ins.ts';

const [previous, release] = ['b8768ae6', 'd53429cc'];

/**
 * Story files under src/, and after `#` the rank of one story. Stories that would use the same names go to different
 * instances.
 */
const storiesOf = {
  example: `label/call-editor/publish-call#3 site/own-pages/own-pages#1 other-steps#1`,
  'people-1': `company/home/applying#1 funding/awards/report-waiver#1 register/introductions/requests#3
    network/members/reading#4 outreach/calls/closing-hour`,
  'people-2': `register/own-page/own-page#3 funding/de-minimis/undertaking#3 jury/shortlist/second-round#3
    register/follow-ups/follow-ups#3 people/endings/endings#2`,
  'people-3': `register/joining/joining#1 register/needs/needs#2 funding/de-minimis/undertaking#1 intake/drafts/drafts#2
    register/duplicates/purchase#3 events/invitations/invitations#1`,
  'people-4': `company/requests/requests register/following/following#3 jury/setup/ready-grid`,
  'people-5': `register/joining/joining#2 register/following/following#1 other-steps#2 other-steps#3 other-steps#4`,
  'people-6': `register/introductions/requests#2 register/follow-ups/follow-ups#5 intake/requests/applicant-messages`,
};

export type StoryInstance = keyof typeof storiesOf;
export const storyInstances = Object.keys(storiesOf) as StoryInstance[];

const storiesByFile = new Map<string, Story[]>([['other-steps', [...otherSteps]]]);

async function storiesNamed(name: string): Promise<Story[]> {
  const [file = '', rank] = name.split('#');
  if (!storiesByFile.has(file)) await import(`../../src/${file}.story.test.ts`);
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
  for (const name of storiesOf[instance].split(/\s+/))
    for (const story of await storiesNamed(name)) {
      const filled = await keepIfUseful(world, story, empty);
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
async function keepIfUseful(base: World, story: Story, empty: readonly string[]): Promise<string[]> {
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
      process.stdout.write(`Stopped early: ${error.message.replace(/\s+/g, ' ').slice(0, 200)}\n`);
    });
    await noteStep().catch(() => {});
    await connection.exec('rollback to savepoint best');
    const reader = {
      db: readOnly(openDatabase(source, { sandbox: true })),
      files: base.parts.files,
      data: base.ctx.data,
    };
    isKept = best.length > 0 && (await verifyRecords(reader)).intact;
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
  { parts: { files, keyFile } }: World,
  source: ConnectionSource,
  afterPost: () => Promise<void>,
): World {
  const world = worldOn(source, { example: true });
  const parts = Object.assign(world.parts, { files, keyFile });
  const serve = createApp(parts);
  const app = async (request: Request): Promise<Response> => {
    const response = await serve(request);
    if (request.method === 'POST') await afterPost();
    return response;
  };
  const enter = async (mandate: string): Promise<Visitor> => {
    const visitor = new Visitor(app);
    const body = new URLSearchParams({ mandate: exampleId(mandate) });
    await visitor.raw('/entrer-comme', { method: 'POST', body });
    return visitor;
  };
  return { ...world, parts, ctx: contextOf(parts, nobody), visitor: () => new Visitor(app), enter };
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
