import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { sql } from 'kysely';
import { addPiece } from '#evidence/writes.ts';
import { exampleId, sha256 } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import { createDiskStore } from '#kit/files/disk-store.ts';
import { fileAddress } from '#kit/files/file-store.ts';
import { filesFolder } from '../../test/harness/files-folder.ts';
import { onEmpty, onPeople, story, type World } from '../../test/harness/world.ts';
import { verifyJournal } from './chain.queries.ts';
import { record } from './record.ts';
import { declaredSeals, forgedSeals, verifyBatches, verifyTable } from './seals.queries.ts';
import { type RecordFault, sealsIn } from './seals.rules.ts';
import { lostFileTables, verifyFiles } from './stored-files.queries.ts';

async function run({ source }: World, statements: string): Promise<void> {
  const connection = await source.acquire();
  await connection.exec(statements).finally(() => source.release(connection));
}

/** As somebody with full access would, with the triggers off. */
function tamper(world: World, statements: string): Promise<void> {
  return run(
    world,
    `set local session_replication_role = replica; ${statements}; set local session_replication_role = origin`,
  );
}

function act({ ctx }: World, statement: string): Promise<unknown> {
  const event = { event: 'thing.done', subject: 'test/thing/1', data: { kept: 1 } };
  return record(ctx, event, async (tx) => ok(await sql.raw(statement).execute(tx)));
}

async function column({ ctx }: World, query: string): Promise<string[]> {
  return (await sql.raw<object>(query).execute(ctx.db)).rows.map((row) => String(Object.values(row)[0]));
}

const said = (faults: readonly RecordFault[]) => faults.map((one) => `${one.fault} ${one.table} ${one.key}`);

async function faultsOf(world: World, table: string): Promise<string[]> {
  const seal = (await declaredSeals()).find((one) => one.name === table);
  assert.ok(seal);
  return said((await verifyTable(world.ctx, seal)).faults);
}

story(
  'multiplied figures, a retitled deliberation, a refusal turned into a label and lost files are all named',
  async (world) => {
    const visitor = world.visitor();
    const sound = await visitor.get('/en/journal/verification');
    assert.match(sound.text, /Audit log intact.*Records intact: [\d,]+ compared.*Files intact: [1-9]/);
    // An action that writes sealed rows without an entry gets one, which the public sees.
    assert.deepEqual(
      await column(world, `select seq from journal.entry where event = 'records.written'`),
      [],
    );
    const figures = await column(world, 'select id from evidence.figure where value <> 0');
    const [deliberation] = await column(
      world,
      'select deliberation_id from council.deliberation_version where version = 1',
    );
    const [toulon] = await column(
      world,
      `select id from label.candidature where slug like '%toulon%' and state = 'refused'`,
    );
    const pieces = await column(world, 'select id from evidence.piece');
    assert.ok(figures.length > 50 && deliberation && toulon && pieces.length > 0);
    await tamper(
      world,
      `update evidence.figure set value = value * 10;
    update council.deliberation_version set title_fr = 'Autre' where deliberation_id = '${deliberation}' and version = 1;
    update label.candidature set state = 'confirmed' where id = '${toulon}'`,
    );
    world.ctx.files.get = async () => null;

    assert.match(
      (await visitor.get('/en/journal/verification')).text,
      /Verified on .*2026.* Later additions and changes have not been verified/,
    );
    const answer = await visitor.raw('/journal/verification?format=json');
    const { intact, records } = (await answer.json()) as {
      intact: boolean;
      records: { faults: RecordFault[] };
    };
    assert.deepEqual([answer.status, intact], [409, false]);
    assert.deepEqual(
      new Set(
        said(records.faults.filter((one) => !one.fault.startsWith('FILE') || one.table === 'evidence.piece')),
      ),
      new Set([
        ...figures.map((id) => `CHANGED evidence.figure ${id}`),
        `CHANGED council.deliberation_version ${deliberation}/1`,
        `CHANGED label.candidature ${toulon}`,
        ...pieces.map((id) => `FILE_MISSING evidence.piece ${id}`),
      ]),
    );
    const page = await visitor.get('/journal/verification');
    assert.match(
      page.text,
      new RegExp(`ne correspondent plus au journal.*label.candidature ${toulon}\\s: modifié`),
    );
    assert.doesNotMatch(page.text, /Enregistrements intacts/);
  },
);

