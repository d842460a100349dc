import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { createApp } from '#app/app.ts';
import { nobody } from '#kit/context/viewer.ts';
import { missionIntroductionWords } from '#outreach/missions/messages.ts';
import { erasePerson } from '#people/privacy/actions.ts';
import { searchSubjects } from '#people/privacy/subject.queries.ts';
import { withCompanies } from '#register/community/shortlist-links/rules.ts';
import { measureNames } from '#reports/content/messages.ts';
import { editWords } from '#reports/editing/messages.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import {
  addColleague,
  companyWithManager,
  followSignInLink,
} from '../../../../test/harness/company-steps.ts';
import { confirmImport, judgeList } from '../../../../test/harness/import-steps.ts';
import { decide, decideAll, itemKeys, openItem, undo } from '../../../../test/harness/inbox-steps.ts';
import {
  askAndConfirm,
  askFor,
  investor,
  mailedLink,
  skipApproval,
} from '../../../../test/harness/introduction-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { announceMission } from '../../../../test/harness/place-steps.ts';
import { draftReport, reportCard } from '../../../../test/harness/report-steps.ts';
import { runTask } from '../../../../test/harness/scheduler.ts';
import { correctedAfter } from '../../../../test/harness/sent-mail.ts';
import { lastEntry, outbox, storedMail, storedRow, storedRows } from '../../../../test/harness/stored.ts';
import { tablesWith } from '../../../../test/harness/tables-with.ts';
import { territoryLead } from '../../../../test/harness/territories.ts';
import { Visitor } from '../../../../test/harness/visitor.ts';
import { filled } from '../../../../test/harness/wording.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { eraseExpiredIntroductions } from './erase.actions.ts';
import { funnelByYear } from './funnel.queries.ts';
import { mailWords } from './mail.messages.ts';
import { introductionWords } from './messages.ts';
import { introductionsWhere } from './queries.ts';
import { companySideWords, outcomeNames, requestRefusals, requestWords } from './request.messages.ts';
import { followUpPath, limits, queuePath, requestPath, stageOf } from './rules.ts';
import { funnelNames, teamWords } from './team.messages.ts';

const [zoe, leo] = ['zoe@algolab.invalid', 'leo@bioxa.invalid'];

/** Algolab and Bioxa have a contact, and Cryos has none. */
async function directory(world, others = []) {
  const lead = await world.enter('mandate/territory-lead');
  const rows = ['Algolab', 'Bioxa', 'Cryos', ...others].map((name) => `${name},PME\n`);
  await confirmImport(lead, await judgeList(lead, `Nom,Type\n${rows.join('')}`));
  await saveForm(lead, '/acteurs/algolab/contacts/nouveau', { email: zoe });
  await saveForm(lead, '/acteurs/bioxa/contacts/nouveau', { email: leo });
  return lead;
}

async function stages(world) {
  return (await introductionsWhere(world.ctx, sql`true`)).map((one) => `${one.slug} ${stageOf(one)}`).sort();
}

/** Opens a link, and presses a button. */
async function press(world, link, button, answers = {}) {
  const visitor = world.visitor();
  return visitor.send((await visitor.get(link)).form(button), answers);
}

const about = (button, name) => (lang) => `${button[lang]}, ${name}`;

