import assert from 'node:assert/strict';
import { present } from '#kit/base/result.ts';
import { waitingCountsPath } from '#kit/http/workspace.ts';
import { mailingsPath, newsMailPath, ownMailPath } from '#kit/lists/list.ts';
import { settingsWords } from '#site/settings/messages.ts';
import { issueSetUpLink } from '#site/settings/set-up.actions.ts';
import { saveForm } from '../../test/harness/actor-steps.ts';
import { anotherFile, fills } from '../../test/harness/funding-steps.ts';
import { beginImport } from '../../test/harness/import-steps.ts';
import { listened } from '../../test/harness/leak-reading.ts';
import { roleMandates } from '../../test/harness/role-mandates.ts';
import { newUser, setUpWith } from '../../test/harness/site-steps.ts';
import type { SeenPage, Visitor } from '../../test/harness/visitor.ts';
import { onEmpty, story } from '../../test/harness/world.ts';

type Page = Pick<SeenPage, 'root'>;

const textsOf = ({ root }: Page, selector: string): string[] =>
  root.querySelectorAll(selector).map((one) => one.text.replace(/\s+/g, ' ').trim());
const linksOf = ({ root }: Page, selector: string): string[] =>
  root.querySelectorAll(`${selector} a`).map((one) => one.getAttribute('href') ?? '');

story(
  'a menu of more than ten entries has groups, and each entry, tab and setting opens in the shell',
  async (world) => {
    for (const [role, mandate] of Object.entries(roleMandates)) {
      const visitor = await world.enter(`mandate/${mandate}`);
      const home = await visitor.get('/mon-espace');
      const entries = linksOf(home, '.shell-menu');
      assert.ok(entries.length >= 3, `${role}: ${entries}`);
      assert.ok(entries.length <= 10 || textsOf(home, '.shell-group').length > 1, `${role}: ${entries}`);
      const paths = new Set(entries);
      for (const path of paths) {
        const page = await visitor.get(path);
        assert.equal(page.status, 200, `${role}: ${path}`);
        assert.equal(textsOf(page, '.shell-menu [aria-current]').length, 1, `${role}: ${path}`);
        assert.equal(page.has('contentinfo'), false, `${role}: ${path}`);
        assert.ok(textsOf(page, '.page-actions > .button:not([data-kind])').length <= 1, `${role}: ${path}`);
        if (textsOf(page, '.page-actions > a.button:not([data-kind])').length > 0)
          assert.deepEqual(textsOf(page, '.page-actions > a[data-kind]'), [], `${role}: ${path}`);
        for (const next of [
          ...linksOf(page, ':is(.shell-tabs, .tab-pages)'),
          ...linksOf(page, '.settings-list'),
        ])
          paths.add(next);
      }
    }
  },
);

const newsMail = newsMailPath('/territoire/personnes');
const teamMenu = [
  '/mon-espace',
  '/territoire/a-traiter',
  '/territoire/acteurs',
  '/territoire/personnes',
  '/territoire/adherents',
  '/territoire/evenements',
  '/territoire/pages',
  mailingsPath,
  '/champions/selections',
  '/appels',
  '/acteurs/tableau',
  '/reglages',
];

/** Checks the menu and the tabs of Organisations. Answers every address that the menu, the tabs and the settings list. */
async function teamPages(lead: Visitor): Promise<string[]> {
  const table = await lead.get('/territoire/acteurs');
  assert.deepEqual(linksOf(table, '.shell-menu'), teamMenu);
  assert.deepEqual(linksOf(table, '.shell-tabs ul'), ['/territoire/acteurs', '/acteurs']);
  for (const [path, entry] of [
    ['/territoire/contacts', '/territoire/personnes'],
    ['/actualites/nouvelle', '/territoire/pages'],
    [newsMail, mailingsPath],
    [ownMailPath, mailingsPath],
  ] as const) {
    const current = (await lead.get(path)).root.querySelector('.shell-menu [aria-current]');
    assert.equal(current?.getAttribute('href'), entry, path);
  }
  const paths = new Set(teamMenu);
  for (const path of teamMenu) {
    const page = await lead.get(path);
    for (const next of [...linksOf(page, '.shell-tabs'), ...linksOf(page, '.settings-list')]) paths.add(next);
  }
  for (const tab of linksOf(await lead.get('/acteurs/tableau'), '.shell-tabs'))
    for (const next of linksOf(await lead.get(tab), '.tab-pages')) paths.add(next);
  return [...paths];
}

