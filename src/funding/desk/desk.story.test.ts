import assert from 'node:assert/strict';
import { unzipSync } from 'fflate';
import { completenessNames, completenessRefusals, completenessWords } from '#intake/completeness/messages.ts';
import { deskExportNames } from '#intake/desk/export-names.rules.ts';
import { deskRefusals, deskWords } from '#intake/desk/messages.ts';
import { noteRefusals, noteWords } from '#intake/notes/messages.ts';
import { documentWords } from '#intake/parts.tsx';
import { threadRefusals, threadWords } from '#intake/requests/messages.ts';
import { editorWords } from '#kit/questionnaire/editor/messages.ts';
import { apiAs } from '../../../test/harness/api-client.ts';
import { call, form, openCall, presses, request } from '../../../test/harness/applying-steps.ts';
import { correct } from '../../../test/harness/corrections.ts';
import { applicant, promised, setUp } from '../../../test/harness/grant-jury-steps.ts';
import { exported, openMail, rowNames, sheetsIn } from '../../../test/harness/list-steps.ts';
import { lastEntries, outbox, storedRow, storedRows } from '../../../test/harness/stored.ts';
import type { SeenPage, Visitor } from '../../../test/harness/visitor.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onEmpty, type World } from '../../../test/harness/world.ts';
import { draftWords } from '../applications/drafts.messages.ts';
import { callWords } from '../calls/messages.ts';
import { templateRefusals, templateWords } from '../decisions/messages.ts';

const list = '/financements/dossiers';
const examination = `${list}/selection/examen`;
const secret = 'Trésorerie fragile';

/** Adds « Effectif », with the key 13, and a budget, 14, whose lines are l15 and l16. */
async function addsQuestions(manager: Visitor): Promise<void> {
  const editor = `${call}/questionnaire`;
  const budget = { labelFr: 'Budget : 2027/28', costs: 'Salaires', resources: 'Aide', grantLabel: '' };
  for (const [kind, answers] of [
    ['question', { labelFr: 'Effectif', type: 'integer', required: false }],
    ['budget', budget],
  ] as const)
    await manager.send((await manager.get(`${editor}?ajout=${kind}`)).form(editorWords.save), answers);
  await manager.send((await manager.get(`${editor}?vue=publication`)).form(editorWords.publish));
}

/** Files « Projet N » with its headcount and these files. */
async function files(
  world: World,
  number: number,
  staff: string,
  names: readonly string[],
): Promise<[Visitor, string]> {
  const who = await applicant(world, number);
  const title = `Projet ${number}`;
  const budget = { 'reply14.costs.l15': '400 000', 'reply14.resources.l16': '400 000' };
  const typed = { ...request, ...budget, title, reply1: `Secteur${number}`, reply13: staff };
  await presses(who, await who.get(form), draftWords.save.fr, typed);
  const id = String(
    (await storedRows(world, 'funding.draft')).find((one) => JSON.stringify(one['fields']).includes(title))?.[
      'id'
    ],
  );
  for (const name of names)
    await presses(who, await who.get(`/financements/brouillons/${id}`), documentWords.attach.fr, {}, name);
  await who.send((await who.get(form)).form(callWords.apply), { attests: true });
  return [who, String((await storedRow(world, 'funding.application', { title }))['id'])];
}

async function zipNames(reader: Visitor, query = ''): Promise<string[]> {
  const response = await reader.raw(`${list}.zip${query}`);
  assert.equal(response.status, 200);
  return Object.keys(unzipSync(new Uint8Array(await response.arrayBuffer())));
}

