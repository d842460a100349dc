import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import { mandateWords } from '#people/mandates/messages.ts';
import { expireHistory } from '#register/actors/fields/history.actions.ts';
import { contactWords } from '#register/community/contacts/messages.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { eraseAddress } from '../../../../test/harness/community-steps.ts';
import { companyWithManager } from '../../../../test/harness/company-steps.ts';
import {
  checkColumns,
  confirmImport,
  judgeList,
  sendOwnFile,
} from '../../../../test/harness/import-steps.ts';
import { mergeProfiles, separateProfile } from '../../../../test/harness/merge-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { runTask } from '../../../../test/harness/scheduler.ts';
import { lastEntry, outbox, storedRow, storedRows } from '../../../../test/harness/stored.ts';
import { tablesWith } from '../../../../test/harness/tables-with.ts';
import { territoryLead } from '../../../../test/harness/territories.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { filled } from '../../../../test/harness/wording.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';
import { historyWords } from '../panel/messages.ts';
import { delayWords, followUpRefusals, morningWords, followUpWords as words } from './messages.ts';
import { sendMorningMail } from './morning-mail.actions.ts';

const [home, table] = ['/mon-espace', '/territoire/acteurs'];
const [today, yesterday] = ['2026-11-23', '2026-11-22'];

async function start(world: World) {
  const lead = await world.enter('mandate/territory-lead');
  const editor = await world.enter('mandate/territory-editor');
  await confirmImport(lead, await judgeList(lead, 'Nom,Type\nAlgolab,PME\nBioxa,PME\nCobalt,PME\n'));
  return { lead, editor };
}

async function personOf(world: World, mandate: string): Promise<string> {
  return String(
    (await storedRow(world, 'people.mandate', { id: exampleId(`mandate/${mandate}`) }))['person_id'],
  );
}

async function plan(who: Visitor, slug: string, body: string, dueOn: string, more = {}): Promise<void> {
  const saved = await saveForm(who, `/acteurs/${slug}/notes/nouvelle`, { body, dueOn, ...more });
  assert.equal(saved.status, 200, saved.text);
}

function notes(world: World) {
  return sqlOn<{ body: string; due: string | null; done: string | null; owner: string | null }>(
    world,
    `select body, due_on::text as due, done_on::text as done, owner_id as owner from register.note
     where deleted_at is null order by body, due_on`,
    [],
  );
}

const dueDays = async (world: World) => (await notes(world)).map((one) => one.due);
const listed = (page: SeenPage) => page.root.querySelectorAll('.follow-up-name').map((one) => one.text);
const onHome = async (who: Visitor, query = '') => listed(await who.get(home + query));

async function inTable(who: Visitor, query: string): Promise<string[]> {
  const { rows, unapplied } = JSON.parse((await who.get(`${table}/lignes.json?${query}`)).body);
  assert.equal(unapplied, undefined);
  return rows.map((row) => row.cells.name);
}

/** The form of the only follow-up of the page, whose buttons also name it for screen readers. */
const formOf = (page: SeenPage, button: { fr: string }) =>
  page.form({ fr: `${button.fr}, {about}`, en: `${button.fr}, {about}` });

