import assert from 'node:assert/strict';
import { present } from '#kit/base/result.ts';
import { bankCase, camt053, cfonb120, executed } from '../../../test/harness/bank-statement.ts';
import { linkTo, payableLoans, press, upload } from '../../../test/harness/bank-steps.ts';
import { storedRows } from '../../../test/harness/stored.ts';
import type { SeenPage } from '../../../test/harness/visitor.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { statementWords } from './messages.ts';

/** The label and the amount of each line to explain. */
function toExplain(page: SeenPage): string[] {
  return page.root
    .querySelectorAll('tr')
    .filter((row) => row.text.includes('Expliquer la ligne'))
    .map((row) =>
      row
        .querySelectorAll('th, td')
        .slice(1, 3)
        .map((cell) => cell.text)
        .join(' '),
    )
    .map((text) => text.replace(/\s+/g, ' ').replace('−', '-').trim());
}

onPeople('each bank case gives its movements, or says what to ask of the bank', async (world) => {
  const { operator } = await payableLoans(world, [1]);
  const send = (name: string) => upload(operator, bankCase(name), name);
  const listed: string[] = [];
  for (const [name, ...added] of [
    ['overlap-1-day.xml', 'Commission avril B401 -41,10 €'],
    ['overlap-2-month.xml', 'Abonnement avril B402 -7,20 €'],
    ['clean.xml', 'Frais de tenue de compte B301 -12,50 €', 'Intérêts créditeurs B302 1 300,25 €'],
    ['label-in-two-parts.xml', 'Remboursement avance convention 2025-017 B601 900 €'],
    ['label-in-additional-info.xml', 'VIR RECU VELORIX B602 55 €'],
    ['version-10.xml', 'Frais juillet B701 -9 €'],
    ['statements.zip', 'Frais octobre B1001 -6 €'],
    ['cfonb120.txt', 'FRAIS NOVEMBRE -12,50 €'],
  ] as const) {
    const page = await send(name);
    listed.push(...added);
    assert.deepEqual(toExplain(page), listed, name);
    if (name !== 'overlap-2-month.xml') continue;
    assert.doesNotMatch(page.text, /un relevé manque/);
    assert.match(page.text, /M-04 Ce relevé en chevauche un autre/);
    const month = await operator.get(linkTo(page, 'M-04'));
    assert.equal(linkTo(month, 'Voir ce relevé'), linkTo(page, 'J-0402'));
  }
  for (const name of ['export.ofx', 'export.csv']) {
    const page = await send(name);
    assert.equal(page.status, 422);
    assert.match(page.text, /Un export (OFX|CSV) .*Demandez à la banque .*camt\.053.*CFONB 120/);
  }
  const again = await upload(operator, bankCase('cfonb120.txt'), 'RELEVE');
  assert.match(again.text, /déjà enregistré/);
  const page = linkTo(await operator.get('/financements/releves'), 'CFONB 2025-11-01/2025-11-03');
  const original = await operator.get(`${page}/original`);
  assert.equal(original.body, bankCase('cfonb120.txt').toString());
  assert.match(original.headers.get('content-disposition') ?? '', /releve-2025-11-03\.txt/);
});

onPeople(
  'a CFONB debit pays its order, and the same debit in camt.053 is not a second one',
  async (world) => {
    const { operator, paid, send } = await payableLoans(world, [1]);
    const bank = executed((await send()).body);
    const debit = present(bank.lines[0], 'one order left');
    const mails = await storedRows(world, 'people.outbox_message');
    const { fields } = (await operator.get('/financements/releves/depot')).form(statementWords.reconcile);
    await upload(
      operator,
      cfonb120({ ...bank, lines: [{ ...debit, details: [`RCN${debit.endToEndId}`] }] }),
      'a.120',
      fields['notify'],
    );
    assert.deepEqual(await storedRows(world, 'people.outbox_message'), mails);
    assert.deepEqual(await paid(), [900_050n]);
    const page = await upload(
      operator,
      camt053({ ...bank, lines: [debit, { cents: -350n, label: 'Frais' }] }),
    );
    assert.match(toExplain(page).join(), /^Frais \S+ -3,50 €$/);
    assert.deepEqual(await paid(), [900_050n]);
  },
);

onPeople(
  'a debit that two statements give is explained once, and its order can then be voided',
  async (world) => {
    const { operator, manager, send } = await payableLoans(world, [1]);
    const bank = executed((await send()).body);
    const debit = { ...present(bank.lines[0], 'one order left'), cents: -1n };
    await upload(operator, camt053({ ...bank, lines: [debit] }));
    const page = await upload(operator, camt053({ ...bank, id: 'MOIS', lines: [debit, { cents: 5n }] }));
    assert.doesNotMatch((await manager.get('/financements/paiements')).text, /Annuler l’ordre/);
    assert.equal(toExplain(await operator.post(linkTo(page, 'Expliquer'), { said: 'Essai' })).length, 1);
    const voided = await press(manager, 'Annuler l’ordre', { Motif: 'Rejet', 'J’atteste': 'yes' });
    assert.match(voided.text, /Annulé le/);
  },
);

onPeople('a long statement’s lines are shown a hundred at a time', async (world) => {
  const { operator } = await payableLoans(world, [1]);
  const lines = Array.from({ length: 101 }, (_, rank) => ({ cents: -100n, label: `FRAIS ${rank + 1}` }));
  const first = await upload(operator, cfonb120({ day: '2026-11-20', lines }), 'releve.txt');
  assert.equal(toExplain(first).length, 100);
  assert.deepEqual(toExplain(await operator.get(linkTo(first, 'Page suivante'))), ['FRAIS 101 -1 €']);
});
