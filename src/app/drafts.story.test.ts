import assert from 'node:assert/strict';
import { draftWords } from '#funding/applications/drafts.messages.ts';
import { callWords } from '#funding/calls/messages.ts';
import { documentWords } from '#intake/parts.tsx';
import { juryWords } from '#jury/panels/messages.ts';
import { sampleFiles } from '#kit/files/sample-files.ts';
import { autosaveWords } from '#kit/forms/autosave.messages.ts';
import { formWords } from '#kit/forms/messages.ts';
import { attachmentRefusals, attachmentWords } from '#kit/questionnaire/attachments.messages.ts';
import { editorWords } from '#kit/questionnaire/editor/messages.ts';
import { applicationRefusals, applicationWords } from '#outreach/applications/messages.ts';
import { call, form, request, signUp } from '../../test/harness/applying-steps.ts';
import { openCallWithLease, openTab, reviewToScore } from '../../test/harness/draft-steps.ts';
import { addJury, expertMandate } from '../../test/harness/jury-rows.ts';
import { openPlaceCall, signUpFor } from '../../test/harness/place-steps.ts';
import { outbox, storedRow, storedRows } from '../../test/harness/stored.ts';
import { onEmpty, story } from '../../test/harness/world.ts';

const slides = new File([sampleFiles.pptx], 'pitch.pptx');

onEmpty(
  'a grant’s autosave keeps any text, files nothing, and never replaces another tab’s',
  async (world) => {
    world.at('2026-11-30T21:00:00Z');
    await openCallWithLease(world);
    const lea = await signUp(world, 'lea@ondine.invalid');
    const mails = (await outbox(world, {})).length;
    const [first, second] = [await openTab(lea, form), await openTab(lea, form)];
    const long = 'x'.repeat(5001);
    assert.partialDeepStrictEqual(await first.type({ asked: '12 0x', description: long }), { status: 200 });
    assert.partialDeepStrictEqual(await storedRow(world, 'funding.draft'), {
      fields: { asked: '12 0x', description: long },
    });
    assert.deepEqual((await first.type({ ...request, track: '0' })).unsaved, []);
    assert.deepEqual(
      [await storedRows(world, 'funding.application'), (await outbox(world, {})).length],
      [[], mails],
    );

    assert.equal((await second.type({ reply13: 'c15' })).warning, autosaveWords.othersKept.fr);
    assert.equal((await second.type({ title: 'Ancien onglet' })).status, 409);
    assert.partialDeepStrictEqual(await storedRow(world, 'funding.draft'), {
      fields: { title: request.title, reply13: 'c15' },
    });
    const conflict = await lea.post(form, { ...second.fields, act: 'save' });
    assert.deepEqual([conflict.status, conflict.root.querySelector('[data-autosave]')], [409, null]);
    assert.ok(conflict.root.querySelector('form[data-unsaved]'));

    const last = await openTab(lea, form);
    await last.type({ title: 'Titre final' });
    assert.match((await lea.post(form, { ...last.fields, attests: 'yes' })).path, /dossiers/);
    assert.equal((await first.type({ answer0: 'Après le dépôt' })).status, 409);
    assert.deepEqual(await storedRows(world, 'funding.draft'), []);

    const late = await openTab(lea, form);
    world.at('2026-11-30T23:00:00Z');
    assert.equal((await late.type({ title: 'Trop tard' })).warning, draftWords.savedTooLate.fr);
    const other = await lea.post(`${call}/equipe`, { _autosave: 'yes', email: 'sam@ondine.invalid' });
    assert.equal(other.status, 400, 'a form that is no draft is not sent by an autosave');
  },
);

