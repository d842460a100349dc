import assert from 'node:assert/strict';
import { routes } from '#app/routes.ts';
import { exampleId } from '#kit/base/ids.ts';
import { present } from '#kit/base/result.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import type { Role, Viewer } from '#kit/context/viewer.ts';
import { mandatesInForce } from '#people/public.ts';
import { figureGrid, presentedFigure } from '../../../test/harness/figure-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { signIn } from '../../../test/harness/territories.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { onEmpty, type World } from '../../../test/harness/world.ts';
import { crawl } from '../../../test/journey/crawl.ts';
import { windowOf } from '../../../test/journey/in-process.ts';
import {
  candidatureTitle,
  examine,
  fileCandidature,
  grant,
  grantLabel,
  prepareCandidature,
  signAlone,
} from '../../../test/journey/label.ts';
import { User } from '../../../test/journey/user.ts';
import { callTemplates } from '../call/call-editor/queries.ts';
import { findCandidature } from '../candidature/candidatures/queries.ts';
import { commitmentWords } from '../candidature/commitments/messages.ts';
import { noteWords } from '../candidature/council-note/messages.ts';
import { registerCount } from '../candidature/dossier/figures/counts.queries.ts';
import { gridWords } from '../candidature/dossier/figures/messages.ts';
import { agendaCandidatures } from '../candidature/team/council-request.queries.ts';
import { labelsOn } from '../held/network/labels.queries.ts';
import { workspace } from './workspace.page.ts';

const slug = 'armor-numerique-territoire-d-innovation';
const organisations = [
  ['Armor Numérique', 'territory'],
  ['Trégor', 'territory'],
  ['Cap Innovation', 'programme_office'],
  ['Région', 'ministry'],
  ['Conseil', 'council'],
] as const;
const programme = { programme_office: 'Cap Innovation', deciding_authority: 'Région' };
const people = {
  Anna: { ...programme, territory_lead: 'Armor Numérique' },
  Bruno: programme,
  Denis: programme,
  Erwan: { territory_lead: 'Trégor' },
  Fanny: { council_secretariat: 'Conseil' },
};

async function recordTerritoryFigure(user: User): Promise<void> {
  const figure = { indicateur: 'emplois', nom: 'Emplois', definition: 'Emplois', unite: 'emplois' };
  await user.open(`/chiffres/gestion/nouveau?${new URLSearchParams({ ...figure, retour: user.path })}`);
  await user.submit('Enregistrer le chiffre', {
    Valeur: '310',
    'Date du chiffre': '2025',
    'Titre du document': 'Enquête',
  });
}

/** A programme with two territories and nothing of the example. */
async function ownProgramme(world: World) {
  for (const [name, kind] of organisations)
    await sqlOn(world, 'insert into people.organisation (id, slug, name, kind) values ($1, $2, $3, $4)', [
      exampleId(name),
      slugOf(name),
      name,
      kind,
    ]);
  await sqlOn(world, 'insert into register.perimeter (territory_id, codes, set_at) values ($1, $2, now())', [
    exampleId('Armor Numérique'),
    ['35'],
  ]);
  const users = new Map<string, User>();
  const submissions: string[] = [];
  for (const [name, held] of Object.entries(people)) {
    await sqlOn(
      world,
      `insert into people.person (id, name, email, standing, created_at) values ($1, $2, lower($2) || '@armor.example', 'user', now())`,
      [exampleId(name), name],
    );
    for (const [role, organisation] of Object.entries(held))
      await sqlOn(
        world,
        `insert into people.mandate (id, person_id, organisation_id, role, starts_on, granted_by) values ($1, $2, $3, $4, '2026-01-01', $5)`,
        [
          exampleId(`${name}/${role}`),
          exampleId(name),
          exampleId(organisation),
          role,
          exampleId('Anna/programme_office'),
        ],
      );
  }
  const visitors = new Map<string, Visitor>();

  for (const name of Object.keys(people)) {
    const visitor = await signIn(world, `${name.toLowerCase()}@armor.example`);
    const user = new User(name, windowOf(visitor), submissions);
    await user.open('/mon-espace');
    users.set(name, user);
    visitors.set(name, visitor);
  }
  const anna = present(users.get('Anna'), 'Anna');
  await anna.follow('Ajouter une organisation');
  await anna.submit('Enregistrer', { Nom: 'Atelier Kerlann', Type: 'Start-up' });
  submissions.length = 0;
  return {
    submissions,
    user: async (name: string) => present(users.get(name), name),
    visitor: (name: string) => present(visitors.get(name), name),
    viewer: async (name: string, role: Role): Promise<Viewer> => {
      const mandates = await mandatesInForce(world.ctx, exampleId(name));
      return {
        personId: exampleId(name),
        name,
        mandates,
        acting: mandates.find((one) => one.role === role) ?? null,
      };
    },
  };
}

