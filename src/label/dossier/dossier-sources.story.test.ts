import assert from 'node:assert/strict';
import { findCommitment, listSources } from '#evidence/public.ts';
import { exampleId } from '#kit/base/ids.ts';
import { present } from '#kit/base/result.ts';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { addLabelled, addPromise } from '../../../test/harness/life-steps.ts';
import { openDraft, territoryLead } from '../../../test/harness/territories.ts';
import { story } from '../../../test/harness/world.ts';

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
  const path = `${await openDraft(lead, 'Iroise', '29019')}/dossier/chiffres/entreprises`;
  const add = (name: string, commune = '') =>
    saveForm(lead, '/acteurs/nouveau', { name, commune, kind: 'sme' });
  await add('Algolab', 'Brest');
  await add('Voilerie', 'Rennes');
  assert.match((await lead.get(path)).text, /annuaire 1 entreprise.*Périmètre : Brest \(29019\)/);
  for (const name of ['Kerlann', 'Sonar', 'Goémon']) await add(name);
  const page = await lead.get(path);
  assert.match(page.text, /annuaire 4 entreprises.*Périmètre : Brest/);
  const taken = await lead.submit(page, 'Ajouter aux chiffres disponibles');
  const figure =
    taken.root.querySelectorAll('.choice').find((one) => one.text.includes('Annuaire'))?.text ?? '';
  assert.match(figure, /4\sentreprises.*Brest/s);
  assert.doesNotMatch(figure, /tout l’annuaire/);
});
