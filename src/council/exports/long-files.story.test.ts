import assert from 'node:assert/strict';
import { parse } from 'csv-parse/sync';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { story, type World } from '../../../test/harness/world.ts';
import { deliberationBatches, listDeliberations } from '../deliberations/queries.ts';

/** Copies of the example's public resolutions, each with the date, matter and number that a CSV row needs. */
async function addCopies(world: World, prefix: string, each: number): Promise<void> {
  await sqlOn(
    world,
    `with copies as materialized (
       select n, d.id, d.assembly_id, d.recorded_at, gen_random_uuid() as copy, $1 || n || '-' || d.slug as slug
       from council.deliberation as d join council.assembly as a on a.id = d.assembly_id, generate_series(1, $2::int) as n
       where a.open_to = 'everybody' and d.slug not like 'copy-%'),
     heads as (insert into council.deliberation (id, assembly_id, slug, standing, recorded_at)
       select copy, assembly_id, slug, 'historical', recorded_at from copies),
     matters as (insert into council.deliberation_matter select copy, 1, '7.4', recorded_at from copies),
     numbers as (insert into council.register_number
       select copy, assembly_id, 'real', number, number, null, 'typed', recorded_at
       from copies, lateral (select right(copy::text, 12) as number) as own)
     insert into council.deliberation_version
     select (jsonb_populate_record(v, jsonb_build_object('deliberation_id', c.copy,
       'decided_on', date '2020-01-01' + c.n % 30, 'not_before', null, 'not_after', null, 'object', '=1+1'))).*
     from copies as c join council.deliberation_version as v on v.deliberation_id = c.id`,
    [`copy-${prefix}`, each],
  );
}

story('long files of resolutions follow the list, whatever is added while they are read', async (world) => {
  const clerk = await world.enter('mandate/council-secretariat');
  await clerk.submit(await clerk.get('/conseil/siret'), 'Enregistrer', {
    SIRET: '999 901 242 00019',
    'Document source': 'Numéro fictif',
    'Lien vers ce document': 'https://example.org/siret',
  });
  await addCopies(world, 'a', Math.ceil(760 / (await listDeliberations(world.ctx)).length));
  const listed = await listDeliberations(world.ctx);
  const lead = await world.enter('mandate/territory-lead');
  const { deliberations } = JSON.parse((await lead.get('/conseil/deliberations.json')).body);
  assert.deepEqual(
    deliberations.map((one: { id: string }) => one.id),
    listed.map((one) => one.id),
  );
  const before = (await lead.get('/conseil/deliberations.csv')).body;
  assert.equal(
    parse(before).filter((row) => row.includes('=1+1')).length,
    listed.filter((one) => one.slug.startsWith('copy-')).length,
  );

  const [paused, batches] = [
    await lead.raw('/conseil/deliberations.csv'),
    await deliberationBatches(world.ctx),
  ];
  const first = (await batches.next()).value;
  await addCopies(world, 'b', 2);
  assert.deepEqual([first, ...(await Array.fromAsync(batches))].flat(), listed);
  assert.equal(await paused.text(), before);
  assert.ok(parse((await lead.get('/conseil/deliberations.csv')).body).length > parse(before).length);
});