onPeople(
  'a visitor confirms once, and addresses are exchanged only with a company that accepts',
  async (world) => {
    const lead = await directory(world);
    await skipApproval(lead);
    const reader = world.visitor();
    const address = (await reader.get('/en/acteurs/algolab')).link(introductionWords.ask);
    assert.equal(address, `/en${requestPath}?company=algolab`);
    (await askFor(world, ['algolab', 'bioxa', 'cryos']))
      .notice('success')
      .shows(filled(requestWords.checkMail, 7));
    const confirmation = await storedMail(world, { subject: mailWords.confirmSubject });
    assert.deepEqual([confirmation.to, confirmation.subject], [investor.email, mailWords.confirmSubject.en]);
    assert.doesNotMatch(confirmation.body, /Ann|Northfund|May we talk/);
    assert.deepEqual(itemKeys(await lead.get(queuePath)), []);

    const link = await mailedLink(world, { to: investor.email });
    await press(world, link, requestWords.save, { message: 'May we meet?' });
    assert.deepEqual([await outbox(world, { to: zoe }), await outbox(world, { to: leo })], [[], []]);
    const form = (await reader.get(link)).form(requestWords.confirm);
    for (const _ of [1, 2]) assert.equal((await reader.send(form)).status, 200);
    assert.deepEqual(await stages(world), ['algolab company', 'bioxa company', 'cryos team']);
    assert.partialDeepStrictEqual(await lastEntry(world), {
      event: 'introduction.confirmed',
      authorKind: 'link',
    });
    const { body } = await storedMail(world, { to: zoe });
    assert.ok(body.includes('> May we meet?') && !body.includes(investor.email));
    assert.ok(body.includes(mailWords.answerHere.fr) && body.includes(mailWords.answerHere.en));

    const [zoeLink, leoLink] = [await mailedLink(world, { to: zoe }), await mailedLink(world, { to: leo })];
    const before = await reader.get(`${zoeLink}?act=answer&answer=accepted`);
    assert.doesNotMatch(before.body + (await reader.get(link)).body.replaceAll(investor.email, ''), /ann@/);
    assert.deepEqual(await storedRows(world, 'register.introduction', { answer: 'accepted' }), []);
    (await press(world, zoeLink, about(companySideWords.accept, investor.author))).shows(investor.email);
    const stale = await reader.send(before.form(about(companySideWords.decline, investor.author)));
    assert.deepEqual(stale.refusals(requestRefusals), { _form: 'ANSWERED_MEANWHILE' });
    (await press(world, leoLink, about(companySideWords.decline, investor.author))).lacks(investor.email);
    assert.deepEqual(await stages(world), ['algolab accepted', 'bioxa declined', 'cryos team']);
    await storedMail(world, { to: investor.email, body: zoe });
    await storedMail(world, { to: zoe, body: investor.email });
    assert.deepEqual(await outbox(world, { body: leo }), []);
    assert.deepEqual(await outbox(world, { to: leo, body: investor.email }), []);
    (await reader.get(link)).shows(zoe).lacks(leo);

    // Neither side's link acts for the other, nor for another company.
    const { id } = await storedRow(world, 'register.introduction', { answer: 'declined' });
    const forged = { act: 'answer', introduction: id, answer: 'accepted', seen: 'declined' };
    assert.deepEqual(
      [(await reader.post(link, forged)).status, (await reader.post(zoeLink, forged)).status],
      [400, 422],
    );
    assert.equal((await reader.post(zoeLink, { act: 'erase' })).status, 400);
    await press(world, link, about(requestWords.withdraw, 'Cryos'));
    assert.deepEqual(await stages(world), ['algolab accepted', 'bioxa declined', 'cryos withdrawn']);

    const contact = await storedRow(world, 'register.contact', { email: leo });
    await saveForm(lead, `/acteurs/bioxa/contacts/${contact.id}`, { email: 'lea@bioxa.invalid' });
    assert.equal((await reader.get(leoLink)).status, 404);

    (await press(world, link, requestWords.eraseNow)).notice('success').shows(requestWords.erased);
    assert.deepEqual(await tablesWith(world, investor.email, 'Ann Lee', 'Northfund', 'May we meet'), []);
    assert.equal((await reader.get(link)).status, 404);
    (await reader.get(zoeLink)).shows(companySideWords.closed);
    assert.partialDeepStrictEqual(await funnelByYear(world.ctx), [
      { requested: 3, confirmed: 3, accepted: 1 },
    ]);
    assert.doesNotMatch((await lead.get(`${queuePath}.csv`)).body, /Algolab/);
  },
);

