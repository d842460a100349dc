import assert from 'node:assert/strict';
import { needWords } from '#register/for-companies/needs/messages.ts';
import { ownPageWords } from '#register/for-companies/own-page/messages.ts';
import { answerWords, invitationWords } from '#register/for-companies/survey/messages.ts';
import { exposureRefusals, exposureWords } from '#register/team-table/exposures/messages.ts';
import { exposuresPath } from '#register/team-table/exposures/page.tsx';
import { hideExposures } from '#register/team-table/exposures/upgrade.actions.ts';
import { selectedFigureWords } from '#register/team-table/table/visibility/figures.messages.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { addFact } from '../../../../test/harness/fact-steps.ts';
import { confirmImport, judgeList, someSource } from '../../../../test/harness/import-steps.ts';
import { decide, openItem, undo } from '../../../../test/harness/inbox-steps.ts';
import { mergeProfiles, separateProfile } from '../../../../test/harness/merge-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import {
  acceptAnswer,
  chooseOwnFigures,
  chooseSelectedFigures,
  lastChange,
  openSelection,
  ownPage,
  privateSource,
  saveOwnNeeds,
  savePitch,
  saveSelectedNeeds,
  sendAnswer,
  twoCompanies,
  waitAMinute,
} from '../../../../test/harness/publishing-steps.ts';
import { storedRow } from '../../../../test/harness/stored.ts';
import { filled } from '../../../../test/harness/wording.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';
import { confidentialYears } from '../fields/confidential-answers.queries.ts';
import { publishingRefusals, publishingWords } from './messages.ts';

/** The markers that a visitor finds. */
async function published(world: World): Promise<string[]> {
  let text = '';
  for (const path of ['/acteurs/faits-entreprises.csv', '/acteurs/chiffres.csv', '/api/v1/actors'])
    text += (await world.visitor().get(path)).body;
  return [...new Set(text.match(/zq[a-z]+|(?<=,)731\d{3}\b/g))].sort();
}

const secret = { confidential: 'yes', note: 'zqbanker', ...privateSource('zqsource') };

onPeople('a company publishes only what it hid and was shown', async (world) => {
  const { a } = await twoCompanies(world);
  const { team, manager, slug } = a;
  await addFact(team, slug, 'valuation', { date: '2025', value: '731001', ...secret });
  await addFact(team, slug, 'turnover', { date: '2025', value: '731002' });
  await chooseOwnFigures(a, 'accounts', 'confidential');
  const page = await manager.get(ownPage);
  page.shows('731 002');
  page.lacks('731 001', 'zqbanker');
  await addFact(team, slug, 'turnover', { date: '2024', value: '731003', ...secret, confidential: 'no' });
  await addFact(team, slug, 'valuation', { date: '2024', value: '731004' });
  const refused = await manager.send(page.form(ownPageWords.save), { accounts: 'public' });
  assert.deepEqual(refused.refusals(publishingRefusals), { _form: 'LIST_CHANGED' });
  refused.shows('731 004');
  assert.deepEqual(await published(world), []);
  (await team.get(`/acteurs/${slug}/faits/gestion`)).shows(publishingWords.keptByCompany);
  await manager.send(refused.form(ownPageWords.save), { accounts: 'public' });
  assert.deepEqual(await published(world), ['731002', '731003', '731004']);
  (await team.get(`/acteurs/${slug}/faits/gestion`)).shows(publishingWords.privateDetails);
});

