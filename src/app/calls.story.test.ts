import assert from 'node:assert/strict';
import { callDraftWords } from '#funding/calls/drafts.messages.ts';
import { callWords as grantWords } from '#funding/calls/messages.ts';
import { readyQuestionnaire } from '#funding/calls/ready-forms.messages.ts';
import { readyCriteria } from '#funding/calls/ready-grid.rules.ts';
import { rehearsalIbans, rehearsalSirets } from '#funding/example/example.ts';
import { envelopeFormWords } from '#funding/ledger/messages.ts';
import { grantCallPages } from '#funding/overview/call-kind.page.ts';
import { nextStepNames, callPageWords as words } from '#intake/calls/messages.ts';
import { phaseNames } from '#intake/public.ts';
import { juryWords } from '#jury/panels/messages.ts';
import { frameWords } from '#kit/http/messages.ts';
import { draftCallWords } from '#label/call/calls/editor.messages.ts';
import { labelCallPages } from '#label/overview/call-kind.page.ts';
import { callWords as placeWords } from '#outreach/calls/messages.ts';
import { placeCallPages } from '#outreach/review/call-kind.page.tsx';
import { winnerWords } from '#outreach/winners/messages.ts';
import { checklistWords, settingsWords } from '#site/settings/messages.ts';
import { issueSetUpLink } from '#site/settings/set-up.actions.ts';
import { saveForm } from '../../test/harness/actor-steps.ts';
import { call as grant, openCall } from '../../test/harness/applying-steps.ts';
import { apply, criteria, jury, promised, setUp } from '../../test/harness/grant-jury-steps.ts';
import { callDetails, openPlaceCall } from '../../test/harness/place-steps.ts';
import { leadOfNewTerritory } from '../../test/harness/site-steps.ts';
import type { SeenPage, Visitor } from '../../test/harness/visitor.ts';
import { onEmpty, story } from '../../test/harness/world.ts';

const hrefs = (page: SeenPage, selector: string): string[] =>
  page.root.querySelectorAll(selector).map((one) => one.getAttribute('href') ?? '');
const listed = (page: SeenPage): string[] => hrefs(page, '.call-title');
const tabsOf = (page: SeenPage): string[] =>
  page.root.querySelectorAll('main .view-tabs a').map((one) => one.text);
const darkButtons = (page: SeenPage): string[] => hrefs(page, '.page-actions > .button:not([data-kind])');

const openTab = (who: Visitor, call: SeenPage, name: typeof words.jury | typeof words.applications) =>
  who.follow(call.find('navigation', frameWords.tabs), name);

async function start(who: Visitor, kind: { prize: { fr: string; en: string } }): Promise<SeenPage> {
  return who.follow(await who.follow(await who.get('/appels'), words.newCall), kind.prize);
}

async function openLabelCall(office: Visitor): Promise<SeenPage> {
  const form = await start(office, labelCallPages);
  const draft = await office.send(form.form(draftCallWords.openEdition), { nameFr: 'Label Cap' });
  return office.send(draft.form(draftCallWords.publish));
}

async function offeredGrid(manager: Visitor, call: SeenPage): Promise<string[]> {
  const { fields } = (await manager.follow(call, words.jury)).form(juryWords.invite);
  return [1, 2, 3, 4].flatMap((rank) => {
    const name = fields[`criterion-${rank}-name`];
    return name ? `${name} ${fields[`criterion-${rank}-weight`]}` : [];
  });
}

