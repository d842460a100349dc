// Plays a release's own stories one after another on an instance, and keeps what those that fill a new column wrote.
// Runs in a checkout of the released version: see README.md.
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { registerHooks } from 'node:module';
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

const [previous, release] = ['27228120', 'b8768ae6'];

/**
 * Story files under src/, and after `#` the rank of one story. Stories that would use the same names go to different
 * instances.
 */
const storiesOf = {
  example: `label/call-editor/publish-call#3 outreach/review/calls#3 council/minutes/signing register/survey/totals#1
    events/events#2 register/memberships/memberships#1 register/discovery/discovery#5`,
  'people-1': `people/outbox/senders#2 jury/setup/grant-jury#1 funding/agreements/parties
    council/publication/transmission register/introductions/introductions#1`,
  'people-2': `outreach/review/calls#2 register/inbox/inbox#1 events/events#4 funding/calls/drafts#2 funding/payments/accounts`,
  'people-3': `register/contacts/mailing outreach/review/calls#1 funding/recoveries/overpayment`,
  'people-4': `outreach/review/calls#3 funding/past/later-files funding/awards/report-files`,
  'people-5': `register/table/views jury/setup/grant-jury#2 funding/awards/costs#1 site/settings/areas#2`,
};

export type StoryInstance = keyof typeof storiesOf;
export const storyInstances = Object.keys(storiesOf) as StoryInstance[];

/** What story files get from stand-ins.ts instead of the harness. */
const replaced: Readonly<Record<string, string>> = {
  'world.ts': 'story, story as onEmpty, story as onPeople, storyWithData',
  'funding-steps.ts': 'anotherFile',
  'import-steps.ts': 'confirmImport',
};

registerHooks({
  resolve: (specifier, context, next) => {
    const found = next(specifier, context);
    const names = replaced[found.url.split('/harness/')[1] ?? ''];
    if (!names || !/\.story\.test\.ts|-steps\.ts$/.test(context.parentURL ?? '')) return found;
    const standIns = new URL('stand-ins.ts', import.meta.url);
    const source = `export * from '${found.url}'; export { ${names} } from '${standIns}';`;
    return { url: `data:text/javascript,${encodeURIComponent(source)}`, shortCircuit: true };
  },
});

const storiesByFile = new Map<string, Story[]>([['other-steps', [...otherSteps]]]);

async function storiesNamed(name: string): Promise<Story[]> {
  const [file = '', rank] = name.split('#');
  if (!storiesByFile.has(file))
    await import(new URL(`../../src/${file}.story.test.ts`, import.meta.url).href);
  const stories = storiesByFile.get(file) ?? collected.splice(0);
  storiesByFile.set(file, stories);
  return rank ? stories.slice(Number(rank) - 1, Number(rank)) : stories;
}

export async function fillFromStories(world: World, instance: StoryInstance): Promise<void> {
  const { source } = world;
  const known = new Set(columnsOf(readSnapshot(fixture(`${previous}-own.json.br`)).tables));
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
    const reader = { db: readOnly(openDatabase(source, { sandbox: true })), files: base.parts.files };
    isKept = best.length > 0 && (await verifyRecords(reader)).intact;
  } finally {
    await connection.exec(isKept ? 'commit' : 'rollback');
    base.source.release(connection);
  }
  return isKept ? best : [];
}

async function filledAmong(source: ConnectionSource, columns: readonly string[]): Promise<string[]> {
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
  const parts = { ...world.parts, files, keyFile };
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
