import assert from 'node:assert/strict';
import { draftWords, filingWords } from '#funding/applications/drafts.messages.ts';
import { exchangeWords } from '#funding/exchanges/messages.ts';
import { documentWords } from '#intake/parts.tsx';
import { editorWords } from '#kit/questionnaire/editor/messages.ts';
import { summaryWords } from '#kit/questionnaire/messages.ts';
import { applicationWords } from '#outreach/applications/messages.ts';
import { winnerWords } from '#outreach/winners/messages.ts';
import { smallPdf } from '../../../test/browser/walk.ts';
import { call, form, openCall, request } from '../../../test/harness/applying-steps.ts';
import { applicant, criteria, promised, setUp } from '../../../test/harness/grant-jury-steps.ts';
import { announceMission, draftCall, signUpFor } from '../../../test/harness/place-steps.ts';
import type { Answers } from '../../../test/harness/seen-form.ts';
import { leadOfNewTerritory } from '../../../test/harness/site-steps.ts';
import { storedRow } from '../../../test/harness/stored.ts';
import type { SeenPage, Visitor } from '../../../test/harness/visitor.ts';
import { onEmpty, type World } from '../../../test/harness/world.ts';
import { juryWords } from '../panels/messages.ts';

const juror = 'ana@jury.invalid';
const iban = 'FR7600000000000000000001067';
const secrets = /lea@secret|99 00 12 34|0199001234|1067|Salaire secret|bail\.pdf|paie\.pdf/;

async function edit(who: Visitor, address: string, answers: Answers): Promise<SeenPage> {
  return who.send((await who.get(address)).form(editorWords.save), answers);
}

/** Adds the questions, from the key `first`. Answers the applicant's answers and the keys of some questions. */
async function prepare(manager: Visitor, editor: string, first: number) {
  const [size, lease, payslip, email, phone, account, table, name, salary] = [...Array(9).keys()].map(
    (rank) => first + rank,
  );
  const add = (answers: Answers) =>
    edit(manager, `${editor}?ajout=question`, { required: false, ...answers });
  await add({ labelFr: 'Effectif', type: 'integer' });
  await add({ labelFr: 'Bail', type: 'file', test1: `${size} >=`, value1: '10' });
  await add({ labelFr: 'Bulletin', type: 'file', hiddenFromJury: true });
  for (const type of ['email', 'phone', 'iban'])
    await add({ labelFr: `Référence ${type.length}${type[0]}`, type });
  const rows = await manager.get(`${editor}?ajout=rows`);
  await manager.send(rows.form(editorWords.saveAndAddColumns), { labelFr: 'Équipe' });
  const column = `${editor}?ajout=question&tableau=${table}`;
  await edit(manager, column, { labelFr: 'Expérience des IBAN' });
  (await edit(manager, column, { labelFr: 'Revenu', hiddenFromJury: true })).shows(
    summaryWords.hiddenFromJury,
  );
  const answers = {
    [`reply${size}`]: '12',
    [`reply${email}`]: 'lea@secret.invalid',
    [`reply${phone}`]: '01 99 00 12 34',
    [`reply${account}`]: iban,
    [`reply${table}.1.${name}`]: 'Dix ans',
    [`reply${table}.1.${salary}`]: 'Salaire secret',
  };
  return {
    answers,
    size: `reply${size}`,
    slots: { bail: `document-q${lease}`, paie: `document-q${payslip}` },
  };
}

/** Attaches `<name>.pdf` to each slot, and answers the files' ids by name. */
async function attach(world: World, who: Visitor, path: string, slots: Record<string, string>) {
  const ids: Record<string, string> = {};
  for (const [name, slot] of Object.entries(slots)) {
    const body = new FormData();
    body.set('slot', slot);
    body.set('files', new Blob([new Uint8Array(smallPdf()), `%${name}`]), `${name}.pdf`);
    assert.equal((await who.raw(path, { method: 'POST', body })).status, 303);
    ids[name] = String((await storedRow(world, 'evidence.piece', { filename: `${name}.pdf` }))['id']);
  }
  return ids;
}