onEmpty(
  'one list, the home page, the search and the feed have every kind of call, open ones first',
  async (world) => {
    const { manager, person } = await openCall(world, { closesOn: '2026-12-20', contact: 'Cap' });
    const [office, team] = [
      await person('Olga', ['programme_office', 'office']),
      await person('Tom', ['territory_lead', 'armor']),
    ];
    const label = (await openLabelCall(office)).path;
    const place = await openPlaceCall(team, '/places', { prize: 'list', places: '2', closesAt: '12:00' });
    const draft = await team.send((await start(team, placeCallPages)).form(placeWords.saveDraft), {
      ...{ ...callDetails, titleFr: 'Cap secret', prize: 'list', places: '1' },
    });
    const other = await leadOfNewTerritory(world, 'Trégor');
    const far = await openPlaceCall(other, '/territoires/tregor/places', {
      titleFr: 'Cap au nord',
      prize: 'list',
      places: '1',
    });
    const citizen = world.visitor();
    const inFeed = async (path: string) =>
      [...(await citizen.get(path)).body.matchAll(/<entry>.*?href="https?:\/\/[^/]+([^"]+)"/gs)].map(
        (one) => one[1],
      );

    assert.deepEqual(listed(await citizen.get('/appels')), [place, grant, label, far]);
    assert.deepEqual(listed(await citizen.get('/')), [place, grant, label]);
    assert.deepEqual(await inFeed('/appels.atom'), [place, grant, label]);
    assert.deepEqual(listed(await citizen.get('/territoires/tregor/appels')), [far, grant, label]);
    assert.deepEqual(listed(await citizen.get('/financements/appels')), [grant]);
    assert.deepEqual(listed(await citizen.get('/en/territoires/tregor/places')), [`/en${far}`]);
    const labels = await citizen.get('/appels?type=labels');
    assert.deepEqual(listed(labels), [label]);
    labels.lacks(words.keptOpen);
    assert.ok(listed(await team.get('/appels')).includes(draft.path));
    for (const stranger of [office, manager, other]) (await stranger.get('/appels')).lacks('Cap secret');

    world.at('2026-11-30T10:59:30Z');
    for (const path of ['/', '/appels']) assert.equal(listed(await citizen.get(path))[0], place);
    world.at('2026-11-30T11:00:00Z');
    assert.deepEqual(listed(await citizen.get('/appels')), [grant, label, far, place]);
    assert.deepEqual(listed(await citizen.get('/')), [grant, label]);
    assert.deepEqual(await inFeed('/appels.atom'), [grant, label, place]);
    const found = hrefs(await citizen.get('/recherche?q=cap&type=appels'), 'main a').filter((path) =>
      [grant, label, place, far, draft.path].includes(path),
    );
    assert.deepEqual([found.slice(0, 3).sort(), found.slice(3)], [[label, grant, far], [place]]);

    const updated = async () =>
      new RegExp(`${place}".*?<updated>(.*?)<`, 's').exec((await citizen.get('/appels.atom')).body)[1];
    assert.equal(await updated(), '2026-11-30T11:00:00.000Z');
    world.at('2026-11-30T12:00:00Z');
    await saveForm(await person('Tina', ['territory_lead', 'armor']), `${place}/edition`, {
      closesOn: '2026-12-30',
    });
    assert.equal(await updated(), '2026-11-30T12:00:00.000Z');
  },
);

story(
  'staff have one menu entry for calls, and are offered only the kinds that they may open',
  async (world) => {
    const kinds = [grantCallPages, labelCallPages, placeCallPages];
    for (const [mandate, offered] of [
      ['fund-manager', [grantCallPages]],
      ['programme-office', [labelCallPages, placeCallPages]],
      ['territory-lead', [placeCallPages]],
      ['beneficiary-1', []],
    ] as const) {
      const who = await world.enter(`mandate/${mandate}`);
      const list = await who.get('/appels');
      assert.deepEqual(
        hrefs(list, '.shell-menu a').filter((path) => /appels|places/.test(path)),
        ['/appels'],
        mandate,
      );
      assert.equal(list.has('link', words.newCall), offered.length > 0);
      const choice = await who.get('/nouvel-appel');
      assert.equal(choice.status, offered.length > 0 ? 200 : 403);
      if (offered.length > 0)
        assert.deepEqual(
          kinds.filter((kind) => choice.has('heading', kind.prize)),
          offered,
        );
    }
  },
);

onEmpty(
  'a first grant call opens in three submissions, from the set-up link and by links only',
  async (world) => {
    const anna = world.visitor();
    let submissions = 0;
    const submit: Visitor['send'] = (form, answers) => {
      submissions++;
      return anna.send(form, answers);
    };
    const setUpPage = await anna.get((await issueSetUpLink(world.ctx)) ?? '');
    const home = await submit(setUpPage.form(settingsWords.create), {
      personName: 'Anna',
      email: 'anna@cap.invalid',
      name: 'Cap',
      programme: true,
    });
    const budget = await anna.follow(await anna.follow(home, checklistWords.call), grantCallPages.prize);
    const form = await submit(budget.form(envelopeFormWords.open), {
      ...{ nameFr: 'Fonds', axis: 'other', amount: '90 000', act: 'Acte 1' },
      ...{ funder: 'Cap', siret: rehearsalSirets[0], iban: rehearsalIbans[0] },
    });
    const call = await submit(form.form(grantWords.publish), { titleFr: 'Amorçage' });
    assert.equal(submissions, 3);

    const citizen = world.visitor();
    const opened = await citizen.follow(await citizen.get('/'), 'Amorçage');
    opened.shows(phaseNames.open, grantWords.apply, ...readyQuestionnaire.items.map((one) => one.label));
    assert.deepEqual(
      await offeredGrid(anna, call),
      readyCriteria.map((one) => `${one.name.fr} ${one.weight}`),
    );
  },
);

