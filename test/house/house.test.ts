import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { test } from 'node:test';
import { features } from './features.ts';
import { entryPoints, kindOf, kinds } from './import-table.ts';
import { largestCircle, moduleOf, upwardArrows } from './measure-house.ts';
import { readSources, type SourceFile } from './read-imports.ts';

const sources = readSources();
const byPath = new Map(sources.map((file) => [file.path, file]));

test('the house is read: an import table over no file would prove nothing', () => {
  assert.ok(sources.length > 100, `only ${sources.length} files were read`);
  assert.ok(sources.reduce((sum, file) => sum + file.imports.length, 0) > 200);
});

test('imports name files that exist', () => {
  const missing = sources.flatMap((file) =>
    file.imports
      .filter((one) => !byPath.has(one.path) && !one.path.endsWith('.d.ts') && !one.path.endsWith('.json'))
      .map((one) => `${file.path} imports ${one.path}, which is not there`),
  );
  assert.deepEqual(missing, []);
});

test('modules speak only downward, and neighbours do not know each other (upward arrows: 0)', () => {
  assert.deepEqual(upwardArrows(sources), []);
});

const inModules = sources.filter((file) => moduleOf(file.path) !== null);
const imports = inModules.flatMap((file) => file.imports.map((one) => ({ from: file.path, to: one.path })));
const internal = imports.filter(({ from, to }) => moduleOf(from) === moduleOf(to));
const featureOf = (path: string) => path.split('/').slice(0, -1)[1];

test('another module is imported through its entry points only', () => {
  assert.deepEqual(
    imports.filter(({ from, to }) => moduleOf(from) !== moduleOf(to) && !entryPoints.test(to)),
    [],
  );
});

test('a file of a module has a kind, and imports only the kinds that the table allows', () => {
  const paths = inModules.map((file) => file.path);
  assert.deepEqual(
    paths.filter((path) => moduleOf(path) !== 'kit' && !kinds[kindOf(path)]),
    [],
  );
  assert.deepEqual(
    internal.filter(
      ({ from, to }) =>
        moduleOf(from) !== 'kit' && kindOf(from) !== kindOf(to) && !kinds[kindOf(from)]?.includes(kindOf(to)),
    ),
    [],
  );
});