onPeople('the team publishes what its page listed, without remarks or private sources', async (world) => {
  const { a } = await twoCompanies(world);
  const { team, slug } = a;
  await confirmImport(team, await judgeList(team, 'Nom;Site;CA 2022\nOrvalys;orvalys.example;731001'));
  const early = await openSelection(a, 'chiffres');
  const figure = {
    indicator: 'chiffre-d-affaires',
    period: '2023',
    value: '731002',
    visibility: 'confidential',
  };
  await team.post(`/acteurs/${slug}/chiffres/nouveau`, { ...someSource, ...secret, ...figure });
  const refused = await team.send(early.form(selectedFigureWords.save), { visibility: 'public' });
  assert.deepEqual(refused.refusals(publishingRefusals), { _form: 'LIST_CHANGED' });
  refused.shows('731 002');
  await team.send(refused.form(selectedFigureWords.save));
  assert.deepEqual(await published(world), ['731001', '731002']);

  await sendAnswer(a, { turnover: '731003', confidential: ['turnover'] });
  await acceptAnswer(a);
  const { id } = await storedRow(world, 'register.company_fact', { cents: 73100300n });
  await saveForm(team, `/acteurs/${slug}/faits/nouveau?remplace=${id}`, { confidential: 'no', date: '2024' });
  await addFact(team, slug, 'turnover', { date: '2025', value: '731003' });
  await chooseSelectedFigures(a, 'accounts', 'public');
  assert.deepEqual(await published(world), ['731001', '731002']);
});

onPeople('a private need is published only by the side that hid it', async (world) => {
  const { a } = await twoCompanies(world);
  const { team } = a;
  await saveOwnNeeds(a, { investors: true, investorsNote: 'zqcash' });
  await saveSelectedNeeds(a, { kinds: ['hiring'], note: 'zqteam' });
  const own = await saveOwnNeeds(a, { hiringAudience: 'public' });
  assert.deepEqual(own.refusals(publishingRefusals), { hiringAudience: 'HIDDEN_BY_TEAM' });
  const panel = (await team.get(`/acteurs/${a.slug}`)).form(needWords.save);
  const refused = await team.send(panel, { investorsAudience: 'public' });
  assert.deepEqual(refused.refusals(publishingRefusals), { investorsAudience: 'HIDDEN_BY_COMPANY' });
  (await openSelection(a, 'besoins')).shows(publishingWords.keptByCompany, 'zqcash', 'zqteam');

  await saveOwnNeeds(a, { investorsNote: 'zqopen', investorsAudience: 'public' });
  await (await lastChange(a))();
  const table = await saveSelectedNeeds(a, { kinds: ['investors', 'hiring'], audience: 'public' });
  table.shows(filled(publishingWords.leftHidden, 1, a.name));
  assert.deepEqual(await published(world), ['zqteam']);
  await saveSelectedNeeds(a, { kinds: ['investors'], change: 'remove' });
  await saveSelectedNeeds(a, { kinds: ['investors'], audience: 'public', note: 'zqcash' });
  await saveOwnNeeds(a, { hiring: false });
  await (await lastChange(a))();
  assert.deepEqual(await published(world), []);
});

onPeople('what waited in the inbox undoes no later edit', async (world) => {
  const { a } = await twoCompanies(world);
  const { team, manager } = a;
  const need = { hiring: 'yes', hiringNote: 'zqneed' };
  const link = await sendAnswer(a, {
    summary_fr: 'zqold',
    summary_en: 'zqenglish',
    ...need,
    hiringAudience: 'public',
  });
  await saveOwnNeeds(a, need);
  await savePitch(a, 'zqnew');
  assert.doesNotMatch((await world.visitor().get(link)).body, /zqold|zqneed/);
  const item = await openItem(team, 'enquetes');
  item.shows(filled(publishingWords.newer, '23 novembre 2026'));
  await undo(team, await decide(team, item, 'accept'));
  await acceptAnswer(a);
  assert.deepEqual(await published(world), ['zqenglish', 'zqnew']);

  await saveForm(team, '/territoire/espace-entreprises', { edits: 'review' });
  waitAMinute(world);
  await manager.send((await manager.get(ownPage)).form(ownPageWords.save), {
    summary_fr: 'zqwaited',
    summary_en: 'zqtaken',
  });
  waitAMinute(world);
  await saveForm(team, `/acteurs/${a.slug}/modifier`, { summary_fr: 'zqlatest' });
  await decide(team, await openItem(team, 'corrections'), 'accept');
  assert.deepEqual(await published(world), ['zqlatest', 'zqtaken']);
});

