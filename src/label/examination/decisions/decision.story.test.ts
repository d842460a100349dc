import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import {
  bringToAdvice,
  decided,
  handOn,
  moveTo,
  refuseIt,
  reportAudit,
  teamDecision,
} from '../../../../test/harness/decision-steps.ts';
import { addTerritory, sqlOn } from '../../../../test/harness/other-file.ts';
import { replyAddresses } from '../../../../test/harness/reply-addresses.ts';
import { story, type World } from '../../../../test/harness/world.ts';
import { labelRequestWords } from '../../core/label-request.messages.ts';

const publicPage = '/candidatures/digital-grenoble-repetition';
const act = `${publicPage}/decisions/1/acte.pdf`;

story(
  'the office prepares, the authority signs: the label is given for a year, and everybody is told',
  async (world) => {
    await bringToAdvice(world);
    const authority = await world.enter('mandate/deciding-authority');
    assert.match(
      (await authority.get('/decisions')).text,
      /Action attendue : Direction du programme, pour rédiger le projet/,
    );
    const { page } = await handOn(world, 'labelled');
    assert.equal(page.path, decided);
    assert.match(
      (await authority.get('/decisions')).text,
      /Action attendue : Autorité qui décide, pour examiner le projet/,
    );
    const record = await authority.get(decided);
    assert.ok(record.root.querySelector('a[href="#sign"]') && record.root.querySelector('#sign'));
    assert.equal(page.root.querySelector('a[href="#sign"]'), null, 'the office only reads who is awaited');
    assert.match(page.text, /Action attendue : Autorité qui décide/);
    assert.match(record.text, /Version 1, 23 novembre 2026/);
    assert.match(record.text, /Avis favorable, à la majorité/);
    assert.match(record.text, /Un écosystème dense/);
    const signed = await authority.submit(record, 'Signer la décision');
    signed.notice('success').shows(labelRequestWords.granted);
    assert.ok(signed.root.querySelector('.key-figures strong')?.text, 'a single label has its call’s name');
    signed.shows('23 nov. 2027');
    const home = await (await world.enter('mandate/territory-lead')).get('/mon-espace');
    assert.ok(
      home.root.querySelector(`main a[href="${publicPage}/dossier"]`),
      'the team still finds its dossier',
    );
    assert.match(signed.text, /Label accordé\. .*Le label est valable jusqu’au 23 novembre 2027/);

    const seen = (await world.visitor().get(publicPage)).text;
    assert.match(seen, /Label accordé\. Prise le 23 novembre 2026\. Auteur : Ministère/);
    assert.match(seen, /Un écosystème dense/);
    assert.doesNotMatch(seen, /Décideur 1/, 'the public reads a capacity, not a name');
    const [step] = await sqlOn(
      world,
      `select details from label.candidature_transition where event = 'labelled' and at is not null`,
    );
    assert.deepEqual(step, { details: { until: '2027-11-23' } });
    const mails = await sqlOn(
      world,
      `select subject, body from people.outbox_message where recipient not like 'deciding-authority@%'`,
    );
    assert.ok(mails.length >= 2, 'the lead and the editor are told');
    assert.deepEqual(await replyAddresses(world, 'territory-lead@exemple.invalid'), [
      'deciding-authority@exemple.invalid',
    ]);
    assert.match(JSON.stringify(mails[0]), /Recours gracieux.*jusqu’au 25 janvier 2027.*L411-2/);

    const lead = await world.enter('mandate/territory-lead');
    const first = Buffer.from(await (await lead.raw(act)).arrayBuffer());
    world.at('2026-12-20T09:00:00Z');
    const again = Buffer.from(
      await (await (await world.enter('mandate/programme-office')).raw(act)).arrayBuffer(),
    );
    assert.equal(first.subarray(0, 5).toString(), '%PDF-');
    assert.ok(first.equals(again), 'the same bytes, later and for another');
  },
);

