import assert from 'node:assert/strict';
import { letterSigningWords } from '#label/candidature/letters/signing.messages.ts';
import { mailingWords } from '#people/outbox/mailing.messages.ts';
import { issuePersonalLinks } from '#people/sign-in/operator.actions.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { confirmImport, judgeList } from '../../../../test/harness/import-steps.ts';
import { inviteLetter, writtenLetter } from '../../../../test/harness/letter-steps.ts';
import { openMail } from '../../../../test/harness/list-steps.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople, story } from '../../../../test/harness/world.ts';
import { exampleId } from '../../base/ids.ts';
import { formWords } from '../messages.ts';
import { unsentWords } from './messages.ts';

const path = '/territoire/registre';
const lead = 'mandate/territory-lead';
const nextDay = '2026-11-24T09:00:00Z';
const save = 'Enregistrer';

function signIn(visitor: Visitor, mandate: string): Promise<SeenPage> {
  return visitor.post('/entrer-comme', { mandate: exampleId(mandate) });
}

function keptLinks(page: SeenPage): string[] {
  return page.root.querySelectorAll('.notice a[href*="reprise="]').map((one) => one.attributes['href'] ?? '');
}

function goalOf(page: SeenPage): string {
  return new URL(page.path, 'http://localhost').searchParams.get('vers') ?? '';
}

onPeople('two tabs sent without a session each get their text back, and end separately', async (world) => {
  const anna = await world.enter(lead);
  const tabs = [await anna.get(path), await anna.get(path)];
  world.at(nextDay);
  for (const [rank, tab] of tabs.entries()) await anna.send(tab.form(save), { leadFr: `Onglet ${rank}` });
  await signIn(anna, lead);
  const [second = '', first = ''] = keptLinks(await anna.get('/mon-espace'));
  await anna.send((await anna.get(second)).form(save));
  const stored = await anna.get(path);
  assert.deepEqual([stored.field('leadFr').values, keptLinks(stored)], [['Onglet 1'], [first]]);

  assert.equal((await anna.send((await anna.get(first)).form(save))).status, 409);
  const resumed = await anna.get(first);
  assert.deepEqual(resumed.field('leadFr').values, ['Onglet 0']);
  const left = await anna.send(resumed.form(unsentWords.discard));
  assert.deepEqual([left.field('leadFr').values, keptLinks(left)], [['Onglet 1'], []]);
});

onPeople('the next person on the browser neither sees nor deletes a kept text', async (world) => {
  const browser = await world.enter(lead);
  const form = (await browser.get(path)).form(save);
  world.at(nextDay);
  const back = goalOf(await browser.send(form, { leadFr: 'Confidentiel' }));
  await signIn(browser, 'mandate/territory-editor');
  for (const address of [back, '/mon-espace']) {
    const page = (await browser.get(address)).withStatus(200, 403);
    assert.deepEqual([page.body.includes('Confidentiel'), keptLinks(page)], [false, []]);
  }
  await browser.post('/sortie', {});
  const { link } = await issuePersonalLinks(world.ctx, 'territory-lead@exemple.invalid', '');
  assert.deepEqual((await browser.post(link ?? '', {})).field('leadFr').values, ['Confidentiel']);
});

onPeople(
  'a text that met a colleague’s change is kept, and still asks before replacing it',
  async (world) => {
    const anna = await world.enter(lead);
    const form = (await anna.get(path)).form(save);
    await (await world.enter(lead)).post(path, { leadFr: 'Bruno' });
    await anna.send(form, { leadFr: 'Anna' });
    const [link = ''] = keptLinks(await anna.get(path));
    const asked = (await anna.send((await anna.get(link)).form(save))).withStatus(409);
    await anna.send(asked.form(save));
    const stored = await anna.get(path);
    assert.deepEqual([stored.field('leadFr').values, keptLinks(stored)], [['Anna'], []]);
  },
);

onPeople('a secret is not kept with its form', async (world) => {
  const browser = world.visitor();
  const typed = { bucket: 'mes-copies', secretAccessKey: 'hunter2', publicKey: 'AGE-SECRET-KEY-1QQ' };
  const back = goalOf(await browser.post('/site/etat/sauvegardes', typed));
  await signIn(browser, 'mandate/administrator');
  const { body } = await browser.get(back);
  assert.deepEqual(
    Object.values(typed).filter((text) => body.includes(text)),
    ['mes-copies'],
  );
});

story(
  'a previewed letter is in its form when the link is opened again, until it is signed',
  async (world) => {
    const { preview, sign } = letterSigningWords;
    const { link } = await inviteLetter(world);
    const signer = world.visitor();
    const { body } = (await signer.submit(await signer.get(link), preview, writtenLetter)).form(sign).fields;
    assert.notDeepEqual((await world.visitor().get(link)).field('body').values, [body]);
    const again = await signer.get(link);
    again.shows(formWords.resumed);
    assert.deepEqual(again.field('body').values, [body]);
    const signed = await signer.send((await signer.send(again.form(preview))).form(sign));
    signed.lacks(formWords.resumed, unsentWords.title);
  },
);

onPeople('two previewed mailings are both kept, and sending one leaves the other', async (world) => {
  const anna = await world.enter(lead);
  await confirmImport(anna, await judgeList(anna, 'Nom,Type\nAlgolab,PME\n'));
  await saveForm(anna, '/acteurs/algolab/contacts/nouveau', { email: 'zoe@exemple.invalid' });
  const open = async () => openMail(anna, await anna.get('/territoire/contacts'), 'tout');
  const [first, second] = [await open(), await open()];
  await anna.send(first.form(mailingWords.preview), { subject: 'Un', text: 'Premier' });
  await anna.send(second.form(mailingWords.test), { subject: 'Deux', text: 'Second' });
  const latest = await open();
  assert.deepEqual(latest.field('text').values, ['Second']);
  await anna.send(latest.form(mailingWords.send));
  const [link = '', ...others] = keptLinks(await anna.get('/mon-espace'));
  assert.deepEqual([(await anna.get(link)).field('text').values, others], [['Premier'], []]);
});
