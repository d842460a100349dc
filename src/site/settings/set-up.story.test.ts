import assert from 'node:assert/strict';
import { verifyJournal } from '#journal/public.ts';
import { contrast, contrastMin } from '#kit/base/colour.ts';
import { defaultTimeZone, setTimeZone, timeZone } from '#kit/dates/instant.ts';
import { sampleFiles } from '#kit/files/sample-files.ts';
import { listOrganisations } from '#people/public.ts';
import { appointAdministrator } from '#people/sign-in/operator.actions.ts';
import { menuOf, newUser, openSetUp, setUpWith, typedIn } from '../../../test/harness/site-steps.ts';
import { storedRow } from '../../../test/harness/stored.ts';
import { onEmpty } from '../../../test/harness/world.ts';
import { journeyIn } from '../../../test/journey/in-process.ts';
import { logo, setUpAnswers, setUpSite } from '../../../test/journey/site.ts';
import { loadTimeZone } from '../public.ts';
import { checklistWords } from './messages.ts';
import { issueSetUpLink } from './set-up.actions.ts';

const refused = { status: 422 };

onEmpty('one form sets up a site, its organisations and a checklist that ticks itself off', async (world) => {
  const link = (await issueSetUpLink(world.ctx)) ?? '';
  const journey = journeyIn(world, {
    setupLink: async () => link,
    signInLink: () => assert.fail('nobody else signs in'),
  });
  assert.match((await world.visitor().get('/')).text, /pas encore installé/);
  await setUpSite(journey);
  await storedRow(world, 'people.person', { sign_in_lang: 'fr' });
  assert.deepEqual((await listOrganisations(world.ctx)).map((one) => one.kind).sort(), [
    'council',
    'fund_manager',
    'instance',
    'ministry',
    'operator',
    'programme_office',
    'territory',
  ]);
  assert.partialDeepStrictEqual(await verifyJournal(world.ctx), { intact: true });
  const visitor = world.visitor();
  assert.equal((await visitor.get(link)).status, 410);
  assert.equal(await issueSetUpLink(world.ctx), null);
  for (const path of ['/', '/en', '/territoire', '/programme', '/actualites.atom', '/confidentialite']) {
    const { body } = await visitor.get(path);
    assert.match(body, /Armor Numérique/);
    assert.doesNotMatch(body, /Grenoble|French Tech|DigiGre|pas encore installé/);
  }
  const anna = await journey.user('Anna');
  const image = await visitor.get(anna.root.querySelector('.brand-logo')?.getAttribute('src') ?? '');
  assert.equal(image.body, logo.bytes.toString());
  for (const step of [
    'Importer vos premières',
    'Publier un premier chiffre',
    'Publier un premier appel',
    'Inviter vos',
  ])
    await anna.follow(step, 'Mon espace');
  await anna.follow('Compléter les mentions légales', 'Éditeur et direction de la publication');
  await anna.submit('Enregistrer', { 'Texte, en français': 'Association Armor, à Lannion' });
  await anna.submit('Publier');
  assert.match((await visitor.get('/en/mentions-legales')).text, /director Association Armor/);
  await anna.follow('Mon espace');
  assert.doesNotMatch(anna.text, /Compléter les mentions légales|Indiquer le périmètre/);
});

onEmpty('an administrator whom the command line appointed is led to the set-up', async (world) => {
  const root = world.visitor();
  const secret = await appointAdministrator(world.ctx, { email: 'root@armor.example', name: 'Root' });
  const { path } = await root.follow(await root.post(`/connexion/${secret}`, {}), 'Configurer le site');
  assert.equal(path, '/site/reglages');
  assert.equal((await root.follow(await root.get('/mon-espace'), checklistWords.setUp)).path, path);
});

onEmpty('a later start replaces the link, and an administrator ends it', async (world) => {
  const [first, second] = [await openSetUp(world), await openSetUp(world)];
  await first.submit('Créer le site', setUpAnswers, refused);
  first.sees('a été remplacé');
  await appointAdministrator(world.ctx, { email: 'root@armor.example', name: 'Root' });
  await second.submit('Créer le site', setUpAnswers, refused);
  second.sees('déjà installé');
  assert.equal(await issueSetUpLink(world.ctx), null);
});

onEmpty('the second of two people is told, keeps what they typed and is not signed in', async (world) => {
  const [anna, bruno] = [await openSetUp(world), newUser(world)];
  await bruno.open(anna.path);
  await anna.submit('Créer le site', setUpAnswers);
  await bruno.submit('Créer le site', { ...setUpAnswers, 'Nom du site': 'Autre', Couleur: 'bleu' }, refused);
  bruno.sees('déjà installé', 'Se connecter');
  assert.equal(typedIn(bruno, 'name'), 'Autre');
  assert.equal(bruno.root.querySelector('[aria-invalid="true"]'), null);
});

