import assert from 'node:assert/strict';
import { ImageRun, Paragraph, TextRun } from 'docx';
import sharp from 'sharp';
import { wordNotices, wordRefusals } from '#kit/word/messages.ts';
import { writeAnswer } from '../../../../../test/harness/dossier-steps.ts';
import { outsideWriter } from '../../../../../test/harness/dossier-writers.ts';
import { rehearsalFile as file, fileRehearsal } from '../../../../../test/harness/filed-candidature.ts';
import { sqlOn } from '../../../../../test/harness/other-file.ts';
import { pictureFile, uploadPicture } from '../../../../../test/harness/rich-answer-steps.ts';
import { storedRows } from '../../../../../test/harness/stored.ts';
import { startExternal } from '../../../../../test/harness/support-steps.ts';
import { territoryLead } from '../../../../../test/harness/territories.ts';
import { withBody, wordFile } from '../../../../../test/harness/word-import-files.ts';
import { onPeople, story } from '../../../../../test/harness/world.ts';
import { dossierNavWords } from '../../../core/dossier.messages.ts';
import { externalWords } from '../../../elsewhere/external/messages.ts';
import { findCandidature } from '../../candidatures/queries.ts';
import { readAnswers } from '../draft.queries.ts';
import { questionsOf } from './headings.rules.ts';
import { keyOfText } from './keys.rules.ts';
import { importRefusals, wordImportWords as w } from './messages.ts';

const generatedChanged = w.generatedChanged.fr('').slice(4);

async function dossierOf(world) {
  const { id, call } = await findCandidature(world.ctx, file.split('/')[2]);
  const texts = async () =>
    Object.fromEntries((await readAnswers(world.ctx, id)).map(({ question, text }) => [question, text]));
  return {
    id,
    questions: questionsOf(call.content),
    texts,
    lead: await world.enter('mandate/territory-lead'),
  };
}

async function upload(writer, bytes, name = 'dossier.docx') {
  const page = await writer.follow(await writer.get(`${file}/dossier/pieces`), dossierNavWords.word);
  return writer.send(page.form(w.upload), { files: new File([bytes], name) });
}

const situations = (page) =>
  Object.fromEntries(
    page.root
      .querySelectorAll('.word-proposal')
      .map((one) => [one.getAttribute('data-question'), one.getAttribute('data-situation')]),
  );

/** The decisions, in the order of the page. */
function decide(page, ...decisions) {
  const names = [
    ...new Set(page.root.querySelectorAll('input[type=radio]').map((one) => one.getAttribute('name'))),
  ];
  return Object.fromEntries(decisions.map((decision, rank) => [names[rank], decision]));
}

