import assert from 'node:assert/strict';
import { strFromU8, unzipSync } from 'fflate';
import { sampleFiles } from '#kit/files/sample-files.ts';
import { fileRehearsal, rehearsalFile } from '../../../test/harness/filed-candidature.ts';
import { addJury, expertMandate } from '../../../test/harness/jury-rows.ts';
import { inviteLetter, signLetter } from '../../../test/harness/letter-steps.ts';
import { attachFile } from '../../../test/harness/piece-steps.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { story } from '../../../test/harness/world.ts';
import { dossierWords } from '../core/dossier.messages.ts';
import { downloadWords as w } from './messages.ts';

async function bytesOf(who: Visitor, path: string) {
  const answer = await who.raw(path);
  assert.equal(answer.status, 200, path);
  return new Uint8Array(await answer.arrayBuffer());
}
const xmlOf = (docx) => strFromU8(unzipSync(docx)['word/document.xml'] ?? new Uint8Array());

story(
  'an application downloads as a PDF, a DOCX and a zip, for those who may read that version',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const write = async (text: string) =>
      lead.submit(await lead.get(`${rehearsalFile}/dossier/questions/directeur`), dossierWords.save.fr, {
        [dossierWords.answer.fr]: text,
      });
    await write('# Profil\n\nUne **directrice** <w:p>');
    await signLetter(world.visitor(), (await inviteLetter(world)).link);
    for (const content of [sampleFiles.pdf, '%PDF-1.7\nb'])
      await attachFile(
        lead,
        `${rehearsalFile}/dossier/pieces`,
        'annexe',
        new File([content], 'plan: été?.pdf'),
      );
    await fileRehearsal(world);
    await write('Texte du brouillon');

    const office = await world.enter('mandate/programme-office');
    const filed = `${rehearsalFile}/depots/1`;
    assert.ok((await office.get(filed)).root.querySelector(`a[href="${filed}/dossier.zip"]`));
    const zip = unzipSync(await bytesOf(office, `${filed}/dossier.zip`));
    const name = 'digital-grenoble-repetition-v1';
    assert.deepEqual(Object.keys(zip), [
      `${name}.pdf`,
      `${name}.docx`,
      'pieces/01-plan_ été_.pdf',
      'pieces/02-plan_ été_.pdf',
    ]);
    assert.equal(Buffer.from(zip[`${name}.pdf`] ?? []).toString('latin1', 0, 5), '%PDF-');
    assert.equal(Object.values(zip).filter((bytes) => sampleFiles.pdf.equals(bytes)).length, 1);
    const xml = xmlOf(zip[`${name}.docx`]);
    for (const text of [
      '>directrice<',
      '&lt;w:p&gt;',
      '[1] ',
      'Grands groupes',
      'Nos équipes y prendront part',
      'plan: été?.pdf',
    ])
      assert.ok(xml.includes(text), text);
    assert.doesNotMatch(xml, /brouillon/i);

    const draft = xmlOf(await bytesOf(lead, `/en${rehearsalFile}/dossier.docx`));
    assert.ok(draft.includes('Texte du brouillon') && draft.includes(`>${w.draft.en} `));
    assert.equal((await office.raw(`${rehearsalFile}/dossier.pdf`)).status, 404);
    assert.equal((await (await world.enter(expertMandate(1))).raw(`${filed}/dossier.pdf`)).status, 404);
    assert.notEqual((await world.visitor().raw(`${filed}/dossier.pdf`)).status, 200);
  },
);

story('an expert downloads the version assigned to them, without the steering body', async (world) => {
  const path = `/expertise/${(await addJury(world, [[1, 1]])).assignment(1, 1)}/dossier.docx`;
  const xml = xmlOf(await bytesOf(await world.enter(expertMandate(1)), path));
  assert.ok(xml.includes('ville complète') && !xml.includes(w.governance.fr));
  assert.equal((await (await world.enter(expertMandate(2))).raw(path)).status, 404);
});
