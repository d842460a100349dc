import assert from 'node:assert/strict';
import { test } from 'node:test';
import { tryFile } from '../../../test/harness/import-file.ts';
import { quoteAddressLines, rowAddresses, withAddressColumns } from './address-lines.ts';
import { personFields } from './person-columns.ts';
import type { ImportFile } from './spec.ts';

const fields = personFields.map((field) => ({ ...field, repeats: field.name === 'email' }));
const target = { name: 'people', label: { fr: '', en: '' }, fields, review: withAddressColumns };

function plan({ rows }: ImportFile) {
  return { rows: [], items: rows.flatMap(rowAddresses) };
}

async function read(text: string): Promise<string> {
  const { items, open } = await tryFile(target, await quoteAddressLines(Buffer.from(text)), plan);
  return [...open, ...items.map(({ email, name }) => (name ? `${name}=${email}` : email))].join(' ');
}

test('every address of a line is read, and a first line with one is no header', async () => {
  for (const text of [
    'a@x.example; b@x.example; c@x.example',
    'a@x.example,b@x.example,c@x.example,',
    'a@x.example b@x.example\r\nC@x.example\r\n',
    'a@x.example\tb@x.example\n\nc@x.example',
    'a@x.example ::: b@x.example ::: c@x.example',
    'À : a@x.example, b@x.example\nCc: <c@x.example>',
    'mailto:a@x.example; mailto:b@x.example?subject=x\nc@x.example',
    'Email\na@x.example\nb@x.example; c@x.example',
    'Email;Email 2;Email du parrain\na@x.example;b@x.example;p@x.example\n;c@x.example;p@x.example',
    'Contact;Startup;a@x.example\nMembre;Startup;b@x.example\nMembre;Fonds;c@x.example',
  ])
    assert.equal(await read(text), 'a@x.example b@x.example c@x.example', text);
});

test('an address keeps the name that a mail program wrote before it', async () => {
  for (const text of [
    'Dora Gemel <d@x.example>\nÉli Henrot <e@x.example>\nf@x.example',
    'Dora Gemel <d@x.example>, "Henrot, Éli" <e@x.example>, f@x.example',
    'Dora Gemel d@x.example\nÉli Henrot (e@x.example)\nf@x.example',
    'Gemel, Dora <d@x.example>; Henrot, Éli <e@x.example>; f@x.example',
    "'Dora Gemel' <d@x.example>,Éli Henrot [mailto:e@x.example], f@x.example <f@x.example>",
  ])
    assert.equal(await read(text), 'Dora Gemel=d@x.example Éli Henrot=e@x.example f@x.example', text);
});

test('a line that is longer than a cell loses no address', async () => {
  const emails = Array.from({ length: 2000 }, (_, rank) => `personne${rank}@x.example`);
  assert.equal(await read(emails.join(', ')), emails.join(' '));
});