onPeople(
  'the team approves a request whole or in part, and a company answers from its own pages',
  async (world) => {
    const lead = await directory(world);
    const { manager, slug, email } = await companyWithManager(world, { team: lead });
    await askAndConfirm(world, ['algolab', 'bioxa', 'cryos', slug]);
    assert.deepEqual(await outbox(world, { body: investor.message }), []);
    (await manager.get('/mon-entreprise/mises-en-relation')).lacks(investor.message);
    const origin = 'origine=mises-en-relation';
    assert.equal(itemKeys(await lead.get(`/territoire/a-traiter?${origin}`)).length, 1);

    const rows = await introductionsWhere(world.ctx, sql`a.slug = 'algolab'`);
    const part = await decide(lead, await openItem(lead, 'mises-en-relation'), 'amend', {
      companies: [rows[0].id],
    });
    assert.deepEqual(await stages(world), ['algolab company', 'bioxa team', `${slug} team`, 'cryos team']);
    const zoeLink = await mailedLink(world, { to: zoe });
    await undo(lead, part);
    (await world.visitor().get(zoeLink)).shows(companySideWords.closed).lacks(investor.message);
    await decideAll(lead, origin, 'accept');
    await decideAll(lead, origin, 'refuse');
    assert.deepEqual(await stages(world), [
      'algolab company',
      'bioxa company',
      `${slug} company`,
      'cryos refused',
    ]);
    await storedMail(world, { to: investor.email, body: filled(mailWords.notSentTo, 'Cryos') });

    const home = await manager.get('/mon-entreprise');
    const own = await manager.follow(
      home,
      (lang) =>
        `${companySideWords.answer[lang]} (${companySideWords.toAnswer[lang](`${investor.author} (Northfund)`)})`,
    );
    const other = { act: 'answer', introduction: rows[0].id, answer: 'accepted' };
    assert.equal((await manager.post('/mon-entreprise/mises-en-relation', other)).status, 422);
    const accepted = await manager.send(own.form(about(companySideWords.accept, investor.author)));
    await manager.send(accepted.form(about(outcomeNames.contract, investor.author)));
    await storedRow(world, 'register.introduction', { contact_email: email, company_outcome: 'contract' });

    await addColleague(manager, { name: 'Max (fictif)', email: 'max@brassik.invalid' });
    const { visitor: member } = await followSignInLink(world, 'max@brassik.invalid');
    const refusal = { act: 'refusal', requests: 'refuse' };
    assert.equal((await member.post('/mon-entreprise/mises-en-relation', refusal)).status, 404);
    const refusing = await manager.send(accepted.form(companySideWords.refuseAll));
    (await world.visitor().get(`/acteurs/${slug}`)).lacks(introductionWords.ask);
    assert.equal((await world.visitor().post(`${requestPath}?company=${slug}`, investor)).status, 422);
    await manager.send(refusing.form(companySideWords.takeAgain));
    (await world.visitor().get(`/acteurs/${slug}`)).shows(introductionWords.ask);

    const elsewhere = await territoryLead(world, 'Littoral', 'littoral@example.org');
    (await elsewhere.get(`/territoires/littoral${queuePath}`)).lacks(investor.author);
    (await world.visitor().get(`/territoires/littoral${requestPath}?company=algolab`)).lacks('Algolab');
  },
);

onPeople(
  'both sides are asked once what came of it, and the funnel and the mission count it',
  async (world) => {
    const lead = await directory(world);
    const dates = { startsOn: '2026-12-01', endsOn: '2026-12-04' };
    const mission = await announceMission(lead, '/territoire/missions', dates);
    const form = await lead.follow(await lead.get('/acteurs/algolab'), teamWords.introduce);
    await lead.send(form.form(teamWords.send), { ...investor, lang: 'en', isAgreed: true });
    await storedMail(world, { to: investor.email, body: mailWords.writeTo.en(zoe) });
    const table = await lead.get('/territoire/acteurs/selection/mise-en-relation?selection=tout');
    table.notice('warning').shows('Cryos');
    const bob = 'bob@fund.invalid';
    await lead.send(table.form(teamWords.send), { ...investor, email: bob, company: ['bioxa'] });
    await storedMail(world, { to: bob, subject: mailWords.offerSubject });
    const record = async (act, query, button, answers) =>
      lead.send((await lead.get(`${followUpPath}?act=${act}&selection=tout&${query}`)).form(button), answers);
    await record('mission', '', teamWords.tie, { mission: mission.path.split('/').at(-1) });

    const questions = async () => {
      await runTask(world, 'introductions', { publicUrl: 'http://localhost' });
      return (await outbox(world, { subject: mailWords.outcomeSubject })).map((one) => one.to).sort();
    };
    world.at('2026-12-22T09:00:00Z');
    assert.deepEqual(await questions(), []);
    world.at('2026-12-24T09:00:00Z');
    for (const _ of [1, 2]) assert.deepEqual(await questions(), [investor.email, zoe]);
    const team = await world.enter('mandate/territory-lead');
    const home = await team.get('/mon-espace');
    for (const task of [teamWords.chaseTask, teamWords.outcomeTask]) assert.ok(home.text.includes(task.fr));
    (await team.follow(home, `${teamWords.chaseTask.fr} (1)`)).link(teamWords.recordAnswer);
    const counted = async (expected) =>
      assert.partialDeepStrictEqual(await funnelByYear(world.ctx), [expected]);
    await counted({ year: 2026, requested: 2, accepted: 1, answered: 0, nothing: 0, unknown: 1 });

    const ann = await mailedLink(world, { to: investor.email, subject: mailWords.outcomeSubject });
    const company = await mailedLink(world, { to: zoe, subject: mailWords.outcomeSubject });
    await press(world, ann, about(outcomeNames.investment, 'Algolab'));
    await press(world, company, about(outcomeNames.meeting, investor.author));
    await counted({ answered: 1, meeting: 0, investment: 1 });
    await press(world, ann, about(outcomeNames.nothing, 'Algolab'));
    await counted({ answered: 1, meeting: 1, investment: 0 });
    const follow = async (query, button, answers) =>
      team.send((await team.get(`${followUpPath}?selection=tout&${query}`)).form(button), answers);
    await follow('act=suite', teamWords.recordOutcome, { outcome: 'contract' });
    const list = await follow('act=reponse&etape=company', teamWords.recordAnswer, { answer: 'accepted' });
    await storedMail(world, { to: bob, body: leo });
    list.row(teamWords.funnel, '2026').cell(funnelNames.contract).is('1');
    await counted({ accepted: 2, meeting: 0, contract: 1, unknown: 1 });

    const w = missionIntroductionWords;
    const published = await world.visitor().get(mission.path);
    published.row(w.title, w.accepted).cell(w.number).is('2');
    published.row(w.title, w.contract).cell(w.number).is(w.withheld);
    published.lacks('Algolab', investor.author, w.own);
    (await team.get(mission.path)).row(w.title, w.contract).cell(w.own).is('1');

    const report = await draftReport(team, 2026);
    assert.match(reportCard(report, measureNames.introductions.fr[0]), /\b2\b/);
    report.lacks(measureNames.introductionContracts.fr[0], investor.author);
    report.shows(editWords.outcomesTooFew);

    await follow('act=effacement&q=bioxa', teamWords.erase, {});
    assert.deepEqual(await tablesWith(world, bob), []);
    const retain = async (day) => {
      world.at(`${day}T09:00:00Z`);
      await runTask(world, 'retention.introductions');
      return (await storedRows(world, 'register.introduction', { email: investor.email })).length;
    };
    assert.deepEqual([await retain('2027-11-22'), await retain('2027-12-25')], [1, 0]);
    assert.deepEqual(await storedRows(world, 'register.introduction_link'), []);
    await counted({ accepted: 2, contract: 1 });
  },
);

