import assert from 'node:assert/strict';
import { deflateSync } from 'node:zlib';
import { NodeCompiler } from '@myriaddreamin/typst-ts-node-compiler';
import { sha256 } from '#kit/base/ids.ts';
import { isStored } from '#kit/files/file-store.ts';
import { writeAnswer } from '../../../../test/harness/dossier-steps.ts';
import { storeIssuedDocuments } from '../../../../test/harness/issued-files.ts';
import { inviteLetter, signLetter } from '../../../../test/harness/letter-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { pdfText } from '../../../../test/harness/pdf-text.ts';
import { attachFile } from '../../../../test/harness/piece-steps.ts';
import { recordFiling } from '../../../../test/harness/signatory-steps.ts';
import { storedRows } from '../../../../test/harness/stored.ts';
import { externalDossier, uploadLetter } from '../../../../test/harness/support-steps.ts';
import type { Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { externalWords } from '../../elsewhere/external/messages.ts';
import { letterWords } from '../letters/messages.ts';
import { modelWords } from '../letters/model/messages.ts';
import { outsideVoteWords } from '../team/outside-vote.messages.ts';
import { appendixWords, downloadWords } from './messages.ts';

/** One page for each text. */
function paper(...pages: string[]): Buffer {
  return NodeCompiler.create().pdf({ mainFileContent: pages.map((text) => `#page[${text}]`).join('') });
}

function asFile(...parts: (string | Buffer)[]): File {
  return new File(
    parts.map((part) => new Uint8Array(Buffer.from(part))),
    'scan.pdf',
  );
}

async function start(lead: Visitor): Promise<string> {
  const form = (await lead.get('/candidatures/externes/nouveau')).form(externalWords.create);
  const questions = '# Notre ambition\nComment répondez-vous au critère « Notre ambition » ?';
  const tasks = await lead.send(form, { ...externalDossier, questions });
  const dossier = tasks.path.replace(/\/dossier$/, '');
  const [key = ''] = tasks.body.match(/(?<=\/dossier\/questions\/)[\w-]+/) ?? [];
  await writeAnswer(lead, dossier, key, '🚀 Grandir ✅ 漢字');
  return dossier;
}

function squeezed(text: string): string {
  return text.replace(/\s/g, '');
}

function assertInOrder(pdf: Uint8Array, texts: readonly string[]): void {
  let rest = squeezed(pdfText(pdf));
  for (const text of texts.map(squeezed)) {
    assert.ok(rest.includes(text), text);
    rest = rest.slice(rest.indexOf(text) + text.length);
  }
}

onPeople(
  'the jury’s PDF opens on the project, and ends with the letters and the resolution',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const dossier = await start(lead);
    const model = (await lead.get(`${dossier}/dossier/lettres/modele`)).form(modelWords.save);
    await lead.send(model, { summary: 'Un port ouvert.' });
    const vote = {
      assembly: 'Armor',
      date: '2026-11-02',
      number: '14',
      object: 'Soutien',
      outcome: 'adopted',
    };
    const voteForm = (await lead.get(`${dossier}/dossier/deliberations`)).form(outsideVoteWords.save);
    await lead.send(voteForm, { ...vote, files: asFile(paper('Extrait du registre')) });
    await uploadLetter(lead, dossier, 'Zinc', { files: asFile(paper('Recto', 'Verso')) });
    for (const name of ['Brume', 'Ajonc'])
      await signLetter(world.visitor(), (await inviteLetter(world, name, `${dossier}/dossier/lettres`)).link);
    await recordFiling(lead, dossier);
    await lead.send(model, { summary: 'Un autre résumé.' });

    const path = `${dossier}/depots/1/dossier-complet.pdf`;
    assert.ok((await lead.get(`${dossier}/depots/1`)).root.querySelector(`a[href="${path}"]`));
    (await lead.get(`${dossier}/depots/1`)).shows('Notre ambition').lacks('Comment répondez-vous');
    await storeIssuedDocuments(world);
    const kind = 'label.complete-dossier';
    assert.equal((await storedRows(world, 'people.issued_document', { kind })).length, 2);
    assert.notEqual((await world.visitor().raw(path)).status, 200);
    const pdf = await lead.download(path);
    const opening = [
      'Un port ouvert.',
      'Grandir',
      letterWords.supportedBy.fr(3, 0),
      'Ajonc',
      'Brume',
      'Zinc',
    ];
    const resolution = downloadWords.resolutionOf.fr('Armor');
    assertInOrder(pdf, [...opening, resolution, 'Recto', 'Verso', resolution, 'Extrait du registre']);
    assert.equal(pdfText(pdf).match(/Nos équipes y prendront part/g)?.length, 1);
    assert.doesNotMatch(pdfText(pdf), /Comment répondez-vous|U\+|漢/);
    assert.doesNotMatch(pdfText(await lead.download(`${dossier}/depots/1/dossier.pdf`)), /Recto/);

    await sqlOn(world, 'update label.letter_signatory set name = null, email = null, erased_at = $1', [
      world.ctx.now(),
    ]);
    const replacement = pdfText(await lead.download(path));
    assert.ok(replacement.includes('Extrait du registre') && !/Recto|Soizic/.test(replacement));
    assert.equal(await isStored(world.ctx.files, sha256(pdf)), false);
  },
);

onPeople('a file that cannot be shown gets a page that says why, and the others follow', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const dossier = await start(lead);
  const whole = paper('Annoté');
  const packed = deflateSync(deflateSync(Buffer.alloc(50_000_000)));
  const files = [
    new File(['a;b\n1;2\n'], 'budget.csv'),
    asFile(whole.subarray(0, 900)),
    asFile('%PDF-1.7\nb\n%%EOF'),
    asFile(whole, '\ntrailer << /Encrypt 9 0 R >>\n%%EOF'),
    asFile(whole, '\n99 0 obj << >> stream\n', packed, '\nendstream endobj\n%%EOF'),
    asFile(paper(...Array.from({ length: 301 }, () => ''))),
    asFile(whole, '\n% /Subtype /Square\n'),
    asFile(whole, '\n% /Subtype /Widget\n'),
    asFile(paper(...Array.from({ length: 299 }, () => ''))),
  ];
  for (const file of files) {
    world.at(new Date(world.ctx.now().getTime() + 1000).toISOString());
    await attachFile(lead, `${dossier}/dossier/pieces`, 'annexe', file);
  }
  await uploadLetter(lead, dossier, 'Zinc', { files: asFile(paper('Recto')) });
  const w = appendixWords;
  assertInOrder(await lead.download(`${dossier}/dossier-complet.pdf`), [
    w.notPdf.fr,
    w.inArchive.fr('01', 'budget.csv'),
    ...[w.damaged, w.damaged, w.encrypted, w.tooLarge, w.tooLarge, w.covered, w.annotations].map(
      (one) => one.fr,
    ),
    'Annoté',
    w.noRoom.fr,
    'Recto',
  ]);
});
