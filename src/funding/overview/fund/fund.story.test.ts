import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import { formatAmount } from '#kit/base/money.ts';
import { anotherFile, fills } from '../../../../test/harness/funding-steps.ts';
import { storedRows } from '../../../../test/harness/stored.ts';
import { story } from '../../../../test/harness/world.ts';
import { readAwards } from '../../applications/queries.ts';
import { releaseWords } from '../../awards/overview.messages.ts';
import { Stage } from '../../example/example.ts';
import { paymentSchedule, sumParts } from '../../ledger/money.rules.ts';
import { applicationPath } from '../../model/paths.rules.ts';
import { fundWords } from './messages.ts';

const fund = '/financements/enveloppes/acceleration-repetition';
const texts = (page, selector) =>
  page.root.querySelectorAll(selector).map((one) => one.text.replace(/\s/g, ''));
const euros = (...amounts) => amounts.map((one) => formatAmount(BigInt(one) * 100n, 'fr').replace(/\s/g, ''));
const bar = (page) => texts(page, '.parts[data-size=large] b');

story('a fund’s bar, chart and table agree, and only those who oversee it see what waits', async (world) => {
  const anybody = world.visitor();
  for (const path of [fund, '/financements']) {
    const page = (await anybody.get(path)).lacks(fundWords.waiting);
    assert.deepEqual(texts(page, '[aria-labelledby=paiements] tfoot td').slice(0, 3), bar(page).slice(0, 3));
    assert.equal(
      texts(page, '.block-value').length,
      texts(page, '[aria-labelledby=paiements] tbody tr').length,
    );
  }
  const past = await anybody.get(`${fund}?au=${new Stage(world.ctx).day(-360)}`);
  assert.deepEqual(bar(past), euros(0, 250_000, 150_000, 600_000));

  const manager = await world.enter('mandate/fund-manager');
  const card = (await manager.get('/financements'))
    .shows(fundWords.waiting)
    .root.querySelector('.page-side .panel');
  for (const link of card.querySelectorAll('a'))
    (await manager.get(link.getAttribute('href'))).withStatus(200);
  (await (await world.enter('mandate/beneficiary-1')).get('/financements')).lacks(fundWords.waiting);
});

story('decades of payments are drawn by year, with the ends gathered and no cent lost', async (world) => {
  const [award] = (await readAwards(world.ctx)).filter((one) => one.id === exampleId('application/equity'));
  const tranches = award.proposal.tranches.map((one) => ({ ...one, dueOn: '2099-01-01' }));
  const entries = award.entries.map((one) => ({ ...one, day: '1999-05-01' }));
  const { periods } = paymentSchedule(
    [{ ...award, entries, proposal: { ...award.proposal, tranches } }],
    '2026-11-23',
  );
  assert.deepEqual(
    periods.filter((one) => sumParts(one) > 0n).map((one) => [one.year, one.gathers, sumParts(one)]),
    [
      [2016, 'earlier', 25_000_000n],
      [2029, 'later', 15_000_000n],
    ],
  );
});

story(
  'a pasted schedule is a table on the award’s page and in its documents, and is not public',
  async (world) => {
    const call = 'premiers-tickets-repetition';
    const file = await anotherFile(world, {
      key: 'schedule',
      by: 3,
      call,
      instrument: 'loan',
      until: 'proposed',
    });
    const manager = await world.enter('mandate/fund-manager');
    const head = ['Échéance', 'Capital', 'Intérêts'];
    const rows = [
      ['30/06/2029', '30 000,00', '2 250,00'],
      ['30/06/2030', '30 000,00', '1 500,00'],
    ];
    const repayment = [head, ...rows].map((row) => row.join('\t')).join('\r\n');
    const terms = { 'tranche-1-day': '2026-12-01', interestRate: '2,5 %', repaidBy: '30/06/2030', repayment };
    (await fills(manager, `${file}/proposition`, terms)).withStatus(200);
    const decision = { act: 'Décision 1', reasons: 'Utile.', inKind: 'Aide;Valeur\nBureaux;1 200 €' };
    const awarded = await fills(manager, `${file}/attribution`, decision);
    assert.deepEqual(
      texts(awarded, '[aria-labelledby=remboursement] tbody :is(th, td)'),
      rows.flat().map((cell) => cell.replace(/\s/g, '')),
    );
    awarded.shows(releaseWords.acceptance);
    (await world.visitor().get(file)).lacks('2 250,00', releaseWords.acceptance);

    const documents = (await storedRows(world, 'funding.document')).filter(
      (one) => applicationPath(one['application_id']) === file,
    );
    assert.equal(documents.length, 2);
    for (const { content } of documents)
      assert.partialDeepStrictEqual(content.blocks, [
        { kind: 'table', head: ['Aide', 'Valeur'], rows: [['Bureaux', '1 200 €']] },
        { kind: 'table', head, rows },
      ]);
  },
);
