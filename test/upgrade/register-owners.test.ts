import assert from 'node:assert/strict';
import { test } from 'node:test';
import { exampleId } from '#kit/base/ids.ts';
import { migrate } from '#kit/db/migrate.ts';
import { openPglite } from '#kit/db/pglite-source.ts';
import { listedNames } from '../harness/actor-steps.ts';
import { worldOn } from '../harness/world.ts';
import { readSnapshot, restore, select } from './snapshot.ts';
import { releasedTables } from './upgraded.ts';

// In the released schema: a second team's actor, which uses an indicator and a subdomain of the first team.
const secondTerritory = `do $$
declare
  id uuid := gen_random_uuid();
  source uuid := (select s.id from register.source s limit 1);
  lead people.mandate := (select m from people.mandate m join people.organisation o on o.id = m.organisation_id
    where o.slug = 'digital-grenoble' and m.role = 'territory_lead' limit 1);
begin
  insert into people.organisation values (id, 'littoral', 'Littoral', 'territory');
  insert into people.mandate values (id, lead.person_id, id, 'territory_lead', '2026-01-01', null, 'test');
  insert into register.subdomain values (id, 'energy', 'Houle marine', 'Swell', null, null, 'houle marine', 1, now(), lead.id);
  insert into register.actor (id, slug, name, kind, domains, subdomains, source_id, mark)
    values (id, 'ventomer', 'Ventomer', 'sme', '{energy}', '{energy.houle-marine}', source, 'S');
  insert into register.field_value (id, actor_id, field, content, source_id, mark, read_on, mandate_id, entered_at)
    values (id, id, 'name', '"Ventomer"', source, 'S', '2026-01-01', id, now());
  insert into register.actor_figure (id, actor_id, indicator_id, measure, kind, period, number, source_id, mark, read_on, mandate_id, entered_at)
    select a.id, a.id, i.id, i.measure, i.kind, '2020', 4321, source, 'S', '2026-01-01', a.id, now()
    from register.indicator i, register.actor a where i.code = 'etudiants' and a.slug = 'ventomer';
end $$`;

test('a register that two territories shared is split between them, and old addresses still lead to the actors', async (t) => {
  const snapshot = readSnapshot(new URL('fixtures/2431bf4-example.json.br', import.meta.url));
  const source = await openPglite({ folder: null, template: await releasedTables(snapshot) });
  t.after(() => source.close());
  await restore(source, snapshot);
  const connection = await source.acquire();
  await connection.exec(secondTerritory).finally(() => source.release(connection));
  await migrate(source, new Date(snapshot.takenAt));

  const visitor = worldOn(source, { example: true, sandbox: false }).visitor();
  assert.deepEqual(await listedNames(visitor, '/territoires/littoral/acteurs.json'), ['Ventomer']);
  assert.ok(!(await listedNames(visitor)).includes('Ventomer'));
  assert.equal((await visitor.get('/acteurs/ventomer')).path, '/territoires/littoral/acteurs/ventomer');
  const claim = await visitor.raw('/acteurs/ventomer/revendication', { method: 'POST' });
  assert.deepEqual(
    [claim.status, claim.headers.get('location')],
    [307, '/territoires/littoral/acteurs/ventomer/revendication'],
  );
  assert.match(
    (await visitor.get('/territoires/littoral/acteurs/chiffres.csv')).body,
    /ventomer.*etudiants.*4321/,
  );
  assert.match((await visitor.get('/territoires/littoral/acteurs.csv')).body, /Houle marine/);

  const [row] = await select<{ id: string }>(
    source,
    `select id from people.organisation where slug = 'littoral'`,
  );
  const id = row?.id ?? '';
  await visitor.post('/entrer-comme', { mandate: exampleId('mandate/territory-lead') });
  const corrected = await visitor.submit(
    await visitor.get(`/territoires/littoral/acteurs/ventomer/chiffres/nouveau?remplace=${id}`),
    'Enregistrer ce chiffre',
    { 'Un nombre': '4322' },
  );
  assert.match(corrected.text, /4 322.*Chiffres corrigés ou retirés \(1\)/);
});