const organisation = exampleId('organisation/fonds-repetition');
const rename = (name: string) =>
  `update people.organisation set name = '${name}' where id = '${organisation}'`;
const changed = [`CHANGED people.organisation ${organisation}`];

onPeople('a later action does not cover up an alteration, even by putting the value back', async (world) => {
  await act(world, rename('Avant'));
  await tamper(world, rename('Faux'));
  await act(world, rename('Après'));
  assert.deepEqual(await faultsOf(world, 'people.organisation'), changed);
  await act(world, rename('Avant'));
  assert.deepEqual(await faultsOf(world, 'people.organisation'), changed);
});

onPeople(
  'seals made outside the journal are refused, and the next action does not take them in',
  async (world) => {
    await run(world, `set local totem.transaction = '${exampleId('forged')}'; ${rename('Faux')}`);
    await act(world, 'select 1');
    assert.deepEqual(said((await forgedSeals(world.ctx)).faults), [
      `SEAL_FORGED people.organisation ${organisation}`,
    ]);
    const entry = `insert into journal.entry select 0, at, author_kind, author_id, null, event, subject, data, previous, 'x',
    '${exampleId('forged')}' from journal.entry where seq = 1`;
    await run(world, `alter table journal.entry drop constraint entry_seq_check; ${entry}`);
    assert.partialDeepStrictEqual(await verifyJournal(world.ctx), { intact: false, firstBroken: 0n });
  },
);

onPeople('rewriting the seals names the entry that hashed them', async (world) => {
  await act(world, rename('Vrai'));
  const [seq] = await column(world, 'select seq from journal.head');
  const its = `batch = (select batch from journal.entry where seq = ${seq})`;
  const altered = { fault: 'SEALS_ALTERED', table: 'journal.entry', key: seq, subject: 'test/thing/1' };
  await run(world, 'savepoint sound');
  for (const [statement, records] of [
    [`update journal.seal set lines = translate(lines, '+-', '-+') where ${its}`, 1],
    [`insert into journal.seal select * from journal.seal where ${its}`, 1],
    [`delete from journal.seal where ${its}`, 0],
    [`update journal.entry set batch = null where seq = ${seq}`, 0],
  ] as const) {
    assert.equal((await verifyBatches(world.ctx)).faultCount, 0);
    await tamper(world, statement);
    const { faults } = await verifyBatches(world.ctx);
    assert.partialDeepStrictEqual(faults, [altered]);
    assert.equal(faults[0]?.records?.length, records);
    await run(world, 'rollback to sound');
  }
  // The hash stays the same when a line moves into the name.
  await tamper(
    world,
    `update journal.seal set name = name || chr(10) || split_part(lines, chr(10), 1), lines = split_part(lines, chr(10), 2) where ${its}`,
  );
  assert.equal((await forgedSeals(world.ctx)).faultCount, 1);
});

onPeople('a column added later breaks no seal, and gets its own', async (world) => {
  await run(world, `alter table people.organisation add column motto text not null default 'a'`);
  await act(world, rename('Après'));
  const migration = `select journal.seal_table('people.organisation#9', 'mutable', 'id', 'motto');`;
  await run(world, `${migration} select journal.seal_existing()`);
  await act(
    world,
    `update people.organisation set motto = 'b', name = 'Encore' where id = '${organisation}'`,
  );
  const [seal] = sealsIn(migration);
  assert.ok(seal);
  assert.deepEqual(await faultsOf(world, 'people.organisation'), []);
  assert.deepEqual(
    [(await verifyTable(world.ctx, seal)).faults, (await verifyBatches(world.ctx)).faults],
    [[], []],
  );
  assert.equal((await verifyJournal(world.ctx)).intact, true);
  await tamper(world, `update people.organisation set motto = 'c' where id = '${organisation}'`);
  assert.deepEqual(said((await verifyTable(world.ctx, seal)).faults), changed);
  await run(world, 'alter table people.organisation rename motto to other');
  assert.deepEqual(said((await verifyTable(world.ctx, seal)).faults), [
    'TABLE_UNREADABLE people.organisation ',
  ]);
});

