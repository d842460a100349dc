import assert from 'node:assert/strict';
import {
  bringToAdvice,
  decided,
  handOn,
  refuseIt,
  teamDecision,
} from '../../../../test/harness/decision-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { story, type World } from '../../../../test/harness/world.ts';

const publicPage = '/candidatures/digital-grenoble-repetition';

/** The authority has told the team that it intends to refuse. Day 0: 23 November 2026. */
async function intend(world: World) {
  await bringToAdvice(world);
  await handOn(world, 'refused');
  const authority = await world.enter('mandate/deciding-authority');
  const before = await authority.get(decided);
  assert.match(before.text, /Le candidat n’a pas été prévenu/);
  assert.match(before.text, /L’appel ne fixe pas ce délai : Totem applique 15 jours par défaut/);
  const early = await authority.post(`${decided}/reponse`, { answer: 'approved', version: '1' });
  assert.equal(early.status, 422, 'the act refuses what the button said');
  const told = await authority.submit(before, 'Prévenir le candidat');
  assert.match(told.text, /Il peut répondre jusqu’au 8 décembre 2026 inclus/);
  return { authority, lead: await world.enter('mandate/territory-lead') };
}

story('a refusal waits for the last day to be over in Paris, to the second (JRY-25)', async (world) => {
  const { lead } = await intend(world);
  const [mail] = await sqlOn(
    world,
    `select subject, body from people.outbox_message where recipient like 'territory-lead@%'`,
  );
  assert.match(JSON.stringify(mail), /Rien n’est décidé.*jusqu’au 8 décembre 2026.*Trop peu d’entrepreneurs/);
  assert.match((await lead.get(teamDecision)).text, /Décision envisagée : label refusé\. Rien n’est décidé/);
  assert.doesNotMatch((await world.visitor().get(publicPage)).text, /refus|Trop peu/);
  const sign = { answer: 'approved', version: '1', comment: '' };
  world.at('2026-12-08T22:59:59Z');
  const authority = await world.enter('mandate/deciding-authority');
  const running = await authority.post(`${decided}/reponse`, sign);
  assert.equal(running.status, 422);
  assert.match(running.text, /Le candidat a encore le temps de répondre/);
  assert.match(
    (await authority.get('/decisions')).text,
    /Action attendue : Le candidat, qui peut répondre jusqu’au 8/,
  );
  world.at('2026-12-08T23:00:00Z');
  const back = await world.enter('mandate/territory-lead');
  assert.match(
    (await back.get(teamDecision)).text,
    /rien n’est encore décidé : vous pouvez toujours répondre/,
  );
  assert.equal((await authority.post(`${decided}/reponse`, sign)).status, 200);
  const seen = (await world.visitor().get(publicPage)).text;
  assert.match(seen, /Label refusé\. .*Points défavorables C3, .* Trop peu d’entrepreneurs/);
  const late = await back.post(`${teamDecision}/reponse`, { reply: 'Trop tard ?' });
  assert.match(late.text, /La décision a été prise entre-temps/);
});

story('an answer ends the wait; another ground must be told again', async (world) => {
  const { authority, lead } = await intend(world);
  const editor = await world.enter('mandate/territory-editor');
  assert.match((await editor.get(teamDecision)).text, /Seul le responsable de l’équipe peut répondre/);
  assert.equal((await editor.post(`${teamDecision}/reponse`, { reply: 'Non.' })).status, 403);
  const page = await lead.get(teamDecision);
  assert.match((await lead.submit(page, 'Envoyer la réponse')).text, /Saisissez votre texte/);
  await lead.submit(page, 'Envoyer la réponse', { 'Votre réponse': 'Trois entrepreneurs arrivent.' });
  const twice = await lead.submit(page, 'Envoyer la réponse', { 'Votre réponse': 'Et un de plus.' });
  assert.match(twice.text, /Votre réponse est déjà envoyée/);
  const read = await authority.get(decided);
  assert.match(read.text, /Réponse du candidat, .* Trois entrepreneurs arrivent/);
  await authority.submit(read, 'Demander une modification', { Commentaire: 'Ajoutez C1.' });
  await handOn(world, 'refused', { 'side-C1': 'against', 'reason-C1': 'Peu d’emplois.' });
  assert.match(
    (await authority.get(decided)).text,
    /pas été informé de l’un des motifs défavorables\. Prévenez-le de nouveau/,
  );
  await authority.submit(await authority.get(decided), 'Prévenir le candidat');
  assert.match((await authority.get(decided)).text, /Le candidat a encore le temps de répondre/);
});