story('a candidature is sent back with a recommendation at least', async (world) => {
  await bringToAdvice(world);
  const { page } = await handOn(world, 'sent_back');
  assert.equal(page.status, 422);
  assert.match(page.text, /Le projet est enregistré, mais il n’est pas transmis/);
  assert.match(page.text, /au moins une recommandation/);
  await handOn(world, 'sent_back', { recommendations: '- Nommer un directeur\n\nOuvrir le totem' });
  const authority = await world.enter('mandate/deciding-authority');
  await authority.submit(await authority.get(decided), 'Signer la décision');
  const seen = (await world.visitor().get(publicPage)).text;
  assert.match(seen, /Complète, en instruction/);
  assert.match(seen, /Décision n°\s\d/);
  assert.match(seen, /Recommandations Nommer un directeur Ouvrir le totem/);
  const lead = await world.enter('mandate/territory-lead');
  const asked = await lead.get(`${publicPage}/dossier/echanges`);
  assert.match(asked.text, /Recommandation En attente de l’équipe .*Nommer un directeur.*Ouvrir le totem/);
});

story('a modification returns the draft to its writer, who writes another text', async (world) => {
  await bringToAdvice(world);
  const { office } = await handOn(world, 'labelled');
  const blocked = await office.get(`${decided}/projet`);
  const refused = await office.submit(blocked, 'Enregistrer');
  assert.match(refused.text, /en cours d’approbation/);
  const authority = await world.enter('mandate/deciding-authority');
  const record = await authority.get(decided);
  assert.match(
    (await authority.submit(record, 'Demander une modification')).text,
    /Indiquez ce qui doit changer/,
  );
  await authority.submit(record, 'Demander une modification', { Commentaire: 'Citez les emplois.' });
  assert.match((await office.get(decided)).text, /Modification demandée, .* Citez les emplois/);
  const late = await authority.submit(record, 'Signer la décision');
  assert.equal(late.status, 422);
  assert.match(late.text, /Aucun projet de décision n’est en attente d’approbation/);
  await handOn(world, 'labelled', { 'reason-C3': 'Trente mille emplois.' });
  const stale = await authority.submit(record, 'Signer la décision');
  assert.match(stale.text, /Le projet a changé depuis que vous l’avez lu/);
  const signed = await authority.submit(await authority.get(decided), 'Signer la décision');
  assert.match(signed.text, /Trente mille emplois/);
});

story('two people who write one draft lose nothing', async (world) => {
  await bringToAdvice(world);
  const office = await world.enter('mandate/programme-office');
  const before = await office.get(`${decided}/projet`);
  const first = { 'Autres motifs': 'Le premier texte.', Recommandations: 'Recruter.' };
  await office.submit(before, 'Enregistrer', first);
  const second = await office.submit(before, 'Enregistrer', { 'Autres motifs': 'Le second texte.' });
  assert.equal(second.status, 409);
  assert.match(second.text, /L’autre personne a enregistré « Le premier texte\. »/);
  assert.equal(second.form('Enregistrer').fields['considerations'], 'Le second texte.');
  const over = await office.submit(second, 'Enregistrer');
  assert.match(over.text, /Le second texte/);
  assert.match(over.text, /Recruter\./);
});

story('a draft that is saved but not handed on is not shown as a colleague’s change', async (world) => {
  await bringToAdvice(world);
  const { page } = await handOn(world, 'labelled', { outcome: '', recommendations: '- Recruter.' });
  assert.equal(page.status, 422);
  assert.doesNotMatch(page.text, /autre personne/);
  assert.ok(page.form('Enregistrer').fields['_version']);
});

story('a form whose draft is gone comes back with all its text', async (world) => {
  await bringToAdvice(world);
  const office = await world.enter('mandate/programme-office');
  await office.submit(await office.get(`${decided}/projet`), 'Enregistrer', { Recommandations: 'Recruter.' });
  const opened = await office.get(`${decided}/projet`);
  await refuseIt(world);
  const late = await office.submit(opened, 'Enregistrer', { 'Autres motifs': 'Trop tard.' });
  assert.doesNotMatch(late.text, /autre personne/);
  assert.match(late.text, /Recruter\..*Trop tard\.|Trop tard\..*Recruter\./);
});

const others = [
  ...['territory-lead', 'territory-editor', 'ailleurs-lead', 'expert', 'operator', 'fund-manager'],
  ...['administrator', 'council-secretariat', 'council-president', 'council-member-7'],
];