onPeople('the form limits senders and companies, and hides team-only ones', async (world) => {
  const many = Array.from({ length: limits.companiesPerRequest }, (_, rank) => `firme${'abcdefghij'[rank]}`);
  const lead = await directory(world, many);
  await skipApproval(lead);
  const reader = world.visitor();
  const tooMany = await askFor(world, [...many, 'algolab'], { company: [...many, 'algolab'] });
  assert.deepEqual(tooMany.refusals(requestRefusals), { company: 'TOO_MANY_COMPANIES' });

  await askFor(world, ['cryos', 'bioxa']);
  await saveForm(lead, '/acteurs/cryos/modifier', { visibility: 'team' });
  const preference = await lead.follow(await lead.get('/acteurs/bioxa'), teamWords.preference);
  await lead.send(preference.form(requestWords.save), { requests: 'refuse' });
  (await press(world, await mailedLink(world, { to: investor.email }), requestWords.confirm)).lacks('Cryos');
  assert.deepEqual(await stages(world), ['bioxa refused', 'cryos refused']);
  const answersFor = async (slug) => {
    const shown = await reader.get(withCompanies(requestPath, ['algolab', slug]));
    const sent = await reader.post(requestPath, { ...investor, company: slug });
    return [shown.text, sent.status, sent.text];
  };
  assert.deepEqual(await answersFor('cryos'), await answersFor('inconnue'));
  assert.equal((await answersFor('bioxa'))[1], 422);

  const statuses = [];
  for (const email of ['ann+a@fund.invalid', 'ann+b@fund.invalid', 'ann+c@fund.invalid'])
    statuses.push((await askFor(world, ['algolab'], { email })).status);
  assert.deepEqual(statuses, [200, 200, 429]);
  for (const to of ['ann+a@fund.invalid', 'ann+b@fund.invalid'])
    await press(world, await mailedLink(world, { to }), requestWords.confirm);
  await storedRow(world, 'register.introduction', { held: 'repeated', state: 'waiting' });
  await sqlOn(
    world,
    `insert into register.introduction select copy.* from register.introduction as one, generate_series(2, ${limits.sentPerCompany}) as n,
      jsonb_populate_record(one, jsonb_build_object('id', md5(n::text)::uuid, 'request_id', md5(n::text)::uuid)) as copy
     where one.state = 'forwarded'`,
  );
  await askAndConfirm(world, ['algolab'], 'bob@fund.invalid');
  await storedRow(world, 'register.introduction', { held: 'company_limit', state: 'waiting' });
  await askFor(world, ['algolab'], { email: 'eve@fund.invalid' });
  await press(world, await mailedLink(world, { to: zoe }), companySideWords.refuseAll);
  assert.equal((await storedRows(world, 'register.introduction_refusal')).length, 2);

  const administrator = await world.enter('mandate/administrator');
  const [bob] = await searchSubjects(world.ctx, 'bob@fund.invalid', false);
  const exported = await administrator.post(`/donnees-personnelles/${bob.id}/export`, {});
  assert.match(exported.body, /May we talk/);
  await erasePerson(world.ctx, nobody, { id: bob.id, once: 'erase-bob' });
  assert.deepEqual(await tablesWith(world, 'bob@fund.invalid'), []);

  const unconfirmed = await mailedLink(world, { to: 'eve@fund.invalid' });
  world.at('2026-12-01T09:00:00Z');
  assert.equal((await reader.get(unconfirmed)).status, 404);
  await eraseExpiredIntroductions(world.ctx);
  assert.deepEqual(await tablesWith(world, 'eve@fund.invalid'), []);

  // Without a mail server nobody can confirm, so the request goes to the team.
  const withoutMail = new Visitor(createApp({ ...world.parts, demo: false }));
  await withoutMail.post(requestPath, { ...investor, email: 'max@fund.invalid', company: many[0] });
  await storedRow(world, 'register.introduction', { email: 'max@fund.invalid', state: 'waiting' });
  assert.deepEqual(await outbox(world, { to: 'max@fund.invalid' }), []);
});

