import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { exampleId } from '#kit/base/ids.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { storedRow, storedRows } from '../../test/harness/stored.ts';
import { onEmpty, story, type World } from '../../test/harness/world.ts';
import { verifyJournal } from './chain.queries.ts';
import { record } from './record.ts';
import { actionText } from './sentences/messages.ts';

async function actThreeTimes(world: World): Promise<void> {
  for (const number of [1, 2, 3]) {
    await record(
      world.ctx,
      { event: 'thing.done', subject: `test/thing/${number}`, data: { number } },
      async () => ok(null),
    );
  }
}

async function execute(world: World, statement: string): Promise<void> {
  const connection = await world.source.acquire();
  await connection.exec(statement).finally(() => world.source.release(connection));
}

onEmpty('every act leaves a row, and the chain holds', async (world) => {
  await actThreeTimes(world);
  const verdict = await verifyJournal(world.ctx);
  assert.equal(verdict.intact, true);
  assert.equal(verdict.rows, 3n);
  const page = await world.visitor().get('/journal');
  assert.match(page.text, /thing\.done/);
});

story('entries are sentences, which name their author only to those who may read the name', async (world) => {
  const kinds = (await storedRows(world, 'journal.entry')).map((row) => String(row['event']));
  assert.deepEqual(
    [...new Set(kinds)].filter((kind) => !actionText(kind, 'fr')),
    [],
  );
  const actAs = async (mandate: string, subject: string): Promise<string> => {
    const mandateId = exampleId(`mandate/${mandate}`);
    const id = String((await storedRow(world, 'people.mandate', { id: mandateId }))['person_id']);
    const ctx = { ...world.ctx, author: { kind: 'person', id, mandateId } } as const;
    await record(ctx, { event: 'note.added', subject }, async () => ok(null));
    return String((await storedRow(world, 'people.person', { id }))['name']);
  };
  const clerk = await actAs('council-secretariat', 'test/thing/1');
  const expert = await actAs('expert-2', 'test/thing/2');
  await actAs('expert-2', 'label/review/1');
  const path = '/journal?sujet=test';
  (await world.visitor().get(path)).shows(actionText('note.added', 'fr') ?? '?').lacks(clerk, expert);
  (await (await world.enter('mandate/territory-lead')).get(path)).lacks(clerk, expert);
  (await (await world.enter('mandate/auditor')).get(path)).shows(clerk).lacks(expert);
  const administrator = await world.enter('mandate/administrator');
  (await administrator.get(path)).shows(clerk, expert);
  (await administrator.get('/journal?sujet=label/review')).lacks(expert);
});

story('an auditor follows an entry to its record, which is not named to others', async (world) => {
  const auditor = await world.enter('mandate/auditor');
  const others = [world.visitor(), await world.enter('mandate/territory-lead')];
  const sitting = await storedRow(world, 'council.sitting', { slug: 'repetition' });
  const [application] = await storedRows(world, 'funding.application');
  const subjects = [
    `funding/application/${application?.['id']}`,
    `council/sitting/${sitting['id']}`,
    `label/candidature/${exampleId('candidature/digital-grenoble-2014')}`,
  ];
  for (const subject of subjects)
    await record(world.ctx, { event: 'note.added', subject }, async () => ok(null));
  for (const kind of ['funding/entry', 'funding/application', 'label/candidature', 'council/sitting']) {
    const path = `/journal?sujet=${kind}`;
    const link = (await auditor.get(path)).root.querySelector('.journal th a');
    assert.ok(link, kind);
    assert.equal((await auditor.get(link.getAttribute('href') ?? '')).status, 200, kind);
    for (const other of others) (await other.get(path)).lacks(link.text);
  }
});

onEmpty('a refused act leaves nothing behind, neither row nor write', async (world) => {
  const result = await record(world.ctx, { event: 'thing.done', subject: 'test/thing/1' }, async (tx) => {
    await sql`insert into journal.once values ('key-of-refusal', now())`.execute(tx);
    return refuse('NO');
  });
  assert.deepEqual(result, { ok: false, refusals: ['NO'] });
  assert.equal((await verifyJournal(world.ctx)).rows, 0n);
});

onEmpty('the database itself refuses to change, remove or empty the journal', async (world) => {
  await actThreeTimes(world);
  for (const statement of [
    `update journal.entry set event = 'x.y'`,
    'delete from journal.entry where seq = 2',
    'truncate journal.entry',
  ]) {
    await execute(world, 'savepoint attempt');
    await assert.rejects(execute(world, statement), /ROWS_ARE_ONLY_ADDED/);
    await execute(world, 'rollback to savepoint attempt');
  }
});

const tamperings: readonly [string, string, bigint, string][] = [
  ['an edited row', `update journal.entry set data = '{"number": 9}' where seq = 2`, 2n, 'HASH_DIFFERS'],
  ['a removed row', 'delete from journal.entry where seq = 2', 2n, 'MISSING_ROW'],
  ['a cut tail', 'delete from journal.entry where seq = 3', 3n, 'HEAD_DIFFERS'],
];

for (const [what, statement, seq, fault] of tamperings) {
  onEmpty(`somebody with the keys of the database cannot hide ${what}`, async (world) => {
    await actThreeTimes(world);
    await execute(world, 'alter table journal.entry disable trigger entry_only_added');
    await execute(world, statement);
    const verdict = await verifyJournal(world.ctx);
    assert.equal(verdict.intact, false);
    assert.ok(!verdict.intact && verdict.firstBroken === seq && verdict.fault === fault);
    const page = await world.visitor().get('/journal/verification');
    assert.match(page.text, new RegExp(`n° ${seq}`));
  });
}
