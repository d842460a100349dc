import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isDuesReminder, viewWithFilters } from './sent-mail.rules.ts';

test('a mailing is a reminder when it comes from the members, or from a filter on dues', () => {
  const cases: [string, string, boolean][] = [
    ['/territoire/adherents', '', true],
    ['/territoire/acteurs', 'commune=59350&membership=unpaid', true],
    ['/territoire/acteurs', 'membership-sauf=yes', true],
    ['/territoire/acteurs', 'last_reminder-vide=oui', true],
    ['/territoire/acteurs', 'membership=&q=membership&colonne=member', false],
    ['/territoire/acteurs', 'members_of_board=3', false],
    ['/territoire/acteurs', 'membership=yes&act=evenement', false],
    ['/territoire/contacts', '', false],
  ];
  for (const [path, query, expected] of cases)
    assert.equal(isDuesReminder({ path, query: new URLSearchParams(query) }), expected, `${path}?${query}`);
});

test('a view is recognised by its filters, whatever their order, the sort and the columns', () => {
  const views = [{ query: 'colonne=name' }, { query: 'kind=startup&commune=59350&tri=name' }];
  const found = (query: string) => viewWithFilters(views, new URLSearchParams(query));
  assert.equal(found('commune=59350&kind=startup&colonne=siren'), views[1]);
  assert.equal(found('commune=59350'), null);
  assert.equal(found('colonne=name'), null);
});
