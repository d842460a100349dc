import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formatAmount } from '#kit/base/money.ts';
import { personWords } from '#kit/imports/messages.ts';
import { questionName } from '#kit/imports/questions.ts';
import { tryFile } from '../../../../../test/harness/import-file.ts';
import { planImport } from '../import.rules.ts';
import { membersTarget } from '../import-target.rules.ts';
import { paymentsNote } from '../import-totals.rules.ts';
import { remarks } from '../import-words.rules.ts';
import { countedPayments, withStanding } from './balance.rules.ts';
import { withCorrected, withDues, withPayment } from './changes.rules.ts';

const member = { id: 'a', holder: 'h', year: 2026, actorId: null, slug: null, name: null, email: null };

/** Dues of 300 €, with these payments entered by hand, in euros. */
function dues(...euros: number[]) {
  const row = withStanding({
    ...member,
    organisation: 'Kerlum',
    category: null,
    duesCents: 30_000n,
    payments: [],
  });
  return euros.reduce((held, one) => withPayment(held, { cents: BigInt(one * 100) }), row);
}

const payments = (...rows: string[]) =>
  ['Société;Montant;Référence;Statut', ...rows.map((row) => `Kerlum;${row};Payé`)].join('\n');
const total = (euros: number) => `Société;Cotisation;Versé\nKerlum;300;${euros}`;

async function imported(held, file: string, answers = {}) {
  const recorded = {
    all: held ? [held] : [],
    imported: new Map(held?.imported ? [['a', held.imported]] : []),
    deleted: [],
    today: '2027-06-30',
    findActor: () => ({ actor: null, candidates: [] }),
    year: { suggested: 2026, choices: ['2026'] },
  };
  const { open, items } = await tryFile(membersTarget, file, (read) => planImport(recorded, read), {
    'part-paid': 'part',
    ...answers,
  });
  const row = items[0] ? { ...items[0], id: 'a' } : held;
  const amounts = countedPayments(row).map((one) => Number(one.cents) / 100);
  const text = `${amounts.join('+')} of ${Number(row.duesCents) / 100}${row.paid ? ' paid' : ''}`;
  return { row, isWritten: items.length > 0, text: open.join() || text };
}

test('a file’s payment is recorded, recognised or asked about, and its second import changes nothing', async () => {
  for (const [held, file, answers, expected] of [
    [dues(100), payments('200;B'), {}, '100+200 of 300 paid'],
    [dues(100), payments('200;'), {}, '100+200 of 300 paid'],
    [dues(100), payments('100;A'), {}, '100 of 300'],
    [
      dues(100),
      payments('100;A'),
      { [questionName('known-payment', 'Kerlum, 2026', '')]: 'add' },
      '100+100 of 300',
    ],
    [dues(100), payments('100;A', '200;B'), {}, '100+200 of 300 paid'],
    [dues(100), payments('300;'), {}, '100+200 of 300 paid'],
    [dues(100, 200), payments('100;A'), {}, '100+200 of 300 paid'],
    [dues(150), payments('150;B'), {}, 'known-payment'],
    [dues(150), payments('150;B'), { 'known-payment': 'add' }, '150+150 of 300 paid'],
    [dues(100), payments('50;B'), {}, 'instalment'],
    [dues(100), payments('50;B'), { instalment: 'keep' }, '100 of 300'],
    [dues(100), payments('50;B'), { instalment: 'add' }, '100+50 of 300'],
    [dues(100), payments('250;B'), { instalment: 'add' }, '100+250 of 300 paid'],
    [dues(100), payments('250;B'), { instalment: 'update' }, '100+150 of 250 paid'],
    [dues(), payments('100;A'), {}, 'instalment'],
    [dues(), payments('100;A'), { instalment: 'add' }, '100 of 300'],
    [dues(), payments('100;A'), { instalment: 'update' }, '100 of 100 paid'],
    [dues(300), payments('50;B'), { 'amount-differs': 'add' }, '300+50 of 350 paid'],
    [null, payments('150;A', '150;B'), { 'same-rows': 'sum' }, '150+150 of 300 paid'],
    [dues(100), total(250), {}, '100+150 of 300'],
    [dues(100), total(200), {}, 'total-or-instalment'],
    [dues(100), total(200), { 'total-or-instalment': 'add' }, '100+200 of 300 paid'],
  ] as const) {
    const first = await imported(held, file, answers);
    assert.equal(first.text, expected, file);
    if (!first.isWritten || !expected.includes(' of ')) continue;
    const again = await imported(first.row, file);
    assert.deepEqual([again.text, again.isWritten], [expected, false], file);
    for (const change of [{ cents: 2500n }, { isRemoved: true }]) {
      const corrected = withCorrected(first.row, first.row.payments.at(-1), change);
      assert.equal((await imported(corrected, file, answers)).isWritten, false, `corrected: ${file}`);
    }
  }
});

