import assert from 'node:assert/strict';
import { sampleFiles } from '#kit/files/sample-files.ts';
import { addPage } from '../../../test/harness/page-steps.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { editorWords } from '../core/editor.messages.ts';
import { documentRefusals, documentWords as w } from './messages.ts';

onPeople('a page’s PDF is public with its page, replaced under its title, and removed', async (world) => {
  const [team, visitor] = [await world.enter('mandate/territory-editor'), world.visitor()];
  const editor = await addPage(team, { titleFr: 'Association' }, 'Texte');
  const path = '/pages/association';
  const section = await team.send((await team.get(`${editor}/ajouter/documents`)).form(editorWords.save));
  const add = async (bytes: Uint8Array<ArrayBuffer> | string) =>
    team.send((await team.follow(section, w.add)).form(w.add), {
      titleFr: 'Statuts',
      files: new File([bytes], 'statuts.pdf'),
    });
  assert.deepEqual((await add('Du texte')).refusals(documentRefusals), { files: 'FILE_CONTENT_MISMATCH' });
  await add(sampleFiles.pdf);
  const links = (await team.get(path)).root.querySelectorAll('a[download]');
  const address = links[0]?.getAttribute('href') ?? assert.fail('no link to the PDF');
  assert.equal((await visitor.raw(address)).status, 404);

  await team.send((await team.get(editor)).form(editorWords.publish));
  const later = Buffer.concat([sampleFiles.pdf, Buffer.from('% 2027')]);
  await add(later);
  assert.deepEqual(Buffer.from(await (await visitor.raw(address)).arrayBuffer()), later);
  assert.equal((await visitor.get(path)).root.querySelectorAll('a[download]').length, 1);

  await team.send((await team.get(`${address}/retrait`)).form(w.remove));
  assert.equal((await visitor.raw(address)).status, 404);
});
