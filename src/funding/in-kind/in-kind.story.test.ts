import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import { SeenPage, type Visitor } from '../../../test/harness/visitor.ts';
import { story } from '../../../test/harness/world.ts';
import { runSql } from '../../../test/ledger/some-books.ts';
import type { Fields } from '../example/example.ts';
import { rehearsalSirets } from '../example/example.ts';
import { verifyBooks } from '../public.ts';
import { readInKind } from './queries.ts';

const path = '/financements/nature';
const hall = {
  standing: 'real',
  what: 'Une halle',
  giver: 'Ville',
  beneficiary: 'Association',
  quantity: '1 200,5',
  unit: 'm²',
  day: '2026-11-02',
  act: 'Bail 4',
  once: 'the-same-key',
};

async function send(who: Visitor, fields: Fields, file?: File) {
  const body = new FormData();
  for (const [name, value] of Object.entries(fields)) body.set(name, value);
  if (file) body.set('files', file);
  const answer = await who.raw(`${path}/nouveau`, { method: 'POST', body });
  return new SeenPage(answer.status, path, await answer.text(), answer.headers);
}

story('FND-13, FND-14: cash and kind are never summed, and what has no amount is said so', async (world) => {
  const { text } = await world.visitor().get(path);
  assert.match(text, /400 000 € 24 000 €, sans compter 1 apport dont la valeur n’est pas connue/);
  assert.match(text, /Apports promis, non chiffrés.*Métro/);
  assert.doesNotMatch(text, /424 000|Contre-passer/);
});

story(
  'L13: a contribution needs its evidence and, with a value, its method; its files are not public',
  async (world) => {
    const [operator, manager] = [
      await world.enter('mandate/operator'),
      await world.enter('mandate/fund-manager'),
    ];
    assert.equal((await send(manager, hall)).status, 403);
    const bad = await send(operator, {
      ...hall,
      quantity: '0',
      value: '10',
      giverSiret: '12',
      award: exampleId('application/loan'),
    });
    assert.match(
      bad.text,
      /SIRET de l’apporteur —.*supérieur à zéro.*été estimée.*joignez un fichier.*autre SIRET/,
    );
    assert.equal((await send(operator, { ...hall, url: 'javascript:alert(1)' })).status, 422);
    const lease = new File(['%PDF-1.4\n%%EOF\n'], 'bail.pdf');
    for (const time of ['first', 'again'])
      assert.equal((await send(operator, hall, lease)).status, 303, time);
    assert.equal((await readInKind(world.ctx)).length, 3);
    const seen = await world.visitor().get(`${path}?livres=reels`);
    assert.match(seen.text, /Une halle 1 200,5 m²/);
    assert.doesNotMatch(seen.text, /bail\.pdf|prototypage/);
    const file =
      (await operator.get(seen.path)).root.querySelector('a[href*="/pieces/"]')?.getAttribute('href') ?? '';
    assert.match((await operator.get(file)).body, /^%PDF/);
    assert.equal((await manager.get(file)).status, 404);
    assert.ok((await verifyBooks(world.ctx)).intact);
    await runSql(world.ctx, 'alter table evidence.piece disable trigger user');
    await runSql(world.ctx, `update evidence.piece set sha256 = repeat('0', 64) where filename = 'bail.pdf'`);
    assert.partialDeepStrictEqual(await verifyBooks(world.ctx), { fault: 'PIECES_DIFFER' });
  },
);

story('a contribution is reversed once: it stays readable and counts no more', async (world) => {
  const operator = await world.enter('mandate/operator');
  const valued = (await readInKind(world.ctx)).find((one) => one.valueCents !== null);
  const reverse = () => operator.post(`${path}/${valued?.id}/contrepassation`, { reason: 'Doublon' });
  assert.match(
    (await reverse()).text,
    /400 000 € valeur non connue.*Contre-passé le 23 novembre 2026 : Doublon/,
  );
  assert.match((await reverse()).text, /déjà contre-passé/);
});

story(
  'aid in kind to an association without a SIRET enters the SCDL file by its RNA number',
  async (world) => {
    const operator = await world.enter('mandate/operator');
    const valued = {
      ...hall,
      giverSiret: rehearsalSirets[0],
      value: '30 000',
      method: 'Loyer',
      url: 'https://ville.invalid/bail',
    };
    assert.equal((await send(operator, { ...valued, beneficiaryRna: '380475558' })).status, 422);
    assert.equal((await send(operator, { ...valued, beneficiaryRna: 'w 000000001' })).status, 303);
    const file = await world.visitor().download('/financements/exports/scdl-subventions.csv');
    assert.match(file.toString(), /Association,,W000000001,Une halle,30000\.00,aide en nature/);
  },
);