onPeople(
  'a follow-up is planned in the panel, then logged, postponed and ticked off from the home page',
  async (world) => {
    const { lead, editor } = await start(world);
    const owner = await personOf(world, 'territory-lead');
    const view = `${table}?fiche=${(await storedRow(world, 'register.actor', { slug: 'algolab' }))['rank']}`;
    let page = await lead.get(view);
    assert.ok(
      page.root.querySelector('.record-block')?.querySelector('textarea[name=body]'),
      'the box comes first',
    );
    page = await lead.send(page.form(contactWords.addNote), { body: 'A <b>devis</b>', dueOn: yesterday });
    await lead.send(page.form(contactWords.addNote), { body: 'Rappeler le 16' });
    const first = { body: 'A <b>devis</b>', due: yesterday, done: null, owner };
    const plain = { body: 'Rappeler le 16', due: null, done: null, owner: null };
    assert.deepEqual(await notes(world), [first, plain]);
    const asReleased = `select from register.change, (select noted_on, body, contact_id from register.note) as saved
      where cells -> 0 ->> 'value' = to_jsonb(saved)::text`;
    assert.equal(
      (await sqlOn(world, asReleased, [])).length,
      1,
      'a plain note’s older changes can be undone',
    );
    assert.deepEqual([await onHome(lead), await onHome(editor)], [['Algolab'], []]);
    assert.deepEqual(await onHome(editor, '?rappels=equipe'), ['Algolab']);

    page = await lead.get(home);
    page.shows('A <b>devis</b>');
    const refused = await lead.send(formOf(page, delayWords.week), { said: 'B', nextDay: '2026-12-25' });
    assert.deepEqual(refused.refusals(followUpRefusals), { nextDay: 'TWO_DAYS' });
    const log = formOf(refused, delayWords.week);
    page = await lead.send(log, { nextDay: '' });
    await lead.send(log, { nextDay: '' });
    const next = { body: 'B', due: '2026-11-30', done: null, owner };
    assert.deepEqual(await notes(world), [{ ...first, done: today }, next, plain]);
    assert.partialDeepStrictEqual(await lastEntry(world), { event: 'note.saved', role: 'territory_lead' });
    assert.deepEqual([listed(page), await onHome(lead, '?rappels=a-venir')], [[], ['Algolab']]);
    page = await lead.send(page.form(words.undo));
    assert.deepEqual(await notes(world), [first, plain]);

    for (const [button, answers, changed] of [
      [words.tomorrow, {}, { due: '2026-11-24' }],
      [words.week, {}, { due: '2026-11-30' }],
      [words.postpone, { newDay: '2027-01-16' }, { due: '2027-01-16' }],
      [words.done, {}, { done: today }],
    ] as const)
      for (const path of [home, view]) {
        page = await lead.send(formOf(await lead.get(path), button), answers);
        assert.ok(page.path.startsWith(path), page.path);
        assert.deepEqual(await notes(world), [{ ...first, ...changed }, plain]);
        await lead.send(page.form(words.undo));
        assert.deepEqual(await notes(world), [first, plain]);
      }

    const stale = await lead.get(home);
    const past = await lead.send(formOf(stale, words.postpone), { newDay: yesterday });
    assert.deepEqual(past.refusals(followUpRefusals), { newDay: 'DAY_PAST' });
    await editor.send(formOf(await editor.get(view), delayWords.month), { said: 'C' });
    const late = await lead.send(formOf(stale, words.tomorrow));
    assert.deepEqual(late.refusals(followUpRefusals), { _form: 'FOLLOW_UP_CLOSED' });

    const path = `/acteurs/algolab/notes/${(await storedRow(world, 'register.note', { body: first.body }))['id']}`;
    await lead.send((await lead.get(path)).form(contactWords.save), { body: 'A' });
    assert.deepEqual((await notes(world))[0], { ...first, body: 'A', done: today });
    const other = await personOf(world, 'territory-editor');
    await lead.send((await lead.get(path)).form(contactWords.save), {
      done: false,
      owner: other,
      dueOn: today,
    });
    assert.deepEqual(await onHome(editor), ['Algolab']);
    assert.equal((await saveForm(lead, path, { owner: await personOf(world, 'expert') })).status, 422);
    await saveForm(lead, path, { dueOn: '' });
    assert.deepEqual((await notes(world))[0], { ...plain, body: 'A' });
    assert.equal(JSON.parse((await lead.get('/journal/verification?format=json')).body).intact, true);
  },
);

