import assert from 'node:assert/strict';
import { parse } from 'csv-parse/sync';
import { XmlDocument } from 'libxml2-wasm';
import { exampleId } from '#kit/base/ids.ts';
import { sumCents } from '#kit/base/money.ts';
import { eventfulBooks } from '../../../test/harness/eventful-books.ts';
import { story, type World } from '../../../test/harness/world.ts';
import { readAwards } from '../applications/queries.ts';
import { readInKind } from '../in-kind/queries.ts';
import { balancesOn, selectEntries } from '../ledger/entries.queries.ts';
import { readEnvelopes } from '../ledger/envelopes.queries.ts';
import { type Account, totalsOf } from '../model/accounts.rules.ts';
import { awardTotals } from '../model/application-state.rules.ts';
import type { givingPackage } from './360giving.rules.ts';
import { accountNumbers } from './fec.rules.ts';

type Row = Record<string, string>;
const file = async (world: World, name: string) =>
  (await world.visitor().raw(`/financements/exports/${name}`)).text();
const cents = (euros: string | number = 'none') =>
  BigInt((typeof euros === 'number' ? euros.toFixed(2) : euros).replace(/[.,]/, ''));
const balance = (rows: Row[]) => sumCents(rows.map((row) => cents(row['Debit']) - cents(row['Credit'])));
const on = (rows: Row[], ...accounts: Account[]) =>
  balance(rows.filter((row) => accounts.some((one) => accountNumbers[one] === row['CompteNum'])));
const ledger = async (world: World, query = '') =>
  parse<Row>(await file(world, `fec-repetition.txt${query}`), { columns: true, delimiter: '\t' });

story(
  'the four files agree with the ledger to the cent, whatever happened (FND-17, FND-18)',
  async (world) => {
    await eventfulBooks(world);
    const scdl = parse<Row>(await file(world, 'scdl-subventions-repetition.csv?seuil=aucun'), {
      columns: true,
    });
    const { grants }: ReturnType<typeof givingPackage> = JSON.parse(
      await file(world, '360giving-repetition.json'),
    );
    const iati = XmlDocument.fromString(await file(world, 'iati-repetition.xml'));
    const fec = await ledger(world);
    const texts = (id: string, path: string) =>
      iati.find(`//iati-activity[contains(iati-identifier, '${id}')]/${path}`).map((one) => one.content);
    const moved = (id: string, ...codes: number[]) =>
      sumCents(
        codes.flatMap((code) => texts(id, `transaction[transaction-type/@code=${code}]/value`)).map(cents),
      );
    const today = await balancesOn(
      world.ctx,
      (await readEnvelopes(world.ctx)).map((one) => one.id),
      '2026-12-31',
    );
    for (const award of await readAwards(world.ctx)) {
      const { id, instrument, title, entries, call } = award;
      const { committed, paid, returned } = awardTotals(award);
      const own = fec.filter((row) => entries.some((one) => one.id === row['PieceRef']));
      assert.deepEqual(
        [-on(own, 'available'), on(own, 'spent'), on(own, 'returned')],
        [committed, paid, returned],
      );
      const givenBack = instrument === 'grant' ? returned : 0n;
      assert.equal(moved(id, instrument === 'guarantee' ? 10 : 2), committed);
      assert.equal(instrument === 'equity' ? moved(id, 8) : moved(id, 3, 7), paid - givenBack);
      assert.equal(moved(id, 1, 5, 6, 9), returned - givenBack);
      assert.equal(sumCents(texts(id, 'planned-disbursement/value').map(cents)), moved(id, 2));
      const { authorised, funded } = totalsOf(today(call.envelope.id));
      assert.deepEqual([moved(call.envelope.id, 11), moved(call.envelope.id, 1)], [authorised, funded]);

      const grant = grants.find((one) => one.id.endsWith(id));
      const row = scdl.find((one) => one['objet']?.endsWith(title));
      assert.deepEqual([!!grant, !!row], [instrument === 'grant', instrument === 'grant']);
      if (!grant || !row) continue;
      const tied = (await readInKind(world.ctx)).filter(
        (one) => one.awardId === id && row['nature']?.includes(';'),
      );
      assert.equal(cents(row['montant']), committed + sumCents(tied.flatMap((one) => one.valueCents ?? [])));
      for (const [total, parts, expected] of [
        [grant.amountAppliedFor, grant.applicationTransaction, award.askedCents],
        [grant.amountAwarded, grant.commitmentTransaction, committed],
        [grant.amountDisbursed, grant.disbursementTransaction, paid],
      ] as const)
        assert.deepEqual(
          [cents(total), sumCents(parts.map((one) => cents(one.value)))],
          [expected, expected],
        );
    }
    const of = (key: string, path: string) => texts(exampleId(`application/${key}`), path).join(' ');
    assert.equal(of('equity', 'transaction/transaction-type/@code'), '2 2 8 1 9');
    assert.equal(of('loan', 'transaction/transaction-type/@code'), '2 3 6 6 5 6');
    assert.equal(of('fair', 'transaction[transaction-type/@code=3]/value'), '12000.00 -100.10');
    assert.equal(of('receipts', 'transaction[transaction-type/@code=7]/value'), '800.00 -0.03');
    assert.equal(of('forum', 'transaction/transaction-type/@code'), '2 7 7');
    assert.equal(of('forum', 'transaction/value'), '24000.00 24000.00 -24000.00');
    assert.equal(of('equity', 'result//actual/@value'), '12 41');
    assert.equal(of('surety', 'result//actual/@value'), '1000.07');
    assert.equal(of('dropped', 'activity-status/@code'), '5');
    iati.dispose();
  },
);

story(
  'the general ledger, whole or of a year, is numbered without a gap and ends on the balances',
  async (world) => {
    await eventfulBooks(world);
    for (const year of ['', '2025', '2026']) {
      const rows = await ledger(world, `?annee=${year}`);
      assert.equal(Object.keys(rows[0] ?? {}).length, 18);
      assert.ok(rows.every((row) => row['EcritureDate']?.startsWith(year)));
      for (const [rank, [number, lines]] of [...Map.groupBy(rows, (row) => row['EcritureNum'])].entries())
        assert.deepEqual([number, balance(lines)], [`${rank + 1}`, 0n]);
      for (const { id, slug } of await readEnvelopes(world.ctx)) {
        const own = rows.filter((row) => row['JournalCode'] === slug);
        const kept = (await balancesOn(world.ctx, [id], `${year || 2026}-12-31`))(id);
        for (const account of Object.keys(kept) as Account[]) assert.equal(on(own, account), kept[account]);
      }
    }
  },
);

story('a rehearsal is marked, kept out of the real files, and tells no secret', async (world) => {
  const entries = await selectEntries(world.ctx).execute();
  const secrets = entries.flatMap((one) => [one.key, one.bankReference ?? [], one.personId ?? []]).flat();
  const { files } = JSON.parse((await world.visitor().get('/financements/exports.json')).body);
  assert.equal(files.length, 6);
  for (const { address, books } of files) {
    const { body, status } = await world.visitor().get(address);
    assert.equal(status, 200);
    if (books === 'real') assert.doesNotMatch(body, /fictif|répétition/i);
    else assert.match(body, /\[Répétition, fictif\]/);
    for (const secret of [...secrets, 'FR76', 'Un second site', '275000'])
      assert.ok(!body.includes(secret), `${address}: ${secret}`);
  }
});
