import assert from 'node:assert/strict';
import { correct, linkWith } from '../../../../test/harness/corrections.ts';
import { handOn } from '../../../../test/harness/decision-steps.ts';
import {
  addFiled,
  addLabelled,
  addPromise,
  mailTo,
  postWithFile,
} from '../../../../test/harness/life-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { story, type World } from '../../../../test/harness/world.ts';

const audit = '/instruction/essai/audit';
const acts = '/instruction/essai/label';
const decision = '/decisions/essai';
const answer = '/candidatures/essai/dossier/observations';

/** A label whose year is over on 23 November 2027: one promise made in the file, public, and put off since. */
async function yearOver(world: World): Promise<{ id: string; promise: string }> {
  world.at('2026-11-23T09:00:00Z');
  const { id, subject } = await addLabelled(world, 'essai');
  const promise = await addPromise(world, subject, { key: 'Ouvrir un totem', due: '2027-03' });
  await addFiled(world, id, { jobs: 100, commitments: [{ id: promise, due: '2027-03' }] });
  const lead = await world.enter('mandate/essai-lead');
  await lead.submit(await lead.get('/candidatures/essai/engagements'), 'Publier le document d’engagement');
  const later = { what: 'due_changed', said: 'Les travaux durent', due: '2027-09' };
  await postWithFile(lead, `/candidatures/essai/suivi/${promise}`, later);
  return { id, promise };
}

story(
  'the audit: not before the last six months of the year, once, both copies frozen and compared',
  async (world) => {
    const { id } = await yearOver(world);
    world.at('2027-05-22T21:59:00Z');
    const early = await (await world.enter('mandate/programme-office')).post(audit, {});
    assert.equal(early.status, 422);
    assert.match(early.text, /à partir du 23 mai 2027/);
    world.at('2027-11-22T23:00:00Z');
    const office = await world.enter('mandate/programme-office');
    const opened = await office.submit(await office.get(audit), 'Ouvrir le bilan');
    assert.equal(opened.status, 200);
    assert.match(opened.text, /Version 1, déposée le 23 novembre 2026/);
    assert.match(opened.text, /100 emplois.*n’est plus renseigné/s);
    assert.match(
      opened.text,
      /Ouvrir un totem Montant : non connu Échéance : mars 2027 En retard .* septembre 2027 état actuel : en retard, échéance modifiée/,
    );
    assert.match(opened.text, /Les travaux durent/);
    assert.match((await office.post(audit, {})).text, /Un bilan est déjà ouvert/);
    const state = await world.enter('mandate/deciding-authority');
    assert.equal((await state.get(audit)).status, 200);
    assert.equal((await state.post(audit, {})).status, 403);
    assert.notEqual((await world.visitor().get(audit)).path, audit);
    // Last: the refusal ends the story’s own transaction.
    await assert.rejects(
      sqlOn(
        world,
        `insert into label.audit select gen_random_uuid(), candidature_id, before, after, at, person_id,
      mandate_id, null, null from label.audit where candidature_id = $1`,
        [id],
      ),
      /audit_open_once/,
    );
  },
);