onPeople('the table sorts and filters by follow-up, and sets them on a selection', async (world) => {
  const { lead, editor } = await start(world);
  await plan(lead, 'cobalt', 'A', yesterday);
  await plan(editor, 'bioxa', 'B', today);
  assert.deepEqual(await inTable(lead, 'tri=follow_up'), ['Cobalt', 'Bioxa', 'Algolab']);
  assert.deepEqual(await inTable(lead, 'follow_up_due=overdue'), ['Cobalt']);
  assert.deepEqual(await inTable(lead, 'follow_up_due=today'), ['Bioxa']);
  assert.deepEqual(await inTable(lead, 'follow_up_owner=me'), ['Cobalt']);
  assert.deepEqual(await inTable(editor, 'follow_up_owner=me'), ['Bioxa']);
  const linked = await lead.follow(await lead.get(home), words.inTable);
  assert.deepEqual(await inTable(lead, linked.path.split('?')[1] ?? ''), ['Cobalt', 'Bioxa']);

  const file = (await lead.get(`${table}.csv`)).body;
  assert.match(file, /Cobalt.*2026-11-22/);
  const preview = await checkColumns(lead, await sendOwnFile(lead, file.replace('Cobalt', 'Cobalt 2')));
  await confirmImport(lead, preview);
  assert.deepEqual(
    await storedRows(world, 'register.own_column'),
    [],
    'an export comes back without new columns',
  );

  const onAll = async (answers: Record<string, string>) =>
    lead.send((await lead.get(`${table}/selection/rappel?selection=tout`)).form(words.save), answers);
  assert.deepEqual(Object.keys((await onAll({})).refusals()), ['body', 'dueOn']);
  const planned = await onAll({ body: 'C', dueOn: '2026-12-01' });
  assert.deepEqual(await dueDays(world), [yesterday, today, ...Array(3).fill('2026-12-01')]);
  await lead.send(planned.form(words.undo));
  const moved = await onAll({ what: 'move', dueOn: '2026-12-02' });
  assert.deepEqual(await dueDays(world), ['2026-12-02', '2026-12-02']);
  await lead.send(moved.form(words.undo));
  await onAll({ what: 'assign' });
  assert.deepEqual(await onHome(lead), ['Cobalt 2', 'Bioxa']);
  world.at('2026-11-23T23:30:00Z');
  const later = await world.enter('mandate/territory-lead');
  assert.deepEqual(await inTable(later, 'follow_up_due=overdue'), ['Bioxa', 'Cobalt 2']);
  await saveForm(later, `${table}/selection/rappel?selection=tout`, { what: 'done' });
  assert.deepEqual(await inTable(later, 'follow_up-vide=non'), []);
});

onPeople(
  'the morning mail goes once a day to each owner who has something due and wants it',
  async (world) => {
    const { lead, editor } = await start(world);
    await plan(lead, 'algolab', 'Devis', '2026-11-24');
    await plan(editor, 'bioxa', 'Visite', '2026-11-25');
    const { email } = await storedRow(world, 'people.person', {
      id: await personOf(world, 'territory-lead'),
    });
    await sqlOn(world, `update people.person set mail_lang = 'en' where email = $1`, [email]);
    await editor.send((await editor.get(home)).form(words.stopMail));
    const sentBy = async (moment: string) => {
      world.at(moment);
      for (const _ of [1, 2]) await runTask(world, 'follow-ups', { publicUrl: 'https://totem.invalid' });
      return outbox(world, { subject: filled(morningWords.subject, 1) });
    };
    assert.deepEqual(await sentBy('2026-11-23T10:00:00Z'), []);
    assert.deepEqual(await sentBy('2026-11-24T05:59:00Z'), []);
    const [mail] = await sentBy('2026-11-24T06:00:00Z');
    assert.partialDeepStrictEqual(mail, { to: email, subject: morningWords.subject.en(1) });
    assert.match(mail?.body ?? '', /Algolab\s+Devis.*totem\.invalid\/en\/mon-espace/s);
    assert.equal((await sentBy('2026-11-24T22:59:00Z')).length, 1);
    assert.deepEqual(
      (await sentBy('2026-11-25T06:00:00Z')).map((one) => one.to),
      [email, email],
    );
    const back = await world.enter('mandate/territory-editor');
    await back.send((await back.get(home)).form(words.startMail));
    assert.equal((await sentBy('2026-11-26T06:00:00Z')).length, 4);
  },
);