const emptyLists = [
  ...teamMenu.slice(2, -2).filter((path) => path !== newsMail && path !== '/territoire/pages'),
  '/territoire/rapports',
  '/actualites',
  '/territoire/enquetes',
  '/territoire/contacts',
  '/territoire/missions',
  '/candidatures/externes',
  '/chiffres/gestion',
];

const rarePages = [
  '/acteurs/imports',
  '/acteurs/a-revoir',
  '/acteurs/rapprochements',
  '/territoire/archives',
  '/territoire/liens-personnels',
  '/territoire/logos/import',
  '/territoire/mises-en-relation',
  '/territoire/missions',
  '/territoire/reseau',
  '/chiffres/gestion',
  '/candidatures/externes',
  '/territoire/enquetes',
  '/territoire/frequentation',
];

story(
  'a team’s menu has its people, its site and its mail, and still reaches its rare pages',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const listed = await teamPages(lead);
    const expected = [...rarePages, '/candidatures', '/financements/dossiers'];
    assert.deepEqual(
      expected.filter((path) => !listed.includes(path)),
      [],
    );
    assert.deepEqual(linksOf(await lead.get('/territoire/acteurs'), '.account-menu'), [
      '/mon-compte',
      '/accessibilite',
      '/mentions-legales',
      '/confidentialite',
      '/journal',
    ]);
    const auditor = await world.enter('mandate/auditor');
    assert.ok(linksOf(await auditor.get('/mon-espace'), '.shell-menu').includes('/journal'));
  },
);

onEmpty(
  'a lead who also runs the site has the same entries, and no action leaves the workspace',
  async (world) => {
    const lead = world.visitor();
    const anna = newUser(world, lead);
    await anna.open(present(await issueSetUpLink(world.ctx), 'the instance is empty'));
    await anna.submit(settingsWords.create.fr, {
      [settingsWords.personName.fr]: 'Anna',
      [settingsWords.email.fr]: 'anna@armor.example',
      [settingsWords.name.fr]: 'Armor',
      [settingsWords.territory.fr]: true,
    });
    const listed = await teamPages(lead);
    const expected = [...rarePages, '/mandats', '/journal'];
    assert.deepEqual(
      expected.filter((path) => !listed.includes(path)),
      [],
    );

    for (const path of emptyLists) {
      // Selections always show their two starts.
      const part = path === '/champions/selections' ? 'main .columns' : '.empty';
      const [first = ''] = linksOf(await lead.get(path), part);
      assert.ok(first, `${path} offers no first action`);
      assert.deepEqual(linksOf(await lead.get(first), '.shell-menu'), teamMenu, `${path}: ${first}`);
    }

    const form = (await lead.get('/territoire/identite')).form(settingsWords.save);
    const saved = await lead.send(form, {});
    assert.deepEqual([saved.path, linksOf(saved, '.shell-menu')], ['/territoire/identite', teamMenu]);
    assert.deepEqual(linksOf(await lead.get('/'), '.shell-menu'), []);
  },
);

story('public pages and the pages of a live sitting keep the public frame', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const member = await world.enter('mandate/council-member-7');
  for (const [visitor, path] of [
    [lead, '/'],
    [lead, '/territoire'],
    [lead, '/conseil/membres'],
    [member, '/acteurs'],
    [member, '/conseil/seances/repetition/ma-place'],
    [world.visitor(), '/acteurs'],
  ] as const) {
    const page = await visitor.get(path);
    assert.equal(page.status, 200, path);
    assert.deepEqual([linksOf(page, '.shell-menu').length, linksOf(page, '.site-nav').length], [0, 7], path);
  }
});