story(
  'findings cite what shows them; the report is replaced for fifteen days, and the territory answers before the decision',
  async (world) => {
    const { promise } = await yearOver(world);
    world.at('2027-12-01T09:00:00Z');
    let office = await world.enter('mandate/programme-office');
    await office.post(audit, {});
    const bare = await office.post(`${audit}/rapport`, { report: '' });
    assert.match(bare.text, /Saisissez le rapport/);
    assert.match(bare.text, /Ajoutez au moins un constat/);
    const unproved = await office.post(`${audit}/constats`, { commitment: promise, said: 'Pas ouvert.' });
    assert.match(unproved.text, /Choisissez une preuve/);
    await office.submit(unproved, 'Ajouter le constat', { Preuve: 'none' });
    await office.submit(unproved, 'Ajouter le constat', { Preuve: 'none' });
    assert.equal((await sqlOn(world, 'select 1 from label.audit_finding')).length, 1, 'sent twice');
    const finding = linkWith(await office.get(audit), '/constats/');
    assert.match(
      (await correct(office, finding, 'save', { said: 'Pas ouvert. Vu sur place.' })).text,
      /Vu sur place/,
    );
    const unsent = await office.get(audit);
    const send = () => office.submit(unsent, 'Envoyer le rapport', { Rapport: 'Premier rapport.' });
    await send();
    const given = await send();
    assert.equal(given.status, 200);
    assert.match(given.text, /L’équipe peut répondre jusqu’au 16 décembre 2027 compris/);
    assert.equal((await mailTo(world, 'essai-lead@exemple.invalid')).length, 1);
    assert.match((await correct(office, finding, 'withdraw')).text, /a été envoyé au territoire/);

    const state = await world.enter('mandate/deciding-authority');
    const elsewhere = await state.get(acts);
    assert.match(elsewhere.text, /ouvrez la page de décision/);
    assert.match(elsewhere.body, /href="\/decisions\/essai"/);
    assert.equal((await state.post(acts, { act: 'not_confirmed', reasons: 'Non.' })).status, 404);
    await handOn(world, 'not_confirmed', {}, decision);
    const tooSoon = await state.get(decision);
    assert.match(tooSoon.text, /Le territoire a encore le temps de répondre au rapport du bilan/);
    assert.match(tooSoon.text, /Le candidat n’a pas été prévenu/);
    await state.submit(tooSoon, 'Prévenir le candidat');
    assert.match((await state.get('/decisions')).text, /Le candidat, qui peut répondre jusqu’au 16 décembre/);

    const lead = await world.enter('mandate/essai-lead');
    const replied = await lead.submit(await lead.get(answer), 'Envoyer la réponse', {
      'Votre réponse': 'Il ouvre en mai.',
    });
    assert.match(replied.text, /Réponse de l’équipe, 1er décembre 2027 Il ouvre en mai/);

    // The fifteenth day is the last one; the replacement opens the answer again.
    world.at('2027-12-16T22:59:00Z');
    office = await world.enter('mandate/programme-office');
    const second = await office.post(`${audit}/rapport`, { report: 'Second rapport.' });
    assert.match(second.text, /Rapport du bilan du label, version 2.*31 décembre 2027/s);
    world.at('2027-12-16T23:00:00Z');
    const late = await office.submit(second, 'Envoyer le rapport', { Rapport: 'Troisième.' });
    assert.equal(late.status, 422);
    assert.match(late.text, /Votre texte n’a pas été enregistré.*Troisième\./);
    assert.match(late.text, /ne peut plus être remplacé depuis le 16 décembre 2027/);
    const sign = async () =>
      (await world.enter('mandate/deciding-authority')).post(`${decision}/reponse`, {
        ...{ answer: 'approved', version: '1', comment: '' },
      });
    world.at('2027-12-31T22:59:00Z');
    const again = await sign();
    assert.equal(again.status, 422);
    assert.match(again.text, /encore le temps de répondre au rapport/);
    world.at('2027-12-31T23:00:00Z');
    assert.equal((await sign()).path, decision);
    const seen = (await world.visitor().get('/candidatures/essai')).text;
    assert.match(seen, /Label retiré/);
    assert.match(seen, /La feuille de route n’est pas tenue\./);
    const closed = await (await world.enter('mandate/programme-office')).get(audit);
    assert.match(closed.text, /Clos le 1er janvier 2028/, 'the decision ends the audit');
  },
);

