import assert from 'node:assert/strict';
import { externalWords } from '#label/elsewhere/external/messages.ts';
import { actionStateNames } from '#label/held/project/messages.ts';
import { outcomeWords as w } from '#label/held/project/outcome/messages.ts';
import { readOutcome } from '#label/held/project/outcome/queries.ts';
import { addFirstYear, addNews, labelWithPlan, planId } from '../../../test/harness/followed-plan.ts';
import { labelId, labelTitle } from '../../../test/harness/label-life.ts';
import { order } from '../../../test/harness/network-site.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { ownProgramme } from '../../../test/harness/own-programme.ts';
import { followOfficeAt } from '../../../test/harness/own-site-steps.ts';
import { storePlan } from '../../../test/harness/store-plan.ts';
import { storedRow } from '../../../test/harness/stored.ts';
import { playThreeYears } from '../../../test/harness/three-years.ts';
import { serve, withOtherSite } from '../../../test/harness/two-sites.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../test/harness/world.ts';
import { summaryPath } from '../model/summary.rules.ts';

async function publish(lead: Visitor, dossier: string, isPublic: boolean): Promise<void> {
  const page = await lead.follow(await lead.get(dossier), w.publish);
  assert.equal((await lead.send(page.form(w.save), { isPublic })).status, 200);
}

/** The actions on course, late and silent, then what was spent, planned, received and due, in k€. */
async function published(world: World, path: string): Promise<unknown[]> {
  const file = await (await world.visitor().raw(path)).json();
  return (file.total ?? file.figures)
    .filter(({ key }) => /^(actions|plan)/.test(key))
    .map(({ unit, value }) => (unit === 'cents' ? value / 100_000 : value));
}

const firstYear = [2, 1, 1, 690, 3300, 730, 3180];

onPeople(
  'on one site the office reads the records, and the public what the lead publishes',
  async (world) => {
    const life = await labelWithPlan(world);
    await life.on('2028-01-05');
    await addFirstYear(world);
    const office = await life.as('office');
    const row = (await office.get('/labels/echeances')).row(w.all, labelTitle);
    row.cell(w.onCourse).is('2 / 5');
    row.cell(w.spent).shows('au moins 690 k€ / 830 k€');
    row.cell(w.received).shows('730 k€ / 830 k€');
    (await office.follow(row, labelTitle))
      .row(w.title, 'Ouvrir le totem')
      .shows(actionStateNames.late, '0 / 60');
    assert.deepEqual(await published(world, '/programme.json'), []);
    await publish(await life.as('lead'), '/candidatures/essai/dossier', true);
    for (const path of ['/programme.json', '/programme/territoires/essai?format=json'])
      assert.deepEqual(await published(world, path), firstYear);
    for (const path of ['/programme', '/programme/territoires/essai'])
      (await world.visitor().get(path)).shows('2 sur 5', 'au moins 690');

    await life.on('2030-06-01');
    await (await life.as('office')).post('/instruction/essai/audit', {});
    await addNews(world, { day: '2030-06-01', subjectId: planId('Ouvrir le totem'), state: 'done' });
    const audit = await (await life.as('office')).get('/instruction/essai/audit');
    audit.row(w.title, 'Ouvrir le totem').shows(actionStateNames.late);
  },
);

/** The office has given the label, and the team's own site holds the dossier that it submitted. */
async function twoSites(world: World, home: World) {
  const life = await labelWithPlan(world);
  const { person } = await ownProgramme(home);
  const founder = await person('Léa', ['territory_lead', 'armor']);
  const callName = String((await storedRow(world, 'label.edition'))['name_fr']);
  const form = (await founder.get('/candidatures/externes/nouveau')).form(externalWords.create);
  const { path: dossier } = await founder.send(form, {
    title: 'Armor',
    callName,
    questions: '# Projet\nLequel ?',
  });
  const id = await storePlan(home.ctx, dossier.split('/')[2]);
  const submission = await founder.get(dossier.replace(/dossier$/, 'externe/depot'));
  await founder.send(submission.form(externalWords.save), { filedOn: '01/11/2026' });
  const officeSite = await serve(world);
  await order(world, 'add', (await serve(home)).url, { label: 'essai' });
  await followOfficeAt(founder, officeSite.url);
  return { life, person, founder, dossier, id };
}

onPeople('three years across two sites agree with the same books', (world) =>
  withOtherSite(world, async (home) => {
    const { life, person, founder, dossier, id } = await twoSites(world, home);
    // A fictitious person opens a rehearsal, which no report gives.
    await sqlOn(home, `update label.candidature set standing = 'real'`);
    await publish(founder, dossier, true);
    const on = async (day: string): Promise<Visitor> => {
      await life.on(day);
      home.at(world.ctx.now().toISOString());
      return person(`Lou ${day}`, ['territory_lead', 'armor']);
    };
    const share = (): Promise<unknown> => order(world, 'refresh');
    const slug = dossier.split('/')[2];
    await playThreeYears(life, { world: home, slug, id, prefix: '/territoires/armor', on, share });
  }),
);

onPeople('across two sites the office computes the same from the summary, on its own day', (world) =>
  withOtherSite(world, async (home) => {
    const { life, person, dossier, id } = await twoSites(world, home);
    await life.on('2028-01-05');
    home.at('2028-01-05T09:00:00Z');
    await addFirstYear(home, id);
    const atOffice = async (day = life.today): Promise<unknown> => {
      await order(world, 'refresh');
      const outcome = await readOutcome(world.ctx, labelId, day);
      return outcome && { ...outcome, site: null };
    };
    assert.equal(await atOffice(), null);

    const lead = await person('Lou', ['territory_lead', 'armor']);
    await publish(lead, dossier, true);
    const plans = async (): Promise<string> =>
      JSON.stringify((await (await home.visitor().raw(summaryPath)).json()).plans);
    const sent = await plans();
    assert.doesNotMatch(sent, /Métropole|Région|Travaux décalés|Halle|silent/);
    await addNews(
      home,
      { day: life.today, subjectId: planId('Ouvrir le totem', id), status: 'waiting', state: 'done' },
      id,
    );
    home.at('2028-01-05T10:00:00Z');
    for (const day of ['2027-09-01', '2028-01-05', '2028-09-01'])
      assert.deepEqual(await atOffice(day), await readOutcome(home.ctx, id, day));
    assert.deepEqual(await published(world, '/programme.json'), firstYear);
    assert.deepEqual(await published(home, '/territoire/resultats?format=json'), firstYear);
    home.at('2028-09-01T09:00:00Z');
    assert.equal(await plans(), sent);

    await publish(await person('Maël', ['territory_lead', 'armor']), dossier, false);
    assert.equal(await atOffice(), null);
  }),
);
