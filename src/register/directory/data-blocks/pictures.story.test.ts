import assert from 'node:assert/strict';
import { groupNames } from '#register/observatory/charts/landscape.rules.ts';
import { graphWords, lookingWords } from '#register/observatory/charts/messages.ts';
import { editorWords } from '#site/core/editor.messages.ts';
import { apiAs } from '../../../../test/harness/api-client.ts';
import { writeAnswer } from '../../../../test/harness/dossier-steps.ts';
import { fileRehearsal, rehearsalFile } from '../../../../test/harness/filed-candidature.ts';
import { importLines } from '../../../../test/harness/link-steps.ts';
import { leadInGrenoble } from '../../../../test/harness/list-versions.ts';
import { addPage, publishPage } from '../../../../test/harness/page-steps.ts';
import { pdfText } from '../../../../test/harness/pdf-text.ts';
import { onPeople, story } from '../../../../test/harness/world.ts';
import { directoryBlock } from './blocks.component.ts';

story('the landscape names organisations once, frames champions, and has no empty box', async (world) => {
  const page = await world.visitor().get('/acteurs/paysage');
  const [poster] = page.root.querySelectorAll('[data-names=wide]');
  const named = poster.querySelectorAll('a[href^="/acteurs/"]').map((link) => link.getAttribute('href'));
  assert.ok(named.length >= 60);
  assert.equal(new Set(named).size, named.length);
  assert.ok(poster.querySelector('a[href="/acteurs/lumivane-fictive"] .p-cell-held'));
  assert.ok(poster.querySelectorAll('[data-count]').every((count) => Number(count.text) > 0));
  page.shows('Usages', groupNames.support);
});

story('the landscape and the links download as a PDF and a PNG, with their filters', async (world) => {
  const visitor = world.visitor();
  for (const name of ['paysage', 'graphe']) {
    const { root } = await visitor.get(`/acteurs/${name}?kind=cluster`);
    const file = (label: string) =>
      visitor.download(
        root
          .querySelectorAll('a')
          .find((link) => link.text === label)
          .getAttribute('href'),
      );
    const text = pdfText(await file(lookingWords.pdf.fr));
    assert.match(text, /Minalogic/);
    assert.match(text, /Filtres.: Pôle ou cluster/);
    const png = Buffer.from(await file(lookingWords.png.fr));
    assert.equal(png.subarray(1, 4).toString(), 'PNG');
    assert.ok(png.readUInt32BE(16) > 2000, 'fine enough to be printed');
  }
});

onPeople(
  'the blocks draw public organisations only, and the team is told how to add links',
  async (world) => {
    const lead = await leadInGrenoble(world);
    await importLines(lead, ['Nom;Type;Ville', 'Alvea;Start-up;Grenoble', 'Borel;Laboratoire;Grenoble']);
    (await lead.get('/acteurs/graphe')).shows(graphWords.few);
    (await world.visitor().get('/acteurs/graphe'))
      .shows(graphWords.noneYet)
      .lacks(graphWords.few, graphWords.centre);
    assert.equal(await directoryBlock(world.ctx, 'links'), null);
    const api = await apiAs(world, 'territory-lead');
    await api.done('POST', '/actors', {
      name: 'Cirra',
      kind: 'startup',
      communeCode: '38185',
      visibility: 'team',
    });
    const block = await directoryBlock(world.ctx, 'landscape');
    assert.match(block.svg, /Alvea.*Laboratoires et écoles.*Borel/);
    assert.match(block.svgEn, /Alvea.*Laboratories and schools.*Borel/);
    assert.doesNotMatch(JSON.stringify(block), /Cirra/);
  },
);

story('both are sections of a page of the site, and pictures of a filed dossier', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const editor = await addPage(lead, { titleFr: 'Panorama' });
  for (const kind of ['landscape', 'links'])
    await lead.send((await lead.get(`${editor}/ajouter/${kind}`)).form(editorWords.save), {});
  await publishPage(lead, editor);
  const { root } = await world.visitor().get('/pages/panorama');
  assert.equal(root.querySelectorAll('[data-names=wide]:has(a[href="/acteurs/minalogic"])').length, 2);

  await writeAnswer(lead, rehearsalFile, 'directeur', '![](block:landscape)\n\n![](block:links)');
  await fileRehearsal(world);
  const pictures = async () =>
    (await lead.get(`${rehearsalFile}/depots/1`)).root
      .querySelectorAll('.block-picture img')
      .map((one) => one.getAttribute('src'));
  const filed = await pictures();
  assert.match(
    pdfText(await lead.download(`${rehearsalFile}/depots/1/dossier.pdf`)),
    /Usages.*Minalogic.*\d+ liens/s,
  );
  await (await apiAs(world, 'territory-lead')).done('POST', '/actors', {
    name: 'Cirra',
    kind: 'academic',
    communeCode: '38185',
  });
  assert.ok(filed.length >= 2);
  assert.deepEqual(await pictures(), filed);
});