story('a whole Word file is shared by its headings, previewed, imported and undone', async (world) => {
  const { id, questions, texts, lead } = await dossierOf(world);
  const [first, second, third, fourth] = questions;
  for (const { key } of [first, second, third, fourth])
    await writeAnswer(lead, file, key, key === second.key ? 'Ancien.' : '');
  const before = await texts();
  const assets = async () => (await storedRows(world, 'label.dossier_asset', { candidature_id: id })).length;
  const assetsBefore = await assets();
  const halves = await sharp({ create: { width: 100, height: 40, channels: 3, background: 'blue' } })
    .extend({ right: 100, background: 'red' })
    .png()
    .toBuffer();
  const whole = await wordFile(
    'Page de garde',
    `# 1. ${first.ask.fr}`,
    new Paragraph({ children: [new TextRun('Visible.'), new TextRun({ text: ' Secret.', vanish: true })] }),
    '## Détail',
    new Paragraph({
      children: [new ImageRun({ type: 'png', data: halves, transformation: { width: 189, height: 151 } })],
    }),
    `# ${second.ask.en}`,
    'Nouveau.',
    '# Notre histoire',
    'Fondée en 2020.',
    '# Annexes',
    new Paragraph({
      children: [new ImageRun({ type: 'png', data: halves, transformation: { width: 90, height: 18 } })],
    }),
    ...Array(60).fill('mot '.repeat(250)),
  );
  const cropped = withBody(whole, (xml) => xml.replace('<a:srcRect/>', '<a:srcRect r="50000"/>'));
  const parts = await upload(lead, cropped);
  parts.lacks(wordNotices.hidden);
  const unplaced = await lead.send(parts.form(w.showPreview));
  assert.deepEqual(Object.keys(unplaced.refusals(importRefusals)), ['part-0', 'part-4', 'part-5']);
  const places = { 'part-4': `q:${third.key}`, 'part-5': `q:${fourth.key}`, rest: 'out' };
  const preview = await lead.send(unplaced.form(w.showPreview), places);
  preview.shows(`${wordNotices.hidden.fr} ${w.foundIn.fr([`1. ${first.ask.fr}`], 0)}`);
  assert.deepEqual(Object.values(situations(preview)), ['new', 'replaces', 'new', 'new']);
  assert.ok(preview.root.querySelector(`[data-question="${fourth.key}"] .notice`));
  const previewed = preview.root.querySelector('.word-proposal img').getAttribute('src');
  const colleague = await outsideWriter(world, lead, file, 'wanda@example.org');
  assert.equal((await lead.raw(previewed)).status, 200);
  assert.equal((await colleague.raw(previewed)).status, 404);
  assert.equal(await assets(), assetsBefore);
  assert.throws(() => preview.form(w.apply).bodyWith(decide(preview, 'take', 'take', 'take', 'take')));
  assert.deepEqual(Object.values((await lead.send(preview.form(w.apply))).refusals(importRefusals)), [
    'CHOICE_REQUIRED',
  ]);

  await writeAnswer(lead, file, third.key, 'Écrit entre-temps.');
  const stale = await lead.send(preview.form(w.apply), decide(preview, 'take', 'add'));
  assert.deepEqual(Object.values(stale.refusals(importRefusals)), ['CHOICE_REQUIRED']);
  assert.deepEqual(await texts(), { ...before, [third.key]: 'Écrit entre-temps.' });
  const done = await lead.send(stale.form(w.apply), decide(stale, 'take', 'add', 'take'));
  const after = await texts();
  assert.equal(await assets(), assetsBefore + 1, 'the picture of the annexes stays out');
  assert.equal((await colleague.raw(previewed)).status, 200);
  const [, picture] =
    /^Visible\.\n\n## Détail\n\n!\[\]\(image:(\w+)--50mm\)$/.exec(after[first.key]) ??
    assert.fail(after[first.key]);
  const shown = await sharp(await lead.download(`${file}/dossier/images/${picture}`)).stats();
  assert.ok(shown.channels[0].max < 40, 'the red half is cropped away');
  assert.equal(after[second.key], 'Ancien.\n\nNouveau.');
  assert.equal(after[third.key], '## Notre histoire\n\nFondée en 2020.');

  await writeAnswer(lead, file, second.key, 'Avant.\n\nAncien.\n\nNouveau.');
  await writeAnswer(lead, file, third.key, '## Notre histoire\n\nFondée en 2021.');
  const undone = await lead.send(done.form(w.undo));
  undone.shows(w.stayed);
  assert.deepEqual(await texts(), {
    ...before,
    [second.key]: 'Avant.\n\nAncien.',
    [third.key]: '## Notre histoire\n\nFondée en 2021.',
  });
  const again = await lead.send((await lead.follow(undone, w.again)).form(w.showPreview));
  await lead.send(again.form(w.remove));
  assert.deepEqual(await storedRows(world, 'label.word_import', { candidature_id: id }), []);
});

