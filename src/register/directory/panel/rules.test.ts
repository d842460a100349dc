import assert from 'node:assert/strict';
import { test } from 'node:test';
import { civilDay } from '#kit/dates/instant.ts';
import { sameView } from './address.rules.ts';
import { askedEntries, firstEntries, newestFirst } from './history.rules.ts';

test('entries come newest first, by the day in the site’s time zone', () => {
  const afterMidnight = new Date('2026-03-02T23:30:00Z');
  const morning = new Date('2026-03-02T08:00:00Z');
  const entries = ['2025', morning, '2026-03-02', afterMidnight, '2026-03'].map((when) => ({ when }));
  assert.deepEqual(
    newestFirst(entries, civilDay).map((one) => one.when),
    [afterMidnight, '2026-03-02', morning, '2026-03', '2025'],
  );
});

test('a number of entries that cannot be read gives the first ones', () => {
  for (const asked of [null, '', '-3', '0', 'tout', '1e9', '9999999'])
    assert.equal(askedEntries(asked), firstEntries);
  assert.equal(askedEntries('33'), 33);
});

test('a form comes back to the same filters and panel, without the last notice', () => {
  const place = { path: '/territoire/acteurs', url: { search: '?commune=1&commune=2&fiche=7&supprime=x' } };
  assert.equal(
    sameView(place, { enregistre: 'oui' }),
    '/territoire/acteurs?commune=1&commune=2&fiche=7&enregistre=oui',
  );
});
