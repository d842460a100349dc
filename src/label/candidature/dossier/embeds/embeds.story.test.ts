import assert from 'node:assert/strict';
import { strFromU8, unzipSync } from 'fflate';
import { imageRefusals } from '#kit/files/images.ts';
import { autosaveWords } from '#kit/forms/autosave.messages.ts';
import { perimeterOf } from '#register/actors/places/in-perimeter.rules.ts';
import { saveForm } from '../../../../../test/harness/actor-steps.ts';
import { writeAnswer } from '../../../../../test/harness/dossier-steps.ts';
import { addFact } from '../../../../../test/harness/fact-steps.ts';
import { takeCount } from '../../../../../test/harness/figure-steps.ts';
import { rehearsalFile as file, fileRehearsal } from '../../../../../test/harness/filed-candidature.ts';
import { assertStaysAsIssued } from '../../../../../test/harness/issued.ts';
import { addJury, expertMandate } from '../../../../../test/harness/jury-rows.ts';
import { inviteLetter, signLetter } from '../../../../../test/harness/letter-steps.ts';
import { sqlOn } from '../../../../../test/harness/other-file.ts';
import { pdfText } from '../../../../../test/harness/pdf-text.ts';
import {
  cellsOn,
  pictureFile,
  picturesOn,
  uploadPicture,
} from '../../../../../test/harness/rich-answer-steps.ts';
import { storedRow, storedRows } from '../../../../../test/harness/stored.ts';
import { story } from '../../../../../test/harness/world.ts';
import { dossierWords } from '../../../core/dossier.messages.ts';
import { oldFigureWords } from '../../filing/old-figures.messages.ts';
import { printWarningWords } from '../../filing/print-warnings.messages.ts';
import { limitRefusals, mergeWords } from '../answers/messages.ts';
import { updateWords } from '../figures/update.messages.ts';
import { embedWords as w } from './messages.ts';

const question = `${file}/dossier/questions/directeur`;
const table = 'Filière\tEntreprises\tEmplois\nLogiciel\t12\t450\nÉnergie\t\t210';
/** The example's candidature names it, and its territory has no perimeter. */
const metropolis = '200040715';
const cells = ['Logiciel', '12', '450', 'Énergie', '', '210'];
const stored = (world) => storedRow(world, 'label.answer', { question: 'directeur' });
const figuresOn = (page) => page.root.querySelectorAll('.block-figures strong').map((one) => one.text);

story(
  'without scripts, a table, a picture, data and a cover reach the filed page and both files',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const text = `${table}\n\n![](image:)\n\n![](block:map)\n\n![](block:champions)\n\n![](block:chart-par-type)`;
    const inserting = await lead.send((await lead.get(question)).form(w.saveAndInsert), { text });
    (await lead.get(`${file}/dossier/verification`)).shows(printWarningWords.IMAGE_MISSING);
    const added = { block: 'figures', description: 'Plan <du> totem', files: await pictureFile() };
    assert.equal((await lead.send(inserting.form(w.insert), added)).path, question);
    (await lead.get(`${file}/dossier/verification`)).lacks(printWarningWords.title);
    const coverForm = (await lead.get(`${file}/dossier/couverture`)).form(dossierWords.save);
    const cover = await lead.send(coverForm, {
      altFr: 'Vue',
      credit: 'Photo fictive',
      files: await pictureFile('red'),
    });
    await fileRehearsal(world);

    const office = await world.enter('mandate/programme-office');
    const filed = await office.get(`${file}/depots/1`);
    assert.deepEqual(cellsOn(filed), cells);
    for (const src of picturesOn(filed).filter((one) => !one.startsWith('data:')))
      assert.equal((await office.raw(src)).headers.get('cache-control'), 'private, no-store');
    await saveForm(lead, '/territoire/perimetre/modifier', { perimeter: metropolis });
    const onHome = (await office.get('/')).root
      .querySelectorAll('.territory-figures strong')
      .map((one) => one.text);
    assert.ok(onHome.length > 0);
    // The home page ends with a count of the whole directory.
    assert.deepEqual(figuresOn(filed), onHome.slice(0, 3));
    const docx = unzipSync(await office.download(`${file}/depots/1/dossier.docx`));
    assert.equal(Object.values(docx).filter((bytes) => bytes[0] === 0xff && bytes[1] === 0xd8).length, 3);
    assert.match(strFromU8(docx['word/document.xml']), />450<.*Plan &lt;du&gt; totem/s);

    const path = `${file}/depots/1/dossier.pdf`;
    const meanwhile = () => lead.send(cover.form(w.removeCover));
    await assertStaysAsIssued(world, lead, { path, pageWords: dossierWords, meanwhile });
    assert.deepEqual(await storedRows(world, 'label.dossier_asset', { kind: 'cover' }), []);
    assert.match(pdfText(await office.download(path)), /Photo fictive.*Logiciel.*Plan <du> totem.*Lumivane/);
  },
);

