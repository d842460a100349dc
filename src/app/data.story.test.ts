import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { loadExampleYear } from '#app/example-year/example.ts';
import { columnsIn, declaredTables, referencesIn } from '#kit/context/declared-tables.ts';
import { erasureOrder } from '#people/privacy/removal.writes.ts';
import { declaredFiles } from '#register/directory/download/declared.page.ts';
import { columnsOf, declarationFaults } from '../../test/harness/catalogue.ts';
import { sqlOn } from '../../test/harness/other-file.ts';
import { onEmpty, story } from '../../test/harness/world.ts';

onEmpty(
  'every table, text column and reference to a person is declared, with its place in the download',
  async (world) => {
    assert.deepEqual(await declarationFaults(world), [], 'see docs/reference/extending.md#data-declarations');
    const contents = declaredFiles(world.ctx.data)
      .map((files) => files.contents.en)
      .join('\n');
    for (const feature of world.ctx.data)
      for (const [table, { download = feature.download }] of Object.entries(feature.tables)) {
        assert.ok(download, `${table} needs \`download\``);
        if (typeof download === 'string')
          assert.ok(contents.includes(download), `${table}: no feature writes ${download}`);
      }
  },
);

onEmpty('a new column is noticed, in a table that is already declared', async (world) => {
  await sqlOn(
    world,
    `alter table site.post add who uuid references people.person, add judge uuid, add email text, add body text,
      add extra jsonb, add tags varchar(9)[], add company uuid references register.actor, add views int`,
  );
  assert.deepEqual(
    (await declarationFaults(world))
      .map((fault) => fault.split(' ')[0])
      .filter((name) => name?.startsWith('site.post.')),
    ['body', 'company', 'email', 'extra', 'judge', 'tags', 'who'].map((column) => `site.post.${column}`),
  );
});

onEmpty('an erasure reaches a row before it deletes the one that the row points to', async (world) => {
  const keys = await sqlOn<{ child: string; parent: string }>(
    world,
    `select conrelid::regclass::text as child, confrelid::regclass::text as parent from pg_constraint
    where contype = 'f' and confdeltype in ('a', 'r') and conrelid <> confrelid`,
  );
  const order = erasureOrder(world.ctx.data);
  const blocked = keys.filter(({ child, parent }) => {
    const deletion = order.findIndex((one) => one.table === parent && one.erase === 'delete');
    return deletion >= 0 && !order.slice(0, deletion).some((one) => one.table === child);
  });
  assert.deepEqual(blocked, []);
});

story('in the example, the ids and addresses of people stand in declared columns only', async (world) => {
  assert.ok((await loadExampleYear(world.ctx)) > 0);
  const listed = new Set(
    declaredTables(world.ctx.data).flatMap((one) =>
      columnsIn(
        one.personal,
        one.table.startsWith('register.') ? one.erasedText : '',
        ...referencesIn(one).map(({ column }) => column),
      ).map((column) => `${one.table}.${column}`),
    ),
  );
  const texts = (await columnsOf(world))
    .filter(({ name, type }) => /^(uuid|text|jsonb)/.test(type) && !listed.has(name))
    .map(({ name }) => {
      const [schema = '', table = '', column = ''] = name.split('.');
      return sql`select ${sql.lit(name)} as name, ${sql.id(column)}::text as text from ${sql.id(schema, table)}`;
    });
  const rows = [];
  // One union of all the columns would exhaust the embedded database's stack.
  for (let start = 0; start < texts.length; start += 200) {
    const found = await sql<{ name: string }>`
      select distinct name from (${sql.join(texts.slice(start, start + 200), sql` union all `)}) as cells,
        regexp_matches(text, '[0-9a-f-]{36}|[\\w.-]+@[\\w.-]+', 'g') as found
      where found[1] in (select id::text from people.person union all select email from people.person
        union all select id::text from people.mandate)
      order by name`.execute(world.parts.database);
    rows.push(...found.rows);
  }
  // The journal names people and mandates by id, and is kept.
  assert.deepEqual(
    rows.map((row) => row.name).filter((name) => !/^journal\.|^people\.mandate\.id$/.test(name)),
    [],
  );
});
