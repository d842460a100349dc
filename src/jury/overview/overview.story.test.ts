import assert from 'node:assert/strict';
import { threadWords } from '#intake/parts.tsx';
import { exampleId } from '#kit/base/ids.ts';
import { call, openCall } from '../../../test/harness/applying-steps.ts';
import { apply, criteria, jury, promised, setUp } from '../../../test/harness/grant-jury-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { applyFor, openPlaceCall } from '../../../test/harness/place-steps.ts';
import { rowsOn, stagesOn } from '../../../test/harness/round-overview.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onEmpty, onPeople } from '../../../test/harness/world.ts';
import { juryWords } from '../panels/messages.ts';
import { roundWords as w } from './messages.ts';

const [ana, bob] = ['ana@jury.invalid', 'bob@jury.invalid'];
const jurors = `Ana Roy <${ana}>, Bob Lin <${bob}>`;
const due = '2026-11-24';
const dayAfter = '2026-11-25T10:00:00Z';

async function askForReply(manager, list: string, id: string) {
  const page = await manager.get(`${list}/selection/examen?act=demande&ligne=${id}`);
  (await manager.send(page.form(threadWords.send), { said: 'Le bilan', due })).withStatus(200);
}

const scores = (score: string) => ({ 'score-C1': score, 'score-C2': score });

onEmpty('a grant call shows its stages, late jurors and scores to those who may open them', async (world) => {
  const { manager, person } = await openCall(world);
  const auditor = await person('Yan', ['auditor', 'audit']);
  (await manager.get(call)).shows(w.none);
  const before = (await world.visitor().get(call)).lacks(w.none).text;
  const [one, two] = [await apply(world, 1), await apply(world, 2)];
  await setUp(manager, { jurors, dueOn: due });
  const [a, b] = [await promised(world, ana), await promised(world, bob)];
  await a.score(one, scores('2'));
  await b.score(one, scores('3'));
  await a.score(two, scores('4'));

  const page = (await manager.get(call)).lacks(w.lateBadge);
  assert.deepEqual(stagesOn(page), [2, 0, 0, 0, 0, 0]);
  const rows = rowsOn(page);
  assert.match(rows.join('|'), /^Bob Lin 1 sur 2\|1 Projet 2 .* 4,00 de 4 à 4\|2 Projet 1 2,50 de 2 à 3$/);
  assert.deepEqual(
    [stagesOn(await manager.get(jury)), rowsOn(await manager.get(jury))],
    [[0, 1, 1, 0], rows],
  );
  assert.equal((await world.visitor().get(call)).text, before);
  const audited = await auditor.get(call);
  assert.deepEqual([stagesOn(audited)[0], rowsOn(audited)], [2, []]);

  await askForReply(manager, '/financements/dossiers', two);
  await sqlOn(
    world,
    `insert into people.mandate (id, person_id, organisation_id, role, starts_on, granted_by)
     select $1, person_id, (select organisation_id from funding.application where id = $2), 'beneficiary', starts_on, 'test'
     from people.mandate where role = 'fund_manager'`,
    [exampleId('mandate/conflict'), one],
  );
  assert.equal((await manager.get(jury)).status, 403);
  assert.deepEqual(rowsOn((await manager.get(call)).withStatus(200)), []);

  world.at(dayAfter);
  const late = await (await person('Zoé', ['fund_manager', 'fund'])).get(call);
  late.shows(filled(w.late, w.jurors.fr(1)), w.lateBadge, filled(w.late, w.count.fr(1)));
  assert.match(rowsOn(late)[0] ?? '', /^Projet 2 .*24 novembre/);
});

onPeople('a call for a place has the same cards, for its team only', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  const place = await openPlaceCall(team, '/places', { prize: 'list', places: '2' });
  const before = (await world.visitor().get(place)).text;
  const { id, visitor } = await applyFor(world, place, 1);
  const setting = await team.follow(await team.get(place), juryWords.jury);
  await team.send(setting.form(juryWords.invite), { ...criteria, jurors });
  await (await promised(world, ana)).score(id, scores('3'));

  const page = await team.get(place);
  assert.deepEqual(stagesOn(page), [1, 0, 0, 0, 0, 0]);
  assert.match(rowsOn(page).join('|'), /^Bob Lin 0 sur 1\|1 Société 01 .* 3,00 de 3 à 3$/);
  assert.equal((await world.visitor().get(place)).text, before);
  const own = await visitor.get(place);
  assert.deepEqual([stagesOn(own), rowsOn(own)], [[], []]);

  await askForReply(team, `${place}/dossiers`, id);
  world.at(dayAfter);
  const late = await (await world.enter('mandate/territory-lead')).get(place);
  assert.match(rowsOn(late)[0] ?? '', /^Société 01 .*24 novembre/);
});
