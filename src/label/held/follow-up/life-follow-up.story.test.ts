import assert from 'node:assert/strict';
import { addLabelled, addPromise, postWithFile } from '../../../../test/harness/life-steps.ts';
import { addTerritory } from '../../../../test/harness/other-file.ts';
import { story } from '../../../../test/harness/world.ts';

const page = '/candidatures/essai';

story(
  'the commitment document: refused with everything missing, published by the lead, read by all',
  async (world) => {
    world.at('2026-11-23T09:00:00Z');
    const { subject } = await addLabelled(world, 'essai');
    const lead = await world.enter('mandate/essai-lead');
    const once = () => crypto.randomUUID();
    const publish = async () => lead.post(`${page}/engagements`, { once: once() });
    const empty = await publish();
    assert.equal(empty.status, 422);
    assert.match(empty.text, /Ajoutez au moins un engagement/);
    await addPromise(world, subject, { key: 'Ouvrir un lieu', owner: '', due: '2027-03' });
    await addPromise(world, subject, { key: 'Payer deux postes', owner: ' ', cents: 8_000_000 });
    const refused = await publish();
    assert.match(refused.text, /« Ouvrir un lieu » : indiquez qui s’engage/);
    assert.match(refused.text, /« Payer deux postes » : indiquez qui s’engage/);
    const anybody = world.visitor();
    assert.doesNotMatch((await anybody.get(`${page}/engagements`)).text, /Ouvrir un lieu/);

    const other = await addLabelled(world, 'autre');
    await addPromise(world, other.subject, { key: 'Ouvrir un totem', due: '2027-03' });
    const their = await world.enter('mandate/autre-lead');
    const preview = await their.get('/candidatures/autre/engagements');
    const done = await their.submit(preview, 'Publier le document d’engagement');
    assert.equal(done.status, 200);
    const { text } = await anybody.get('/candidatures/autre/engagements');
    assert.match(text, /Publié le 23 novembre 2026/);
    assert.match(text, /Ouvrir un totem.*Métropole \(fictive\).*non connu.*mars 2027/s);
    assert.match((await anybody.get('/candidatures/autre')).text, /Document d’engagement publié/);
    const again = await their.post('/candidatures/autre/engagements', { once: once() });
    assert.match(again.text, /Tous les engagements sont déjà publics/);
    assert.equal((await lead.post('/candidatures/autre/engagements', { once: once() })).status, 404);
  },
);

story(
  'the follow-up: late, put off, kept with what shows it; the first promise is not forgotten',
  async (world) => {
    world.at('2026-11-23T09:00:00Z');
    const { subject } = await addLabelled(world, 'essai');
    const id = await addPromise(world, subject, { key: 'Ouvrir un totem', due: '2027-01' });
    const lead = await world.enter('mandate/essai-lead');
    await lead.submit(await lead.get(`${page}/engagements`), 'Publier le document d’engagement');
    const read = async () => (await world.visitor().get(`${page}/suivi`)).text;
    assert.match(await read(), /Promis/);
    world.at('2027-03-10T09:00:00Z');
    assert.match(await read(), /En retard environ 2 mois de retard à ce jour/);

    const office = await world.enter('mandate/programme-office');
    const form = `${page}/suivi/${id}`;
    const refused = await postWithFile(office, form, { what: 'kept' });
    assert.equal(refused.status, 422);
    for (const sentence of [
      'Décrivez ce qui s’est passé',
      'Saisissez une date, ou au moins l’année',
      'Ajoutez un justificatif',
    ])
      assert.ok(refused.text.includes(sentence), sentence);
    const later = { what: 'due_changed', said: 'Les travaux durent', due: '2027-09' };
    const putOff = await postWithFile(office, form, later);
    assert.match(putOff.text, /environ 8 mois après l’échéance initiale/);
    assert.match(putOff.text, /Échéance initiale janvier 2027 Échéance actuelle septembre 2027/);

    world.at('2027-09-01T09:00:00Z');
    const kept = {
      what: 'kept',
      said: 'Le totem ouvre',
      happened: '2027-08-26',
    };
    const photo = new File(['%PDF-1.4\n%%EOF\n'], 'ouverture.pdf', { type: 'application/pdf' });
    const opened = await postWithFile(await world.enter('mandate/essai-lead'), form, kept, photo);
    assert.equal(opened.status, 200, opened.text);
    assert.match(opened.text, /Tenu environ 7 mois après l’échéance initiale/);
    assert.equal(opened.text.match(/Le totem ouvre/g)?.length, 1, 'told once');
    const [, address = ''] = /href="([^"]*\/suivi\/preuves\/[^"]*)"/.exec(opened.body) ?? [];
    const proof = await world.visitor().raw(address);
    assert.equal(proof.status, 200);
    assert.match(proof.headers.get('content-disposition') ?? '', /attachment; filename="ouverture.pdf"/);
  },
);