test('a payment with a reference keeps its amount when the dues change, and a plain tick follows them', async () => {
  const received = async (row: string) =>
    withDues((await imported(null, payments(row))).row, 30_000n).receivedCents;
  assert.deepEqual([await received('100;A'), await received('100;')], [10_000n, 30_000n]);
});

test('dues that instalments settled stay paid when their amount is emptied', () => {
  const { paid, receivedCents } = withDues(dues(100, 200), null);
  assert.deepEqual([paid, receivedCents], [true, 30_000n]);
});

/** Kerlum and Orvalys owe 300 € each, as an earlier file said. */
async function ofTwo(
  rows: string,
  answers = {},
  all = [dues(), { ...dues(), id: 'b', holder: 'i', organisation: 'Orvalys' }],
) {
  const imported = new Map(all.map(({ id }) => [id, { category: null, duesCents: 30_000n, paid: false }]));
  const findActor = () => ({ actor: null, candidates: [] });
  const recorded = { all, imported, deleted: [], findActor, year: { suggested: 2026, choices: ['2026'] } };
  let note = '';
  const file = `Société;Montant payé;Référence\n${rows}`;
  const tried = await tryFile(
    membersTarget,
    file,
    (read) => {
      const plan = planImport(recorded, read);
      note = paymentsNote(plan, 'fr');
      return plan;
    },
    answers,
  );
  return { ...tried, note };
}

test('one answer serves all the instalments of a file, unless the team answers for each', async () => {
  const rows = 'Kerlum;100;A\nOrvalys;120;B';
  assert.deepEqual((await ofTwo(rows)).open, ['instalment']);
  const each = (who: string) => questionName('instalment', `${who}, 2026`, '');
  const { items } = await ofTwo(rows, {
    instalment: 'each',
    [each('Kerlum')]: 'add',
    [each('Orvalys')]: 'update',
  });
  assert.deepEqual(
    items.map((row) => row.duesCents),
    [30_000n, 12_000n],
  );
});

test('the preview counts new and known payments, and reports no difference or edit for instalments', async () => {
  const first = await ofTwo('Kerlum;100;A\nOrvalys;120;B', { instalment: 'add' });
  const stored = first.items.map((row) => ({
    ...row,
    payments: row.payments.map((one) => ({ ...one, id: row.id })),
  }));
  const { note, notes, rows } = await ofTwo('Kerlum;100;A\nKerlum;200;C\nOrvalys;180;D', {}, stored);
  assert.equal(note, `${remarks.toRecord(2, formatAmount(38_000n, 'fr')).fr} ${remarks.known(1).fr}`);
  assert.deepEqual(notes, []);
  assert.ok(rows.every(({ detail }) => !detail.includes(personWords.editedSince.fr)));
});

test('a file that names nobody is told which columns would do', async () => {
  const file = 'Date;Référence;Montant\n03/01/2026;COT-13;150,00';
  const { review } = await tryFile(membersTarget, file, () => ({ items: [], rows: [] }));
  assert.match(
    review.questions.asked.find(({ name }) => name === 'column-of-name')?.hint?.fr ?? '',
    /Organisation.*SIREN/,
  );
});

test('a date, a reference and an amount are asked about, so that equal instalments both count', async () => {
  const file = (day: number) => `Date;Référence;Montant;Organisation\n${day}/01/2026;COT-13;150,00;Kerlum`;
  assert.equal((await imported(dues(), file(13))).text, 'are-payments');
  assert.equal(
    (await imported(dues(), file(13), { 'are-payments': 'no', paid: 'yes', instalment: 'update' })).text,
    '150 of 150 paid',
  );
  const answers = { 'are-payments': 'yes', instalment: 'add' };
  const { row } = await imported(dues(), file(13), answers);
  assert.equal((await imported(row, file(14), answers)).text, '150+150 of 300 paid');
});