story('a block follows public figures in the draft, and is frozen at filing', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await writeAnswer(lead, file, 'directeur', '![](block:chart-emplois-salaries)');
  await fileRehearsal(world);
  const barsOn = (page) => page.root.querySelectorAll('.block-value').map((one) => one.text);
  const now = async () => barsOn(await lead.get(`${file}/dossier/blocs/chart-emplois-salaries`));
  const before = await now();
  const staff = { date: '2026', value: '444' };
  (await addFact(lead, 'lumivane-fictive', 'headcount', { ...staff, confidential: 'yes' })).withStatus(200);
  assert.deepEqual(await now(), before);
  (await addFact(lead, 'xenocs', 'headcount', staff)).withStatus(200);
  assert.notDeepEqual(await now(), before);
  assert.deepEqual(barsOn(await lead.get(`${file}/depots/1`)), before);
});

story(
  'the chart of creations counts every organisation of the candidature’s places, and those without a founding date apart',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const { root } = await lead.get(`${file}/dossier/blocs/chart-creations`);
    const counts = [
      ...root.querySelectorAll('.block-value').map((one) => one.text),
      ...root.querySelector('.block-caveat').text.match(/(?<=:\s)\d+/g),
    ].map(Number);
    const undated = counts.pop();
    const total = counts.reduce((sum, one) => sum + one, 0);
    const actors = await storedRows(world, 'register.actor', { state: 'listed', visibility: 'public' });
    const { communes } = perimeterOf([metropolis]);
    const inside = actors.filter((one) => one.commune_code === null || communes.has(one.commune_code));
    assert.equal(total, inside.filter((one) => one.active_from !== null).length);
    assert.equal(undated, inside.length - total);
    for (const line of root.querySelectorAll('.block-bars li'))
      assert.equal(line.hasAttribute('style'), line.querySelector('.block-value').text !== '0', line.text);
  },
);

story('a picture is served only to the readers of a text that shows it', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const used = await uploadPicture(lead, file, await pictureFile());
  const unused = await uploadPicture(lead, file, await pictureFile('red'));
  const cut = new File([(await pictureFile()).slice(0, 70)], 'plan.png');
  assert.deepEqual(await uploadPicture(lead, file, cut), {
    status: 422,
    message: imageRefusals.IMAGE_BROKEN.fr,
  });
  await writeAnswer(lead, file, 'directeur', `${table}\n\n![Plan](image:${used.id})`);
  const lent = await lead.submit(
    await lead.get(`${file}/dossier/equipe`),
    'Envoyer un lien en lecture seule',
    {
      Destinataire: 'CCI',
      'Adresse électronique': 'cci@example.org',
    },
  );
  const link = lent.root.querySelector('.notice a').getAttribute('href');
  const review = `/expertise/${(await addJury(world, [[1, 1]])).assignment(1, 1)}`;
  const [office, expert] = [
    await world.enter('mandate/programme-office'),
    await world.enter(expertMandate(1)),
  ];
  assert.deepEqual(cellsOn(await expert.get(review)), cells);
  for (const [who, folder, statuses] of [
    [lead, `${file}/dossier`, [200, 200]],
    [office, `${file}/dossier`, [404, 404]],
    [office, `${file}/depots/1`, [200, 404]],
    [expert, review, [200, 404]],
    [await world.enter(expertMandate(2)), review, [404, 404]],
    [world.visitor(), link, [200, 404]],
  ])
    for (const [rank, { id }] of [used, unused].entries())
      assert.equal((await who.raw(`${folder}/images/${id}`)).status, statuses[rank], folder);
});

story(
  'a text stored in syntax 1 keeps its bars, and saving its form unchanged stores nothing',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const text = `| a | b |\n\n![Plan](image:1)\n\n\uf0d8 Flèche\n\n${table}`;
    await lead.post(question, { text: 'Un', version: '0' });
    await sqlOn(world, 'update label.answer set text = $1 where question = $2', [text, 'directeur']);
    await lead.send((await lead.get(question)).form(dossierWords.save));
    assert.partialDeepStrictEqual(await stored(world), { text, syntax: null, version: 1 });
    assert.deepEqual(cellsOn(await lead.get(`${file}/depot`)), []);
    (await lead.get(`${file}/dossier/verification`)).shows(
      printWarningWords.SIGNS_UNPRINTABLE,
      printWarningWords.TABLE_FLATTENED,
    );
  },
);

story('limits count what a reader sees, and a refused text comes back', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const form = (await lead.get(question)).form(dossierWords.save);
  for (const [code, text] of Object.entries({
    TEXT_TOO_LONG: 'a'.repeat(50_001),
    TOO_MANY_CELLS: '|1|2|\n'.repeat(1501),
    TOO_MANY_EMBEDS: '![](block:map)\n'.repeat(61),
  })) {
    const refused = await lead.send(form, { text });
    assert.deepEqual(refused.refusals(limitRefusals), { text: code });
    assert.equal(refused.form(dossierWords.save).fields.text.trim(), text.trim());
  }
  await lead.send(form, { text: `**${'a'.repeat(50_000)}**` });
  assert.equal((await stored(world)).version, 1);
});

