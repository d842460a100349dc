import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fileListAddress, readFileFilters } from './file-filters.rules.ts';

const person = '019ab0c4-7e1d-7000-8000-000000000001';

test('an address and its filters say the same', () => {
  for (const address of [
    '/instruction',
    '/instruction?q=m%C3%A9tropole&etat=filed&interlocuteur=moi&retard=oui&tri=-nom',
    '/instruction?interlocuteur=personne',
    `/instruction?interlocuteur=${person}&tri=depuis`,
  ])
    assert.equal(fileListAddress(readFileFilters(new URL(address, 'http://x').searchParams)), address);
});

test('what an address says and nobody knows is ignored', () => {
  const odd = new URLSearchParams('etat=gagnante&interlocuteur=x%27--&retard=peut-etre&tri=prix&page=-1');
  assert.equal(fileListAddress(readFileFilters(odd)), '/instruction');
});
