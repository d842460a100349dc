import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ok, refuse } from '../base/result.ts';
import { asTexts } from '../forms/form-spec.ts';
import { fieldsOf } from '../forms/questions.tsx';
import { formOf } from '../http/form.ts';
import { ask } from './ask.ts';
import { formContent } from './field-form.ts';
import { readValues } from './submitted.ts';

const sizes = { small: 'Petit', large: 'Grand' };
const fields = ask
  .group({
    title: ask.said('Titre', { max: 20 }),
    ...ask.section('Dates', {
      from: ask.day('Du', { past: true }).named('startsOn'),
      to: ask.day('Au').optional(),
    }),
    size: ask.choice('Taille', sizes),
    seats: ask.integer('Places', { min: 1 }).when('size', ['large']),
    extras: ask.choices('Options', sizes).or([]),
    isPublic: ask.tick('Public'),
    rate: ask.share('Taux').ifBlank(5000),
    lines: ask.rows('Ligne', { name: ask.text('Nom'), cents: ask.amount('Montant') }, { more: 'Ajouter' }),
    source: ask.source(),
  })
  .check(({ from, to }) => to !== null && to < from && { field: 'from', code: 'AFTER_END' })
  .check(({ lines }) => lines.reduce((sum, one) => sum + one.cents, 0n) > 100_000n && 'TOO_DEAR');

const values = {
  title: { fr: 'Salon', en: 'Fair' },
  from: '2026-03-01',
  to: null,
  size: 'large',
  seats: 12,
  extras: ['small'],
  isPublic: true,
  rate: 1250,
  lines: [
    { name: 'Stand', cents: 50_050n },
    { name: 'Train', cents: 12_000n },
  ],
  source: { name: 'Bilan', url: 'https://exemple.fr' },
};
const posted = asTexts(formContent(fields, { saved: values }, 'fr').saved);

function read(answers: Record<string, string>) {
  return readValues(fields, { form: formOf(new URLSearchParams(answers)), lang: 'fr', today: '2026-06-01' });
}

async function faultsOf(changes: Record<string, string>) {
  const result = await read({ ...posted, ...changes });
  return result.ok ? [] : result.refusals.map(({ field, code }) => `${field} ${code}`);
}

test('a form reads back the values that it shows, under the names that it asks', async () => {
  assert.deepEqual(await read(posted), { ok: true, value: values });
  const { questions } = formContent(fields, {}, 'fr');
  const asked = fieldsOf(questions, 'fr').map((one) => one.name);
  assert.deepEqual(
    Object.keys(posted).filter((name) => !asked.includes(name)),
    [],
  );
  assert.equal(questions[1].questions.length, 2);
});

test('every fault comes at once, and a rule is skipped only if it reads a refused answer', async () => {
  const changes = { titleFr: '', to: '2026-01-01', 'lines-2-cents': 'beaucoup', url: 'exemple' };
  assert.deepEqual(await faultsOf(changes), [
    'titleFr REQUIRED',
    'lines-2-cents AMOUNT_INVALID',
    'url URL_INVALID',
    'startsOn AFTER_END',
  ]);
  assert.deepEqual(await faultsOf({ startsOn: '2027-01-01', to: '2026-01-01' }), ['startsOn DAY_TO_COME']);
  assert.deepEqual(await faultsOf({ 'lines-5-name': 'Hôtel', 'lines-5-cents': '900' }), ['null TOO_DEAR']);
  assert.deepEqual(await faultsOf({ size: 'huge', extras: 'none' }), [
    'size NOT_OFFERED',
    'extras NOT_OFFERED',
  ]);
});

test('a hidden question is not read, and one that is left out gives its fallback', async () => {
  const { rate: _, ...others } = posted;
  assert.partialDeepStrictEqual(await read({ ...others, size: 'small', seats: 'x' }), {
    value: { seats: null, rate: 5000 },
  });
});

test('a look-up gives its value or its own fault, and a field that is not shown is still read', async () => {
  const town = ask
    .text('Ville')
    .resolve(async (text) => (text === 'Sète' ? ok(34301) : refuse({ code: 'TOWN_UNKNOWN', text })));
  const asked = ask.group({ town, size: ask.choice('Taille', sizes).askedAs(ask.hidden()) });
  const answer = (answers: Record<string, string>) =>
    readValues(asked, { form: formOf(new URLSearchParams(answers)), lang: 'fr', today: '2026-06-01' });
  assert.deepEqual(
    formContent(asked, {}, 'fr').questions.map((one) => one.name),
    ['town'],
  );
  assert.deepEqual(await answer({ town: 'Sète', size: 'small' }), ok({ town: 34301, size: 'small' }));
  assert.deepEqual(
    await answer({ town: 'Cette', size: 'huge' }),
    refuse({ field: 'town', code: 'TOWN_UNKNOWN', text: 'Cette' }, { field: 'size', code: 'NOT_OFFERED' }),
  );
});