story(
  'the Save button stores both writers’ changes to neighbouring rows, and a colleague’s tick',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const editor = await world.enter('mandate/territory-editor');
    const rows = (rent, wages) => `| Loyer | ${rent} |\n| Salaires | ${wages} |`;
    await writeAnswer(lead, file, 'directeur', rows(10, 20));
    await lead.send((await lead.get(question)).form(dossierWords.save), { ready: [] });
    const form = (await lead.get(question)).form(dossierWords.save);
    await editor.send((await editor.get(question)).form(dossierWords.save), {
      text: rows(11, 20),
      ready: 'yes',
    });
    (await lead.send(form, { text: rows(10, 21) })).withStatus(200).shows(autosaveWords.merged);
    await lead.send(form);
    assert.partialDeepStrictEqual(await stored(world), { text: rows(11, 21), readiness: 'ready' });
    const conflict = await lead.send(form, { text: rows(12, 20) });
    assert.ok(conflict.withStatus(422).root.querySelector('.conflict > .notice[autofocus]'));
  },
);

story('a conflict shows its passages alone, and saves the choices with every other change', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const editor = await world.enter('mandate/territory-editor');
  const text = (start, rent, wages, end) =>
    `${start}\n\nInchangé\n\n| Poste | Montant |\n| --- | --- |\n| Loyer | ${rent} |\n| Salaires | ${wages} |\n\n${end}`;
  await writeAnswer(lead, file, 'directeur', text('Un', 10, 20, 'Fin'));
  const form = (await lead.get(question)).form(dossierWords.save);
  await writeAnswer(editor, file, 'directeur', text('Sien', 11, 21, 'Fin'));
  const conflict = await lead.send(form, { text: text('Mien', 12, 20, 'Suite') });
  const passages = conflict.root.querySelectorAll('.conflict-version');
  assert.deepEqual(
    passages.map((one) => one.querySelector('ins').childNodes[1].text),
    ['Mien', 'Sien', '12', '11'],
  );
  assert.ok(passages.every((one) => !/Inchangé|Salaires/.test(one.text)));
  const unfinished = await lead.send(conflict.form(mergeWords.saveChoices), { 'passage-1': 'both' });
  unfinished.shows(mergeWords.choiceMissing);
  assert.equal((await stored(world)).version, 2);

  await writeAnswer(editor, file, 'directeur', text('Sien', 11, 22, 'Fin'));
  await lead.send(unfinished.form(mergeWords.saveChoices), { 'passage-2': 'mine' });
  assert.equal((await stored(world)).text, text('Mien\n\nSien', 12, 22, 'Suite'));
});

story(
  'without scripts, pictures get a width and a row, which a missing one keeps for its file',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const { id } = await uploadPicture(lead, file, await pictureFile());
    await writeAnswer(lead, file, 'directeur', `Texte\n\n![Anne](image:${id})\n\n![](image:)`);
    const form = (await lead.send((await lead.get(question)).form(w.saveAndArrange))).form(w.applyLayout);
    await writeAnswer(lead, file, 'directeur', `Autre\n\n![Anne](image:${id})\n\n![](image:)`);
    const layout = { [`width-${id}-1`]: '30', 'width--1': '40', 'beside--1': 'yes' };
    assert.equal((await lead.send(form, layout)).path, question);
    const added = { description: 'Badr', files: await pictureFile() };
    await lead.send((await lead.get(`${question}/ajout`)).form(w.insert), added);
    assert.equal(
      (await stored(world)).text,
      `Autre\n\n![Anne](image:${id}--30mm)\n\n![Badr](image:${id}--40mm--beside)`,
    );
    assert.equal(
      (await lead.get(`${file}/depot`)).root.querySelectorAll('.answer-picture-row img').length,
      2,
    );
  },
);

story('the check names a count that the directory no longer gives', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await takeCount(lead, file, 'emplois');
  const check = () => lead.get(`${file}/dossier/verification`);
  (await check()).lacks(oldFigureWords.title);
  await addFact(lead, 'lumivane-fictive', 'headcount', { date: '2026', value: '444' });
  (await lead.send((await check()).form(updateWords.use))).lacks(oldFigureWords.title);
});

story('the check names a letter whose signature the PDF cannot print', async (world) => {
  const { team, link } = await inviteLetter(world);
  const check = () => team.get(`${file}/dossier/verification`);
  (await check()).lacks(printWarningWords.title);
  await signLetter(world.visitor(), link, { 'Votre nom': '佐藤 花子' });
  (await check()).shows(printWarningWords.letter);
});
