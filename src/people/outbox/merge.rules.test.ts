import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formOf } from '#kit/http/form.ts';
import type { MergeField } from '#kit/lists/list.ts';
import { composeMailing } from './mailing.actions.ts';
import type { Addressee } from './mailing.rules.ts';
import { type Draft, merge, recipientFields, unknownFields } from './merge.rules.ts';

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
  assert.ok(blank.messages.some((one) => one.body.startsWith('Bonjour,\n')));
  const replaced = merge(draft('Bonjour {nom|à vous}'), addressees, fields);
  assert.deepEqual([replaced.gaps, replaced.messages[1]?.body], [[], 'Bonjour à vous']);
});

test('an address gets each different text once, greeted and in its language', () => {
  const other = { subject: 'Subject', body: '{demande}' };
  assert.deepEqual(
    merge(draft('{demande}', { other }), addressees, fields).messages.map((one) => one.body),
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
  assert.equal(messages[0]?.body, 'Bonjour Anna Roux, Armor');
  assert.deepEqual(gaps, [{ field: '{nom_du_destinataire}', names: ['B'] }]);
});

test('values follow the language given for a single text', () => {
  const subjectOf = (typed: Record<string, string>): string | undefined => {
    const form = formOf(new URLSearchParams({ subject: '{demande}', text: 'A', ...typed }));
    const composed = composeMailing(form, { addressees, fields, lang: 'en', signatures: { fr: '', en: '' } });
    return composed.ok ? composed.value.messages[0]?.subject : undefined;
  };
  assert.equal(subjectOf({}), '0 en');
  assert.equal(subjectOf({ textLang: 'fr' }), '0 fr');
  assert.equal(subjectOf({ textLang: 'fr', otherSubject: 'B', otherText: 'B' }), '0 en');
});
