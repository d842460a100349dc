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

const [previous, release] = ['bd009a60', '27228120'];

/**
 * Story files under src/, and after `#` the rank of one story. Stories that would use the same names go to different
 * instances.
 */
const storiesOf = {
  example: `label/past/corrections#3 label/past/corrections#2 funding/decisions/bulk#3
    funding/refusal-withdrawals/refusal-withdrawals#1 funding/agreements/agreements#2
    label/external/external#3 label/team/outside-vote label/team/candidature-team#2
    council/names/names council/past-votes/withdrawal#2 council/desks/clerk#3 register/survey/survey#1 register/logos/batch
    register/submissions/submissions register/introductions/introductions
    register/updates/claim#1 champions/selection/shared-sirens#1 reports/reports#1
    outreach/corrections outreach/press/press site/pages/home#3 site/organisations/organisations
    people/letterhead/letterhead
    people/privacy/privacy#2`,
  'people-1': `funding/certificates/certificates#1 funding/recoveries/recoveries#2
    funding/applicants/applying#1 council/corrections/corrections#2
    council/publication/register#1 register/discovery/discovery register/contacts/contacts#3
    register/columns/columns#1 register/survey/survey#3 events/events#1 people/tokens/tokens#1
    people/webhooks/webhooks#1`,
  'people-2': `funding/certificates/certificates#4 funding/recoveries/recoveries#1 funding/past/past
    council/members/renewal#1 register/columns/columns#3 register/contacts/contacts#1
    register/memberships/memberships#2`,
  'people-3': `app/api/v1/actors#1
    funding/de-minimis/de-minimis funding/applicants/applying#3 council/desks/clerk#4
    register/survey/survey#2 register/contacts/contacts#2
    register/imports/import-choices#3 people/privacy/privacy#2`,
  'people-4': `reports/reports#1 funding/applicants/applying#1 register/submissions/submissions
    register/introductions/introductions outreach/press/press register/download/download#1
    people/letterhead/letterhead#2`,
  'people-5': `register/survey/survey#2 funding/applicants/applying#4 register/memberships/memberships#2
    funding/certificates/certificates#3 outreach/corrections#2 people/privacy/privacy#5`,
  'people-6': `other-steps#1 other-steps#2 funding/applicants/applying#4 app/api/v1/actors#3`,
  'people-7': `funding/applicants/applying#1 champions/selection/shared-sirens#2`,
  'people-8': `other-steps#3 other-steps#4 other-steps#5 other-steps#6`,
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
