import assert from 'node:assert/strict';
import { record } from '#journal/record.ts';
import { ok, present } from '#kit/base/result.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { paidBooks } from '../../../test/ledger/paid-books.ts';
import { closeThrough, orderer, payee, runSql } from '../../../test/ledger/some-books.ts';
import { findEntry } from '../ledger/entries.queries.ts';
import { entryEvent } from '../model/entry.rules.ts';
import { verifyBooks } from '../public.ts';
import { booksVerification } from './verification.queries.ts';

onPeople('whatever is changed with the triggers off, verifying names it', async ({ ctx }) => {
  const { ids, post, payment, order } = await paidBooks(ctx);
  const { envelopeId: envelope, otherId } = ids;
  await closeThrough(ctx, envelope, '2025-03-31');
  const run = (text: string) => () => runSql(ctx, text);
  const alter = (change: string) => run(`update entry set ${change} where id = '${payment}'`);
  const sealAgain = async () =>
    record(ctx, entryEvent(present(await findEntry(ctx, payment), 'paid')), async () => ok(null));
  const booked = run('alter table entry enable trigger entry_booked');
  const tamperings = [
    ['MOVES_DIFFER', 'interest', run(`update move set debit = 'credits' where kind = 'interest'`)],
    ['MOVES_DIFFER', 'void', run(`delete from move where kind = 'void'`)],
    ...['cents = 39', `on_day = '2025-03-11'`, `act = 'x'`, `bank_reference = 'x'`, 'person_id = null'].map(
      (change) => ['ENTRY_ALTERED', payment, alter(change)] as const,
    ),
    ['ENTRY_ALTERED', payment, alter(`act = 'x'`), sealAgain],
    ['ENTRY_UNSEALED', payee, alter(`id = '${payee}'`)],
    ['ENTRY_MISSING', payment, run(`delete from entry where id = '${payment}'`)],
    ['OVERDRAWN', `${envelope}/available`, () => post('commitment', 1, { day: '2025-03-09' })],
    ['BALANCE_DIFFERS', `${envelope}/credits`, run(`delete from balance where account = 'credits'`)],
    ['BALANCE_DIFFERS', `${otherId}/credits`, run(`insert into balance values ('${otherId}', 'credits', 1)`)],
    [
      'TURNOVER_DIFFERS',
      `${envelope}/spent`,
      run(`update turnover set cents = 1 where account = 'spent' and grain = 'month'`),
    ],
    ['NOT_APPROVED', payment, run('delete from approval')],
    ['NOT_APPROVED', payment, run(`update approval set person_id = '${orderer}'`)],
    [
      'SETTLED_TWICE',
      order,
      booked,
      run(`create or replace function check_entry(e entry) returns void language plpgsql as 'begin end'`),
      () => post('payment', 40, { resolves: order, day: '2025-04-01' }),
    ],
    ['CLOSING_DIFFERS', envelope, run('delete from closing')],
    ['CLOSING_DIFFERS', otherId, run(`insert into closing values ('${otherId}', now(), '', now())`)],
    [
      'CLOSING_DIFFERS',
      envelope,
      booked,
      run('update closing set through = through - 99'),
      () => post('authorisation', 1),
      run('update closing set through = through + 99'),
    ],
  ] as const;
  await runSql(ctx, 'set local search_path = funding');
  for (const table of ['entry', 'move', 'balance', 'turnover', 'approval', 'closing'])
    await runSql(ctx, `alter table ${table} disable trigger user`);
  await runSql(ctx, 'alter table entry enable trigger "seal funding.entry"');
  await runSql(ctx, 'savepoint sound');
  for (const [fault, subject, ...steps] of tamperings) {
    for (const step of steps) await step();
    assert.partialDeepStrictEqual(await verifyBooks(ctx), { intact: false, fault, subject });
    await runSql(ctx, 'rollback to sound');
  }
  assert.deepEqual(await verifyBooks(ctx), { intact: true, entries: 7 });
});

onPeople(
  'anybody verifies the books: the last verdict with its date, a new one on request, and two readings for a crowd',
  async ({ ctx, visitor }) => {
    const { payment } = await paidBooks(ctx);
    const path = '/financements/verification';
    assert.equal(
      new Set(await Promise.all(Array.from({ length: 50 }, () => booksVerification.run(ctx)))).size,
      2,
    );
    assert.match((await visitor().get(path)).text, /Comptes intacts\s: 7 écritures/);
    await runSql(ctx, 'alter table funding.approval disable trigger user');
    await runSql(ctx, 'delete from funding.approval');
    assert.match(
      (await visitor().get(`/en${path}`)).text,
      /Accounts intact: 7 entries\. Verified on .*2026.*, up to entry no\. \d+ of the audit log\. Later additions and changes have not been verified/,
    );
    assert.match(
      (await visitor().get(`/en${path}?maintenant=1`)).text,
      /The accounts contain an error\. Payment \S+ was not approved/,
    );
    const answer = await visitor().raw(`${path}?format=json`);
    assert.deepEqual(
      [answer.status, await answer.json()],
      [409, { intact: false, fault: 'NOT_APPROVED', subject: payment }],
    );
  },
);