const order = ask.group({
  name: ask.said('Nom', { rule: (text) => text.includes('<') && 'HAS_TAG' }).ifBlank(null),
  ...ask.section('Ancien', { note: ask.text('Note').or('').askedIf(false) }),
  gifts: ask.ticked(['pen', 'cap'], (gift) => ask.tick(gift).named(`gift-${gift}`)),
  since: ask.date('Depuis').onlyIf((answers) => answers('gift-cap') !== ''),
  width: ask.group({ number: ask.integer('Largeur').named('width'), unit: ask.text('Unité') }).resolve(
    ({ number, unit }) => (unit === 'cm' ? ok(number * 10) : refuse({ field: 'number', code: 'WRONG_UNIT' })),
    (millimetres) => ({ number: millimetres / 10, unit: 'cm' }),
  ),
});

function readOrder(answers: Record<string, string>) {
  return readValues(order, { form: formOf(new URLSearchParams(answers)), lang: 'fr', today: '2026-06-01' });
}

test('a post may hold what the page does not ask, and is read back', async () => {
  const value = { name: null, note: 'Vite', gifts: ['cap'], since: '2026-04', width: 120 };
  const { questions, saved } = formContent(order, { saved: value }, 'en');
  assert.deepEqual(await readOrder(asTexts(saved)), { ok: true, value });
  assert.equal(saved.since, '2026-04');
  assert.deepEqual(
    questions.map((one) => one.name),
    ['name', 'gift-pen', 'gift-cap', 'since', 'width', 'unit'],
  );
  assert.equal(questions[0].optional, undefined);
});

test('the fault of one language, or of a value read from several answers, is beside its own field', async () => {
  const answers = { nameFr: 'Nom', nameEn: '<b>', since: 'x', width: '3', unit: 'pouces' };
  assert.deepEqual((await readOrder(answers)).refusals, [
    { field: 'nameEn', code: 'HAS_TAG' },
    { field: 'width', code: 'WRONG_UNIT' },
  ]);
});

function readIn(lang, asked, query: string) {
  return readValues(asked, { form: formOf(new URLSearchParams(query)), lang, today: '2026-06-01' });
}

test('a date that can be read two ways is refused in English, and a stored one is read back', async () => {
  const asked = ask.group({ due: ask.date('Échéance') });
  assert.deepEqual(await readIn('fr', asked, 'due=03/04/2026'), ok({ due: '2026-04-03' }));
  assert.equal((await readIn('en', asked, 'due=03/04/2026')).ok, false);
  const { saved } = formContent(asked, { saved: { due: '2026-04-03' } }, 'en');
  assert.deepEqual(await readIn('en', asked, `due=${saved.due}`), ok({ due: '2026-04-03' }));
});

test('a field may accept other answers than its page asks for', async () => {
  const asked = ask.group({
    size: ask.choice('Taille', sizes).asText(),
    extras: ask.choices('Options', sizes).asText().askedIf(false),
    comment: ask.long('Avis', { max: 5000, mayOverrun: true }).ifBlank('').shownWhen('size', ['large']),
    seats: ask.integer('Places').codes({ default: 'SEATS_INVALID' }).optional().mustBeSent(),
    version: ask.version(),
  });
  const { questions, saved, values } = formContent(
    asked,
    { saved: { seats: null, comment: 'Bien' }, values: { seats: 3, size: 'small' } },
    'fr',
  );
  assert.deepEqual([saved, values], [{ comment: 'Bien' }, { size: 'small' }]);
  assert.deepEqual(
    questions.map(({ name, optional, maxlength }) => [name, Boolean(optional), maxlength]),
    [
      ['size', false, undefined],
      ['comment', false, undefined],
      ['seats', true, undefined],
    ],
  );
  assert.deepEqual(
    await readIn('fr', asked, 'size=huge&extras=a&extras=b&comment=Bien&seats=&version=2'),
    ok({ size: 'huge', extras: 'a\nb', comment: 'Bien', seats: null, version: 2 }),
  );
  const codes = async (query: string) => (await readIn('fr', asked, query)).refusals.map((one) => one.code);
  assert.deepEqual(await codes(''), ['REQUIRED', 'REQUIRED']);
  assert.deepEqual(await codes('seats=x&version=-1'), ['SEATS_INVALID', 'REQUIRED']);
});