onEmpty(
  'an own programme goes from a template to a three-year label, with no dead link and no example text',
  async (world) => {
    const own = await ownProgramme(world);
    await prepareCandidature(own);
    await fileCandidature(own);
    const tasks = await workspace.tasks(world.ctx, await own.viewer('Bruno', 'programme_office'));
    assert.deepEqual(
      tasks.map(({ path, due }) => [path, due]),
      [[`/instruction/${slug}/completude`, '2026-12-23']],
    );
    assert.deepEqual(await workspace.tasks(world.ctx, await own.viewer('Anna', 'programme_office')), []);
    await grantLabel(own);
    assert.equal(own.submissions.length, 13);
    const anna = await own.user('Anna');
    anna.sees('Par Cap Innovation', 'Par Région');
    assert.doesNotMatch(anna.text, /un an|État/);
    // The draft started from the opinion's reasons, which the decision publishes.
    anna.sees('Un projet solide et chiffré.');
    await anna.follow('Ouvrir le dossier', 'Décision');
    anna.sees('Un projet solide et chiffré.', '23 novembre 2029');
    const pages = /^\/(mon-espace|appels|candidatures|instruction|decisions|jury|labels)(?!.*\.pdf)/;
    for (const name of ['Anna', 'Bruno']) {
      const { problems, visited } = await crawl(name, async (path) =>
        pages.test(path) ? own.visitor(name).raw(path) : new Response(''),
      );
      assert.deepEqual(problems, []);
      assert.ok(visited.includes(`/candidatures/${slug}/suivi`));
    }
  },
);

onEmpty(
  'a team member is refused on every programme route of their candidature, even after leaving the team',
  async (world) => {
    const own = await ownProgramme(world);
    await prepareCandidature(own);
    await fileCandidature(own);
    const [anna, bruno] = [own.visitor('Anna'), own.visitor('Bruno')];
    const desk = `/instruction/${slug}`;
    assert.match(
      (await bruno.post(`${desk}/completude/acceptation`, { contact: exampleId('Anna') })).text,
      /conflit d’intérêts/,
    );
    await bruno.post(`${desk}/completude/acceptation`, { contact: exampleId('Bruno') });
    await bruno.post(`${desk}/presentation`, { seen: '1' });
    await bruno.post('/jury', { title: 'Hiver', call: 'label-cap-innovation', standing: 'real' });
    assert.equal((await anna.get('/jury/hiver')).status, 200);
    assert.equal((await bruno.post(`/jury/hiver/dossiers/${slug}`, {})).status, 200);
    const advice = {
      heldOn: '2026-11-23',
      outcome: 'favourable',
      synthesis: 'Oui.',
      minutes: 'CR',
      attest: 'yes',
    };
    assert.match((await bruno.post(`${desk}/avis`, advice)).text, /que si l’appel le permet/);
    assert.equal((await anna.get(`/jury/hiver/avis/${slug}`)).status, 404);
    const closed = routes.filter(
      ({ path, gate }) => /^\/(instruction|decisions|jury)\/:/.test(path) && gate.kind === 'permission',
    );
    assert.ok(closed.length > 60);
    for (const { method, path } of closed) {
      const address = path.replace(':slug', slug).replace(':session', 'hiver');
      const seen = await (method === 'GET' ? anna.get(address) : anna.post(address, {}));
      assert.equal(seen.status, 403, `${method} ${path}`);
      if (!path.endsWith('.json')) assert.match(seen.text, /Conflit d’intérêts.*Armor Numérique/, path);
    }
    await sqlOn(world, `update people.mandate set ends_on = '2026-11-23' where id = $1`, [
      exampleId('Anna/territory_lead'),
    ]);
    for (const path of [desk, `/jury/hiver/avis/${slug}`, `/candidatures/${slug}/depots/1`])
      assert.match((await anna.get(path)).withStatus(403).text, /Conflit d’intérêts/, path);
  },
);

for (const way of ['a colleague signs', 'the chain is shortened'])
  onEmpty(`one person with two mandates approves once; then ${way}`, async (world) => {
    const own = await ownProgramme(world);
    await prepareCandidature(own);
    await fileCandidature(own);
    const bruno = await own.user('Bruno');
    await examine(bruno);
    await bruno.follow('Mon espace', 'Rédiger la décision', 'Rédiger la décision');
    await bruno.submit('Enregistrer et transmettre', grant);
    const twice = await own
      .visitor('Bruno')
      .post(`/decisions/${slug}/reponse`, { answer: 'approved', version: '1' });
    assert.equal(twice.status, 422);
    assert.match(twice.text, /déjà approuvé ce texte/);
    assert.throws(() => twice.form('Signer la décision'));
    const signer = await own.user(way === 'a colleague signs' ? 'Denis' : 'Bruno');
    if (signer === bruno) {
      await bruno.submit(/modification/, { Commentaire: 'Circuit à revoir.' });
      await signAlone(bruno);
    } else {
      await signer.follow('Mon espace', 'Approuver ou signer');
      await signer.submit('Signer la décision');
    }
    assert.deepEqual(
      await sqlOn(world, `select mandate_id from journal.entry where event = 'decision.taken'`),
      [{ mandate_id: exampleId(`${signer.name}/deciding_authority`) }],
    );
  });

