import assert from 'node:assert/strict';
import { callPageWords } from '#intake/parts.tsx';
import { callMailSubject } from '#intake/public.ts';
import { editorRefusals, editorWords } from '#kit/questionnaire/editor/messages.ts';
import { openCall, signUp } from '../../../test/harness/applying-steps.ts';
import { outbox, storedRow, storedRows } from '../../../test/harness/stored.ts';
import type { SeenPage } from '../../../test/harness/visitor.ts';
import { onEmpty } from '../../../test/harness/world.ts';
import { callDraftRefusals, callDraftWords as words } from './drafts.messages.ts';
import { callWords, reportFormWords } from './messages.ts';

const envelope = '/financements/enveloppes/fonds';

onEmpty(
  'a draft call is its managers’ alone, and is published with its questionnaire as version 1',
  async (world) => {
    const { manager, person } = await openCall(world);
    const drafts = async (titleFr: string): Promise<SeenPage> => {
      const { action, fields } = (await manager.get(`${envelope}/appel`)).form(words.save);
      const call = { purpose: 'project', grant: 'yes', 'check-1-textFr': 'Jeune', 'track-1-name': 'Tous' };
      return manager.post(action, { ...fields, ...call, titleFr, 'track-2-name': 'Petits' });
    };
    const editor = await drafts('Export');
    const form = editor.link(words.finish);
    await manager.post(editor.path, { act: 'item', labelFr: 'Pays visés', type: 'text', test1: 'track = 1' });
    (await manager.get(envelope)).shows('Export');
    (await manager.get(form)).shows('Pays visés');
    assert.equal((await storedRows(world, 'funding.call')).length, 1);
    const outsider = await person('Fanny', ['fund_manager', 'agency']);
    for (const who of [world.visitor(), outsider]) (await who.get(envelope)).lacks('Export');
    assert.deepEqual(
      [(await outsider.get(form)).status, (await outsider.get(editor.path)).status],
      [403, 404],
    );

    const stale = (await manager.get(form)).form(words.save);
    const broken = await manager.send((await manager.get(form)).form(callWords.publish), {
      'track-2-name': '',
    });
    assert.equal(broken.status, 422);
    assert.deepEqual(Object.keys(broken.refusals(editorRefusals)), ['_form']);
    const published = await manager.send((await manager.get(form)).form(callWords.publish), {
      titleFr: 'Export 2027',
    });
    (await world.visitor().get(published.path)).shows('Pays visés');
    await storedRow(world, 'funding.call', { slug: 'export-2027' });
    assert.deepEqual(await storedRows(world, 'funding.call_version'), []);
    assert.deepEqual((await manager.send(stale)).refusals(callDraftRefusals), { _form: 'CALL_DRAFT_GONE' });

    const mistake = await drafts('Erreur');
    mistake.form(editorWords.copyNow);
    await manager.send((await manager.follow(mistake, words.finish)).form(words.deleteNow));
    assert.deepEqual(await storedRows(world, 'funding.questionnaire_copy'), []);
    assert.equal((await manager.get('/journal/verification?format=json')).status, 200);
  },
);

onEmpty('a new call starts from an earlier one, published at once or through a draft', async (world) => {
  const { manager, person } = await openCall(world, {
    ...{ costShareMax: '60', operator: 'from', 'track-2-name': 'Petits', 'track-2-max': '5 000' },
    ...{ 'schedule-1-basis': 'signature', 'schedule-1-share': '70' },
    ...{ 'schedule-2-basis': 'final', 'schedule-2-months': '12' },
  });
  const earlier = '/financements/appels/amorcage';
  await manager.post(`${earlier}/rapport`, { act: 'item', labelFr: 'Ventes', type: 'text' });
  await manager.send((await manager.get(`${earlier}/rapport`)).form(reportFormWords.save));
  const stored = async (slug: string) => {
    const { id, purpose, rules } = await storedRow(world, 'funding.call', { slug });
    const { questionnaire, measures } = await storedRow(world, 'funding.report_form', { call_id: id });
    return { purpose, rules, questionnaire, measures };
  };

  const copy = await manager.follow(await manager.get(earlier), callPageWords.copy);
  assert.equal((await manager.get(`${envelope}/appel`)).link('Amorçage'), copy.path);
  const untitled = await manager.send(copy.form(callWords.publish));
  assert.deepEqual(untitled.refusals(), { titleFr: 'REQUIRED' });
  await manager.send(untitled.form(callWords.publish), { titleFr: 'Direct' });
  assert.deepEqual(await stored('direct'), await stored('amorcage'));
  await storedRow(world, 'funding.call', { slug: 'direct', closes_on: null });

  const editor = await manager.send((await manager.get(copy.path)).form(words.save), { titleFr: 'Relu' });
  await manager.send((await manager.follow(editor, words.finish)).form(words.save));
  await manager.send((await manager.follow(editor, words.finish)).form(callWords.publish));
  assert.deepEqual(await stored('relu'), await stored('amorcage'));

  const outsider = await person('Fanny', ['fund_manager', 'agency']);
  assert.equal((await outsider.get(earlier)).has('link', callPageWords.copy), false);
  assert.equal((await manager.get(`${envelope}/appel?copie=inconnu`)).status, 404);
  await signUp(world, 'camille@ondine.invalid');
  const subject = callMailSubject('signUp', { fr: 'Amorçage', en: 'Amorçage' });
  assert.equal((await outbox(world, { to: 'camille@ondine.invalid', subject })).length, 1);
  assert.equal((await manager.get('/journal/verification?format=json')).status, 200);
});
