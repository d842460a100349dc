import assert from 'node:assert/strict';
import { addFiled, addLabelled, stepOn } from '../../../../test/harness/life-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { story } from '../../../../test/harness/world.ts';

const compared = (...slugs: string[]) =>
  `/labels/reseau/comparaison?${slugs.map((one) => `avec=${one}`).join('&')}`;

story(
  'the network on a past day: nine territories of eight known places, and who is off the map',
  async ({ visitor }) => {
    const first = await visitor().get('/labels/reseau?au=2014-11-12');
    const map = first.root.querySelector('svg[role=img]');
    assert.match(map?.getAttribute('aria-label') ?? '', /9 départements avec un territoire du réseau/);
    assert.match(first.text, /Digital Grenoble, 2014.*Isère \(38\) labellisé/s);
    const later = await visitor().get('/en/labels/reseau?au=2015-06-25');
    assert.match(later.text, /Not on the map because their département is not known: Lor’nTech, 2015\./);
    const opened = await visitor().get('/labels/reseau');
    assert.match(opened.text, /Aucun label en cours n’est enregistré\. Voici le réseau le .* 201\d/);
    assert.ok(opened.root.querySelectorAll('[data-map=wide] .m-member').length > 12);
    assert.ok(opened.root.querySelectorAll('[data-name]').some((one) => one.text === 'Digital Grenoble'));
    const before = await visitor().get('/labels/reseau?au=2013-01-01');
    assert.match(before.text, /Paris/, 'labelled, since a day that nobody gives');
  },
);

story(
  'two territories or more, of the network; what is unlike says why, what is unknown stays so',
  async (world) => {
    world.at('2026-11-23T09:00:00Z');
    const carriers = { a: 'Grenoble-Alpes Métropole', b: 'Rennes Métropole', c: 'Une association (fictive)' };
    for (const [slug, carrier] of Object.entries(carriers)) {
      const { id } = await addLabelled(world, slug);
      await sqlOn(world, 'update label.candidature set carrier = $2 where id = $1', [id, carrier]);
      await addFiled(world, id, { jobs: 100, commitments: [] });
    }
    const anybody = world.visitor();
    for (const address of [compared('a'), compared('a', 'aucun'), compared('a', 'b', 'c', 'd', 'e')])
      assert.match((await anybody.get(address)).text, /Choisissez au moins deux territoires/);
    const { text } = await anybody.get(compared('a', 'b', 'c'));
    assert.match(text, /Habitants de l’intercommunalité [\d ]+ [\d ]+ non connu non toutes les valeurs/);
    assert.match(text, /Engagements tenus non connu non connu non connu non moins de deux valeurs/);
    assert.doesNotMatch(text, /selon le dossier/, 'which figures a territory chose is not for all');
    const office = await (await world.enter('mandate/programme-office')).get(compared('a', 'b'));
    // Each of these territories answers a call of its own.
    assert.match(
      office.text,
      /selon le dossier 100 emplois Métropole, 2026 100 emplois Métropole, 2026 non les appels diffèrent/,
    );
  },
);

story(
  'the deadlines of labels: for the office and the State, what is late first, and what the calendar will do',
  async (world) => {
    world.at('2026-11-23T09:00:00Z');
    await addLabelled(world, 'essai');
    await addLabelled(world, 'autre');
    await stepOn(world, 'autre', 'audit_opened');
    await stepOn(world, 'autre', 'confirmed');
    await stepOn(world, 'autre', 'put_back_in_play', { until: '2027-12-01' });
    world.at('2027-11-25T09:00:00Z');
    const { text } = await (await world.enter('mandate/programme-office')).get('/labels/echeances');
    assert.match(
      text,
      /En retard.*Candidature essai Fin de la première période 23 novembre 2027 2 jours de retard/s,
    );
    assert.match(
      text,
      /À venir.*Candidature autre Dernier jour pour renouveler le label.*dans 6 jours.*expire automatiquement le lendemain/s,
    );
    assert.equal((await (await world.enter('mandate/essai-lead')).get('/labels/echeances')).status, 403);
  },
);

story(
  'a territory is on the map where it said it is, and today’s counts bear today’s date',
  async (world) => {
    world.at('2026-11-23T09:00:00Z');
    const { id } = await addLabelled(world, 'a');
    await addLabelled(world, 'b');
    await sqlOn(
      world,
      `insert into label.candidature_territory (candidature_id, kind, code) values ($1, 'commune', '48095')`,
      [id],
    );
    assert.match((await world.visitor().get('/labels/reseau')).text, /Lozère \(48\) labellisé/);
    world.at('2027-06-15T09:00:00Z');
    assert.match(
      (await world.visitor().get(`${compared('a', 'b')}&au=2026-12-01`)).text,
      /Situation au 15 juin 2027/,
    );
  },
);