onEmpty(
  'a draft and its figures stay with their territory, until it is offered to a council',
  async (world) => {
    const own = await ownProgramme(world);
    await prepareCandidature(own);
    const [anna, erwan] = [await own.user('Anna'), await own.user('Erwan')];
    await erwan.follow('Mon espace', 'Répondre à l’appel');
    await erwan.submit('Ouvrir le brouillon', {
      'Titre en français': 'Trégor',
      Territoire: 'Lannion (22113)',
    });
    await erwan.follow('4 Réponses', 'Chiffres du dossier');
    erwan.sees('L’annuaire ne permet pas de calculer ce chiffre');
    assert.doesNotMatch(erwan.text, /1 250/);
    const figure = presentedFigure(await figureGrid(own.visitor('Anna'), `/candidatures/${slug}`), 'emplois');
    const grid = erwan.path;
    const { fields } = (await own.visitor('Erwan').get(grid)).form(gridWords.save);
    assert.equal(
      (await own.visitor('Erwan').post(grid, { ...fields, 'figure-emplois': figure })).status,
      422,
    );
    // One of the territory's own figures, unlike one typed in the dossier, is offered for any indicator.
    await recordTerritoryFigure(erwan);
    await erwan.open(grid);
    await erwan.submit('Enregistrer les chiffres', { 'Acteurs recensés > Chiffre présenté': /310 emplois/ });
    const { id } = present(await findCandidature(world.ctx, slug), slug);
    const unplaced = await registerCount(world.ctx, id, 'companies');
    assert.deepEqual([unplaced?.value, unplaced?.territories.map((one) => one.code)], [1, ['35']]);
    const clerk = await own.viewer('Fanny', 'council_secretariat');
    assert.deepEqual(await agendaCandidatures(world.ctx, clerk), []);
    await anna.follow('3 Soutiens', 'Note pour le conseil', noteWords.titleOnly.fr);
    await anna.submit('Proposer la candidature');
    assert.deepEqual(
      (await agendaCandidatures(world.ctx, clerk)).map((one) => one.title.en),
      [candidatureTitle],
    );
  },
);

onEmpty('every template is published as it is, under the programme’s name', async (world) => {
  const bruno = (await ownProgramme(world)).visitor('Bruno');
  const templates = await callTemplates();
  assert.equal(templates.length, 6);
  for (const [rank, { key }] of templates.entries()) {
    const draft = await bruno.post('/appels/brouillons', { nameFr: `Cap ${rank}`, from: key });
    await bruno.submit(draft, 'Publier cette version');
    const { body } = await bruno.get(`/appels/cap-${rank}?format=json`);
    assert.deepEqual(JSON.parse(body).name, { fr: `Cap ${rank}`, en: `Cap ${rank}` });
    assert.doesNotMatch(body, /french|grenoble|201\d/i);
  }
});

onEmpty(
  'the office records a label from before the instance, with its steps and commitments',
  async (world) => {
    const own = await ownProgramme(world);
    await prepareCandidature(own);
    const bruno = await own.user('Bruno');
    const told = {
      'Ce qui s’est passé': 'Décision de la Région.',
      'Nom de la source': 'Recueil des actes',
      Fiabilité: 'lu dans la source',
    };
    // A commitment cites one of the territory's sources.
    await recordTerritoryFigure(await own.user('Anna'));
    await bruno.goTo('Labels', 'Enregistrer un label antérieur');
    await bruno.submit(
      'Enregistrer un label',
      {
        ...told,
        Titre: 'Armor 2020',
        Territoire: 'Armor',
        'Date (facultatif)': 'hier',
        'Adresse web': 'ftp://actes',
      },
      { status: 422 },
    );
    bruno.sees('Saisissez une date', 'doit commencer par https');
    await bruno.submit('Enregistrer un label', { 'Date (facultatif)': '2020-06-01', 'Adresse web': '' });
    bruno.sees('Label accordé pour 3 ans', 'Recueil des actes');
    await bruno.follow('Ajouter une étape');
    await bruno.submit(
      'Ajouter une étape',
      { ...told, Étape: 'Label confirmé', 'Date (facultatif)': '2019' },
      { status: 422 },
    );
    await bruno.submit('Ajouter une étape', { 'Date (facultatif)': '2023-06' });
    await bruno.follow('Ajouter un engagement');
    await bruno.submit('Ajouter un engagement', {
      Texte: 'Ouvrir un lieu',
      [commitmentWords.owner.fr]: 'La Région',
      [commitmentWords.kind.fr]: commitmentWords.cash.fr,
      Fiabilité: 'lu dans la source',
    });
    bruno.sees('Ouvrir un lieu');
    assert.deepEqual(
      (await labelsOn(world.ctx, '2024-01-01')).map((one) => one.standing),
      [{ kind: 'held', state: 'confirmed', since: '2023-06', until: '2026-06' }],
    );
    assert.equal((await own.visitor('Anna').get('/labels/anterieurs/armor-2020')).status, 403);
    assert.equal((await own.visitor('Bruno').get(`/labels/anterieurs/${slug}`)).status, 404);
  },
);