onEmpty(
  'a new site says what to do first, and groups the menu of somebody who holds every role',
  async (world) => {
    const anna = await setUpWith(world, { 'Un territoire': true, 'Un programme': true, 'Un conseil': true });
    anna.sees('Pour commencer', 'Importer vos premières');
    assert.deepEqual(textsOf(anna, '.shell-group').slice(0, 4), [
      'Communauté',
      'Faire connaître',
      'Pilotage',
      'Programme',
    ]);
    const labels = textsOf(anna, '.shell-menu a');
    assert.equal(new Set(labels).size, labels.length);
    await anna.goTo('Réglages');
    assert.equal(
      textsOf(anna, '.settings-list p').filter(Boolean).length,
      linksOf(anna, '.settings-list').length,
    );
  },
);

story('a write shows at once in the counts, figures and recent activity of its team only', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const editor = await world.enter('mandate/territory-editor');
  const profiles = async () => Number(textsOf(await lead.get('/mon-espace'), '.key-figures strong')[0]);
  const imports = async () => (await (await lead.raw(waitingCountsPath)).json())['/acteurs/imports'];
  const before = await profiles();
  assert.equal(await imports(), undefined);
  await beginImport(editor, 'Nom\nVentomer\n');
  await saveForm(editor, '/acteurs/nouveau', { name: 'Algolab', kind: 'startup' });
  assert.equal(await imports(), 1);
  assert.equal(await profiles(), before + 1);
  assert.match((await lead.get('/mon-espace')).text, /Organisation créée · Algolab Aujourd’hui · Contribut/);
  const office = await world.enter('mandate/programme-office');
  assert.doesNotMatch((await office.get('/mon-espace')).text, /Algolab/);
});

story(
  'the menu costs one statement; its counts come apart, and read only the module that was written',
  async (world) => {
    // The bar of the example's story has its own reads.
    Object.assign(world.parts, { example: false });
    const lead = await world.enter('mandate/territory-lead');
    const member = await world.enter('mandate/council-member-7');
    await lead.get('/reglages');
    await lead.raw(waitingCountsPath);
    const statements = await listened(world);
    const sentFor = async (visitor: Visitor, path: string): Promise<string[]> => {
      statements.length = 0;
      assert.equal((await visitor.raw(path)).status, 200);
      return statements.filter((one) => /^\s*(\/\* prepared \*\/\s*)*(select|with)\b/i.test(one));
    };
    const readsHead = (sql: string) => /journal"?\."?(head|entry where seq >=)/.test(sql);
    const warm = await sentFor(lead, '/reglages');
    assert.deepEqual(warm.map(readsHead), [false, true], 'the session, then the head of the journal');
    assert.deepEqual((await sentFor(member, '/conseil/seances/repetition/ma-place')).filter(readsHead), []);

    const editor = await world.enter('mandate/territory-editor');
    // The redirect is not followed: the editor's next page would update the caches that the team shares.
    const { action, fields } = (await editor.get('/acteurs/nouveau')).form('Enregistrer');
    const body = new URLSearchParams({ ...fields, name: 'Algolab', kind: 'startup' });
    assert.equal((await editor.raw(action, { method: 'POST', body })).status, 303);
    assert.doesNotMatch(
      (await sentFor(lead, '/reglages')).join('\n'),
      /\b(register|label|funding|council)"?\./,
    );
    const afterWrite = (await sentFor(lead, waitingCountsPath)).join('\n');
    assert.match(afterWrite, /\bregister"?\./);
    assert.doesNotMatch(afterWrite, /\b(label|funding|council)"?\./);

    const file = await anotherFile(world, { until: 'proposed' });
    const applicant = await world.enter('mandate/beneficiary-1');
    const manager = await world.enter('mandate/fund-manager');
    const readsFundingTasks = async (visitor: Visitor) =>
      (await sentFor(visitor, waitingCountsPath)).some((one) => /funding"?\."?draft/.test(one));
    for (const visitor of [lead, applicant]) await readsFundingTasks(visitor);
    await fills(manager, `${file}/refus`, { act: 'Décision 1', reasons: 'Hors délai.' });
    assert.equal(await readsFundingTasks(lead), false, 'the application is another organisation’s');
    assert.ok(await readsFundingTasks(applicant));
  },
);