story('who is not waited for is refused with the reason; a draft exists for nobody else', async (world) => {
  await bringToAdvice(world);
  const { office } = await handOn(world, 'labelled');
  const answer = { answer: 'approved', version: '1', comment: '' };
  const refused = await office.post(`${decided}/reponse`, answer);
  assert.equal(refused.status, 422);
  assert.match(refused.text, /Votre rôle ne permet pas d’agir à cette étape/);
  assert.match(
    (await office.post(`${decided}/intention`, { version: '1' })).text,
    /réservée à l’autorité qui décide/,
  );
  const suspension = { event: 'suspended', reasons: 'Urgence' };
  assert.match(
    (await office.post(`${decided}/suspension`, suspension)).text,
    /réservée à l’autorité qui décide/,
  );
  const authority = await world.enter('mandate/deciding-authority');
  assert.equal((await authority.get(`${decided}/projet`)).status, 403);
  await addTerritory(world, 'ailleurs');
  for (const role of others) {
    const other = await world.enter(`mandate/${role}`);
    for (const path of ['/decisions', decided, `${decided}/projet`, '/decisions/inconnue'])
      assert.equal((await other.get(path)).status, 404, `${role} ${path}`);
    assert.equal((await other.post(`${decided}/reponse`, answer)).status, 404, role);
    assert.equal((await other.raw(act)).status, 404, `${role}: no act yet`);
  }
  const lead = await world.enter('mandate/territory-lead');
  for (const page of [await lead.get(teamDecision), await lead.get(publicPage)])
    assert.doesNotMatch(page.text, /écosystème dense/);
  assert.match((await lead.get(teamDecision)).text, /Pas encore de décision/);
  assert.equal((await (await world.enter('mandate/ailleurs-lead')).get(teamDecision)).status, 404);
  const journal = await world.visitor().get('/journal');
  assert.doesNotMatch(journal.text, /decision\.taken/);
});

story('nothing is decided on a fact of the past, nor on a candidature without an advice', async (world) => {
  const authority = await world.enter('mandate/deciding-authority');
  assert.match((await authority.get('/decisions')).text, /Aucune candidature n’attend de décision/);
  assert.equal((await authority.get(decided)).status, 404);
  assert.equal((await authority.get('/decisions/digital-grenoble-2014')).status, 404);
});

const three = {
  ...{ 'role-2': 'programme_office', 'capacity-2': 'directrice de la Mission', 'modify-2': 'yes' },
  ...{ 'role-3': 'deciding_authority', 'capacity-3': 'ministre déléguée' },
};

story(
  'the chain is data: the office writes it for a call, and an open draft keeps its own',
  async (world) => {
    await bringToAdvice(world);
    const office = await world.enter('mandate/programme-office');
    await office.submit(await office.get(`${decided}/projet`), 'Enregistrer');
    const chain = await office.get('/decisions/circuit?pour=french-tech-2014');
    assert.match(chain.text, /Cet appel utilise le circuit commun/);
    const { fields, action } = chain.form('Enregistrer le circuit');
    const last = await office.post(action, { ...fields, 'role-2': 'programme_office' });
    assert.match(last.text, /La dernière étape revient à l’autorité qui décide/);
    const written = await office.post(action, { ...fields, ...three });
    assert.match(written.text, /Directrice de la Mission Ministre déléguée/);
    assert.match((await office.post(action, { ...fields, ...three })).text, /modifié ce circuit entre-temps/);
    await handOn(world, 'labelled');
    const authority = await world.enter('mandate/deciding-authority');
    assert.match((await authority.get('/decisions')).text, /Action attendue : Autorité qui décide/);
    assert.match(
      (await authority.get('/decisions/circuit')).text,
      /Seule la direction du programme peut modifier le circuit/,
    );
    assert.equal((await authority.post('/decisions/circuit', fields)).status, 403);
  },
);

