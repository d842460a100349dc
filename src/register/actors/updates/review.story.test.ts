import assert from 'node:assert/strict';
import { story } from '../../../../test/harness/world.ts';

const path = '/acteurs/a-revoir';
const profile = '/acteurs/minalogic';

story('a profile says when it was last read, and ages without anybody touching it', async (world) => {
  const fresh = await world.visitor().get(profile);
  assert.match(fresh.text, /Dernière mise à jour ou confirmation le \d+(?:er)? novembre 2026/);
  assert.doesNotMatch(fresh.text, /à revoir/);
  world.at('2028-12-01T09:00:00Z');
  const old = await world.visitor().get(profile);
  assert.match(old.text, /à revoir Ces informations ont plus de 24 mois/);
  assert.match(
    (await world.visitor().get(`/en${profile}`)).text,
    /needs review This information is over 24 months/,
  );
});

story(
  'the team lists what is old, by kind, confirms one with what it looked at, and takes it back',
  async (world) => {
    const none = await (await world.enter('mandate/territory-editor')).get(path);
    assert.match(none.text, /Aucune organisation à revoir/);
    world.at('2027-12-20T09:00:00Z');
    const editor = await world.enter('mandate/territory-editor');
    const startups = await editor.get(path);
    assert.match(startups.text, /Start-up \(\d+\)/);
    assert.doesNotMatch(startups.text, /Minalogic/, 'a cluster is good for two years');
    world.at('2028-12-20T09:00:00Z');
    const later = await world.enter('mandate/territory-editor');
    const clusters = await later.get(`${path}?kind=cluster`);
    assert.match(clusters.text, /Pôle ou cluster \(\d+\)/);
    assert.match(clusters.text, /Minalogic/);
    const days = clusters.root.querySelectorAll('tbody tr').length;
    assert.ok(days > 0);

    const page = await later.get(`${profile}/confirmation`);
    assert.match(page.text, /Site https:\/\/www\.minalogic\.com/);
    const refused = await later.submit(page, 'Confirmer l’organisation', { 'Adresse web': 'nulle part' });
    assert.equal(refused.status, 422);
    assert.match(
      refused.text,
      /Saisissez la source que vous avez consultée.*Saisissez une adresse commençant par http/,
      'all at once',
    );
    const done = await later.submit(refused, 'Confirmer l’organisation', {
      'Source consultée': 'Site, mentions légales <b>',
      'Adresse web': 'https://www.minalogic.com',
    });
    assert.match(done.text, /mise à jour ou confirmation le 20 décembre 2028/);
    assert.doesNotMatch((await later.get(`${path}?kind=cluster`)).text, /Minalogic/);
    const again = await later.get(`${profile}/confirmation`);
    assert.match(again.text, /20 décembre 2028 : Site, mentions légales <b>/);
    await later.submit(again, 'Annuler cette confirmation');
    assert.match((await later.get(`${path}?kind=cluster`)).text, /Minalogic/);
    const gone = await later.submit(again, 'Annuler cette confirmation');
    assert.equal(gone.status, 200, 'twice is once');
  },
);

story('what is old and its confirmation are the team’s alone', async (world) => {
  const visitor = world.visitor();
  for (const one of [path, `${profile}/confirmation`])
    assert.match((await visitor.get(one)).path, /^\/connexion/);
  const expert = await world.enter('mandate/expert');
  for (const one of [path, `${profile}/confirmation`]) assert.equal((await expert.get(one)).status, 403);
  const editor = await world.enter('mandate/territory-editor');
  assert.equal((await editor.get('/acteurs/personne-du-tout/confirmation')).status, 404);
});