onEmpty('bad input names its cause, loses nothing and leaves the link usable', async (world) => {
  const anna = await openSetUp(world);
  const cases = [
    [{ Logo: { ...logo, bytes: Buffer.alloc(600_000) } }, '500 ko'],
    [{ Logo: { ...logo, bytes: Buffer.alloc(5_000_000) } }, '500 ko'],
    [{ Logo: { ...logo, bytes: Buffer.from('<svg><script>void 0</script></svg>') } }, 'un script'],
    [{ Logo: { ...logo, name: 'logo.pdf', bytes: sampleFiles.pdf } }, 'PNG, JPEG ou SVG'],
    [{ Couleur: '#ffee00' }, 'trop claire'],
    [{ Couleur: 'bleu' }, 'code de couleur'],
    [{ 'Slogan, en français': '<b>Fort</b>' }, 'HTML'],
    [{ 'Périmètre du territoire': 'Nullepart\nZzyzx' }, 'Zzyzx'],
    [{ 'Votre adresse électronique': 'anna' }, 'Saisissez une adresse e-mail'],
    [{ 'Un territoire': false, 'Un programme': false, 'Un conseil': false }, 'au moins une case'],
  ] as const;
  for (const [change, message] of cases) {
    const answers = { ...setUpAnswers, ...change };
    await anna.submit('Créer le site', answers, refused);
    const summary = anna.root.querySelector('.error-summary')?.text;
    assert.ok(summary?.includes(message), `${message}: ${summary}`);
    assert.deepEqual(
      [typedIn(anna, 'personName'), typedIn(anna, 'colour')],
      [answers['Votre nom'], answers.Couleur],
    );
  }
  assert.deepEqual(await listOrganisations(world.ctx), []);
  await anna.submit('Créer le site', { ...setUpAnswers, 'Nom du conseil': 'Armor Numérique' });
});

onEmpty(
  'a council alone has a short menu, posts, and keeps its site when it adds a territory',
  async (world) => {
    const anna = await setUpWith(world, { 'Un conseil': true });
    await anna.submit('Voir le site');
    assert.deepEqual(menuOf(anna), ['Accueil', 'Le conseil']);
    await anna.follow('Revenir à mon espace', 'Actualités', 'Écrire une actualité');
    await anna.submit('Publier', {
      'Titre en français': 'Nouvelle',
      'Texte en français': 'Le conseil siège.',
    });
    anna.sees('Le conseil siège.');
    await anna.open('/site/reglages');
    await anna.submit('Enregistrer', { 'Un territoire': true, 'Un conseil': false });
    await anna.submit('Voir le site');
    assert.deepEqual(menuOf(anna), ['Accueil', 'Le territoire', 'Actualités', 'Nous rejoindre']);
    await anna.open('/territoire/identite');
    await anna.submit('Enregistrer', { 'Nom du site': 'Trégor', Logo: logo });
    assert.equal(anna.path, '/territoire/identite');
    await anna.open('/');
    anna.sees('Trégor', 'Le conseil siège.');
    assert.equal(
      (await listOrganisations(world.ctx)).find((one) => one.kind === 'territory')?.name,
      'Trégor',
    );
    for (const remove of [false, true]) {
      await anna.open('/territoire/identite');
      await anna.submit('Enregistrer', { 'Retirer le logo': remove });
      assert.equal(anna.root.querySelector('.brand-logo') === null, remove);
    }
  },
);

onEmpty('a light colour is offered a readable shade, which applies to that colour only', async (world) => {
  const anna = await openSetUp(world);
  await anna.submit('Créer le site', { ...setUpAnswers, Couleur: '#ffee00' }, refused);
  await anna.submit('Créer le site', { Couleur: '#ffccdd' }, refused);
  const shade = typedIn(anna, 'shade') ?? '';
  assert.ok(contrast(shade, '#ffffff') >= contrastMin);
  await anna.submit('Créer le site');
  await anna.open('/territoire/identite');
  assert.equal(typedIn(anna, 'colour'), shade);
});

onEmpty('an overseas site counts days in its own zone, and so do commands', async (world) => {
  try {
    const anna = await setUpWith(world, { 'Un territoire': true, 'Fuseau horaire': 'Polynésie' });
    await anna.follow('Actualités', 'Écrire une actualité');
    await anna.submit('Publier', { 'Titre en français': 'Ia ora na', 'Texte en français': 'Bienvenue.' });
    anna.sees('22 novembre 2026');
    setTimeZone(defaultTimeZone);
    await loadTimeZone(world.ctx);
    assert.equal(timeZone(), 'Pacific/Tahiti');
    await anna.open('/site/reglages');
    await anna.submit('Enregistrer', { 'Fuseau horaire': 'La Réunion' });
    await anna.follow('Actualités');
    anna.sees('23 novembre 2026');
  } finally {
    setTimeZone(defaultTimeZone);
  }
});

onEmpty('a change of zone that would lock the administrator out is refused', async (world) => {
  const anna = await setUpWith(world, { 'Un territoire': true });
  await anna.open('/site/reglages');
  await anna.submit('Enregistrer', { 'Fuseau horaire': 'Polynésie' }, refused);
  anna.sees('vous perdriez votre accès');
});