onPeople('a merge, a separation and an undo leave hidden what was hidden', async (world) => {
  const { a, b } = await twoCompanies(world);
  const { team } = a;
  await confirmImport(
    team,
    await judgeList(team, 'Nom;Site;CA 2024;Effectif 2025\nTalvenor;talvenor.example;731001;731002'),
  );
  await chooseOwnFigures(a, 'accounts', 'confidential');
  await saveOwnNeeds(a, { investors: true, investorsNote: 'zqone', investorsAudience: 'public' });
  await saveOwnNeeds(b, { investors: true, hiring: true, hiringNote: 'zqtwo', hiringAudience: 'public' });
  (await team.get(`/acteurs/doublons/${a.slug}/${b.slug}`)).shows(filled(publishingWords.mergeHides, 2));
  await mergeProfiles(team, [a.slug, b.slug], a.name);
  assert.deepEqual(await published(world), ['731002', 'zqtwo']);
  await saveOwnNeeds(a, { hiringNote: 'zqthree', hiringAudience: 'team' });
  await separateProfile(team, b.slug);
  assert.deepEqual(await published(world), ['731002']);

  await sendAnswer(b, { headcount: '731003' });
  const accepted = await acceptAnswer(b);
  await chooseSelectedFigures(b, 'headcount', 'confidential');
  await team.submit(accepted, answerWords.undo.fr);
  assert.deepEqual(await published(world), []);
  await chooseSelectedFigures(b, 'headcount', 'public');
  await chooseSelectedFigures(b, 'accounts', 'public');
  assert.deepEqual(await published(world), ['731001', '731002']);
});

onPeople('the team publishes some of what an upgrade hid, and closes the task', async (world) => {
  const { team, slug } = (await twoCompanies(world)).a;
  await addFact(team, slug, 'valuation', { date: '2024', value: '731001' });
  await addFact(team, slug, 'valuation', { date: '2025', value: '731002' });
  assert.ok(!(await team.get('/mon-espace')).body.includes(exposuresPath));
  await sqlOn(
    world,
    `insert into register.hidden_item (id, actor_id, kind, side, exposed_by)
    select id, actor_id, 'figure', 'team', 'company' from register.company_fact`,
  );
  await hideExposures(world.ctx);
  assert.deepEqual(await published(world), []);
  const { id } = await storedRow(world, 'register.company_fact', { date: '2025', confidential: true });
  const refused = await team.send((await team.get(exposuresPath)).form(exposureWords.publish));
  assert.deepEqual(refused.refusals(exposureRefusals), { items: 'NONE_TICKED' });
  const rest = await team.send(refused.form(exposureWords.publish), { items: [String(id)] });
  (await team.send(rest.form(exposureWords.close))).shows(exposureWords.none);
  await hideExposures(world.ctx);
  assert.deepEqual(await published(world), ['731002']);
});

onPeople('a list’s preview says which figures a company keeps confidential', async (world) => {
  const { a } = await twoCompanies(world);
  await chooseOwnFigures(a, 'accounts', 'confidential');
  const preview = await judgeList(a.team, 'Nom;Site;CA 2022\nOrvalys;orvalys.example;731001');
  const remarked = `select line from register.import_row where remarks @> '[{"code": "FIGURE_CONFIDENTIAL"}]'`;
  assert.deepEqual(await sqlOn(world, remarked), [{ line: 2 }]);
  await confirmImport(a.team, preview);
  assert.deepEqual(await published(world), []);
});

