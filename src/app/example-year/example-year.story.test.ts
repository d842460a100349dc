import assert from 'node:assert/strict';
import { verifyAll } from '#journal/public.ts';
import { exampleId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { publishYear } from '#network/members/years.actions.ts';
import { readNetwork } from '#network/public.ts';
import { readWhatIsDue } from '#network/territory/nightly.actions.ts';
import { findScopeBySlug } from '#people/public.ts';
import { demoWords } from '#people/sign-in/demo.messages.ts';
import { issueCredentials } from '#proof/credentials/actions.ts';
import { announceMemberships } from '#register/community/memberships/announcements.actions.ts';
import { sendMorningMail } from '#register/directory/follow-ups/morning-mail.actions.ts';
import { askForOutcomes } from '#register/for-companies/introductions/outcome-mail.actions.ts';
import { askAboutNeeds } from '#register/for-companies/needs/link.actions.ts';
import { registerYear } from '#register/public.ts';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { order } from '../../../test/harness/network-site.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { roleMandates } from '../../../test/harness/role-mandates.ts';
import { lastEntry, storedRow, storedRows } from '../../../test/harness/stored.ts';
import { openTasks } from '../../../test/harness/task-pages.ts';
import type { SeenPage } from '../../../test/harness/visitor.ts';
import { story, type World } from '../../../test/harness/world.ts';
import { loadExampleYear } from './example.ts';

/** Fails just after its first commit. */
function crashing(ctx: Ctx): Ctx {
  const publish = (): void => assert.fail('crash');
  return { ...ctx, live: { ...ctx.live, publish } };
}

async function values(world: World, query: string): Promise<unknown[]> {
  return (await sqlOn<{ value: unknown }>(world, query, [])).map((row) => row.value);
}

async function assertFictitious(world: World, factsBefore: number): Promise<void> {
  const tables = ['membership', 'contact', 'note', 'need', 'survey_invitation', 'introduction', 'sent_mail'];
  const ids = tables.map((table) => `select actor_id from register.${table}`);
  ids.push('select actor_id from register.company_fact where mandate_id is not null');
  const names = await values(
    world,
    `select name as value from register.actor where id in (${ids.join(' union ')})
     union select name from register.contact union select name from register.introduction
     union select name from register.membership where name is not null union select name from events.registration
     union select title from events.event union select title from register.campaign`,
  );
  assert.ok(names.length > 30);
  for (const name of names) assert.match(String(name), /\(ficti(f|ve)\)$/);
  assert.ok((await storedRows(world, 'register.company_fact')).length > factsBefore);
}

async function assertNoMail(world: World): Promise<void> {
  for (const job of [announceMemberships, askForOutcomes, askAboutNeeds, sendMorningMail])
    await job(world.ctx, world.parts.publicUrl);
  // A champion is mailed only in the week of its cohort's publication.
  const inThatWeek = { ...world.ctx, now: () => new Date('2026-11-24T09:00:00Z') };
  assert.ok((await issueCredentials(inThatWeek, world.parts.publicUrl)) > 0);
  const mail = await storedRows(world, 'people.outbox_message');
  assert.deepEqual([...new Set(mail.map((one) => one['state']))], ['sent']);
  assert.equal(mail.filter((one) => one['kept_text']).length, 3);
  assert.ok(mail.some((one) => String(one['kept_text']).startsWith('Bonjour Paul,')));
  await storedRow(world, 'funding.letter_template', { kind: 'message' });
}

async function assertTeamsYear(world: World): Promise<void> {
  const counts = (table: string, by: string) =>
    values(world, `select concat(${by}, ':', count(*)) as value from ${table} group by ${by} order by 1`);
  assert.deepEqual(await counts('register.membership', 'year, paid'), ['2026t:10', '2027f:3', '2027t:9']);
  assert.deepEqual(await counts('register.survey_answer', 'state'), ['accepted:5', 'waiting:2']);
  assert.deepEqual(await counts('register.need', 'public'), ['f:1', 't:5']);
  assert.deepEqual(await counts('register.introduction', 'company_outcome'), [
    ':2',
    'contract:1',
    'investment:1',
    'meeting:3',
  ]);
  assert.deepEqual(await counts('register.note where due_on is not null', 'due_on'), [
    '2026-12-31:1',
    '2027-01-02:2',
    '2027-01-07:1',
  ]);
  const lead = await world.enter('mandate/territory-lead');
  (await lead.get('/mon-espace')).shows(
    'Cryptorelle (fictive)',
    'Robotisère (fictive)',
    'Soirée robotique (fictive)',
  );
  const company = await world.enter('mandate/company-manager');
  (await company.get('/mon-entreprise')).shows('Enquête annuelle 2026 (fictive)');
}

async function assertTasksOpen(world: World): Promise<void> {
  const pages: SeenPage[] = [];
  for (const mandate of [...Object.values(roleMandates), 'company-manager']) {
    const who = await world.enter(`mandate/${mandate}`);
    const home = await who.get(mandate.startsWith('company') ? '/mon-entreprise' : '/mon-espace');
    pages.push(...(await openTasks(who, home)));
  }
  const inboxes = pages.filter((one) => one.path.includes('/a-traiter'));
  assert.ok(inboxes.length > 0 && pages.length > inboxes.length);
  for (const { root, path } of inboxes) assert.ok(root.querySelector('[data-inbox="verdict"]'), path);
}

/** 10 of the 94 companies and 12 of the 162 organisations are invented. */
async function assertToldApart(world: World): Promise<void> {
  const lead = await world.enter('mandate/territory-lead');
  const application = '/candidatures/digital-grenoble-repetition';
  const dossier = `${application}/dossier/lecture`;
  const report = '/rapports-annuels/2026';
  const expected = [
    ['/acteurs', /150 organisations, plus 12 fiches fictives/],
    ['/en/acteurs/paysage', /150 organisations, from hardware to applications, plus 12 fictitious profiles/],
    ['/acteurs/tableau', /84 dans le territoire.{0,50}, plus 10 fiches fictives/],
    ['/territoire', /mêmes 8 entreprises, sur les 10 fictives/],
    [dossier, /Grenoble, avec 21 entreprises.*45 % des entreprises en activité \(84\)/],
    [report, /Entreprises ?\d* ?84 ?dont .{0,40}, plus 10 fiches fictives/],
  ] as const;
  for (const [path, figure] of expected)
    assert.match((await lead.get(path)).text.replace(/\s+/g, ' '), figure);
  for (const path of [application, dossier, report, '/programme']) {
    const { root } = await lead.get(path);
    assert.equal(root.querySelectorAll('.fictitious-key').length, 1, path);
    assert.ok(root.querySelectorAll('main i').length >= 9, path);
  }
}

async function assertPublicPages(world: World): Promise<void> {
  const visitor = world.visitor();
  const raising = await visitor.get('/en/acteurs?q=robotics&need=investors');
  raising.shows('Robotisère (fictive)', 'Sarclune (fictive)', 'Galerobo (fictive)');
  (await visitor.get('/acteurs?need=investors')).lacks('Cryptorelle (fictive)');
  (await visitor.get('/acteurs?q=deep+tech')).shows('8 organisations', 'Lumivane (fictive)');
  const show = await visitor.follow(await visitor.get('/en'), 'Tokyo Deep Tech Show (fictitious)');
  assert.equal(show.root.querySelectorAll('.delegate').length, 5);
  assert.ok(
    show.root.querySelector('.delegate .need-tags') && show.root.querySelector('.delegation-hero img'),
  );
  const report = await visitor.get('/rapports-annuels/2026');
  report.shows('Ce rapport est fictif.', 'Journée des investisseurs (fictive)', 'Vendez-vous à l’étranger ?');
  report.shows('Robotisère ouvre son atelier (fictif)');
  const pdf = await visitor.raw('/rapports-annuels/2026/rapport.pdf');
  assert.equal((await pdf.text()).slice(0, 5), '%PDF-');
}

/** Once a real territory joins, no year's results have a fictitious one. */
async function assertLabelsLeave(world: World): Promise<void> {
  const paths = ['/programme', '/programme?annee=2026', '/reseau'];
  const name = 'Volcan Tech (fictif)';
  for (const path of paths) (await world.visitor().get(path)).shows(name);
  assert.equal(
    (await publishYear(world.ctx, { year: 2026, reason: '', leftOut: [] }, crypto.randomUUID())).ok,
    false,
  );
  await order(world, 'add', world.parts.publicUrl);
  for (const path of paths) (await world.visitor().get(path)).lacks(name);
}

story(
  'on 2 January, an interrupted load gives the team a whole fictitious year, once, and no mail',
  async (world) => {
    world.at('2027-01-02T09:00:00Z');
    const territory = (await findScopeBySlug(world.ctx, 'territory', 'digital-grenoble')) ?? assert.fail();
    const sourcedYear = () => registerYear({ ...world.ctx, territory }, 2014);
    const before = await sourcedYear();
    const facts = (await storedRows(world, 'register.company_fact')).length;
    await assert.rejects(loadExampleYear(crashing(world.ctx)), /crash/);
    assert.ok((await loadExampleYear(world.ctx)) > 0);
    const last = await lastEntry(world);
    assert.equal(await loadExampleYear(world.ctx), 0);
    assert.deepEqual(await lastEntry(world), last);

    assert.deepEqual((await sourcedYear()).totals, before.totals);
    await assertFictitious(world, facts);
    await assertNoMail(world);
    await assertTeamsYear(world);
    await assertTasksOpen(world);
    await assertPublicPages(world);
    await assertToldApart(world);
    await assertLabelsLeave(world);
    assert.partialDeepStrictEqual((await verifyAll(world.ctx)).records, { intact: true, faults: [] });
  },
);

story('an example whose fictitious lead has left gets no year', async (world) => {
  const administrator = await world.enter('mandate/administrator');
  await administrator.post(`/mandats/${exampleId('mandate/territory-lead')}/fin`, { day: '2026-11-23' });
  world.at('2026-11-25T09:00:00Z');
  assert.equal(await loadExampleYear(world.ctx), 0);
  assert.deepEqual(await storedRows(world, 'events.event'), []);
});

story(
  'an example in use gets no waiting work, and its row in the network follows its directory',
  async (world) => {
    const expert = await world.enter('mandate/expert');
    await loadExampleYear(world.ctx);
    assert.deepEqual(await storedRows(world, 'label.decision'), []);
    (await expert.get('/mon-espace')).lacks(demoWords.toTry);

    const companies = async () =>
      (await readNetwork(world.ctx)).territories.find((one) => one.departments.includes('38'))?.figures
        .companies?.value;
    assert.equal(await companies(), 10);
    const lead = await world.enter('mandate/territory-lead');
    await saveForm(lead, '/acteurs/sarclune-fictive/modifier', { name: 'Sarclune' });
    await readWhatIsDue(world.ctx, world.parts);
    assert.equal(await companies(), 9);
  },
);