onEmpty(
  'without scripts, a file is attached at its question, and a hidden one is not filed',
  async (world) => {
    const { manager } = await openCallWithLease(world);
    const lea = await signUp(world, 'lea@ondine.invalid');
    const zip = new File([sampleFiles.zip], 'quotes.zip');
    const typed = { ...request, attests: false, track: '0', reply13: 'c14' };
    let page = await lea.send((await lea.get(form)).form(attachmentWords.attach), {
      ...typed,
      'attachment.16': zip,
    });
    assert.deepEqual(page.refusals(formWords), { 'attachment.16': 'unpackArchive' });
    page = await lea.post(form, { ...page.form(draftWords.save).fields, 'attachment.16': 'pitch.pptx' });
    assert.deepEqual(page.refusals(attachmentRefusals), { 'attachment.16': 'FILE_NOT_ATTACHED' });
    page = await lea.send(page.form(attachmentWords.attach), { 'attachment.16': slides });
    assert.match(page.path, /demande\?pour=.*#item-16$/);
    assert.deepEqual(page.field('title').values, [request.title]);
    assert.equal((await lea.raw(page.link('pitch.pptx'))).status, 200);

    page = await lea.send(page.form(draftWords.save), { reply13: 'c15' });
    page.shows('pitch.pptx', documentWords.notFiled);
    const filed = await lea.send(page.form(callWords.apply), { attests: true });
    assert.match(filed.path, /dossiers/);
    (await manager.get(filed.path)).lacks('pitch.pptx');
  },
);

onEmpty('a juror’s autosave does not make the review count, nor change one that does', async (world) => {
  const path = await reviewToScore(world, (await openCallWithLease(world)).manager);
  const juror = world.visitor();
  const [first, second] = [await openTab(juror, path), await openTab(juror, path)];
  const [one = '', two = ''] = Object.keys(first.fields)
    .filter((name) => name.startsWith('version-'))
    .map((name) => name.replace('version', 'score'));
  assert.equal((await first.type({ [one]: '4', [two]: '5' })).status, 200);
  assert.equal((await storedRow(world, 'jury.assignment'))['given_at'], null);
  assert.partialDeepStrictEqual(await second.type({ [one]: '1', 'reason-whole': 'Solide' }), {
    unsaved: [one],
    warning: autosaveWords.conflict.fr,
  });
  const page = await juror.get(path);
  assert.partialDeepStrictEqual(page.form(juryWords.save).fields, { [one]: '4', 'reason-whole': 'Solide' });

  const given = await juror.send(page.form(juryWords.save));
  assert.notEqual((await storedRow(world, 'jury.assignment'))['given_at'], null);
  assert.equal(given.root.querySelector('[data-autosave]'), null);
  assert.equal((await first.type({ [one]: '2' })).message, autosaveWords.noLongerDraft.fr);
});

story('a place’s draft takes files, and the team’s keeps a half-typed company and address', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  const place = await openPlaceCall(team, '/places', { prize: 'list', places: '1' });
  await team.post(`${place}/questionnaire`, { act: 'item', labelFr: 'Plaquette', type: 'file' });
  await team.send((await team.get(`${place}/questionnaire?vue=publication`)).form(editorWords.publish));
  const tab = await openTab(team, `${place}/candidature`);
  await tab.type({ actor: 'Soit', contact: 'lea@', reply1: 'Un' });
  const { address = '', unsaved } = await tab.type({ reply1: 'Un début' });
  assert.deepEqual(unsaved, []);
  assert.partialDeepStrictEqual(await storedRow(world, 'outreach.application'), {
    state: 'draft',
    actor_id: null,
  });
  const back = (await team.get(address)).form(applicationWords.submit);
  assert.partialDeepStrictEqual(back.fields, { actor: 'Soit', contact: 'lea@', reply1: 'Un début' });
  const refused = await team.send(back);
  assert.deepEqual(refused.refusals(applicationRefusals), {
    actor: 'ACTOR_UNKNOWN',
    contact: 'ADDRESS_INVALID',
  });

  const { visitor, page } = await signUpFor(world, place, 1);
  const attached = await visitor.send(page.form(attachmentWords.attach), {
    reply1: 'Export',
    'attachment.2': slides,
  });
  assert.deepEqual(attached.field('reply1').values, ['Export']);
  assert.equal((await visitor.raw(attached.link('pitch.pptx'))).status, 200);

  const outdated = attached.form(attachmentWords.attach);
  const other = (await visitor.get(attached.path)).form(attachmentWords.attach);
  const file = (name) => ({ 'attachment.2': new File([sampleFiles.pdf], name) });
  const saved = await visitor.send(other, { reply1: 'Export au Japon', ...file('japon.pdf') });
  assert.equal(saved.status, 200);
  await visitor.send(outdated, file('suite.pdf'));
  assert.deepEqual((await visitor.get(attached.path)).field('reply1').values, ['Export au Japon']);
});

story('the autosaves of a dossier and of an expert leave newer text alone', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const question = '/candidatures/digital-grenoble-repetition/dossier/questions/entrepreneurs';
  const [first, second] = [await openTab(lead, question), await openTab(lead, question)];
  await first.type({ text: '  Un' });
  assert.deepEqual((await first.type({ text: '  Un texte', reason: 'À moitié' })).unsaved, ['reason']);
  assert.equal((await second.type({ text: 'Ancien onglet' })).status, 409);
  assert.equal((await storedRow(world, 'label.answer', { question: 'entrepreneurs' }))['text'], '  Un texte');

  const review = `/expertise/${(await addJury(world, [[2, 1]])).assignment(2, 1)}`;
  const expert = await world.enter(expertMandate(1));
  const [open, stale] = [await openTab(expert, review), await openTab(expert, review)];
  assert.equal((await open.type({ 'score-C1': '4', 'reason-C1': 'Vu', act: 'give' })).progress?.value, 1);
  assert.equal((await stale.type({ 'reason-C1': 'Ancien onglet' })).status, 409);
  assert.equal((await storedRow(world, 'label.review', { criterion: 'C1' }))['reason'], 'Vu');
  assert.deepEqual(await storedRows(world, 'label.review_step'), []);
});
