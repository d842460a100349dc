import assert from 'node:assert/strict';
import { test } from 'node:test';
import { routes } from '#app/routes.ts';
import { addressIn } from '#kit/base/i18n.ts';
import { matchesRoute } from '#kit/context/public-pages.ts';
import { splitScope } from '#kit/context/scope.ts';
import { publishEvent } from '../../../test/harness/community-steps.ts';
import { companyWithManager } from '../../../test/harness/company-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { roleMandates } from '../../../test/harness/role-mandates.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { onPeople, story } from '../../../test/harness/world.ts';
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
  const [company, ...itsPeople] = await suggested(team, 'brassik');
  assert.deepEqual([company, itsPeople.length], [`/acteurs/${slug}`, 1]);
  for (const who of [manager, team, await world.enter('mandate/expert')]) {
    const paths = new Set<string>();
    for (const { label } of [...Object.values(toolActions).flat(), ...accountActions])
      for (const path of (await suggested(who, label.fr)).slice(0, 1)) paths.add(path.replace(/#.*/, ''));
    for (const path of paths) assert.ok((await who.raw(path)).status < 400, path);
  }
});

onPeople('people and events are suggested to those who may open them', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  const id = await publishEvent(team, { title: 'Soirée robotique' });
  await world.visitor().post(`/agenda/${id}`, { name: 'Zoé Kerbrat', email: 'zoe@exemple.invalid' });
  const [person = '', ...others] = await suggested(team, 'zoe kerb');
  (await team.get(person)).withStatus(200).shows('zoe@exemple.invalid');
  assert.deepEqual(others, []);
  assert.ok((await suggested(team, 'ROBOT soiree')).includes(`/territoire/evenements/${id}/inscrits`));

  const outsiders = [world.visitor(), await world.enter('mandate/expert')];
  for (const who of outsiders) {
    assert.deepEqual(await suggested(who, 'kerbrat'), []);
    assert.deepEqual(await suggested(who, 'robotique'), ['/agenda/soiree-robotique']);
  }
  await sqlOn(world, `update events.event set state = 'draft'`, []);
  for (const who of outsiders) assert.deepEqual(await suggested(who, 'robotique'), []);
  assert.equal((await suggested(team, 'robotique')).length, 1);
});

story('two actions or settings never share a name', async (world) => {
  const links = [...Object.values(toolActions).flat(), ...accountActions];
  for (const mandate of Object.values(roleMandates)) {
    const who = await world.enter(`mandate/${mandate}`);
    for (const lang of ['fr', 'en'] as const)
      for (const page of ['/mon-espace', '/reglages'])
        for (const link of (await who.get(addressIn(lang, page))).root.querySelectorAll(
          '.settings-list a, .page-actions a',
        ))
          links.push({
            path: link.getAttribute('href')?.replace(/^\/en\//, '/') ?? '',
            label: { fr: '', en: '', [lang]: link.text.trim() },
          });
  }
  // Each organisation has its own letterhead.
  const pageOf = (path: string) => splitScope(path).path.replace(/(?<=en-tete).*/, '');
  for (const lang of ['fr', 'en'] as const) {
    const shared = [...Map.groupBy(links, (one) => one.label[lang])]
      .map(([name, same]) => ({ name, paths: [...new Set(same.map((one) => pageOf(one.path)))] }))
      .filter(({ name, paths }) => name !== '' && paths.length > 1);
    assert.deepEqual(shared, []);
  }
});

test('each path that the search describes is a route', () => {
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
