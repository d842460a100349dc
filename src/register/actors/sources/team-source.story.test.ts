import assert from 'node:assert/strict';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import type { SeenPage } from '../../../../test/harness/visitor.ts';
import { story } from '../../../../test/harness/world.ts';
import { factFormWords } from '../company-facts/messages.ts';
import { figureFormWords } from '../figures/messages.ts';
import { linkWords, siteWords } from '../links/messages.ts';
import { sourceFaultWords } from './messages.ts';
import { teamSource } from './rules.ts';

const forms = [
  ['faits/nouveau?type=headcount', factFormWords.save, 'company_fact', { date: '2024', value: '12' }],
  [
    'chiffres/nouveau',
    figureFormWords.save,
    'actor_figure',
    { indicator: 'emplois-salaries', period: '2013', value: '40' },
  ],
  ['liens', linkWords.save, 'relation', { type: 'partner_of', to: 'inovallee' }],
  ['implantations', siteWords.save, 'actor_site', { commune: 'Meylan' }],
] as const;

function isOpen(page: SeenPage) {
  return page.root.querySelector('[name=publisher]')?.closest('details')?.hasAttribute('open');
}

story('a fact, a figure, a link and a site need no source, but half of one is refused', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const { title } = teamSource('', '');
  for (const [path, button, table, typed] of forms) {
    const page = await lead.get(`/acteurs/petale/${path}`);
    assert.equal(isOpen(page), false, path);
    const { action, fields } = page.form(button.fr);
    const refused = await lead.post(action, { ...fields, ...typed, title: 'Un article (fictif)' });
    assert.deepEqual([refused.status, isOpen(refused)], [422, true], path);
    assert.ok(refused.text.includes(sourceFaultWords.PUBLISHER_REQUIRED.fr), path);
    assert.equal((await lead.post(action, { ...fields, ...typed })).status, 200, path);
    const stored = await sqlOn(
      world,
      `select s.published, t.mark from register.${table} as t join register.source as s on s.id = t.source_id
        join people.mandate as m on m.id = t.mandate_id join people.organisation as o on o.id = m.organisation_id
        where s.title = $1 and s.publisher = o.name and s.consulted_on = '2026-11-23'`,
      [title],
    );
    assert.deepEqual(stored, [{ published: '2026-11-23', mark: 'S' }], path);
  }
  const managed = await lead.get('/acteurs/petale/faits/gestion');
  const correction = managed.root.querySelector('a[href*="remplace="]')?.getAttribute('href') ?? '';
  assert.equal(isOpen(await lead.get(correction)), true, 'a correction shows the source that it keeps');
});