for (const module of new Set(inModules.flatMap((file) => moduleOf(file.path) ?? []))) {
  test(`${module}: features import earlier features, but for the listed exceptions`, () => {
    const order = features[module] ?? [];
    const folders = inModules
      .filter((file) => moduleOf(file.path) === module)
      .flatMap((file) => featureOf(file.path) ?? []);
    assert.deepEqual([...new Set(folders)].sort(), [...order].sort(), 'list each folder in features.ts');
    const rank = (path: string) => order.indexOf(featureOf(path) ?? '');
    const found = internal
      .filter(({ from, to }) => moduleOf(from) === module && rank(from) >= 0 && rank(to) > rank(from))
      .map(({ from, to }) => `${from} -> ${to}`);
    const list = new URL(`./order-exceptions/${module}.txt`, import.meta.url);
    const listed = existsSync(list) ? (readFileSync(list, 'utf8').match(/^[^#\n].*/gm) ?? []) : [];
    // Equality, so that an exception no longer needed leaves the list.
    assert.deepEqual([...new Set(found)].sort(), [...listed].sort());
  });
}

test('src/ holds start.ts, app, cli and the modules, and no folder has more than 45 subjects', () => {
  const paths = sources.map((file) => file.path);
  assert.deepEqual(
    paths.filter((path) => moduleOf(path) === null && !/^(app|cli)\//.test(path)),
    ['start.ts'],
  );
  assert.deepEqual(
    [...Map.groupBy(paths, (path) => dirname(path))]
      .filter(([, files]) => new Set(files.map((path) => path.split('.')[0])).size > 45)
      .map(([folder]) => folder),
    [],
  );
});

test('rules import no database, clock or markup', () => {
  const impure = /^kit\/(db\/|dates\/clock)|^journal\/(action|record|once)|\/writes\.ts$|\.tsx$/;
  const faults = inModules.filter(
    (file) =>
      kindOf(file.path) === 'rules' &&
      (file.path.endsWith('.tsx') || file.imports.some((one) => !one.typeOnly && impure.test(one.path))),
  );
  assert.deepEqual(
    faults.map((file) => file.path),
    [],
  );
});

test('pages write only through actions', () => {
  assert.deepEqual(
    imports.filter(
      ({ from, to }) => ['page', 'component', 'routes'].includes(kindOf(from)) && kindOf(to) === 'writes',
    ),
    [],
  );
});

test('the idempotency field is written by `IdempotencyKey` only', () => {
  assert.deepEqual(
    sources.filter((file) => file.text.includes('name="once"')).map((file) => file.path),
    ['kit/forms/idempotency-key.tsx'],
  );
});

test('no import circle: the largest has 0 files', () => {
  assert.deepEqual(largestCircle(sources), []);
});

const only: readonly { rule: string; packages: RegExp; allowed: RegExp }[] = [
  {
    rule: 'the web library appears only in kit and app.ts',
    packages: /^(hono|@hono\/)/,
    allowed: /^(kit\/|app\/app\.ts$|cli\/http-server\.ts$)/,
  },
  {
    rule: 'the query builder appears only in kit, journal, queries, actions, writes and examples',
    packages: /^kysely$/,
    allowed: /^(kit\/|journal\/|cli\/instance\.ts$)|[/.](actions|queries|writes|example)\.ts$/,
  },
];

for (const { rule, packages, allowed } of only) {
  test(rule, () => {
    const faults = sources
      .filter((file) => file.packages.some((name) => packages.test(name)) && !allowed.test(file.path))
      .map((file) => file.path);
    assert.deepEqual(faults, []);
  });
}

test('the environment is read in start.ts only, the wall clock in kit/dates/clock only', () => {
  const code = (file: SourceFile) => file.text.replace(/\/\*[\s\S]*?\*\/|\/\/.*$/gm, '');
  const environment = sources.filter((file) => /process\.env/.test(code(file)) && file.path !== 'start.ts');
  const client = /[/.]island\.ts$/;
  const clock = sources.filter(
    (file) =>
      /\bDate\.now\(|new Date\(\)/.test(code(file)) &&
      file.path !== 'kit/dates/clock.ts' &&
      !client.test(file.path),
  );
  assert.deepEqual(
    environment.map((file) => file.path),
    [],
  );
  assert.deepEqual(
    clock.map((file) => file.path),
    [],
  );
});

test('one throat: transactions open in the journal and in migrations only', () => {
  const openers = sources.filter((file) => /\btransact\(|\.transaction\(\)|ctx\.writer\b/.test(file.text));
  assert.deepEqual(
    openers
      .map((file) => file.path)
      .filter(
        (path) => !['kit/db/database.ts', 'journal/record.ts', 'journal/record-together.ts'].includes(path),
      ),
    [],
  );
});

/** Jobs, commands, start-up and bookkeeping: nobody asks for these writes, so there is no permission or key to check. */
const writesWithoutRequester = [
  'council/votes/purge.actions.ts',
  'events/reminders/actions.ts',
  'evidence/pieces/retention.actions.ts',
  'funding/applications/deadlines.actions.ts',
  'intake/drafts/reminders.actions.ts',
  'journal/checkpoints/keys.actions.ts',
  'journal/checkpoints/timestamps.actions.ts',
  'journal/scheduler/states.actions.ts',
  'label/candidature/dossier/figures/upgrade.actions.ts',
  'label/held/deadlines/actions.ts',
  'label/held/project/leads/reminder.actions.ts',
  'people/documents/rows.actions.ts',
  'people/endings/actions.ts',
  'people/outbox/delivery.actions.ts',
  'people/sign-in/operator.actions.ts',
  'people/tokens/requests.actions.ts',
  'people/tokens/versions.actions.ts',
  'people/webhooks/changes.actions.ts',
  'people/webhooks/delivery.actions.ts',
  'proof/credentials/actions.ts',
  'register/actors/actors/districts.actions.ts',
  'register/actors/core/uploads.writes.ts',
  'register/actors/duplicates/upgrade.actions.ts',
  'register/actors/fields/history.actions.ts',
  'register/directory/follow-ups/morning-mail.actions.ts',
  'register/for-companies/access/upgrade.actions.ts',
  'register/for-companies/needs/link.actions.ts',
  'register/team-table/exposures/upgrade.actions.ts',
  'sirene/online/actions.ts',
  'sirene/stock/import.actions.ts',
  'site/backups/runs.actions.ts',
  'site/health/actions.ts',
  'site/page-views/actions.ts',
  'site/posts/due.actions.ts',
];

test('what a person asks for goes through `runAction`, not straight to `record`', () => {
  const callers = sources
    .filter((file) => /import \{[^}]*\brecord\b[^}]*\} from '[^']*\/record\.ts'/.test(file.text))
    .map((file) => file.path)
    .filter((path) => path !== 'journal/action.ts' && kindOf(path) !== 'example');
  assert.deepEqual(callers.sort(), writesWithoutRequester);
});

test('queries never write, and the example writes only through the functions that forms use', () => {
  const writers = sources.filter(
    (file) =>
      ['queries', 'example'].includes(kindOf(file.path)) &&
      /\b(insertInto|updateTable|deleteFrom)\b|\b(insert into|delete from)\b|\bupdate [a-z_]+\./i.test(
        file.text,
      ),
  );
  assert.deepEqual(
    writers.map((file) => file.path),
    [],
  );
});

test('an article of law is shown through `citation`, which joins several in the reader’s language', () => {
  const shown = /\{[^{}]*(?<!\bw)\.article\b[^{}]*\}|\{\w*Articles\[[^{}]*\}/g;
  const bare = sources.flatMap((file) =>
    file.path.endsWith('.tsx')
      ? (file.text.match(shown) ?? [])
          .filter((each) => !/\b(citation|bracketed)\(/.test(each))
          .map((each) => `${file.path}: ${each}`)
      : [],
  );
  assert.deepEqual(bare, []);
});

test('no name says utils, helpers, common, service or manager', () => {
  const names = /(^|[/-])(utils?|helpers?|common|services?|managers?)([./-]|$)/;
  assert.deepEqual(
    sources.map((file) => file.path).filter((path) => names.test(path)),
    [],
  );
});