async function assertJurorsView(world: World, id: string, files: Record<string, string>): Promise<void> {
  const { visitor, path } = await promised(world, juror);
  const page = await visitor.get(`${path}/${id}`);
  page.shows('Dix ans');
  assert.doesNotMatch(page.body, secrets);
  for (const file of Object.values(files))
    assert.equal((await visitor.raw(`${path}/${id}/pieces/${file}`)).status, 404);
}

async function zipped(who: Visitor, path: string): Promise<string[]> {
  const bytes = Buffer.from(await (await who.raw(path)).arrayBuffer());
  return ['bail.pdf', 'paie.pdf', 'ancien.pdf'].filter((name) => bytes.includes(name));
}

onEmpty('a grant’s jurors read no hidden file, no contact and no bank details', async (world) => {
  const { manager } = await openCall(world);
  const { answers, size, slots } = await prepare(manager, `${call}/questionnaire`, 13);
  await manager.send((await manager.get(`${call}/questionnaire?vue=publication`)).form(editorWords.publish));
  const team = await applicant(world, 1);
  const typed = { ...request, attests: true, track: '0', ...answers };
  await team.send((await team.get(form)).form(draftWords.save), typed);
  const id = String((await storedRow(world, 'funding.draft'))['id']);
  const files = await attach(world, team, `/financements/brouillons/${id}/pieces`, slots);
  const draft = await team.send((await team.get(form)).form(draftWords.save), { [size]: '3' });
  draft.shows('bail.pdf', documentWords.notFiled);
  const dossier = (await team.post(form, { ...draft.form(draftWords.save).fields, act: '', attests: 'yes' }))
    .path;
  assert.match(dossier, new RegExp(id));

  // An application filed by a release holds such a file too, not withdrawn.
  const path = `/financements/dossiers/${id}`;
  const kept = await attach(world, team, `${path}/correction/pieces`, { ancien: slots.bail });
  const page = await manager.get(path);
  page.shows('paie.pdf', 'lea@secret.invalid', iban, 'Salaire secret');
  page.lacks('bail.pdf', 'ancien.pdf');
  for (const file of [files['bail'], kept['ancien']])
    assert.equal((await manager.raw(`${path}/pieces/${file}`)).status, 404);
  assert.deepEqual(await zipped(manager, '/financements/dossiers.zip'), ['paie.pdf']);
  await setUp(manager, { jurors: juror });
  await assertJurorsView(world, id, { ...files, ...kept });

  const correction = await team.follow(await team.get(path), filingWords.correct);
  await team.send(correction.form(exchangeWords.sendCorrection), { [size]: '12' });
  assert.deepEqual(await zipped(manager, '/financements/dossiers.zip'), ['paie.pdf', 'ancien.pdf']);
});

onEmpty('so do the jurors of a call that gives a place', async (world) => {
  const lead = await leadOfNewTerritory(world, 'Armor');
  await announceMission(lead, '/territoire/missions');
  const { path } = await draftCall(lead, '/places', { prize: 'mission:salon-de-lisbonne', places: '2' });
  const { answers, size, slots } = await prepare(lead, `${path}/questionnaire`, 2);
  await lead.send((await lead.get(path)).form(winnerWords.publishCall));
  const { visitor, page } = await signUpFor(world, path, 1);
  await visitor.send(page.form(applicationWords.submit), { reply1: 'Vendre', ...answers, [size]: '3' });
  const id = String((await storedRow(world, 'outreach.application'))['id']);
  const dossier = `${path}/dossiers/${id}`;
  const files = await attach(world, visitor, `${dossier}/pieces`, slots);
  (await visitor.get(`${dossier}?vue=pieces`)).shows('bail.pdf', documentWords.notFiled);
  const read = await lead.get(dossier);
  read.shows('paie.pdf', iban);
  read.lacks('bail.pdf');
  assert.equal((await lead.raw(`${dossier}?piece=${files['bail']}`)).status, 404);
  assert.deepEqual(await zipped(lead, `${path}/dossiers.zip`), ['paie.pdf']);
  const jury = await lead.get(`/jurys/places/${path.split('/').at(-1)}`);
  await lead.send(jury.form(juryWords.invite), { ...criteria, jurors: juror });
  await assertJurorsView(world, id, files);
});