async function followUpOn(world, day) {
  world.at(`${day}T12:00:00Z`);
  const before = (await outbox(world, {})).length;
  await runTask(world, 'introductions.unanswered');
  return (await outbox(world, {})).slice(before).map((one) => one.to);
}

onPeople('an unanswered request is recalled once, then closed; a late answer still counts', async (world) => {
  world.at('2026-12-01T09:00:00Z');
  await skipApproval(await directory(world));
  await askAndConfirm(world, ['algolab', 'bioxa']);
  await press(world, await mailedLink(world, { to: leo }), companySideWords.accept);
  assert.deepEqual(await followUpOn(world, '2026-12-14'), []);
  assert.deepEqual(await followUpOn(world, '2026-12-15'), [zoe]);
  assert.deepEqual(await followUpOn(world, '2026-12-30'), []);
  assert.deepEqual(await followUpOn(world, '2026-12-31'), [investor.email]);
  assert.deepEqual(await stages(world), ['algolab closed', 'bioxa accepted']);
  assert.deepEqual(await followUpOn(world, '2027-02-01'), []);
  await press(world, await mailedLink(world, { to: zoe }), companySideWords.accept);
  assert.deepEqual(await stages(world), ['algolab accepted', 'bioxa accepted']);
});

onPeople('after an upgrade, an unanswered request is closed without any mail', async (world) => {
  world.at('2026-12-01T09:00:00Z');
  await sqlOn(
    world,
    `update totem.migration set applied_at = applied_at + interval '1 day' where name like '1512-%'`,
  );
  await skipApproval(await directory(world));
  await askAndConfirm(world, ['algolab']);
  assert.deepEqual(await followUpOn(world, '2027-01-05'), []);
  assert.deepEqual(await stages(world), ['algolab closed']);
});

onPeople('the inbox says which request left, and both sides are told when it is undone', async (world) => {
  const lead = await directory(world);
  const { path } = await askAndConfirm(world, ['algolab', 'cryos']);
  const forward = async () => decide(lead, await openItem(lead, 'mises-en-relation'), 'accept');
  const done = await forward();
  assert.match(
    done.notice('warning').content,
    /Accepté\s: Algolab\. Non transmis.*Cryos \(sans contact avec une adresse\)/,
  );
  assert.deepEqual(await correctedAfter(world, () => undo(lead, done)), [investor.email, zoe]);
  await forward();
  assert.deepEqual(await correctedAfter(world, () => press(world, path, requestWords.withdrawAll)), [zoe]);
  await press(world, path, requestWords.eraseNow);
  assert.deepEqual(await tablesWith(world, investor.email), []);
});
