import assert from 'node:assert/strict';
import { parse } from 'csv-parse/sync';
import { parquetReadObjects } from 'hyparquet';
import { addActors } from '../../../../bench/many-actors.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { fileStarts } from './files.page.ts';

onPeople(
  'long files have the bytes of a published version, and a paused reader holds nothing up',
  async (world) => {
    await addActors(world.ctx.writer, 0, 1700);
    const lead = await world.enter('mandate/territory-lead');
    await lead.post('/donnees/registre', { once: crypto.randomUUID() });
    const bytesOf = async (path: string): Promise<ArrayBuffer> => {
      const response = await world.visitor().raw(path);
      assert.equal(response.status, 200, path);
      return response.arrayBuffer();
    };
    const both = (name: string) => Promise.all([bytesOf(`/${name}`), bytesOf(`/donnees/registre/1/${name}`)]);
    const texts = ['acteurs.json', 'acteurs.geojson', 'acteurs.csv', 'relations.json', 'relations.csv'];
    for (const name of [...texts, 'relations.parquet', 'acteurs-lisezmoi.txt']) {
      const [live, published] = await both(name);
      assert.ok(Buffer.from(live).equals(Buffer.from(published)), name);
    }
    const [live, published] = await Promise.all(
      (await both('acteurs.parquet')).map((file) => parquetReadObjects({ file })),
    );
    assert.deepEqual([live?.length, live], [1700, published]);

    const [json, csv] = [await lead.raw('/acteurs.json'), await lead.raw('/acteurs.csv')];
    const last = String(live?.at(-1)?.['slug']);
    const saved = await lead.submit(await lead.get(`/acteurs/${last}/modifier`), 'Enregistrer', {
      Nom: '0 renommé',
    });
    assert.match(saved.text, /0 renommé/);
    assert.equal(
      await json.text(),
      Buffer.from(await bytesOf('/donnees/registre/1/acteurs.json')).toString(),
    );
    const rows = parse<{ slug: string }>(await csv.text(), { columns: true, bom: true });
    assert.deepEqual(
      rows.map((row) => row.slug),
      live?.map((row) => row['slug']),
    );
  },
);

onPeople('a file starts with what a slow download of it would have sent', async (world) => {
  await addActors(world.ctx.writer, 0, 4);
  const starts = [
    ['/acteurs.json', fileStarts.actorsJson],
    ['/acteurs.geojson', fileStarts.actorsGeoJson],
    ['/relations.json', fileStarts.otherJson],
    ['/acteurs/chiffres.json', fileStarts.otherJson],
    ['/acteurs-lisezmoi.txt', fileStarts.readme],
  ] as const;
  for (const [lang, prefix] of Object.entries({ fr: '', en: '/en' }))
    for (const [path, startOf] of starts) {
      const { text, headers } = startOf({ lang } as never);
      const file = await world.visitor().raw(prefix + path);
      for (const [name, value] of new Headers(headers)) assert.equal(file.headers.get(name), value, path);
      assert.equal((await file.text()).slice(0, text.length), text, path);
    }
});
