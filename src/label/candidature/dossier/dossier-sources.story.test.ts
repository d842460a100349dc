import assert from 'node:assert/strict';
import { findCommitment, listSources } from '#evidence/public.ts';
import { exampleId } from '#kit/base/ids.ts';
import { present } from '#kit/base/result.ts';
import { conversionWords } from '#kit/forms/messages.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { figureGrid, figureOptions, takeCount } from '../../../../test/harness/figure-steps.ts';
import { addLabelled, addPromise } from '../../../../test/harness/life-steps.ts';
import { openDraft, territoryLead } from '../../../../test/harness/territories.ts';
import { SeenPage } from '../../../../test/harness/visitor.ts';
import { story } from '../../../../test/harness/world.ts';

story('an event on a commitment cites a source of its own territory', async (world) => {
  const source = present((await listSources(world.ctx))[0], 'the example has sources');
  const id = exampleId('commitment/repetition/E1');
  const lead = await world.enter('mandate/territory-lead');
  const form = await lead.get(`/candidatures/digital-grenoble-repetition/dossier/engagements/${id}`);
  const typed = { 'Type de mise à jour': 'note', Description: 'Annoncé', Source: source.id, Fiabilité: 'P' };
  const saved = await lead.submit(form, 'Ajouter', typed);
  assert.ok(saved.root.querySelector('[aria-labelledby=history-title]')?.text.includes(source.publisher));
  const event = (await findCommitment(world.ctx, id))?.events.at(-1);
  assert.deepEqual([event?.source?.id, event?.mark], [source.id, 'P']);

  const theirs = await addPromise(world, (await addLabelled(world, 'essai')).subject, { key: 'E9' });
  const other = await world.enter('mandate/essai-lead');
  const refused = await other.post(`/candidatures/essai/dossier/engagements/${theirs}`, {
    what: 'note',
    words: 'Annoncé',
    source: source.id,
  });
  assert.match(refused.text, /Choisissez une des sources du territoire/);
  assert.equal(refused.form('Ajouter').fields['words'], 'Annoncé');
});

story('a register count states the perimeter that was counted', async (world) => {
  const lead = await territoryLead(world, 'Iroise', 'iroise@example.org');
  const file = await openDraft(lead, 'Iroise', '29019');
  const row = async () =>
    (await figureGrid(lead, file)).root.querySelector('#chiffre-entreprises')?.text ?? '';
  const add = (name: string, commune = '') =>
    saveForm(lead, '/acteurs/nouveau', { name, commune, kind: 'sme' });
  await add('Algolab', 'Brest');
  await add('Voilerie', 'Rennes');
  assert.match(await row(), /1\sentreprise.*Périmètre\s: Brest \(29019\)/s);
  for (const name of ['Kerlann', 'Sonar', 'Goémon']) await add(name);
  assert.match(await row(), /4\sentreprises.*Périmètre\s: Brest/s);
  const taken = figureOptions(await takeCount(lead, file, 'entreprises'), 'entreprises');
  const figure = taken.find(({ text }) => text.includes('Annuaire'))?.text ?? '';
  assert.match(figure, /4\sentreprises.*Brest/s);
  assert.doesNotMatch(figure, /tout l’annuaire/);
});

story('a HEIC photograph or a TIFF scan is refused with the way to convert it', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const path = '/candidatures/digital-grenoble-repetition/dossier/pieces';
  const field = (await lead.get(path)).root.querySelector('[type=file]')?.getAttribute('name') ?? '';
  for (const name of ['IMG_1.HEIC', 'scan.tif']) {
    const body = new FormData();
    body.set('slot', 'budget');
    body.set(field, new File(['picture'], name));
    const answer = await lead.raw(path, { method: 'POST', body });
    new SeenPage(answer.status, path, await answer.text(), answer.headers).shows(
      present(conversionWords['jpegOrPdf'], 'it is worded'),
    );
  }
});
