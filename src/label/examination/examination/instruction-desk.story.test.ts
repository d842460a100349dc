import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import {
  acceptRehearsal,
  fileAgain,
  fileRehearsal,
  rehearsalDesk,
  rehearsalFile,
} from '../../../../test/harness/filed-candidature.ts';
import type { Visitor } from '../../../../test/harness/visitor.ts';
import { story, type World } from '../../../../test/harness/world.ts';
import { candidatureHistory } from '../../candidature/candidatures/history.queries.ts';

const candidature = exampleId('candidature/digital-grenoble-repetition');

async function ask(office: Visitor) {
  return office.submit(await office.get(`${rehearsalDesk}/demandes`), 'Envoyer la demande', {
    'Message à l’équipe': 'Une question de la Mission',
  });
}

story(
  'a waiver has its item, reason and act, is printed beside the item, and is given once',
  async (world) => {
    await fileRehearsal(world);
    const office = await acceptRehearsal(world);
    const page = await office.get(`${rehearsalDesk}/dispenses`);
    const empty = await office.submit(page, 'Ne pas exiger ce point');
    for (const sentence of [/Choisissez un point/, /Saisissez le motif/, /Saisissez l’acte/])
      assert.match(empty.text, sentence);
    const filled = {
      'Point du dossier': 'totem',
      Motif: 'Le lieu est en travaux',
      'Acte de référence': 'Courrier du 2 juin',
    };
    const done = await office.submit(page, 'Ne pas exiger ce point', filled);
    assert.match(
      done.text,
      /Le lieu est en travaux Décidé par Mission French Tech, 23 novembre 2026\. Acte de référence : Courrier/,
    );
    const { action, fields } = page.form('Ne pas exiger ce point');
    const twice = { ...fields, item: 'totem', reason: 'encore', basis: 'encore', once: 'a-second-waiver' };
    assert.match((await office.post(action, twice)).text, /Ce point n’est déjà plus exigé/);
    assert.match((await world.visitor().get(rehearsalFile)).text, /Le lieu est en travaux/);
    assert.match((await office.get(`${rehearsalFile}/depots/1`)).text, /Version 1/);
  },
);

story('a project goes before the jury once nothing is open, with its last version frozen', async (world) => {
  const lead = await fileRehearsal(world);
  const office = await acceptRehearsal(world);
  await fileAgain(lead);
  const ready = await office.get(`${rehearsalDesk}/presentation`);
  const request = await ask(office);
  const blocked = await office.get(`${rehearsalDesk}/presentation`);
  assert.match(blocked.text, /Une demande est encore ouverte/);
  const closing = `a[href="${rehearsalDesk}/demandes"]`;
  assert.ok(blocked.root.querySelector(`#why-blocked ${closing}`));
  const selection = await office.get('/instruction/selection/etapes/dossiers/presentation?selection=tout');
  assert.ok(selection.root.querySelector(`.notice ${closing}`));
  const forced = await office.submit(ready, 'Présenter ce dossier au comité');
  assert.equal(forced.status, 422);
  assert.match(forced.text, /Une demande est encore ouverte/);
  await office.submit(request, 'Clore');
  const done = await office.submit(
    await office.get(`${rehearsalDesk}/presentation`),
    'Présenter ce dossier au comité',
  );
  assert.match(done.text, /Proposée par la direction du programme/);
  const last = (await candidatureHistory(world.ctx, candidature)).at(-1);
  assert.equal(last?.kind === 'known' && last.step.details.deposit, 2);
  assert.match((await lead.get(`${rehearsalFile}/depot`)).text, /ne peut pas être déposé à ce stade/);
});

story('notes are the office’s: dated, signed, and nobody else’s in any way', async (world) => {
  const lead = await fileRehearsal(world);
  const office = await world.enter('mandate/programme-office');
  const desk = await office.get(rehearsalDesk);
  assert.match((await office.submit(desk, 'Ajouter la note')).text, /La note est vide/);
  const kept = await office.submit(desk, 'Ajouter la note', { 'Nouvelle note': 'Budget à surveiller' });
  assert.match(
    kept.text,
    /Chargé de mission 1 \(fictif\), 23 novembre 2026 à 10:00 Budget à surveiller Modifier \([^)]+\)/,
  );
  const state = await world.enter('mandate/deciding-authority');
  const readers: [Visitor, string][] = [
    [state, rehearsalDesk],
    [lead, rehearsalFile],
    [lead, `${rehearsalFile}/dossier/echanges`],
    [world.visitor(), '/boite-locale'],
  ];
  for (const [reader, path] of readers)
    assert.ok(!(await reader.get(path)).text.includes('Budget à surveiller'), path);
  const journal = await world.visitor().get(`/journal?sujet=label/candidature/${candidature}`);
  assert.ok(!journal.text.includes('note.added'), 'the journal does not say which file a note is about');
});