story(
  'meetings: noted by the team or the office, by role; nobody else writes, nor learns where to',
  async (world) => {
    world.at('2026-12-15T09:00:00Z');
    await addLabelled(world, 'essai');
    await addTerritory(world, 'voisin');
    const lead = await world.enter('mandate/essai-lead');
    const wrong = await lead.submit(await lead.get(`${page}/suivi`), 'Ajouter la réunion', {
      'Date de la réunion': '2026-12-16',
    });
    assert.match(wrong.text, /Cette réunion n’a pas encore eu lieu/);
    assert.match(wrong.text, /Saisissez les fonctions des participants/);
    const noted = await lead.submit(wrong, 'Ajouter la réunion', {
      'Date de la réunion': '2026-12-14',
      Participants: 'La Mission, l’équipe',
      'Compte rendu': 'Le lieu est choisi.',
    });
    assert.equal(noted.status, 200);
    assert.match(
      (await world.visitor().get(`${page}/suivi`)).text,
      /14 décembre 2026 Le lieu est choisi\. Présents : La Mission, l’équipe/,
    );
    const neighbour = await world.enter('mandate/voisin-lead');
    const meeting = { held_on: '2026-12-14', present: 'x', said: 'x' };
    assert.equal((await neighbour.post(`${page}/suivi`, meeting)).status, 404);
    assert.equal((await neighbour.post('/candidatures/aucune/suivi', meeting)).status, 404);
    assert.doesNotMatch((await neighbour.get(`${page}/suivi`)).text, /Ajouter la réunion/);
  },
);

story(
  'Grenoble: the totem promised for January 2015 opened on 26 August, 7 months later, each fact with its source',
  async (world) => {
    const { text } = await world.visitor().get('/candidatures/digital-grenoble-2014/suivi');
    assert.match(text, /Mettre à disposition un totem Tenu environ 7 mois après l’échéance initiale/);
    assert.match(text, /Échéance initiale janvier \(2015\) déduit/);
    assert.match(text, /26 août 2015 Tenu\. Le totem ouvre, 16 boulevard Maréchal-Lyautey/);
    assert.match(text, /Place Gre’net/);
    assert.doesNotMatch(text, /Ajouter la réunion/);
    const document = await world.visitor().get('/en/candidatures/digital-grenoble-2014/engagements');
    assert.match(document.text, /The original published document could not be found/);
  },
);

story('a month without a meeting is said, from the label and then from the last one', async (world) => {
  world.at('2026-11-23T09:00:00Z');
  await addLabelled(world, 'essai');
  const path = '/candidatures/essai/suivi';
  world.at('2026-12-23T09:00:00Z');
  assert.doesNotMatch((await world.visitor().get(path)).text, /mensuelle est en retard/);
  world.at('2026-12-24T09:00:00Z');
  const lead = await world.enter('mandate/essai-lead');
  assert.match((await lead.get(path)).text, /mensuelle est en retard.*23 décembre 2026/);
  const noted = await lead.post(path, { held_on: '2026-12-24', present: 'La Mission', said: 'Un point.' });
  assert.doesNotMatch(noted.text, /mensuelle est en retard/);
});
