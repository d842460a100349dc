import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { payableLoans } from '../../../test/harness/bank-steps.ts';
import { onPeople, story } from '../../../test/harness/world.ts';
import { paidBooks } from '../../../test/ledger/paid-books.ts';
import { approval, closeThrough, runSealed, runSql } from '../../../test/ledger/some-books.ts';
import { changeAccount } from '../awards/award.actions.ts';
import { readInKind } from '../in-kind/queries.ts';
import { verifyBooks } from '../public.ts';

const forged = exampleId('forged');

/** From sound books, each statement in turn with the triggers off, and how its verdict begins. */
async function assertSeen(ctx: Ctx, tamperings: Record<string, string>) {
  await runSql(ctx, 'set local search_path = funding');
  await runSql(ctx, 'set local session_replication_role = replica');
  await runSql(ctx, 'savepoint sound');
  assert.partialDeepStrictEqual(await verifyBooks(ctx), { intact: true });
  for (const [statement, expected] of Object.entries(tamperings)) {
    await runSql(ctx, `do $$ begin ${statement}; end $$`);
    const found = await verifyBooks(ctx);
    const said = found.intact ? '' : [found.fault, found.table, found.subject].filter(Boolean).join(' ');
    assert.ok(said.startsWith(expected), `${statement}: ${said}`);
    await runSql(ctx, 'rollback to sound');
  }
}

onPeople('an account, an approval or a closing is not changed, removed or added unseen', async (world) => {
  const { ctx } = world;
  const { ids, order, pending } = await paidBooks(ctx);
  const account = ids.unmet.awardId;
  const its = `id = '${account}'`;
  for (const day of ['2025-03-31', '2025-04-30']) await closeThrough(ctx, ids.otherId, day);
  await runSql(ctx, `set local timezone = 'Pacific/Tahiti'`);
  await assertSeen(ctx, {
    [`update bank_account set iban = 'FR76' where ${its}`]: `ROW_ALTERED bank_account ${account}`,
    'update bank_account set seq = default': 'ROW_ALTERED bank_account',
    'update bank_account set salt = default': 'ROW_ALTERED bank_account',
    [`delete from bank_account where ${its}`]: `ROW_MISSING bank_account ${account}`,
    [`insert into bank_account values ('${forged}', default, '${account}', 'FR76', '${forged}', now(), now())`]: `ROW_UNSEALED bank_account ${forged}`,
    [approval(pending)]: `ROW_UNSEALED approval ${pending}`,
    [`update approval set person_id = '${forged}'`]: `ROW_ALTERED approval ${order}`,
    "update application set beneficiary = 'Autre'": 'ROW_ALTERED application',
    'update call set opens_on = opens_on + 1': 'ROW_ALTERED call',
    'update proposal set final_report_on = final_report_on + 1': 'ROW_ALTERED proposal',
    "update envelope set iban = 'FR76'": 'ROW_ALTERED envelope',
    "update closing set act = 'x'": `ROW_ALTERED closing ${ids.otherId}/2025-03-31`,
  });
  await runSql(ctx, 'alter table bank_account disable trigger only_added');
  await runSql(ctx, 'set local session_replication_role = origin');
  await runSealed(ctx, `update bank_account set iban = 'FR76' where ${its}`);
  const { text } = await world.visitor().get('/financements/verification');
  assert.match(
    text,
    /Le compte bancaire \S+ ne correspond plus à son code de contrôle/,
    'even in a journalled transaction',
  );
});

story('nor is the book in kind', async (world) => {
  const operator = await world.enter('mandate/operator');
  const { id } = present((await readInKind(world.ctx))[0], 'the example has contributions');
  await operator.post(`/financements/nature/${id}/contrepassation`, { reason: 'Doublon' });
  const tie = `update in_kind set (award_id, beneficiary_siret) =
    (select id, siret from application where id = '${exampleId('application/loan')}')`;
  const without = (rule: string) => `alter table in_kind drop constraint in_kind_${rule}; update in_kind set`;
  await assertSeen(world.ctx, {
    'update in_kind set value_cents = value_cents + 1': 'ROW_ALTERED in_kind ',
    [`delete from in_kind where id <> '${id}'`]: 'ROW_MISSING in_kind ',
    'delete from in_kind_reversal': `ROW_MISSING in_kind_reversal ${id}`,
    "insert into in_kind_reversal select id, 'x', on_day, at from in_kind on conflict do nothing":
      'ROW_UNSEALED in_kind_reversal',
    [`insert into in_kind_reversal values ('${forged}', 'x', now(), now())`]: `IN_KIND_UNSOUND ${forged}`,
    [`${without('value_has_method')} method = null`]: 'IN_KIND_UNSOUND',
    [`${without('has_evidence')} evidence_url = null, pieces = 0`]: 'IN_KIND_UNSOUND',
    [tie]: 'ROW_ALTERED in_kind ',
    [`${tie}, standing = 'real'`]: 'IN_KIND_UNSOUND',
    [`${tie}; update in_kind set beneficiary_siret = null`]: 'IN_KIND_UNSOUND',
  });
});

onPeople('nor is what went to the bank, or a change of account', async (world) => {
  const { stage, award, send } = await payableLoans(world, [1]);
  await send();
  await stage.step(changeAccount, await stage.hand('beneficiary-1'), award.id, {
    iban: 'CH9300762011623852957',
  });
  await assertSeen(world.ctx, {
    "delete from bank_account where iban like 'CH%'": 'ROW_MISSING bank_account',
    'delete from approval': 'ROW_MISSING approval',
    "update payment_file set body = replace(body, '<IBAN>FR', '<IBAN>LT')": 'ROW_ALTERED payment_file',
    'delete from sending': 'SENDING_DIFFERS',
  });
});
