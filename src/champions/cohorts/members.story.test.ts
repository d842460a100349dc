import assert from 'node:assert/strict';
import { parse } from 'csv-parse/sync';
import { criteriaFields, publishCohort, writeRules } from '../../../test/harness/champions-steps.ts';
import { openLink } from '../../../test/harness/claim-steps.ts';
import { importFacts } from '../../../test/harness/fact-steps.ts';
import { confirmImport, judgeList } from '../../../test/harness/import-steps.ts';
import { acceptCorrection } from '../../../test/harness/inbox-steps.ts';
import { mergeProfiles } from '../../../test/harness/merge-steps.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { cohortChanges, listCohorts, memberName } from '../public.ts';
import { cohortWords as w } from './messages.ts';

onPeople('a published cohort keeps its count and totals, and says who entered and left', async (world) => {
  const [lead, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
  await confirmImport(
    lead,
    await judgeList(lead, 'Nom;Type\nAlpha;PME\nBeta;PME\nGamma;PME\nDelta;PME\nZeta;PME\n'),
  );
  await importFacts(lead, 'Nom;CA 2025\nAlpha;10 M€\nBeta;20 M€\nGamma;40 M€\nDelta;6 M€\nZeta;1 M€\n');
  const first = await publishCohort(
    lead,
    await writeRules(lead, 'Première', criteriaFields('turnover <= 10 M€')),
  );
  world.at(new Date(world.ctx.now().getTime() + 1_000).toISOString());
  const second = await publishCohort(
    lead,
    await writeRules(lead, 'Seconde', criteriaFields('turnover >= 5 M€')),
  );
  const totals = async () =>
    (await visitor.get('/champions')).root.querySelector('.showcase-totals')?.text ?? '';
  const before = await totals();
  assert.match(before, /Entreprises 4 .*76\sM€/);
  const hasFilters = async (path: string): Promise<boolean> =>
    (await visitor.get(path)).root.querySelector('.showcase-filters') !== null;
  assert.deepEqual([await hasFilters('/champions'), await hasFilters('/champions?q=beta')], [false, true]);

  await lead.post('/acteurs/beta/archiver', { reason: 'Partie à Nantes' });
  await visitor.submit(
    await openLink(visitor, 'gamma', 'direction@gamma.example'),
    'Demander le retrait de l’annuaire',
    { Pourquoi: 'Non.' },
  );
  await acceptCorrection(lead);
  assert.equal((await visitor.get('/acteurs/gamma')).status, 410);

  assert.equal(await totals(), before);
  for (const path of ['/champions', '/integrer/champions', second.path]) {
    const { text, body } = await visitor.get(path);
    assert.ok(text.includes('Beta') && text.includes(w.archived.fr), path);
    assert.doesNotMatch(body, /gamma|href="[^"]*beta|Nantes/i, path);
  }
  assert.match((await visitor.get('/integrer/champions')).text, /4 au total.*n’est plus affiché : 1/);
  assert.match((await visitor.get('/international/presse?cohorte=seconde')).text, /2 sur les 4/);
  const table = async (path: string): Promise<Record<string, string>[]> =>
    parse((await visitor.get(path)).body, { columns: true, bom: true });
  const figures = await table('/champions.csv');
  assert.equal(
    figures.reduce((sum, row) => sum + Number(row['amount_eur']), 0),
    76_000_000,
  );
  assert.deepEqual([figures.at(-1)?.['company'], figures.at(-1)?.['source']], ['anonyme_1', '']);
  const expected = ['alpha listed', 'beta archived', 'delta listed', 'anonyme_1 unnamed'];
  const rows = (await table('/champions/cohortes.csv')).filter((row) => row['promotion'] === 'seconde');
  assert.deepEqual(
    rows.map((row) => `${row['acteur']} ${row['statut']}`),
    expected,
  );
  const [published] = JSON.parse((await visitor.get('/champions/cohortes.json')).body).cohorts;
  assert.deepEqual(
    published.members.map((one: Record<string, string>) => `${one['slug']} ${one['status']}`),
    expected,
  );

  const [latest, earliest] = await listCohorts(world.ctx);
  assert.ok(latest && earliest);
  const changes = await cohortChanges(world.ctx, latest);
  assert.deepEqual(
    [changes?.entered, changes?.left].map((some) => some?.map((one) => memberName(one, 'en'))),
    [['Beta', 'Unnamed company'], ['Zeta']],
  );
  assert.equal(await cohortChanges(world.ctx, earliest), null);
  assert.match((await visitor.get('/champions')).text, /Entrées \(2\) ?Beta.*Sorties \(1\) ?Zeta/);
  assert.ok(!(await visitor.get(first.path)).text.includes(w.changes.fr));

  await mergeProfiles(lead, ['alpha', 'delta'], 'Alpha');
  assert.match(await totals(), /Entreprises 4 /);
  assert.match((await visitor.get(second.path)).text, /fusionnées depuis la publication : 1/);
});
