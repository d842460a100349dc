import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { createApp } from '#app/app.ts';
import { record } from '#journal/record.ts';
import { verifyRecords } from '#journal/verification.queries.ts';
import { newId, sha256 } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import type { Tx } from '#kit/db/database.ts';
import { addDraft } from '#kit/imports/stored.ts';
import { storedRow } from '../../../test/harness/stored.ts';
import { tablesWith } from '../../../test/harness/tables-with.ts';
import { Visitor } from '../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../test/harness/world.ts';
import { moduleNames } from './kinds.messages.ts';
import { countMentions } from './mentions.queries.ts';
import { privacyWords } from './messages.ts';
import { searchSubjects } from './subject.queries.ts';

const email = 'elise@exemple.invalid';

async function write(world: World, work: (tx: Tx) => Promise<unknown>): Promise<void> {
  assert.ok((await record(world.ctx, [], async (tx) => ok(await work(tx)))).ok);
}

/** Texts are not searched for a demo visitor. */
async function realAdministrator(world: World): Promise<Visitor> {
  const address = 'admin@exemple.test';
  await sql`update people.person set standing = 'user', email = ${address}
    where id in (select person_id from people.mandate where role = 'administrator')`.execute(
    world.parts.database,
  );
  const visitor = new Visitor(createApp({ ...world.parts, demo: false, smtp: true }));
  await visitor.post('/connexion', { email: address });
  const { body } = await storedRow(world, 'people.outbox_message', { recipient: address });
  await visitor.post(/\/connexion\/[\w-]{43}/.exec(String(body))?.[0] ?? assert.fail(), {});
  return visitor;
}

async function erase(world: World, administrator: Visitor): Promise<void> {
  const [subject] = await searchSubjects(world.ctx, email, false);
  (await administrator.post(`/donnees-personnelles/${subject?.id}/effacement`, { confirm: 'yes' })).shows(
    privacyWords.done,
  );
  assert.deepEqual((await verifyRecords(world.ctx)).faults, []);
}

onPeople(
  'a juror’s erasure finds their name in a note on an application, and cancels the mail that names them',
  async (world) => {
    const at = world.ctx.now();
    await write(world, async (tx) => {
      await sql`insert into jury.panel (id, subject, grid, at) values (${newId(at)}, 'call', '{}', ${at})`.execute(
        tx,
      );
      await sql`insert into jury.juror (id, panel_id, name, email, at)
        select ${newId(at)}, id, 'Élise D’Anjou', ${email}, at from jury.panel`.execute(tx);
      for (const said of [
        "Avis d'ÉLISE\u00a0D'ANJOU attendu",
        `Écrire à ${email}`,
        "Vu Elise d'Anjou",
        "VIR MME D'ANJOU ELISE",
        "Voir Élise D'Anjouan",
        "Voir Annelise D'Anjou",
      ])
        await sql`insert into intake.note (id, application_id, said, at, person_id, mandate_id)
        select ${newId(at)}, ${newId(at)}, ${said}, ${at}, person_id, id from people.mandate limit 1`.execute(
          tx,
        );
      await sql`insert into people.outbox_message (id, recipient, subject, body, state, created_at, next_attempt_at)
      values (${newId(at)}, 'team@exemple.invalid', 'Jury', 'Elise D’Anjou se déporte.', 'waiting', ${at}, ${at})`.execute(
        tx,
      );
    });
    const [subject = assert.fail()] = await searchSubjects(world.ctx, email, false);
    assert.deepEqual(await countMentions(world.ctx, subject), [{ module: 'intake', count: 4, paths: [] }]);
    for (const typed of ["elise  d'anjou", 'D’ANJOU Élise'])
      assert.deepEqual(await searchSubjects(world.ctx, typed, false), [subject], typed);
    for (const typed of ['Élise', '.*', '[(\\', 'é a'.repeat(85)])
      assert.deepEqual(await searchSubjects(world.ctx, typed, false), [], typed);
    const administrator = await realAdministrator(world);
    (await administrator.get(`/donnees-personnelles/${subject.id}/effacement`)).shows(
      moduleNames['intake'] ?? assert.fail(),
    );
    await erase(world, administrator);
    assert.deepEqual(await tablesWith(world, 'D’Anjou'), []);
    assert.equal((await storedRow(world, 'people.outbox_message', { state: 'given_up' }))['body'], '');
  },
);

onPeople('an erasure abandons the draft imports of past records that hold the address', async (world) => {
  const at = world.ctx.now();
  const tables = ['label.past_import', 'funding.past_import'] as const;
  await write(world, async (tx) => {
    await sql`update people.person set email = ${email}
      where id = (select person_id from people.mandate where role = 'territory_lead' limit 1)`.execute(tx);
    for (const table of tables)
      for (const [name, address] of Object.entries({ own: email, other: 'noe@exemple.invalid' })) {
        const file = Buffer.from(`Nom;Contact\nOndine;${address}\n`).toString('base64');
        await addDraft(tx, table, {
          id: newId(at),
          file_name: name,
          file_sha256: sha256(file),
          file,
          source: {},
          at,
        });
      }
  });
  await erase(world, await world.enter('mandate/administrator'));
  for (const table of tables) {
    assert.partialDeepStrictEqual(await storedRow(world, table, { file_name: 'own' }), {
      state: 'abandoned',
      file: null,
    });
    assert.equal((await storedRow(world, table, { file_name: 'other' }))['state'], 'draft');
  }
});
