import assert from 'node:assert/strict';
import { correctionRefusals } from '#evidence/corrections/messages.ts';
import { correct, linkWith } from '../../test/harness/corrections.ts';
import { fills, says } from '../../test/harness/funding-steps.ts';
import { addTerritory } from '../../test/harness/other-file.ts';
import { ownProgramme } from '../../test/harness/own-programme.ts';
import { onEmpty, story } from '../../test/harness/world.ts';
import { refusals } from './core/messages.ts';

onEmpty(
  'hubs and competitions are corrected, withdrawn and restored, with a public reason',
  async (world) => {
    const office = await (await ownProgramme(world)).person('Bruno', ['programme_office', 'office']);
    const read = async (path: string) => (await world.visitor().get(path)).text;
    const hubs = '/international/hubs';
    await fills(office, `${hubs}/statut`, {
      place: 'Crok, Irlande',
      status: 'project',
      since: '2020-01-01',
      source: 'Acte',
    });
    const page = await fills(office, `${hubs}/decompte`, {
      whatFr: 'Relais',
      value: '444',
      asOf: '2020',
      source: 'Bilan',
    });
    const [status, count] = [linkWith(page, '/statuts/'), linkWith(page, '/decomptes/')];
    says(await correct(office, status, 'save'), 422, correctionRefusals.NOTHING_CHANGED.fr);
    assert.equal((await correct(office, status, 'save', { place: 'Cork, Irlande', reason: '' })).status, 422);
    says(await correct(office, status, 'save', { place: 'Cork, Irlande' }), 200, 'Cork, Irlande');
    await correct(office, count, 'save', { value: '555' });
    assert.match(await read(hubs), /Relais ?555.*Erreur de saisie/);
    assert.match((await office.get(count)).text, /Nombre\s: 444/);
    await correct(office, count, 'withdraw');
    assert.doesNotMatch(await read(hubs), /555/);
    says(
      await office.post(count, { act: 'withdrawn', reason: 'Encore' }),
      422,
      correctionRefusals.CORRECTED_MEANWHILE.fr,
    );
    await correct(office, count, 'restore');
    assert.match(await read(hubs), /555/);

    const { path } = await fills(office, '/international/nouveau-concours', { nameFr: 'Tiket', tie: 'real' });
    const stage = (name: string, value: string) =>
      fills(office, `${path}/decompte`, {
        stage: name,
        value,
        unit: 'project',
        asOf: '2020',
        source: 'Bilan',
      });
    const few = linkWith(await stage('candidates', '5'), '/decomptes/');
    assert.equal((await stage('laureates', '20')).status, 422);
    await correct(office, few, 'withdraw');
    says(await stage('laureates', '20'), 200);
    says(await correct(office, few, 'restore'), 422, 'ne peut pas dépasser');
    says(await correct(office, `${path}/correction`, 'save', { nameFr: 'Ticket' }), 200, 'Ticket');
    await correct(office, `${path}/correction`, 'withdraw');
    assert.equal((await world.visitor().get(path)).status, 404);
    assert.equal(linkWith(await office.get('/international'), '/correction'), `${path}/correction`);
  },
);

story('any company joins a mission; its results are corrected, and the mission withdrawn', async (world) => {
  await addTerritory(world, 'voisin');
  const neighbour = await world.enter('mandate/voisin-lead');
  const added = await fills(neighbour, '/territoires/voisin/acteurs/nouveau', {
    name: 'Voisine Robotique',
    kind: 'startup',
    title: 'Site fictif',
    publisher: 'Voisine',
    readOn: '2026-11-01',
  });
  says(added, 200, 'Voisine Robotique');
  const office = await world.enter('mandate/programme-office');
  const plan = {
    nameFr: 'Oslo 2026',
    place: 'Oslo, Norvège',
    startsOn: '2026-01-05',
    endsOn: '2026-01-08',
    tie: 'real',
  };
  const { path } = await fills(office, '/international/nouvelle-mission', plan);
  const join = (actor: string, siren = '') => fills(office, `${path}/ajout`, { actor, siren });
  const joined = await join('Voisine Robotique');
  says(await office.get(linkWith(joined, '/acteurs/')), 200, 'Voisine Robotique');
  says(await join('Inconnue'), 422, 'ajoutez son SIREN');
  says(await join('Inconnue', '123456789'), 422, refusals.SIREN_INVALID.fr);
  says(await join('Inconnue', '732 829 320'), 200, 'Inconnue');
  says(await join('Autre nom', '732829320'), 422, refusals.GOES_ALREADY.fr);
  says(await office.get(`${path}/presse`), 200, 'Inconnue', 'Voisine Robotique');
  assert.doesNotMatch(
    (await fills(office, `${path}/retrait`, { actor: 'siren:732829320' })).text,
    /Inconnue/,
  );
  says(await join('Connue', '732829320'), 200, 'Connue');

  const measured = await fills(office, `${path}/resultats`, {
    investment: '12000',
    asOf: '2026-02-01',
    source: 'Bilan',
  });
  const result = linkWith(measured, '/resultats/');
  says(await correct(office, result, 'save', { source: 'Bilan final' }), 200, 'Bilan final');
  assert.match((await correct(office, result, 'save', { investment: '120000' })).text, /120\s000/);
  await correct(office, result, 'withdraw');
  assert.doesNotMatch((await office.get(path)).text, /120\s000/);
  await correct(office, `${path}/annulation`, 'withdraw');
  (await world.visitor().get(`${path}/presse`)).shows('Erreur de saisie').lacks('Connue');
  says(await correct(office, `${path}/annulation`, 'restore'), 200, 'Connue');
});
