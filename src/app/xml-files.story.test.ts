// The writers of src/kit are tested in src/kit/formats/xml-writers.test.ts. Here, what people typed reaches each module's files.
import assert from 'node:assert/strict';
import { unzipSync } from 'fflate';
import { rehearseCalls, rehearseProject, Stage } from '#funding/example/example.ts';
import { saveForm } from '../../test/harness/actor-steps.ts';
import { linkTo, press } from '../../test/harness/bank-steps.ts';
import { clerkCouncil } from '../../test/harness/clerk-council.ts';
import { storableForbidden as typed, xmlText } from '../../test/harness/forbidden-xml.ts';
import { accepted } from '../../test/harness/own-council.ts';
import type { Visitor } from '../../test/harness/visitor.ts';
import { onPeople, story } from '../../test/harness/world.ts';

const kept = /Avant\s*Apr[èe]s/;

async function download(who: Visitor, path: string): Promise<Uint8Array> {
  const answer = await who.raw(path);
  assert.equal(answer.status, 200, path);
  return new Uint8Array(await answer.arrayBuffer());
}

story('the directory’s workbook, pictures and sitemap stay well-formed', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  assert.equal((await saveForm(lead, '/acteurs/soitec/modifier', { name: typed })).status, 200);
  const parts = Object.entries(unzipSync(await download(lead, '/territoire/acteurs.xlsx')));
  assert.match(parts.map(([, part]) => xmlText(part)).join(), kept);
  const pictures = [];
  for (const name of ['carte', 'paysage', 'graphe'])
    pictures.push(xmlText(await download(lead, `/acteurs/${name}.svg`)));
  assert.match(pictures.join(), kept);
  assert.match(xmlText(await download(lead, '/sitemap.xml')), /\/acteurs/);
});

onPeople('a sitting’s Akoma Ntoso, @CTES and Atom files stay well-formed', async (world) => {
  const { clerk, base } = await clerkCouncil(world, {
    members: 3,
    items: [{ titleFr: typed, object: typed }],
  });
  await accepted(clerk, `${base}/presences`, { arrived: 'all' });
  for (const step of ['ouverture', 'points/1/ouverture', 'points/1/vote', 'levee'])
    await accepted(clerk, `${base}/${step}`, { mode: 'ordinary', proclaim: 'yes' });
  const slug = `${base.split('/').at(-1)}-point-1`;
  const settings = { department: '22', siret: '999 901 242 00019', classification: '2026-09-01' };
  await accepted(clerk, `${base}/extraits`, { act: 'complete', [`matter-${slug}`]: '7.5', ...settings });
  const act = `/conseil/deliberations/${slug}`;
  const feed = '/assemblees/metropole-d-essai/conseil/seances.atom';
  for (const path of [`${base}.akn.xml`, `${act}.akn.xml`, `${act}.actes.xml`, feed])
    assert.match(xmlText(await download(clerk, path)), kept, path);
});

onPeople('an award’s SEPA and IATI files stay well-formed', async (world) => {
  const stage = new Stage({ ...world.ctx, author: { kind: 'system', id: 'example', mandateId: null } });
  await rehearseCalls(stage);
  const loan = { key: 'loan', by: 1, call: 'premiers-tickets-repetition', instrument: 'loan' } as const;
  await rehearseProject(stage, {
    ...loan,
    title: typed,
    tranches: [9000],
    days: -40,
    until: 'payable',
    papers: true,
  });
  const manager = await world.enter('mandate/fund-manager');
  await press(manager, 'Préparer l’ordre');
  await press(await world.enter('mandate/operator'), 'Approuver l’ordre');
  const transfers = linkTo(await press(manager, 'Créer le fichier de virements'), 'Télécharger le fichier');
  for (const path of [transfers, '/financements/exports/iati-repetition.xml'])
    assert.match(xmlText(await download(manager, path)), kept, path);
});
