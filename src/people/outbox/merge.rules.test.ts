import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { MergeField } from '#kit/lists/list.ts';
import type { Addressee } from './mailing.rules.ts';
import {
  type Draft,
  draftOf,
  firstNameField,
  merge,
  recipientFields,
  typedMessage,
  unknownFields,
} from './merge.rules.ts';

const fields: MergeField[] = [
  { id: 'nom', head: 'Nom', value: (rank) => ['Anna\r\nBcc: $& {nom}', null, 'Yann', 'Yann'][rank] ?? null },
  { id: 'demande', head: 'Montant demandé', value: (rank, lang) => `${rank} ${lang}` },
];
const addressees: Addressee[] = [
  { address: 'a@x.example', name: 'A', rank: 0, lang: null },
  { address: 'b@x.example', name: 'B', rank: 1, lang: 'en' },
  { address: 'y@x.example', name: 'Y', rank: 2, lang: 'fr' },
  { address: 'y@x.example', name: 'Y', rank: 3, lang: 'fr' },
];

function draft(body: string, rest: Partial<Draft> = {}): Draft {
  return { lang: 'fr', main: { subject: 'Objet', body }, other: null, missing: null, ...rest };
}

test('a field is found however it is typed, and an unknown one is named', () => {
  const text =
    '{NOM} {{ nom }} {Montant demandé} {montant_demande} {demande} {nom|x} {} {1} {prénom} {{ville}}';
  assert.deepEqual(unknownFields(text, fields), ['{prénom}', '{ville}']);
});

test('a value stays text, and a missing one is reported unless the author gave a replacement', () => {
  const { messages, gaps } = merge(
    draft('', { main: { subject: '{nom}', body: 'Chère {{nom}}' } }),
    addressees,
    fields,
  );
  assert.equal(messages[0]?.subject, 'Anna Bcc: $& {nom}');
  assert.deepEqual(gaps, [{ field: '{nom}', names: ['B'] }]);
  const skipped = merge(draft('{nom}', { missing: 'skip' }), addressees, fields);
  assert.deepEqual(
    skipped.messages.map((one) => one.name),
    ['A', 'Y'],
  );
  const blank = merge(draft('Bonjour {nom|},\nMerci.'), addressees, fields);
  assert.ok(blank.messages.some((one) => one.body().startsWith('Bonjour,\n')));
  const replaced = merge(draft('Bonjour {nom|à vous}'), addressees, fields);
  assert.deepEqual([replaced.gaps, replaced.messages[1]?.body()], [[], 'Bonjour à vous']);
});

test('an address gets each different text once, greeted and in its language', () => {
  const other = { subject: 'Subject', body: '{demande}' };
  assert.deepEqual(
    merge(draft('{demande}', { other }), addressees, fields).messages.map((one) => one.body()),
    ['Bonjour,\n\n0 fr', 'Hello,\n\n1 en', 'Bonjour,\n\n2 fr', 'Bonjour,\n\n3 fr'],
  );
  assert.equal(merge(draft('À lundi.'), addressees, fields).messages.length, 3);
});

test('a message without a version in its reader’s language is wholly in the author’s', () => {
  assert.equal(merge(draft('Texte'), addressees, fields).messages[1]?.lang, 'fr');
});

test('each address of a row gets its own person’s name, under the field’s name in either language', () => {
  const personName = (address: string) => (address === 'a@x.example' ? 'Anna Roux' : null);
  const own = recipientFields([{ name: 'Armor', addresses: [], organisation: 'Armor', personName }], 'fr');
  const two = addressees.slice(0, 2).map((one) => ({ ...one, rank: 0 }));
  const { messages, gaps } = merge(
    draft('Bonjour {recipient_name}, {organisation_du_destinataire}'),
    two,
    own,
  );
  assert.equal(messages[0]?.body(), 'Bonjour Anna Roux, Armor');
  assert.deepEqual(gaps, [{ field: '{nom_du_destinataire}', names: ['B'] }]);
});

test('values follow the language given for a single text', () => {
  const subjectOf = (typed: Record<string, string>): string | undefined => {
    const blank = {
      subject: '{demande}',
      text: 'A',
      textLang: '',
      otherSubject: null,
      otherText: null,
      missing: '',
    };
    return merge(draftOf({ ...blank, ...typed }, 'en'), addressees, fields).messages[0]?.subject;
  };
  assert.equal(subjectOf({}), '0 en');
  assert.equal(subjectOf({ textLang: 'fr' }), '0 fr');
  assert.equal(subjectOf({ textLang: 'fr', otherSubject: 'B', otherText: 'B' }), '0 en');
});

function withFirstName(stored: string | null, body: string, rest: Partial<Draft> = {}) {
  return merge(draft(body, rest), addressees.slice(0, 1), [firstNameField(() => stored, 'fr')]);
}

test('a greeting reads well without a first name, and asks nothing', () => {
  const cases = [
    ['Bonjour {prenom},', 'Bonjour,'],
    ['Bonjour {{Prénom}} ,', 'Bonjour,'],
    ['Bonjour, {prenom}', 'Bonjour,'],
    ['Bonsoir {prenom|} !', 'Bonsoir !'],
    ['Hi {first_name}!', 'Hi!'],
    ['Chère {prenom},', 'Bonjour,'],
    ['Cher(e) {prenom_du_destinataire},', 'Bonjour,'],
    ['Bonjour cher {prenom}, merci.', 'Bonjour, merci.'],
    ['Dear {recipient_first_name},', 'Hello,'],
    ['{prenom},', 'Bonjour,'],
    ['Bonjour {prenom|à tous},', 'Bonjour à tous,'],
    ['Bonjour {prenom},\nOui.\nHello {prenom},', 'Bonjour,\nOui.\nHello,'],
  ];
  for (const [typed = '', expected] of cases) {
    const { messages, gaps } = withFirstName(null, `${typed}\nTexte`);
    assert.deepEqual(
      [messages[0]?.body(), messages[0]?.lacksFirstName, gaps],
      [`${expected}\nTexte`, true, []],
    );
  }
});

test('elsewhere a missing first name is a question, and its blank leaves no stray comma', () => {
  const main = { subject: '{prenom}, venez', body: 'Bonjour,\nMerci {prenom}. À bientôt, {prenom} !' };
  const { messages, gaps } = withFirstName(null, '', { main });
  assert.equal(gaps.length, 1);
  assert.deepEqual([messages[0]?.subject, messages[0]?.body()], ['Venez', 'Bonjour,\nMerci. À bientôt !']);
});

test('a first name gets its usual case, and a column of that name keeps its field', () => {
  const greeted = ['JEAN-LUC', 'léa', 'JB', 'McKenzie', '?', 'a@b.fr'].map((name) =>
    withFirstName(name, 'Bonjour {prenom},').messages[0]?.body().slice(7),
  );
  assert.deepEqual(greeted, [' Jean-Luc,', ' Léa,', ' JB,', ' McKenzie,', ',', ',']);
  const own = [firstNameField(() => 'Léa', 'fr'), { id: 'col_1', head: 'Prénom', value: () => 'Zoé' }];
  assert.equal(merge(draft('Bonjour {prenom}'), addressees, own).messages[0]?.body(), 'Bonjour Zoé');
});

test('a template with two versions opens in its reader’s language', () => {
  const both = draft('Texte', { other: { subject: 'Subject', body: 'Text' } });
  const reopened = draftOf({ ...typedMessage(both, 'en'), missing: '' }, 'en');
  assert.deepEqual([reopened.lang, reopened.main, reopened.other], ['en', both.other, both.main]);
});