story(
  'an appeal in time stops the clock, and its answer is a record; a second one is refused',
  async (world) => {
    await bringToAdvice(world);
    await refuseIt(world);
    world.at('2027-01-25T22:59:59Z');
    const lead = await world.enter('mandate/territory-lead');
    const authority = await world.enter('mandate/deciding-authority');
    const page = await lead.get(teamDecision);
    assert.match(page.text, /jusqu’au 25 janvier 2027 inclus \(article R421-1/);
    const sent = await lead.submit(page, 'Envoyer le recours', { 'Votre recours': 'Le comité a changé.' });
    assert.match(sent.text, /Sans réponse au 25 mars 2027, le recours est réputé rejeté \(article L411-7/);
    const number = { number: '1', appeal: 'Encore.', once: 'another-appeal' };
    assert.match(
      (await lead.post(`${teamDecision}/recours`, number)).text,
      /Un recours gracieux est déjà déposé/,
    );
    assert.match((await authority.get('/decisions')).text, /Recours à traiter/);
    const office = await world.enter('mandate/programme-office');
    assert.doesNotMatch((await office.get(decided)).text, /Accueillir le recours/);
    const record = await authority.get(decided);
    assert.match((await authority.submit(record, 'Accueillir le recours')).text, /Saisissez votre texte/);
    const reasons = { 'Motifs de la réponse': 'Le comité compte trois entrepreneurs de plus.' };
    const upheld = await authority.submit(record, 'Accueillir le recours', reasons);
    assert.match(upheld.text, /Recours accepté\. .*La candidature garde le statut « refusée »/);
    assert.match(
      (await authority.submit(record, 'Rejeter le recours', reasons)).text,
      /a déjà reçu une réponse/,
    );
    assert.match(
      (await lead.get(teamDecision)).text,
      /Recours accepté\. .*Il faut déposer une nouvelle candidature/,
    );
    assert.match((await world.visitor().get(publicPage)).text, /Refusée/);
  },
);

story('an appeal out of time is refused with the last day and the article, and kept', async (world) => {
  await bringToAdvice(world);
  await refuseIt(world);
  world.at('2027-01-25T23:00:00Z');
  const lead = await world.enter('mandate/territory-lead');
  const authority = await world.enter('mandate/deciding-authority');
  const page = await lead.get(teamDecision);
  assert.match(page.text, /Le délai est passé : le dernier jour était le 25 janvier 2027 \(article R421-1/);
  const letter = { 'Votre recours': 'Nous étions en vacances.' };
  const refused = await lead.submit(page, 'Envoyer le recours', letter);
  assert.equal(refused.status, 422);
  assert.match(
    refused.text,
    /Nous étions en vacances\. Hors délai : le dernier jour était le 25 janvier 2027/,
  );
  await lead.submit(page, 'Envoyer le recours', letter);
  const kept = await sqlOn(world, 'select standing from label.appeal');
  assert.deepEqual(kept, [{ standing: 'out_of_time' }], 'sent twice, kept once');
  const read = await authority.get(decided);
  assert.match(read.text, /Nous étions en vacances/);
  assert.doesNotMatch(read.text, /Accueillir le recours/);
});

story('what was signed is only added to', async (world) => {
  await bringToAdvice(world);
  await refuseIt(world);
  const connection = await world.source.acquire();
  for (const table of ['decision_text', 'decision_signature', 'reply_notice', 'reply', 'decision_act']) {
    await connection.exec('savepoint before');
    await assert.rejects(
      () => connection.query(`delete from label.${table}`, []),
      /ROWS_ARE_ONLY_ADDED/,
      table,
    );
    await connection.exec('rollback to savepoint before');
  }
  world.source.release(connection);
});