onEmpty('secret ballots are sealed at the count, sorted, and never with a voter', async (world) => {
  const vote = exampleId('vote');
  await run(
    world,
    `do $$ declare one record; begin for one in select conrelid::regclass as name, conname from pg_constraint
      where contype = 'f' and conrelid in ('council.secret_ballot'::regclass, 'council.vote_count'::regclass)
    loop execute format('alter table %s drop constraint %I', one.name, one.conname); end loop; end $$`,
  );
  await act(
    world,
    `insert into council.secret_ballot (vote_id, choice) select '${vote}', 'for' from generate_series(1, 20)`,
  );
  assert.deepEqual(await column(world, 'select name from journal.seal'), []);
  assert.deepEqual(await faultsOf(world, 'council.secret_ballot'), []);
  await act(
    world,
    `insert into council.vote_count (vote_id, at, present, counted, left_seats, silent_seats) values ('${vote}', now(), 20, '{}', '[]', '[]')`,
  );
  const [sealed] = await column(world, `select lines from journal.seal where name = 'council.secret_ballot'`);
  const lines = sealed?.split('\n') ?? [];
  assert.deepEqual([lines.length, lines], [20, lines.toSorted()]);
  await tamper(world, `update council.secret_ballot set choice = 'against'`);
  assert.deepEqual(await faultsOf(world, 'council.secret_ballot'), [`CHANGED council.secret_ballot ${vote}`]);
});

onPeople(
  'the same write publishes another hash each time, so that its values cannot be guessed',
  async (world) => {
    const published = async (): Promise<string | undefined> => {
      await run(world, 'savepoint before');
      await act(world, rename('Secret'));
      const [data] = await column(world, 'select data::text from journal.entry order by seq desc limit 1');
      assert.match(data ?? '', /^\{"kept": 1, "seals": "[0-9a-f]{64}"\}$/);
      await run(world, 'rollback to before');
      return data;
    };
    assert.notEqual(await published(), await published());
  },
);

onEmpty('a file that is altered or missing is named, unless its deletion is recorded', async (world) => {
  const folder = filesFolder();
  const ctx = { ...world.ctx, files: createDiskStore(folder) };
  const [id, bytes] = [exampleId('piece'), Buffer.from('Une pièce')];
  const hash = sha256(bytes);
  await ctx.files.put(hash, bytes, 'text/plain');
  const piece = {
    id,
    subject: 'test/thing/1',
    slot: 'a',
    filename: 'a.txt',
    mediaType: 'text/plain',
    sha256: hash,
  };
  await record(ctx, [], async (tx) =>
    ok(await addPiece(tx, { ...piece, bytes: bytes.length, at: ctx.now(), addedBy: 'system' })),
  );
  assert.deepEqual(await verifyFiles(ctx), { checked: 1, faultCount: 0, faults: [] });
  await writeFile(join(folder, fileAddress(hash)), 'Une autre');
  assert.deepEqual(said((await verifyFiles(ctx)).faults), [`FILE_ALTERED evidence.piece ${id}`]);
  await ctx.files.remove(hash);
  await act(world, `insert into evidence.piece_withdrawal values ('${id}', now(), 'system', 'Erreur')`);
  assert.deepEqual(said((await verifyFiles(ctx, async () => {})).faults), [
    `FILE_MISSING evidence.piece ${id}`,
  ]);

  const deletion = `insert into evidence.piece_deletion values ('${id}', now())`;
  await run(world, `savepoint withdrawn; ${deletion}`);
  assert.deepEqual(await faultsOf(world, 'evidence.piece_deletion'), [`ADDED evidence.piece_deletion ${id}`]);
  await run(world, 'rollback to withdrawn');
  assert.deepEqual(await lostFileTables(ctx, 0, async () => {}), ['evidence.piece']);
  assert.deepEqual(await lostFileTables(ctx, 0, () => run(world, deletion)), []);
  await run(world, 'rollback to withdrawn');
  // The retention job has removed the bytes, and records it while the verification waits.
  assert.deepEqual((await verifyFiles(ctx, () => act(world, deletion))).faults, []);
  assert.deepEqual(await faultsOf(world, 'evidence.piece_deletion'), []);
});