onPeople('an older confidential answer leaves public what the company has published since', async (world) => {
  const { a, b } = await twoCompanies(world);
  const { team } = a;
  await confirmImport(team, await judgeList(team, 'Nom;Site;Effectif 2025\nOrvalys;orvalys.example;731001'));
  await chooseOwnFigures(a, 'headcount', 'confidential');
  await sendAnswer(a, { headcount: '731002' });
  await chooseOwnFigures(a, 'headcount', 'public');
  await team.submit(await acceptAnswer(a), answerWords.undo.fr);
  assert.deepEqual(await published(world), ['731001']);
  (await a.manager.get(ownPage)).lacks('731 002');
  await sendAnswer(b, { headcount: '731003', confidential: ['headcount'] });
  for (const company of [a, b]) {
    await acceptAnswer(company);
    const { fields } = (await company.manager.get(ownPage)).form(ownPageWords.save);
    assert.equal(String(fields['headcount']), 'mixed');
  }
  await chooseOwnFigures(b, 'headcount', 'confidential');
  await addFact(team, b.slug, 'headcount', { date: '2026', value: '731004' });
  assert.deepEqual(await published(world), ['731001']);
  (await world.visitor().get(`/acteurs/${a.slug}`)).shows('731 001');
  const page = await a.manager.get(ownPage);
  await addFact(team, a.slug, 'headcount', { date: '2025', value: '731005' });
  const refused = await a.manager.send(page.form(ownPageWords.save), { headcount: 'public' });
  await a.manager.send(refused.form(ownPageWords.save));
  assert.deepEqual(await published(world), ['731002', '731005']);
});

onPeople(
  'a value that a company gave is its own, whether it hid it before or after acceptance',
  async (world) => {
    const { a, b } = await twoCompanies(world);
    for (const [company, turnover] of [
      [a, '731001'],
      [b, '731002'],
    ] as const) {
      await addFact(a.team, company.slug, 'turnover', { date: '2025', value: '731003', ...secret });
      await addFact(a.team, company.slug, 'valuation', { date: '2025', value: '731004', ...secret });
      await sendAnswer(company, { turnover, confidential: [] });
    }
    await chooseOwnFigures(a, 'accounts', 'confidential');
    const form = await openSelection(a, 'chiffres');
    form.shows(publishingWords.keptByBoth);
    form.lacks(publishingWords.keptByCompany);
    for (const company of [a, b]) await acceptAnswer(company);
    const { id } = await storedRow(world, 'register.campaign');
    await saveForm(a.team, `/territoire/enquetes/${id}/modifier`, { title: 'Un autre titre' });
    await storedRow(world, 'register.campaign', { title: 'Un autre titre' });
    await chooseOwnFigures(b, 'accounts', 'confidential');
    await addFact(a.team, a.slug, 'headcount', { date: '2024', value: '12', ...secret });
    const both = { figures: ['accounts', 'headcount'], visibility: 'public' };
    const table = await a.team.send(
      (await openSelection(a, 'chiffres')).form(selectedFigureWords.save),
      both,
    );
    table.shows(filled(publishingWords.leftHidden, 1, a.name));
    assert.deepEqual(await published(world), []);
    for (const company of [a, b]) await chooseOwnFigures(company, 'accounts', 'public');
    assert.deepEqual(await published(world), ['731001', '731002']);
    assert.deepEqual([...(await confidentialYears(world.ctx))], []);
  },
);

onPeople('a survey’s invitation counts only those whom it will mail', async (world) => {
  const { a, b } = await twoCompanies(world);
  const { team } = a;
  const { title } = await storedRow(world, 'register.campaign', { year: 2025 });
  const path = `/territoire/acteurs/selection/enquete?ligne=${a.rank}`;
  const counts = async (count: number): Promise<void> => {
    (await team.get(`${path}&ligne=${b.rank}`)).shows(
      filled(invitationWords.mailCount, String(title), count),
    );
  };
  await counts(2);
  await team.send((await team.get(path)).form(invitationWords.send));
  await counts(1);
  await sendAnswer(b, { headcount: '12' });
  await counts(0);
});

onPeople('a confidential choice saved while merged outlasts the separation', async (world) => {
  const { a, b } = await twoCompanies(world);
  await chooseOwnFigures(b, 'headcount', 'confidential');
  await sendAnswer(a, { turnover: '731001', headcount: '731002', confidential: [] });
  await mergeProfiles(a.team, [a.slug, b.slug], a.name);
  await savePitch(a, 'zqfirst');
  await savePitch(a, 'zqsecond');
  const chosen = await sqlOn(world, "select 1 from journal.entry where event = 'company.figures_chosen'");
  assert.equal(chosen.length, 2, 'one entry for each company');
  await separateProfile(a.team, b.slug);
  await acceptAnswer(a);
  assert.deepEqual(await published(world), ['731001', 'zqsecond']);
});