story(
  'the team’s lead withdraws after reading what it means; open requests fall; an editor does not',
  async (world) => {
    const lead = await fileRehearsal(world);
    const office = await acceptRehearsal(world);
    await ask(office);
    const editor = await world.enter('mandate/territory-editor');
    const path = `${rehearsalFile}/dossier/retrait`;
    assert.match((await editor.get(path)).text, /Seul le responsable de l’équipe peut la retirer/);
    assert.equal((await editor.post(path, { once: 'forced-by-hand' })).status, 403);
    const page = await lead.get(path);
    assert.match(page.text, /Le retrait est définitif/);
    assert.match((await lead.submit(page, 'Retirer la candidature')).text, /Abandonnée/);
    const desk = await office.get(rehearsalDesk);
    assert.match(desk.text, /Aucune action n’est attendue/);
    assert.match(desk.text, /Demandes ouvertes 0/);
    assert.equal((await lead.post(path, { once: 'a-second-time' })).status, 422);
  },
);

story('who may do what: the office acts, the State reads, everybody else finds nothing', async (world) => {
  await fileRehearsal(world);
  const office = await acceptRehearsal(world);
  const request = (await ask(office)).path;
  const reads = [
    '/instruction',
    rehearsalDesk,
    ...['completude', 'demandes', 'dispenses', 'presentation'].map((one) => `${rehearsalDesk}/${one}`),
    request,
  ];
  const acts = [
    ...['interlocuteur', 'notes', 'completude/acceptation', 'completude/manque', 'demandes'],
    ...['dispenses', 'presentation'],
  ].map((one) => `${rehearsalDesk}/${one}`);
  const everyAct = [...acts, request, `${request}/cloture`];
  const state = await world.enter('mandate/deciding-authority');
  for (const path of reads) {
    assert.equal((await office.get(path)).status, 200, path);
    assert.equal((await state.get(path)).status, 200, path);
  }
  for (const path of everyAct) assert.equal((await state.post(path, {})).status, 404, path);
  const outsiders = await strangers(world);
  const before = (await office.get(request)).text;
  for (const stranger of outsiders) {
    for (const path of reads) assert.equal((await stranger.get(path)).status, 404, path);
    for (const path of everyAct) assert.equal((await stranger.post(path, {})).status, 404, path);
    const nowhere = await stranger.get('/instruction/personne');
    assert.equal(
      (await stranger.get(rehearsalDesk)).withStatus(404).text,
      nowhere.withStatus(404).text,
      'as an address that does not exist',
    );
  }
  assert.equal((await office.get(request)).text, before);
});

story('another territory’s team finds no exchange, and can neither answer nor withdraw', async (world) => {
  await fileRehearsal(world);
  const office = await acceptRehearsal(world);
  const request = (await ask(office)).path.split('/').at(-1) ?? '';
  const [, , other] = await strangers(world);
  assert.ok(other);
  for (const place of ['echanges', 'retrait']) {
    const path = `${rehearsalFile}/dossier/${place}`;
    const fields = { request, number: '1', 'how-1': 'explained', 'said-1': 'x', once: `other-${place}` };
    assert.equal((await other.get(path)).status, 404);
    assert.equal((await other.post(path, fields)).status, 404);
  }
  const seen = await other.get(rehearsalFile);
  assert.ok(!seen.text.includes('Une question de la Mission'));
  const editor = await world.enter('mandate/territory-editor');
  const page = await editor.get(`${rehearsalFile}/dossier/echanges`);
  assert.match(page.text, /Une question de la Mission.*/);
  assert.match(page.text, /Seul le responsable de l’équipe peut répondre/);
});

/** An expert, the team itself, and the lead of another territory. */
async function strangers(world: World): Promise<Visitor[]> {
  const connection = await world.source.acquire();
  const [organisation, mandate] = [exampleId('organisation/ailleurs'), exampleId('mandate/lead-elsewhere')];
  await connection.query(
    `insert into people.organisation (id, slug, name, kind) values ($1, 'ailleurs', 'Ailleurs', 'territory')`,
    [organisation],
  );
  await connection.query(
    `insert into people.mandate (id, person_id, organisation_id, role, starts_on, granted_by)
      values ($1, $2, $3, 'territory_lead', '2026-01-01', 'test')`,
    [mandate, exampleId('person/operator'), organisation],
  );
  world.source.release(connection);
  return [
    await world.enter('mandate/expert'),
    await world.enter('mandate/territory-lead'),
    await world.enter('mandate/lead-elsewhere'),
  ];
}

story('a version filed since the office looked does not go before the jury unread', async (world) => {
  const lead = await fileRehearsal(world);
  const office = await acceptRehearsal(world);
  const read = await office.get(`${rehearsalDesk}/presentation`);
  await fileAgain(lead);
  const stale = await office.submit(read, 'Présenter ce dossier au comité');
  assert.equal(stale.status, 422);
  assert.match(stale.text, /une nouvelle version entre-temps/);
  assert.match(
    (await office.submit(stale, 'Présenter ce dossier au comité')).text,
    /Proposée par la direction du programme/,
  );
});
