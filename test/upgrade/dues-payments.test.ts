// The totals that release 0.9 stored become payments. `make-dues-rows.ts` lists the memberships.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { verifyAll } from '#journal/public.ts';
import { migrate } from '#kit/db/migrate.ts';
import { memberWords } from '#register/community/memberships/messages.ts';
import { receiptWords } from '#register/community/memberships/payments/messages.ts';
import { membersPath } from '#register/community/memberships/rules.ts';
import { membershipYear } from '#register/public.ts';
import { apiAs } from '../harness/api-client.ts';
import { sqlOn } from '../harness/other-file.ts';
import { storedRow } from '../harness/stored.ts';
import { rowsOf, save } from '../harness/table-steps.ts';
import { openInThread } from '../harness/test-database.ts';
import { worldOn } from '../harness/world.ts';
import { readSnapshot, restore } from './snapshot.ts';
import { releasedTables } from './upgraded.ts';

test('the dues of release 0.9 keep their total, their answers, their receipts and their undo', async (t) => {
  const snapshot = readSnapshot(new URL('earlier-rows/c2007be21-dues.json.br', import.meta.url));
  const source = await openInThread(await releasedTables(snapshot));
  t.after(() => source.close());
  await restore(source, snapshot);
  await migrate(source, new Date(snapshot.takenAt));
  const world = worldOn(source, { example: true, sandbox: false });
  const [team, api] = [await world.enter('mandate/territory-lead'), await apiAs(world, 'territory-lead')];
  const [{ data: released }, { data: total }] = snapshot.answers;
  const idOf = (name: string): string => released.find((row) => row.organisation === name).id;
  const read = (name: string) => api.done('GET', `/memberships/${idOf(name)}`);

  assert.equal((await membershipYear(world.ctx, 2026))?.duesPaidCents, BigInt(total));
  // That release left them unpaid, with nothing owed.
  const settled = ['Lowered', 'Below'];
  assert.deepEqual(
    await api.all('/memberships'),
    released.map((row) =>
      settled.includes(row.organisation) ? { ...row, paid: true, partPaidCents: null } : row,
    ),
  );
  for (const name of ['Paid', 'Part', 'Ticked', 'Lowered'])
    (await team.get(`${membersPath}/${idOf(name)}`)).link(memberWords.receipt);

  await api.done('PATCH', `/memberships/${idOf('Ticked')}`, { paid: false });
  assert.equal((await read('Ticked')).partPaidCents, 10_000);
  const { actorId } = await read('Unticked');
  await save(team, [(await rowsOf(team)).find((row) => row.id === actorId), { dues_paid_2026: 'Oui' }]);
  assert.equal((await read('Unticked')).paymentReference, 'R-1');

  const { change_id: change } = await storedRow(world, 'register.membership', { id: idOf('Replaced') });
  await team.send((await team.get(`${membersPath}?modification=${change}`)).form(memberWords.undo));
  assert.partialDeepStrictEqual(await read('Replaced'), {
    duesCents: 30_000,
    paid: false,
    partPaidCents: 10_000,
  });
  assert.equal((await api.all('/memberships')).length, released.length - 1);
  assert.partialDeepStrictEqual((await verifyAll(world.ctx)).records, { intact: true, faults: [] });
});

test('a receipt that an earlier release replaced is known to be cancelled', async (t) => {
  const snapshot = readSnapshot(new URL('earlier-rows/c2007be21-dues.json.br', import.meta.url));
  const source = await openInThread(await releasedTables(snapshot));
  t.after(() => source.close());
  await restore(source, snapshot);
  const connection = await source.acquire();
  // As after a merge: the second membership's new receipt replaces its own and the first one's.
  const notes = [2, 1].map((number) => ({
    kind: 'note',
    text: `Ce reçu annule et remplace le reçu n° ${number}.`,
  }));
  await connection
    .exec(`set session_replication_role = replica;
      insert into register.dues_receipt (id, territory_id, number, membership_id, actor_id, year, cents, document, at)
      select gen_random_uuid(), territory_id, 9, membership_id, actor_id, year, cents, '${JSON.stringify({ blocks: notes })}', at
      from register.dues_receipt where number = 2;
      reset session_replication_role`)
    .finally(() => source.release(connection));
  await migrate(source, new Date(snapshot.takenAt));
  const world = worldOn(source, { example: true, sandbox: false });
  const { membership_id: first } = await storedRow(world, 'register.dues_receipt', { number: 1 });
  assert.deepEqual(
    await sqlOn(
      world,
      `select replaces, to_jsonb(also_for) as others from register.dues_receipt where replaces <> '[]'`,
    ),
    [{ replaces: [2, 1], others: [first] }],
  );
  const page = await (await world.enter('mandate/territory-lead')).get(`${membersPath}/${first}`);
  page.shows(receiptWords.replaced.fr(9), memberWords.issueReceipt);
});
