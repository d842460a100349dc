import assert from 'node:assert/strict';
import { routes } from '#app/routes.ts';
import { matchesRoute } from '#kit/context/public-pages.ts';
import { companyWithManager } from '../../../test/harness/company-steps.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { onPeople, story } from '../../../test/harness/world.ts';
import { testAmongStories } from '../../../test/plan.ts';
import { accountActions, toolActions, toolWords } from './destinations.rules.ts';

async function suggested(who: Visitor, q: string): Promise<string[]> {
  const response = await who.raw(`/recherche?${new URLSearchParams({ q, format: 'suggestions' })}`);
  return (await response.json()).suggestions.map((one: { href: string }) => one.href);
}

onPeople('the team’s own words lead to the page, among the first three', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  const wishes = {
    logo: '/territoire/identite',
    'mettre notre emblème': '/territoire/identite',
    exporter: '/territoire/acteurs.xlsx',
    'cotisations impayées': '/territoire/adherents',
    Adhérents: '/territoire/adherents',
    adhérants: '/territoire/adherents',
    cotis: '/territoire/adherents',
    'add a colleague': '/mandats/nouveau',
    'qui n’a pas payé ?': '/territoire/adherents',
    'organiser un afterwork': '/territoire/evenements/nouveau',
    'ajouter une start-up': '/acteurs/nouveau',
    'upload my Excel file': '/acteurs/imports/nouveau',
    'combien d’emplois': '/acteurs/tableau',
    origine: '/acteurs/tableau#parcours',
    laboratoire: '/acteurs/tableau#parcours',
    survie: '/acteurs/tableau#parcours',
    'envoyer une newsletter': '/territoire/acteurs',
    'nouvelles du mois': '/territoire/personnes/selection/courriel?selection=tout&modele=actualites',
    'importer mailchimp': '/territoire/personnes/import',
    personnes: '/territoire/personnes',
    'candidater au label French Tech': '/candidatures/externes/nouveau',
    'mot de passe': '/mon-compte/cles-d-acces',
  };
  const missed: string[] = [];
  for (const [wish, path] of Object.entries(wishes)) {
    const first = (await suggested(team, wish)).slice(0, 3);
    if (!first.includes(path)) missed.push(`${wish}: ${first}`);
  }
  assert.deepEqual(missed, []);
  for (const noise of ['zqxw', '<b>%', 'de la', 'ajouter zqxw'])
    assert.deepEqual(await suggested(team, noise), [], noise);

  const links = (await team.get('/recherche?q=rachat')).root.querySelectorAll('.work-results a');
  const [guide = '', anchor] =
    links
      .map((one) => one.getAttribute('href') ?? '')
      .find((one) => one.includes('#'))
      ?.split('#') ?? [];
  assert.match((await team.get(guide)).root.querySelector(`h2#${anchor}`)?.text ?? '', /rachat/);
});

story('the search finds the steps of a draft application', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  const wishes = {
    'demander une lettre de soutien': 'lettres',
    'vote du conseil': 'deliberations',
    'déposer la candidature': 'verification',
    'inviter un rédacteur': 'equipe',
    'read the draft': 'lecture',
  };
  for (const [wish, page] of Object.entries(wishes)) {
    const first = (await suggested(team, wish)).slice(0, 3);
    assert.ok(
      first.includes(`/candidatures/digital-grenoble-repetition/dossier/${page}`),
      `${wish}: ${first}`,
    );
  }
});

onPeople('a person is offered only pages that they can open', async (world) => {
  const { manager, team, slug } = await companyWithManager(world);
  assert.deepEqual(await suggested(world.visitor(), 'logo'), []);
  assert.equal((await suggested(manager, 'logo'))[0], '/mon-entreprise/page');
  assert.equal((await suggested(manager, 'keep revenue private'))[0], '/mon-entreprise/page');
  const office = await world.enter('mandate/programme-office');
  assert.equal((await suggested(office, 'lancer vague labellisation'))[0], '/nouvel-appel');
  assert.deepEqual(await suggested(team, 'brassik'), [`/acteurs/${slug}`]);
  for (const who of [manager, team, await world.enter('mandate/expert')]) {
    const paths = new Set<string>();
    for (const { label } of [...Object.values(toolActions).flat(), ...accountActions])
      for (const path of (await suggested(who, label.fr)).slice(0, 1)) paths.add(path.replace(/#.*/, ''));
    for (const path of paths) assert.ok((await who.raw(path)).status < 400, path);
  }
});

testAmongStories('each path that the search describes is a route', () => {
  const actions = [...Object.values(toolActions).flat(), ...accountActions];
  const paths = [
    ...Object.keys({ ...toolWords, ...toolActions }),
    ...actions.map((one) => one.path.replace(/#.*/, '')),
  ];
  assert.deepEqual(
    paths.filter((path) => !routes.some((route) => matchesRoute(route.path, path))),
    [],
  );
});