story(
  'confirmed, suspended, lifted, put back in play, renewed on a file that was asked for: each day told by the registry',
  async (world) => {
    await yearOver(world);
    world.at('2027-12-01T09:00:00Z');
    const office = await world.enter('mandate/programme-office');
    await office.post(audit, {});
    const { promise } = { promise: (await office.get(audit)).form('Ajouter le constat') };
    const [, about = ''] = /<option value="([0-9a-f-]{36})"/.exec((await office.get(audit)).body) ?? [];
    await office.post(promise.action, { commitment: about, said: 'Retard expliqué.', evidence: 'none' });
    await office.post(`${audit}/rapport`, { report: 'Favorable.' });
    await (await world.enter('mandate/essai-lead')).post(answer, { reply: 'Merci.' });
    const take = async (day: string, who: string, fields: Record<string, string>) => {
      world.at(`${day}T10:00:00Z`);
      return (await world.enter(`mandate/${who}`)).post(acts, fields);
    };
    const state = 'deciding-authority';
    world.at('2027-12-10T10:00:00Z');
    await handOn(world, 'confirmed', {}, decision);
    const authority = await world.enter('mandate/deciding-authority');
    const signed = await authority.submit(await authority.get(decision), 'Signer la décision');
    assert.match(signed.text, /Label confirmé\. .*Le label est valable jusqu’au 10 décembre 2030/);
    const suspend = async (day: string, event: string, reasons: string) => {
      world.at(`${day}T10:00:00Z`);
      const by = await world.enter('mandate/deciding-authority');
      assert.equal((await by.post(`${decision}/suspension`, { event, reasons })).status, 200);
    };
    await suspend('2028-02-01', 'suspended', 'Enquête.');
    await suspend('2028-03-01', 'suspension_lifted', 'Rien à reprocher.');
    const running = await take('2030-11-09', 'programme-office', {
      act: 'put_back_in_play',
      until: '2031-06-10',
    });
    assert.match(running.text, /Le renouvellement du label peut être ouvert à partir du 10 novembre 2030/);
    await take('2030-12-10', 'programme-office', { act: 'put_back_in_play', until: '2031-06-10' });
    const notAsked = await take('2030-12-11', state, { act: 'renewed' });
    assert.match(notAsked.text, /Le renouvellement n’est pas automatique/);

    const lead = await world.enter('mandate/essai-lead');
    const file = await lead.submit(
      await lead.get('/candidatures/essai/renouvellement'),
      'Créer la candidature',
      {
        'À quel appel': 'french-tech-2014',
      },
    );
    assert.equal(file.path, '/candidatures/essai-french-tech-2014-2030/dossier');
    const twice = await lead.post('/candidatures/essai/renouvellement', { edition: 'french-tech-2014' });
    assert.match(twice.text, /déjà été demandé pour cet appel/);
    const [row] = await sqlOn(
      world,
      `select id from label.candidature where slug = 'essai-french-tech-2014-2030'`,
    );
    await addFiled(world, String((row as { id: string }).id), { jobs: 130, commitments: [] });
    assert.equal((await take('2031-05-01', state, { act: 'renewed' })).path, '/candidatures/essai');

    const on = async (day: string) => {
      const { labels } = (await (await world.visitor().raw(`/labels.json?au=${day}`)).json()) as {
        labels: { slug: string; standing: { kind: string; state: string; until?: string } }[];
      };
      const { kind, state, until } = labels.find((one) => one.slug === 'essai')?.standing ?? {};
      return [kind, state, until];
    };
    assert.deepEqual(await on('2027-12-09'), ['held', 'in_audit', '2028-05-23']);
    assert.deepEqual(await on('2028-01-31'), ['held', 'confirmed', '2030-12-10']);
    assert.deepEqual(await on('2028-02-29'), ['suspended', 'suspended', '2030-12-10']);
    assert.deepEqual(await on('2028-03-01'), ['held', 'confirmed', '2030-12-10']);
    assert.deepEqual(await on('2031-04-30'), ['held', 'back_in_play', '2031-06-10']);
    assert.deepEqual(await on('2031-05-01'), ['held', 'confirmed', '2034-05-01']);
  },
);

story('the authority reads no finding that the territory was not given', async (world) => {
  const { promise } = await yearOver(world);
  world.at('2027-12-01T09:00:00Z');
  const office = await world.enter('mandate/programme-office');
  const state = await world.enter('mandate/deciding-authority');
  const lead = await world.enter('mandate/essai-lead');
  const find = (said: string) =>
    office.post(`${audit}/constats`, { commitment: promise, said, evidence: 'none' });
  const read = async () =>
    [await state.get(audit), await lead.get(answer)].map((one) => one.text.includes('Chantier arrêté'));
  await office.post(audit, {});
  await find('Pas ouvert.');
  await office.post(`${audit}/rapport`, { report: 'Premier.' });
  world.at('2027-12-01T09:05:00Z');
  assert.match((await find('Chantier arrêté.')).text, /Le dernier constat ne figure dans aucun rapport/);
  assert.deepEqual(await read(), [false, false]);
  await office.post(`${audit}/rapport`, { report: 'Second.' });
  assert.deepEqual(await read(), [true, true]);
  await lead.post(answer, { reply: 'Il reprend.' });
  assert.equal((await mailTo(world, 'deciding-authority@exemple.invalid')).length, 1);
});