story('Totem’s own DOCX comes back with its corrections only, beside a colleague’s', async (world) => {
  const { id, questions, texts, lead } = await dossierOf(world);
  const [first, second, third] = questions.map(({ key }) => key);
  const picture = (await uploadPicture(lead, file, await pictureFile())).id;
  const embeds = ['figures', 'map', 'champions', 'chart-par-type'].map((block) => `![](block:${block})`);
  const rich = [
    'Nous visons alpha.',
    `![Plan](image:${picture})`,
    ...embeds,
    '## Titre',
    '### Détail',
    '| a | b |\n| c | d |',
    'Fin.',
  ].join('\n\n');
  await writeAnswer(lead, file, first, rich);
  await writeAnswer(lead, file, second, 'Un bravo.\n\nMilieu.\n\nDeux.');
  await writeAnswer(lead, file, third, 'Budget de charlie.');
  const assets = await storedRows(world, 'label.dossier_asset', { candidature_id: id });
  const docx = await lead.download(`${file}/dossier.docx`);
  await writeAnswer(lead, file, second, 'Un bravo.\n\nMilieu.\n\nDeux, revu.');
  await writeAnswer(lead, file, third, 'Budget de 90 000 €.');
  const before = await texts();
  for (const same of [docx, await lead.download(`/en${file}/dossier.docx`)])
    (await upload(lead, same))
      .shows(w.unchanged)
      .lacks(generatedChanged, ...Object.values(wordNotices), w.notices);

  const corrected = withBody(docx, (xml) =>
    xml.replace(/(?<= )(alpha|bravo|charlie)\./g, 'juste.').replace('>Sommaire<', '>Table<'),
  );
  const preview = await upload(lead, corrected);
  preview.shows(generatedChanged).lacks(w.otherDossier);
  assert.deepEqual(situations(preview), { [first]: 'corrected', [second]: 'merged', [third]: 'disputed' });
  assert.deepEqual(
    preview.root
      .querySelectorAll(`[data-question="${first}"] :is(del, ins)`)
      .map((one) => /\w+\./.exec(one.text)?.[0]),
    ['alpha.', 'juste.'],
  );
  await lead.send(preview.form(w.apply), decide(preview, 'take', 'take', 'keep'));
  assert.deepEqual(await texts(), {
    ...before,
    [first]: rich.replace('alpha', 'juste'),
    [second]: 'Un juste.\n\nMilieu.\n\nDeux, revu.',
  });
  assert.deepEqual(await storedRows(world, 'label.dossier_asset', { candidature_id: id }), assets);
  assert.deepEqual(situations(await upload(lead, corrected)), { [third]: 'disputed' });

  const other = await upload(
    lead,
    withBody(corrected, (xml) => xml.replace(keyOfText(rich), keyOfText('Autre dossier.'))),
  );
  other.shows(w.otherDossier);

  await fileRehearsal(world);
  const filed = await lead.download(`${file}/depots/1/dossier.docx`);
  (await upload(lead, filed)).shows(w.unchanged).lacks(...Object.values(wordNotices), w.notices);
});

story('a bad Word file, somebody else’s preview and a closed dossier change nothing', async (world) => {
  const { id, questions, texts, lead } = await dossierOf(world);
  const before = await texts();
  const good = await wordFile(`# ${questions[0].ask.fr}`, 'Texte.');
  const locked = Buffer.concat([
    Buffer.from('d0cf11e0a1b11ae1', 'hex'),
    Buffer.alloc(600),
    Buffer.from('EncryptedPackage', 'utf16le'),
  ]);
  const bad = {
    damaged: good.subarray(0, good.length / 2),
    protected: locked,
    notWord: 'Du texte.',
    tooLarge: withBody(good, (xml) => xml.replace('Texte.', 'mot '.repeat(300_000))),
  };
  for (const [code, bytes] of Object.entries(bad))
    assert.deepEqual((await upload(lead, bytes)).refusals(wordRefusals), { files: code });
  assert.deepEqual(await storedRows(world, 'label.word_import', { candidature_id: id }), []);

  const writer = await outsideWriter(world, lead, file, 'wanda@example.org');
  const preview = await writer.send((await upload(writer, good)).form(w.showPreview));
  for (const path of [preview.path, `${preview.path}/parties`])
    assert.equal((await lead.raw(path)).status, 404);
  await sqlOn(world, `update label.candidature set state = 'abandoned' where id = $1`, [id]);
  const refused = await writer.send(preview.form(w.apply), decide(preview, 'take'));
  assert.deepEqual(Object.values(refused.refusals(importRefusals)), ['DRAFT_CLOSED']);
  assert.deepEqual(await texts(), before);
});

onPeople('a question that is added after the upload takes the part of that title', async (world) => {
  const lead = await territoryLead(world, 'Iroise', 'iroise@example.org');
  const dossier = await startExternal(lead);
  const files = new File([await wordFile('# Notre équipe', 'Douze personnes.')], 'dossier.docx');
  const parts = await lead.send((await lead.get(`${dossier}/dossier/word`)).form(w.upload), { files });
  const call = await lead.follow(parts, w.addQuestions);
  await lead.send(call.form(externalWords.save), { questions: 'Votre projet ?\nNotre équipe' });
  const preview = await lead.send((await lead.get(parts.path)).form(w.showPreview));
  await lead.send(preview.form(w.apply));
  const { id } = await findCandidature(world.ctx, dossier.split('/')[2]);
  assert.deepEqual(
    (await readAnswers(world.ctx, id)).map(({ question, text }) => [question, text]),
    [['notre-equipe', 'Douze personnes.']],
  );
});
