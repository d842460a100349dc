import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import { nobody } from '#kit/context/viewer.ts';
import { mainOrganisation } from '#people/public.ts';
import { readDescription } from '#register/actors/core/description.queries.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { openLink } from '../../../../test/harness/claim-steps.ts';
import { openItem } from '../../../../test/harness/inbox-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { onPeople, story } from '../../../../test/harness/world.ts';
import { describeRegister } from './actions.ts';
import { switchOnlineMaps } from './map.actions.ts';

const pages = ['/acteurs/paysage', '/territoire/taxonomie'];

onPeople('the layers have a heading that the team can change', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await saveForm(lead, '/acteurs/nouveau', { name: 'Algolab', kind: 'startup' });
  await saveForm(lead, '/acteurs/algolab/modifier', { layer: 'software' });
  for (const path of pages) {
    const { text } = await lead.get(path);
    assert.match(text, /Répartition par type de produit/, path);
    assert.doesNotMatch(text, /Du matériel au logiciel/, path);
  }
  await saveForm(lead, '/territoire/registre', { headingFr: 'De la mer aux données' });
  for (const path of pages) assert.match((await lead.get(`/en${path}`)).text, /De la mer aux données/, path);

  const territory = await mainOrganisation(world.ctx, 'territory');
  assert.ok(territory);
  const stranger = { ...world.ctx, territory, requester: nobody };
  const description = await readDescription(stranger);
  assert.ok(description);
  await assert.rejects(describeRegister(stranger, description), /FORBIDDEN/);
  await assert.rejects(switchOnlineMaps(stranger, true), /FORBIDDEN/);
});

story('the example keeps its layer heading', async (world) => {
  for (const path of pages)
    assert.match(
      (await world.visitor().get(path)).text,
      /Du matériel au logiciel, à tous les domaines/,
      path,
    );
  (await world.visitor().get('/en/acteurs/paysage')).shows('From hardware to software to every field');
});

onPeople('publishing is offered again only once the register has changed', async (world) => {
  const button = 'Publier la version du jour';
  const lead = await world.enter('mandate/territory-lead');
  await saveForm(lead, '/acteurs/nouveau', { name: 'Algolab', kind: 'startup' });
  await lead.submit(await lead.get('/donnees/registre'), button);
  const unchanged = await lead.get('/donnees/registre');
  assert.match(unchanged.text, /Rien n’a changé/);
  assert.throws(() => unchanged.form(button));
  assert.match((await lead.get('/en/donnees/registre')).text, /Nothing has changed/);
  await saveForm(lead, '/acteurs/algolab/modifier', { kind: 'sme' });
  assert.equal((await lead.submit(await lead.get('/donnees/registre'), button)).path, '/donnees/registre/2');
});

story(
  'a demo visitor does not see the address of a real account that asked for a correction',
  async (world) => {
    const email = 'contact@minalogic.com';
    const visitor = world.visitor();
    await visitor.submit(await openLink(visitor, 'minalogic', email), 'Envoyer ces corrections', {
      Commune: 'Meylan',
      Motif: 'Déménagement.',
    });
    await sqlOn(world, `update people.person set standing = 'user', email = $1 where id = $2`, [
      email,
      exampleId('person/expert'),
    ]);
    const demo = await world.enter('mandate/territory-lead');
    const list = await demo.get('/territoire/a-traiter?origine=corrections');
    const page = await openItem(demo, 'corrections');
    assert.match(page.text, /adresse masquée en démonstration/);
    assert.doesNotMatch(list.body + page.body, /contact@/);
  },
);
