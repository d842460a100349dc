import assert from 'node:assert/strict';
import { strFromU8, unzipSync } from 'fflate';
import { sampleFiles } from '#kit/files/sample-files.ts';
import { fileRehearsal, rehearsalFile } from '../../../../test/harness/filed-candidature.ts';
import { addJury, expertMandate } from '../../../../test/harness/jury-rows.ts';
import { inviteLetter, signLetter } from '../../../../test/harness/letter-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { pdfText } from '../../../../test/harness/pdf-text.ts';
import { attachFile } from '../../../../test/harness/piece-steps.ts';
import { proclaimedDeliberation } from '../../../../test/harness/rehearsal-deliberation.ts';
import { signedPdf } from '../../../../test/harness/support-steps.ts';
import type { Visitor } from '../../../../test/harness/visitor.ts';
import { story } from '../../../../test/harness/world.ts';
import { dossierWords } from '../../core/dossier.messages.ts';
import { laterVoteWords } from '../filing/later-votes.messages.ts';
import { letterSigningWords } from '../letters/signing.messages.ts';
import { outsideVoteWords } from '../team/outside-vote.messages.ts';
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
    assert.doesNotMatch(xml, /Texte du brouillon|>Brouillon(<| –)/);

    const draft = xmlOf(await bytesOf(lead, `/en${rehearsalFile}/dossier.docx`));
    assert.ok(draft.includes('Texte du brouillon') && draft.includes(`>${w.draft.en} `));
    assert.equal((await office.raw(`${rehearsalFile}/dossier.pdf`)).status, 404);
    assert.equal((await (await world.enter(expertMandate(1))).raw(`${filed}/dossier.pdf`)).status, 404);
    assert.notEqual((await world.visitor().raw(`${filed}/dossier.pdf`)).status, 200);
  },
);

story('an expert downloads the version assigned to them, without the steering body', async (world) => {
  const review = `/expertise/${(await addJury(world, [[1, 1]])).assignment(1, 1)}`;
  const path = `${review}/dossier.docx`;
  const xml = xmlOf(await bytesOf(await world.enter(expertMandate(1)), path));
  assert.ok(xml.includes('ville complète') && !xml.includes(w.governance.fr));
  assert.equal((await (await world.enter(expertMandate(2))).raw(path)).status, 404);

  world.at('2026-11-24T09:00:00Z');
  await proclaimedDeliberation(world.ctx);
  const expert = await world.enter(expertMandate(1));
  (await expert.get(review)).shows(laterVoteWords.title, () => laterVoteWords.added.fr('24 novembre 2026'));
});

story(
  'a signed pledge is in the PDF, except in a version submitted before pledges were printed',
  async (world) => {
    const outsider = world.visitor();
    const pledge = {
      promise: 'cash',
      promise_wording: 'Financer le démonstrateur',
      promise_amount: '50 000',
    };
    const form = (await outsider.get((await inviteLetter(world)).link)).form(letterSigningWords.preview);
    const letter = { capacity: 'Directrice', name: 'Signataire', body: 'Nous soutenons cette candidature.' };
    await outsider.send((await outsider.send(form, { ...letter, ...pledge })).form(letterSigningWords.sign));
    const lead = await fileRehearsal(world);
    await sqlOn(
      world,
      `insert into label.deposit (id, candidature_id, number, at, person_id, mandate_id, content, sha256, pieces)
     select gen_random_uuid(), candidature_id, 2, at, person_id, mandate_id, content || '{"commitments": []}', sha256, pieces from label.deposit
     where content ->> 'candidature' = 'digital-grenoble-repetition'`,
    );
    const textOf = async (path) => pdfText(await bytesOf(lead, `${rehearsalFile}${path}`));
    for (const path of ['/dossier.pdf', '/depots/1/dossier.pdf'])
      assert.equal(
        (await textOf(path)).match(/50 ?000 ?€/g)?.length,
        2,
        'with the commitments, and in the letter',
      );
    assert.doesNotMatch(await textOf('/depots/2/dossier.pdf'), /démonstrateur/);
    assert.doesNotMatch(await textOf('/depots/1/recepisse.pdf'), /canonique/);
    assert.doesNotMatch(await textOf('/depots/2/recepisse.pdf'), /canonique/);
  },
);

story(
  'the office and an expert reach a later vote’s signed copy, and their zips stay the same',
  async (world) => {
    const folders = {
      'mandate/programme-office': `${rehearsalFile}/depots/1`,
      [expertMandate(1)]: `/expertise/${(await addJury(world, [[1, 1]])).assignment(1, 1)}`,
    };
    const zips = new Map<string, Uint8Array>();
    for (const [mandate, folder] of Object.entries(folders))
      zips.set(mandate, await bytesOf(await world.enter(mandate), `${folder}/dossier.zip`));
    world.at('2026-11-24T09:00:00Z');
    const lead = await world.enter('mandate/territory-lead');
    const form = (await lead.get(`${rehearsalFile}/dossier/deliberations`)).form(outsideVoteWords.save);
    const vote = {
      assembly: 'Armor',
      date: '2026-11-02',
      number: '14',
      object: 'Tardif',
      outcome: 'adopted',
    };
    await lead.send(form, { ...vote, files: signedPdf('vote') });
    for (const [mandate, folder] of Object.entries(folders)) {
      const reader = await world.enter(mandate);
      const { path } = (await reader.follow(await reader.get(folder), vote.object)).withStatus(200);
      assert.equal((await bytesOf(reader, `${path}?fichier`)).length, signedPdf('vote').size);
      assert.deepEqual(await bytesOf(reader, `${folder}/dossier.zip`), zips.get(mandate));
    }
  },
);