async function readsAnswers(manager: Visitor, one: string): Promise<void> {
  const names = async (query: string): Promise<string[]> => rowNames(await manager.get(`${list}?${query}`));
  assert.deepEqual(await names('tri=-reponse-amorcage-13'), ['Projet 2', 'Projet 1', 'Projet 3']);
  assert.deepEqual(await names('reponse-amorcage-13-min=10'), ['Projet 2']);
  assert.deepEqual(await names('q=SECTEUR3+societe'), ['Projet 3']);
  const sheets = await sheetsIn(await manager.raw(`${list}.xlsx?selection=lignes&ligne=${one}`));
  const [rows, lines] = sheets.values();
  assert.equal([...sheets.keys()][1], 'Budget 2027 28');
  assert.partialDeepStrictEqual(rows, [{ Effectif: '4', [deskWords.key.fr]: one }]);
  assert.deepEqual(
    lines?.map((line) => [line[deskWords.key.fr], ...Object.values(line).slice(-2)]),
    [
      [one, 'Salaires', '400000'],
      [one, 'Aide', '400000'],
    ],
  );
  assert.equal((await sheetsIn(await manager.raw(`${list}.xlsx?colonne=etat`))).size, 1);
  assert.deepEqual((await zipNames(manager)).map((name) => name.toLowerCase()).sort(), [
    'société 1 - projet 1/devis (2).pdf',
    'société 1 - projet 1/devis.pdf',
    'société 2 - projet 2/kbis.pdf',
  ]);
  assert.equal((await zipNames(manager, `?selection=lignes&ligne=${one}`)).length, 2);
  (await manager.get(`${list}.zip?reponse-amorcage-13-vide=oui`)).shows(deskWords.noAttachment);
}

async function checks(world: World, manager: Visitor, three: string): Promise<void> {
  const states = async (): Promise<string[]> =>
    (await exported(manager, await manager.get(`${list}?tri=projet`), 'csv')).map(
      (row) => `${row[deskExportNames.completude.fr]} ${row[deskWords.openRequests.fr]}`,
    );
  const [complete, incomplete, unchecked] = [
    completenessNames.complete.fr,
    completenessNames.incomplete.fr,
    completenessNames.unchecked.fr,
  ];
  const checksThree = async (): Promise<SeenPage> =>
    manager.follow(await manager.get(`${list}/${three}`), completenessWords.check);
  const refused = await manager.send((await checksThree()).form(completenessWords.save), {
    outcome: 'incomplete',
    due: '01/01/2020',
  });
  assert.deepEqual(refused.refusals({ ...completenessRefusals, ...threadRefusals }), {
    others: 'MISSING_ITEM_REQUIRED',
    due: 'DUE_PAST',
  });
  await manager.send(refused.form(completenessWords.save), { others: 'Kbis\n\nDevis', due: '' });
  assert.equal(
    (await outbox(world, { to: 'societe-3@candidat.invalid', body: '– Kbis\n– Devis' })).length,
    1,
  );
  const rest = await manager.get(`${examination}?completude=unchecked&selection=tout`);
  await manager.send(rest.form(completenessWords.save));
  assert.deepEqual(await states(), [`${complete} 0`, `${complete} 0`, `${incomplete} 1`]);
  assert.doesNotMatch(
    JSON.stringify((await lastEntries(world, 4)).map(({ event, data }) => [event, data])),
    /complete"/,
  );

  const asking = await manager.get(`${examination}?act=demande&completude=complete&selection=tout`);
  const empty = await manager.send(asking.form(threadWords.send));
  assert.deepEqual(empty.refusals(deskRefusals), { said: 'MESSAGE_REQUIRED' });
  const question = empty.form(threadWords.send);
  for (const _ of [1, 2]) await manager.send(question, { said: 'Votre calendrier ?' });
  await manager.send((await checksThree()).form(completenessWords.save));
  await manager.send((await checksThree()).form(completenessWords.save), { outcome: 'unchecked' });
  assert.deepEqual(await states(), [`${complete} 1`, `${complete} 1`, `${unchecked} 0`]);
}

async function quotesAnswers(world: World, manager: Visitor, [one, three]: readonly string[]): Promise<void> {
  const mail = await openMail(manager, await manager.get(`${list}?reponse-amorcage-13-vide=non`), 'tout');
  mail.shows('{effectif}').lacks('{rang_du_jury}');
  await manager.submit(mail, 'Envoyer', { Objet: 'Votre équipe', Message: 'Vous êtes {effectif}.' });
  assert.equal((await outbox(world, { to: 'societe-2@candidat.invalid', body: 'Vous êtes 12.' })).length, 1);

  const page = await manager.get('/financements/modeles/refus');
  page.shows('{reponse_effectif}');
  const refused = await manager.send(page.form(templateWords.save), {
    title: 'Refus',
    body: '{reponse_age}',
  });
  refused.shows(filled(templateRefusals.UNKNOWN_FIELD, { text: '{reponse_age}' }));
  const body = 'Équipe : {Réponse effectif}, {answer_effectif|à préciser}.';
  await manager.send(refused.form(templateWords.save), { body });
  const template = String((await storedRow(world, 'funding.letter_template'))['id']);
  for (const [id, text] of [
    [one, 'Équipe : 4, 4.'],
    [three, 'Équipe : non renseigné, à préciser.'],
  ] as const) {
    await manager.post(`${list}/${id}/refus`, {
      seen: '',
      act: 'Acte 2',
      reasons: 'Budget épuisé',
      template,
    });
    const letter = await storedRow(world, 'funding.document', { application_id: id });
    assert.ok(JSON.stringify(letter['content']).includes(text), text);
  }
}