/** Somebody else of the office: `mandate/second`. */
async function addColleague(world: World): Promise<void> {
  await sqlOn(
    world,
    `insert into people.person (id, name, standing, created_at) values ($1, 'Directrice 1 (fictive)', 'fictitious', now())`,
    [exampleId('person/second')],
  );
  await sqlOn(
    world,
    `insert into people.mandate (id, person_id, organisation_id, role, starts_on, granted_by)
     select $1, $2, organisation_id, role, starts_on, granted_by from people.mandate where id = $3`,
    [exampleId('mandate/second'), exampleId('person/second'), exampleId('mandate/programme-office')],
  );
}

story('three steps take three mandates: nobody approves twice under the same one', async (world) => {
  await bringToAdvice(world);
  const first = await world.enter('mandate/programme-office');
  const { fields, action } = (await first.get('/decisions/circuit')).form('Enregistrer le circuit');
  await first.post(action, { ...fields, ...three });
  const { office } = await handOn(world, 'labelled');
  const waiting = await office.get(decided);
  assert.throws(() => waiting.form('Approuver'));
  const twice = await office.post(`${decided}/reponse`, { answer: 'approved', version: '1' });
  assert.equal(twice.status, 422);
  assert.match(twice.text, /déjà approuvé ce texte à une autre étape/);
  const authority = await world.enter('mandate/deciding-authority');
  assert.match((await authority.get('/decisions')).text, /Action attendue : Directrice de la Mission/);
  const early = await authority.post(`${decided}/reponse`, { answer: 'approved', version: '1' });
  assert.match(early.text, /Votre rôle ne permet pas d’agir à cette étape/);
  await addColleague(world);
  const second = await world.enter('mandate/second');
  await second.submit(await second.get(decided), 'Approuver', { Commentaire: 'Lu.' });
  await authority.submit(await authority.get(decided), 'Signer la décision');
  assert.match((await world.visitor().get(publicPage)).text, /Auteur : ministre déléguée, Ministère/);
});

story(
  'a label is confirmed at the end of its audit; withdrawn, only once the team could answer',
  async (world) => {
    await bringToAdvice(world);
    await reportAudit(world);
    await handOn(world, 'not_confirmed');
    const authority = await world.enter('mandate/deciding-authority');
    const record = await authority.get(decided);
    assert.match(record.text, /Décision proposée label retiré/);
    assert.match(record.text, /Le candidat n’a pas été prévenu/);
    await authority.submit(record, 'Demander une modification', {
      Commentaire: 'La feuille de route est tenue.',
    });
    const past = await handOn(world, 'confirmed', { until: '2026-11-23' });
    assert.match(past.page.text, /Le dernier jour du label doit être une date future/);
    await handOn(world, 'confirmed', { until: '2028-06-30' });
    const signed = await authority.submit(await authority.get(decided), 'Signer la décision');
    assert.match(signed.text, /Label confirmé\. .*Le label est valable jusqu’au 30 juin 2028/);
  },
);

story('the authority suspends a label with reasons, then lifts it back to where it stood', async (world) => {
  await bringToAdvice(world);
  await moveTo(world, 'confirmed');
  const authority = await world.enter('mandate/deciding-authority');
  const held = await authority.get(decided);
  const menu = async (who) => (await who.get(decided)).root.querySelectorAll('#page-menu [data-destroys]');
  const office = await world.enter('mandate/programme-office');
  assert.deepEqual(
    (await menu(office)).map((one) => one.getAttribute('href')),
    [`${decided}/projet`],
  );
  assert.equal(held.root.querySelector('main #draft'), null, 'no section proposes a withdrawal');
  const page = await authority.follow(held, 'Suspendre le label');
  const silent = await authority.submit(page, 'Suspendre le label');
  assert.match(silent.text, /Saisissez votre texte/);
  await authority.submit(page, 'Suspendre le label', { Motifs: 'Le totem a brûlé.' });
  const seen = (await world.visitor().get(publicPage)).text;
  assert.match(seen, /Suspendue/);
  assert.match(seen, /Le totem a brûlé/);
  const again = await authority.submit(page, 'Suspendre le label', { Motifs: 'Encore.' });
  assert.match(again.text, /pas possible dans l’état actuel du label/);
  await authority.submit(await authority.get(decided), 'Lever la suspension', { Motifs: 'Il est rebâti.' });
  assert.match((await world.visitor().get(publicPage)).text, /Confirmée/);
});