onEmpty(
  'every kind of call has the same heading and tabs, and starts with a questionnaire and a grid',
  async (world) => {
    const { person } = await openCall(world);
    const anna = await person('Anna', ['programme_office', 'office'], ['fund_manager', 'fund']);
    const draft = await anna.send((await start(anna, placeCallPages)).form(placeWords.saveDraft), {
      ...{ ...callDetails, prize: 'list', places: '2' },
    });
    const place = await anna.send(draft.form(winnerWords.publishCall));
    const label = await openLabelCall(anna);
    const tabs = [words.overview, words.questionnaire, words.applications, words.jury, words.decision].map(
      ({ fr }) => fr,
    );
    for (const call of [await anna.get(grant), label, place]) {
      assert.deepEqual(tabsOf(call), tabs, call.path);
      assert.equal(call.root.querySelector('.page-head .badge')?.text, phaseNames.open.fr);
      assert.equal(darkButtons(call).length, 1, call.path);
      for (const path of [...hrefs(call, 'main .view-tabs a'), ...hrefs(call, '.page-actions a')])
        assert.equal((await anna.get(path)).status, 200, path);
      assert.deepEqual(tabsOf(await openTab(anna, call, words.applications)), tabs, call.path);
      assert.deepEqual(tabsOf(await world.visitor().get(call.path)), []);
    }
    assert.equal((await offeredGrid(anna, place)).length, 3);
    const { content } = await (await anna.raw(`${label.path}?format=json`)).json();
    assert.deepEqual(
      [content.scale.max, content.criteria.map((one: { weight: number }) => one.weight)],
      [5, [35, 40, 25]],
    );
    const copy = await anna.send((await anna.follow(label, words.copy)).form(draftCallWords.openEdition), {
      nameFr: 'Bis',
    });
    await anna.send(copy.form(draftCallWords.publish));
    const copied = (await (await anna.raw('/appels/bis?format=json')).json()).content;
    assert.deepEqual([copied.scale, copied.criteria], [content.scale, content.criteria]);
  },
);

onEmpty('a copy of a call keeps its grid, as its jury last had it', async (world) => {
  const { manager, person } = await openCall(world);
  const grid = ['Innovation 3', 'Équipe 1'];
  await setUp(manager, { jurors: 'ana@jury.invalid' });
  const form = await manager.follow(await manager.get(grant), words.copy);
  const editor = await manager.send(form.form(callDraftWords.save), { titleFr: 'Deuxième' });
  await manager.send((await manager.follow(editor, callDraftWords.finish)).form(callDraftWords.save));
  const second = await manager.send(
    (await manager.follow(editor, callDraftWords.finish)).form(grantWords.publish),
  );
  assert.deepEqual(await offeredGrid(manager, second), grid);
  const third = await manager.send((await manager.follow(second, words.copy)).form(grantWords.publish), {
    titleFr: 'Troisième',
  });
  assert.deepEqual(await offeredGrid(manager, third), grid);

  const team = await person('Tom', ['territory_lead', 'armor']);
  const first = await team.get(await openPlaceCall(team, '/places', { prize: 'list', places: '2' }));
  await team.send((await team.follow(first, words.jury)).form(juryWords.invite), {
    ...criteria,
    jurors: 'ana@jury.invalid',
  });
  const draft = await team.send((await team.follow(first, words.copy)).form(placeWords.saveDraft), {
    closesOn: '2027-01-31',
  });
  assert.deepEqual(await offeredGrid(team, await team.send(draft.form(winnerWords.publishCall))), grid);
  assert.equal((await manager.get('/journal/verification?format=json')).status, 200);
});

onEmpty('the manager’s home shows the call’s next step, not a task for each application', async (world) => {
  world.at('2026-11-30T21:00:00Z');
  const { manager } = await openCall(world);
  const ids = [await apply(world, 1), await apply(world, 2), await apply(world, 3)];
  const expectStep = async (step: keyof typeof nextStepNames, path: string) => {
    const home = await manager.get('/mon-espace');
    assert.equal(home.link(`${nextStepNames[step].fr} : Amorçage`), path);
    home.lacks('Projet 1');
    assert.deepEqual(darkButtons(await manager.get(grant)), [path]);
  };
  await expectStep('read', '/financements/dossiers?appel=amorcage');
  (await openTab(manager, await manager.get(grant), words.applications)).shows('Projet 1', 'Projet 3');
  world.at('2026-11-30T23:00:00Z');
  await expectStep('setUpJury', jury);
  await setUp(manager, { jurors: 'ana@jury.invalid' });
  await expectStep('followScoring', jury);
  const ana = await promised(world, 'ana@jury.invalid');
  for (const id of ids) await ana.score(id, { 'score-C1': '4', 'score-C2': '3' });
  await expectStep('decide', `${jury}/decision`);
});

story('the example says why its call of 2014 is open', async (world) => {
  const citizen = world.visitor();
  for (const path of ['/appels', '/en/appels/french-tech-2014', '/'])
    (await citizen.get(path)).shows(words.keptOpen);
  assert.ok((await citizen.get('/appels.atom')).body.includes(words.keptOpen.fr));
});