onEmpty('a manager sorts, exports, checks, annotates and writes, and nobody else reads it', async (world) => {
  const { manager, person } = await openCall(world);
  await addsQuestions(manager);
  const [lea, one] = await files(world, 1, '4', ['devis.pdf', 'DEVIS.pdf']);
  const [, two] = await files(world, 2, '12', ['kbis.pdf']);
  const [, three] = await files(world, 3, '', []);
  await readsAnswers(manager, one);
  await checks(world, manager, three);

  const panel = `${list}?tri=projet&fiche=${one}`;
  const empty = await manager.send((await manager.get(panel)).form(noteWords.add));
  assert.deepEqual(empty.refusals(noteRefusals), { note: 'NOTE_REQUIRED' });
  const noted = await manager.send(empty.form(noteWords.add), { note: 'Mauvais dossier' });
  assert.equal(noted.path, panel);
  noted.shows('Secteur1', 'Mauvais dossier');
  assert.match(noted.root.querySelector('#list-panel-next')?.attributes['href'] ?? '', new RegExp(two));
  const note = `${list}/${one}/notes/${(await storedRow(world, 'intake.note', { said: 'Mauvais dossier' }))['id']}`;
  (await correct(manager, note, 'save', { said: secret })).shows(secret).lacks('Mauvais dossier');
  assert.equal((await manager.get(note.replace(one, two))).status, 404);

  await setUp(manager, { jurors: 'ana@jury.invalid' });
  const ana = await promised(world, 'ana@jury.invalid');
  await ana.score(two, { 'score-C1': '5', 'score-C2': '1' });
  const ranks = async (reader: Visitor): Promise<(string | undefined)[][]> =>
    (await exported(reader, await reader.get(`${list}?tri=projet`), 'csv')).map((row) => [
      row[deskWords.rank.fr],
      row[deskWords.mean.fr],
    ]);
  assert.deepEqual((await ranks(manager)).slice(0, 2), [
    ['', ''],
    ['1', '4'],
  ]);
  await ana.score(one, { 'score-C1': '5', 'score-C2': '5' });
  assert.deepEqual((await ranks(manager)).slice(0, 2), [
    ['1', '5'],
    ['2', '4'],
  ]);

  const operator = await person('Odile', ['operator', 'operator']);
  const stranger = await person('Simon', ['fund_manager', 'agency']);
  assert.equal((await zipNames(operator)).length, 3);
  assert.deepEqual(await ranks(lea), [[undefined, undefined]]);
  assert.deepEqual((await ranks(operator))[0], [undefined, undefined]);
  const pages = [
    panel,
    `${list}/${one}`,
    `${list}/${one}/echanges`,
    `${list}.csv`,
    note,
    `${ana.path}/${one}`,
    '/journal',
  ];
  for (const reader of [lea, ana.visitor, operator, stranger])
    for (const path of pages)
      assert.ok(!(await reader.get(path)).withStatus(200, 403, 404).body.includes(secret), path);
  for (const reader of [lea, ana.visitor, stranger]) {
    assert.notEqual((await reader.raw(`${list}.zip`)).status, 200);
    for (const path of [panel, `${list}.csv`, `${list}?fiche=${two}`, `${examination}?selection=tout`])
      assert.doesNotMatch(
        (await reader.get(path)).withStatus(200, 403).body,
        /Projet 2|Secteur2|À vérifier|Incomplet</,
        path,
      );
    await reader.post(`${list}/${one}/notes`, { note: 'Intrus' });
  }
  assert.deepEqual(await storedRows(world, 'intake.note', { said: 'Intrus' }), []);
  assert.ok(
    !JSON.stringify(await (await apiAs(world, 'bruno@cap.invalid')).get('/api/v1/applications')).includes(
      secret,
    ),
  );
  await quotesAnswers(world, manager, [one, three]);
});
