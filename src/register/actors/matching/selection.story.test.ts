import assert from 'node:assert/strict';
import { waitingCountsPath } from '#kit/http/workspace.ts';
import { decideAll, itemKeys, undo as undoInInbox } from '../../../../test/harness/inbox-steps.ts';
import {
  questionOf,
  readReference,
  runMatching,
  someReference,
} from '../../../../test/harness/match-steps.ts';
import { keyed } from '../../../../test/harness/stock-files.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { story } from '../../../../test/harness/world.ts';
import { matchingWords } from './messages.ts';
import { selectionRefusals, selectionWords } from './selection.messages.ts';

const queue = '/acteurs/rapprochements';
const [accept, reject, undo] = [selectionWords.accept.fr, selectionWords.refuse.fr, matchingWords.undo.fr];

const ticked = (page: SeenPage) =>
  page.root.querySelectorAll('input[name=take][checked]').map((box) => box.getAttribute('value') ?? '');

function send(visitor: Visitor, page: SeenPage, button: string, take = ticked(page)) {
  const form = page.form(button);
  const body = new URLSearchParams(form.fields);
  body.delete('take');
  for (const value of take) body.append('take', value);
  return visitor.raw(form.action, { method: 'POST', body });
}

async function press(visitor: Visitor, page: SeenPage, button: string) {
  const sent = await send(visitor, page, button);
  assert.equal(sent.status, 303);
  return visitor.get(sent.headers.get('location') ?? '');
}

story('the team accepts or refuses a page of proposals in one action, and undoes it', async (world) => {
  await readReference(world, [
    ...someReference.filter((unit) => unit.name !== 'MINALOGIC'),
    { siren: keyed('50000007'), name: 'KALRAY NORD CAPTEURS' },
    { siren: keyed('50000008'), name: 'MINALOGIC CAPTEURS NORD' },
  ]);
  const lead = await world.enter('mandate/territory-lead');
  const editor = await world.enter('mandate/territory-editor');
  const page = await runMatching(lead);
  assert.equal(page.root.querySelectorAll('input[name=take]').length, 3);
  assert.equal(ticked(page).length, 2, 'the two Soitec tie, so that row is not ticked');
  assert.equal((await (await lead.raw(waitingCountsPath)).json())[queue], 3);
  const stale = await editor.get(queue);

  const nothing = await send(lead, page, accept, []);
  assert.equal(nothing.status, 422);
  assert.ok((await nothing.text()).includes(selectionRefusals.NOTHING_TICKED.fr));
  assert.equal((await send(lead, page, accept, ['no-such-question'])).status, 409);

  const accepted = await press(lead, page, accept);
  assert.ok(accepted.text.includes(selectionWords.accepted.fr(2)));
  assert.match(accepted.text, /Lié par l’équipe \(2\)/);
  assert.match(
    (await world.visitor().get('/acteurs/minalogic')).text,
    /MINALOGIC CAPTEURS NORD.*parmi les unités proposées/,
  );

  const all = stale.root.querySelectorAll('input[name=take]').map((box) => box.getAttribute('value') ?? '');
  assert.equal((await send(editor, stale, reject, all)).status, 409);
  assert.match(
    (await lead.get(questionOf('soitec'))).text,
    /Accepter le candidat choisi/,
    'nothing was saved',
  );

  const undone = await lead.submit(accepted, undo);
  assert.ok(undone.text.includes(selectionWords.undone.fr));
  assert.deepEqual(ticked(undone), ticked(page));
  assert.doesNotMatch((await world.visitor().get('/acteurs/minalogic')).text, /MINALOGIC CAPTEURS NORD/);
  assert.match(undone.text, /Organisations liées à un SIREN : 2\./, 'the automatic matches stay');

  const refused = await press(lead, undone, reject);
  assert.ok(refused.text.includes(selectionWords.refused.fr(2)));
  assert.deepEqual(ticked(refused), []);
  assert.deepEqual(ticked(await lead.submit(refused, undo)), ticked(page));
});

story('a page of Sirene updates is accepted in one action, and undone in one', async (world) => {
  const cells = { etatAdministratifUniteLegale: 'C', dateDebut: '2026-06-30' };
  await readReference(world, [
    { siren: '200040715', name: 'METROPOLE', cells },
    { siren: '423244300', name: 'GRAIN', cells },
  ]);
  const editor = await world.enter('mandate/territory-editor');
  const profile = async () => (await world.visitor().get('/acteurs/grain-incubateur')).text;
  const page = await editor.get('/territoire/a-traiter?origine=sirene');
  assert.ok(itemKeys(page).length >= 2);
  const accepted = await decideAll(editor, 'origine=sirene', 'accept');
  assert.deepEqual(itemKeys(accepted), []);
  assert.match(await profile(), /30 juin 2026/);
  assert.deepEqual(itemKeys(await undoInInbox(editor, accepted)), itemKeys(page));
  assert.doesNotMatch(await profile(), /30 juin 2026/);
});
