import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Item, Questionnaire } from '../definition.ts';
import { filedFiles, slotOf } from '../files.ts';
import { juryAnswers, juryFiles, juryQuestionnaire } from './for-jury.ts';

const label = (text: string) => ({ fr: text, en: text });
const ask = (key: string, type: string, text: string, more = {}) =>
  ({ kind: 'question', key, type, label: label(text), required: false, ...more }) as Item;
const asking = (...items: Item[]): Questionnaire => ({ items, rules: [], lastKey: 99 });
const file = (key: string, filename = `${key}.pdf`) => ({ slot: slotOf(key), filename });

test('jurors read by type and setting, and the last choice covers earlier versions', () => {
  const first = asking(
    ask('1', 'email', 'Référent', { hiddenFromJury: false }),
    ask('2', 'phone', 'Ligne'),
    ask('3', 'iban', 'Compte'),
    ask('4', 'text', 'Salaire'),
    ask('5', 'text', 'Votre IBAN'),
    ask('6', 'text', 'Votre offre d’IBAN virtuels'),
    ask('7', 'text', 'E-mail marketing'),
  );
  const second = asking(
    ask('4', 'text', 'Salaire', { hiddenFromJury: true }),
    ask('6', 'text', 'Votre offre d’IBAN virtuels', { hiddenFromJury: false }),
  );
  const read = (versions: Questionnaire[]) => juryQuestionnaire(first, versions).items.map((one) => one.key);
  assert.deepEqual(read([first]), ['4', '7']);
  assert.deepEqual(read([first, second]), ['6', '7']);
});

test('a table stored without the setting loses its contact and bank columns', () => {
  const columns = [ask('2', 'text', 'Nom'), ask('3', 'text', 'IBAN'), ask('4', 'email', 'Contact')];
  const asked = asking({ kind: 'rows', key: '1', label: label('Équipe'), required: false, columns } as Item);
  const answers = { 1: { rows: [{ key: '1', cells: { 2: 'Léa', 3: 'FR76 0000', 4: 'lea@ex.invalid' } }] } };
  assert.deepEqual(juryAnswers(juryQuestionnaire(asked, []), answers), {
    1: { rows: [{ key: '1', cells: { 2: 'Léa' } }] },
  });
});

test('an IBAN, an address or a phone number typed in a text answer is masked', () => {
  const read = (text: string) => juryAnswers(asking(ask('1', 'long', 'Notes')), { 1: text })[1];
  const iban = 'FR76 0000 0000 0000 0000 0001 067';
  assert.equal(
    read(`Sur ${iban} ou ${iban.toLowerCase().replaceAll(' ', '')} merci`),
    'Sur […] ou […] merci',
  );
  for (const text of ['lea@exemple.fr', '01 99 00 12 34', '+33 1 99 00 12 34'])
    assert.equal(read(text), '[…]');
  for (const text of ['CO27 et 1 200 000 000 euros', '00000001800010']) assert.equal(read(text), text);
});

test('the files of a question hidden from the jury stay hidden once it is removed', () => {
  const versions = [
    asking(ask('1', 'file', 'Paie', { hiddenFromJury: true }), ask('2', 'file', 'Plan')),
    asking(),
  ];
  assert.deepEqual(juryFiles(versions, [file('1'), file('2'), file('2', 'RIB.pdf')]), [file('2')]);
});

test('a file is filed only while its question and its section are in view', () => {
  const when = { match: 'all', tests: [{ key: '1', op: '>=', value: '10' }] };
  const section = { kind: 'section', key: '4', label: label('Suite'), when } as Item;
  const items = [
    ask('1', 'integer', 'Effectif'),
    ask('2', 'file', 'Plan'),
    ask('3', 'file', 'Bail', { when }),
  ];
  const questionnaire = asking(...items, section, ask('5', 'file', 'Devis'));
  const files = ['2', '3', '5'].map((key) => file(key));
  const filed = (count: string) =>
    filedFiles({ questionnaire, answers: { 1: count }, ownTexts: {} }, [], files);
  assert.deepEqual([filed('10'), filed('9')], [files, [file('2')]]);
});