onPeople(
  'follow-ups follow merges, archives, departures and erasures, and stay in their team',
  async (world) => {
    const { lead, editor } = await start(world);
    const company = await companyWithManager(world, { team: lead, name: 'Delta' });
    const contact = (await storedRow(world, 'register.contact', { email: company.email }))['id'];
    await plan(lead, 'delta', 'Appel zqmark', today, { contact });
    const stranger = await territoryLead(world, 'Armor', 'lead@armor.invalid');
    const { action, fields } = formOf(await lead.get(home), words.done);
    assert.equal((await stranger.post(action, fields)).status, 404);
    for (const reader of [stranger, company.manager, world.visitor()])
      for (const path of [
        home,
        company.home.path,
        '/acteurs/delta',
        '/acteurs.json',
        '/journal',
        `${table}.csv`,
      ])
        assert.doesNotMatch(await (await reader.raw(path)).text(), /zqmark|follow-up-(head|name)/, path);

    await saveForm(stranger, '/acteurs/nouveau', { name: 'Eolia', kind: 'startup' });
    await plan(stranger, 'eolia', 'E', today);
    const done = await stranger.send(formOf(await stranger.get(home), words.done));
    assert.deepEqual(listed(await stranger.send(done.form(words.undo))), ['Eolia']);

    await sendMorningMail(world.ctx, 'https://totem.invalid');
    await plan(editor, 'bioxa', 'B', yesterday);
    await saveForm(lead, `${table}/selection/rappel?selection=tout`, { what: 'move', dueOn: today });
    await eraseAddress(world, company.email);
    assert.deepEqual(await tablesWith(world, 'zqmark'), []);
    assert.deepEqual(await onHome(lead), []);

    const administrator = await world.enter('mandate/administrator');
    const ending = await administrator.get(
      `/mandats/selection/fin?ligne=${exampleId('mandate/territory-editor')}`,
    );
    await administrator.send(ending.form(mandateWords.endSelected), { day: today });
    assert.deepEqual(await onHome(lead), ['Bioxa']);
    assert.deepEqual(await inTable(lead, 'follow_up_owner=nobody'), ['Bioxa']);

    await mergeProfiles(lead, ['algolab', 'bioxa'], 'Algolab');
    assert.deepEqual(await onHome(lead), ['Algolab']);
    await separateProfile(lead, 'bioxa');
    assert.deepEqual(await onHome(lead), ['Bioxa']);
    const archived = await lead.submit(
      await lead.get(`${table}/selection/archivage?selection=tout&q=Bioxa`),
      'Archiver',
    );
    assert.deepEqual(await onHome(lead), []);
    await lead.send(archived.form(words.undo));
    assert.deepEqual(await onHome(lead), ['Bioxa']);
  },
);

onPeople('the history names who did a follow-up, apart from who wrote it', async (world) => {
  const { lead, editor } = await start(world);
  const nameOf = async (mandate) =>
    String((await storedRow(world, 'people.person', { id: await personOf(world, mandate) }))['name']);
  const [author, doer] = [await nameOf('territory-lead'), await nameOf('territory-editor')];
  await plan(lead, 'algolab', 'Devis', today, { owner: await personOf(world, 'territory-editor') });
  const { action, fields } = formOf(await editor.get(home), words.done);
  await editor.post(action, { ...fields, act: 'follow-up-log', said: 'Signé' });
  const view = `${table}?fiche=${(await storedRow(world, 'register.actor', { slug: 'algolab' }))['rank']}`;
  const details = async () =>
    (await lead.get(view)).root
      .querySelectorAll('[data-kind=note]')
      .find((one) => one.text.includes('Devis'))
      .querySelector('.record-details')
      .text.replace(/\s/g, ' ')
      .split(' · ');
  const done = words.doneOn.fr('23 novembre 2026');
  const written = historyWords.writtenBy.fr(author);
  assert.deepEqual(await details(), [written, `${done} ${historyWords.by.fr(doer)}`]);
  world.at('2027-06-01T10:00:00Z');
  await expireHistory(world.ctx);
  world.at(`${today}T12:00:00Z`);
  assert.deepEqual(await details(), [written, done]);
});
