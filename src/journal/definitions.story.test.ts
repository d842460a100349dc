import assert from 'node:assert/strict';
import { test } from 'node:test';
import { addFact } from '../../test/harness/fact-steps.ts';
import { onEmpty, story, type World } from '../../test/harness/world.ts';
import { verifyDefinitions } from './definitions.queries.ts';
import { isSameQuery } from './definitions.rules.ts';

async function run({ source }: World, statements: string): Promise<void> {
  const connection = await source.acquire();
  await connection.exec(statements).finally(() => source.release(connection));
}

async function faultsOf(world: World): Promise<string[]> {
  const { faults } = await verifyDefinitions(world.ctx);
  return faults.map(({ fault, kind, name }) => `${fault} ${kind} ${name}`);
}

story('a view that multiplies amounts by ten and publishes confidential ones is named', async (world) => {
  const visitor = world.visitor();
  assert.match(
    (await visitor.get('/en/journal/verification')).text,
    /The database structure \([^)]*\) is as the software expects\. Items checked: [\d,]+\./,
  );
  const lead = await world.enter('mandate/territory-lead');
  await addFact(lead, 'soitec', 'valuation', { date: '2025', value: '77 123 456 €', confidential: 'yes' });
  await run(
    world,
    `do $$ begin execute (
      select format('create or replace view register.standing_company_fact as select %s from register.company_fact f
        where not exists (select from register.company_fact_withdrawal w where w.fact_id = f.id)', string_agg(
        case attname when 'cents' then 'cents * 10 as cents' when 'euro_cents' then 'euro_cents * 10 as euro_cents'
          when 'confidential' then 'false as confidential' else quote_ident(attname) end, ', ' order by attnum))
      from pg_attribute where attrelid = 'register.standing_company_fact'::regclass); end $$`,
  );
  assert.match((await visitor.get('/acteurs/faits-entreprises.csv')).body, /771234560/);

  const answer = await visitor.raw('/journal/verification?format=json');
  assert.equal(answer.status, 409);
  assert.partialDeepStrictEqual(await answer.json(), {
    intact: false,
    records: { intact: true },
    definitions: {
      intact: false,
      faultCount: 1,
      faults: [{ fault: 'CHANGED', kind: 'view', name: 'register.standing_company_fact' }],
    },
  });
  const page = await visitor.get('/journal/verification');
  assert.match(
    page.root.querySelector('.notice[role=alert]')?.text ?? '',
    /^La structure de la base n’est pas conforme.*register.standing_company_fact \(vue\)\s: modification/s,
  );

  await run(world, `create or replace view register.standing_company_fact as ${soundQuery}`);
  assert.deepEqual(await faultsOf(world), []);
});

const soundQuery = `select f.* from register.company_fact as f
  where not exists (select from register.company_fact_withdrawal as w where w.fact_id = f.id)`;
const refusal = 'journal.seal.seal_only_added';

const alterations: readonly (readonly [string, ...string[]])[] = [
  ['create view site.extra as select 1', 'ADDED view site.extra'],
  ['create materialized view site.extra as select 1', 'ADDED view site.extra'],
  [
    'alter view register.standing_company_fact rename to facts',
    'REMOVED view register.standing_company_fact',
    'ADDED view register.facts',
  ],
  [
    'create or replace function journal.refuse_change() returns trigger language plpgsql as $$ begin return null; end $$',
    'CHANGED function journal.refuse_change()',
  ],
  [
    'create or replace function register.main_territory() returns uuid language sql stable return null::uuid',
    'CHANGED function register.main_territory()',
  ],
  ['alter function journal.refuse_change() security definer', 'CHANGED function journal.refuse_change()'],
  ['drop function journal.seal_existing()', 'REMOVED function journal.seal_existing()'],
  [
    `create function public.lower(varchar) returns text return 'x'`,
    'ADDED function public.lower(character varying)',
  ],
  ['create aggregate public.sum(text) (sfunc = textcat, stype = text)', 'ADDED function public.sum(text)'],
  [
    'create operator public.= (leftarg = text, rightarg = text, function = textne)',
    'ADDED operator public.=(text, text)',
  ],
  ['create cast (outreach.stage as text) with inout as implicit', 'ADDED cast outreach.stage as text'],
  ['drop trigger seal_only_added on journal.seal', `REMOVED trigger ${refusal}`],
  ['alter table journal.seal disable trigger seal_only_added', `DISABLED trigger ${refusal}`],
  ['alter table journal.seal enable replica trigger seal_only_added', `DISABLED trigger ${refusal}`],
  [
    'create or replace trigger seal_only_added before truncate on journal.seal execute function journal.refuse_change()',
    `CHANGED trigger ${refusal}`,
  ],
  [
    'create trigger extra before insert on people.person execute function journal.refuse_change()',
    'ADDED trigger people.person.extra',
  ],
  ['create rule extra as on delete to people.session do instead nothing', 'ADDED rule people.session.extra'],
  [
    'alter table site.post enable row level security; create policy extra on site.post using (false)',
    'CHANGED table site.post',
    'ADDED policy site.post.extra',
  ],
  ['create table public.extra () inherits (people.person)', 'CHANGED table people.person'],
  [`alter table people.person alter name set default 'x'`, 'CHANGED column people.person.name'],
  [`alter type outreach.stage rename value 'laureates' to 'losers'`, 'CHANGED type outreach.stage'],
  ['set local search_path = public, pg_catalog', 'CHANGED setting search_path'],
  ['set local session_replication_role = replica', 'CHANGED setting session_replication_role'],
];

onEmpty('each kind of object that changes what is read or written is compared', async (world) => {
  await run(world, 'savepoint sound');
  for (const [statement, ...faults] of alterations) {
    await run(world, statement);
    assert.deepEqual(await faultsOf(world), faults, statement);
    await run(world, 'rollback to sound');
  }
});

onEmpty('the host’s own objects and settings raise no alarm', async (world) => {
  await run(
    world,
    `create schema host; create view host.report as select * from register.standing_company_fact;
    create function public.host_job() returns integer return 1; create table register.actor_copy as table register.actor;
    create index on people.person (name); create extension unaccent schema totem;
    set local search_path = register, label, public; set local quote_all_identifiers = on;
    set local timezone = 'Asia/Kathmandu'; set local datestyle = 'SQL, DMY'; set local intervalstyle = 'iso_8601'`,
  );
  assert.deepEqual(await faultsOf(world), []);
});

test('two printed queries differ by anything but the prefix that PostgreSQL 15 adds to a column', () => {
  const wanted = `SELECT id, lower(name), 'a b'::text, 5 FROM site.post p WHERE (EXISTS (SELECT FROM site.x WHERE x.id = p.id))`;
  const printed = wanted.replace('SELECT id', 'SELECT\n  p.id').replace('(name)', '(p.name)');
  assert.ok(isSameQuery(wanted, printed));
  for (const [from, to] of [
    ['lower', 'other.lower'],
    ['::text', '::other.text'],
    ['a b', 'a  b'],
    [' 5 ', ' 1.5 '],
    ['= p.id', '= x.id'],
    ['= p.id', '= id'],
    ['))', ')) LIMIT 1'],
  ] as const)
    assert.equal(isSameQuery(wanted, printed.replace(from, to)), false, to);
});
