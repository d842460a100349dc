import assert from 'node:assert/strict';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { fileEverything, openDraft, territoryLead } from '../../../../test/harness/territories.ts';
import { story, type World } from '../../../../test/harness/world.ts';
import { findCandidature } from '../candidatures/queries.ts';
import { registerCount } from '../dossier/figures/counts.queries.ts';

const names = {
  'Titre en français': 'Digital Grenoble 2026',
  'Titre en anglais': 'Digital Grenoble 2026',
  Territoire: 'Grenoble-Alpes-Métropole',
};

/** A call of the example under another name, with what a story changes in it. */
async function publish(
  world: World,
  slug: string,
  changes: Record<string, unknown>,
  model = 'french-tech-2014',
): Promise<void> {
  const office = await world.enter('mandate/programme-office');
  const from = await office.get(`/appels/nouveau?depuis=${model}`);
  const file = JSON.parse(from.form('Vérifier').fields['file'] ?? '{}');
  const parameters = { ...file.parameters, ...(changes['parameters'] as object) };
  const text = JSON.stringify({ ...file, slug, version: 1, ...changes, parameters });
  const done = await office.post('/appels/nouveau', {
    file: text,
    act: 'publish',
    once: crypto.randomUUID(),
  });
  assert.match(done.path, new RegExp(`/appels/${slug}$`), done.text.slice(0, 500));
}

story('a lead opens a candidature: the template is recorded, and nobody else learns of it', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const calls = await lead.get('/candidatures/nouvelle');
  assert.match(calls.text, /Répondre à .* Permanent, sans date limite/);
  assert.match(calls.text, /Fermé depuis le 11 avril 2016 à minuit, heure de Paris/);
  const form = await lead.get('/candidatures/nouvelle?appel=french-tech-2014');
  const opened = await lead.submit(form, 'Ouvrir le brouillon', names);
  assert.equal(opened.path, '/candidatures/digital-grenoble-2026/dossier');
  assert.equal(opened.root.querySelector('h1')?.text, 'Digital Grenoble 2026');
  const page = await lead.get('/candidatures/digital-grenoble-2026');
  assert.match(page.text, /Modèle : .*, version 1/);
  assert.match(page.text, /Territoire : Grenoble-Alpes-Métropole \(200040715\)/);

  const again = await lead.submit(form, 'Ouvrir le brouillon', names);
  assert.equal(again.path, '/candidatures', 'sent twice opens one');
  const twin = await lead.submit(
    await lead.get('/candidatures/nouvelle?appel=french-tech-2014'),
    'Ouvrir le brouillon',
    names,
  );
  assert.equal(twin.status, 422);
  assert.match(twin.text, /Votre organisation a déjà une candidature avec ce titre/);

  const others = [
    world.visitor(),
    await territoryLead(world, 'Isère Numérique', 'isere@example.org'),
    await world.enter('mandate/programme-office'),
  ];
  for (const other of others) {
    for (const room of ['', '/dossier', '/synthese', '/lettres'])
      assert.doesNotMatch(
        (await other.get(`/candidatures/digital-grenoble-2026${room}`)).withStatus(200, 404).text,
        /2026|brouillon/i,
      );
    assert.doesNotMatch((await other.get('/candidatures')).text, /Digital Grenoble 2026/);
    assert.doesNotMatch((await other.get('/labels')).text, /Digital Grenoble 2026/);
  }
});

story(
  'an address that another team holds is never refused: it would tell what they prepare',
  async (world) => {
    const held = await openDraft(
      await world.enter('mandate/territory-lead'),
      'Digital Grenoble Alpes',
      '38185',
    );
    assert.equal(held, '/candidatures/digital-grenoble-alpes');
    const namesake = await territoryLead(world, 'Digital', 'digital@example.org');
    assert.match(
      await openDraft(namesake, 'Grenoble Alpes', '38185'),
      /^\/candidatures\/digital-grenoble-alpes-\w{6}$/,
    );
  },
);

story('everything wrong with an opening is told at once, and an editor opens none', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const form = await lead.get('/candidatures/nouvelle?appel=french-tech-2014');
  const refused = await lead.submit(form, 'Ouvrir le brouillon', {
    'Organisation qui porte la candidature': '',
    Territoire: 'Nulle-Part, Saint-Denis',
  });
  assert.equal(refused.status, 422);
  assert.match(refused.text, /« Nulle-Part » n’est ni un code ni un nom de territoire connu/);
  assert.match(refused.text, /« Saint-Denis » désigne plusieurs territoires\. Saisissez un code : /);
  assert.equal(refused.root.querySelectorAll('.error-summary li').length, 4);
  const editor = await world.enter('mandate/territory-editor');
  assert.equal((await editor.get('/candidatures/nouvelle')).status, 403);
});

story(
  'a closed call takes nothing, with its dates; the closing instant is the first one too late',
  async (world) => {
    await publish(world, 'appel-2026', { kind: 'dated', opens: '2026-11-01', closes: '2026-11-23' });
    world.at('2026-11-23T20:00:00Z');
    const lead = await world.enter('mandate/territory-lead');
    const past = await lead.get('/candidatures/nouvelle?appel=french-tech-reseaux-2016');
    assert.throws(() => past.form('Ouvrir le brouillon'), /no form/);
    assert.match(past.text, /ne reçoit pas de candidature.*Fermé depuis le 11 avril 2016/);
    world.at('2026-11-23T22:59:59.999Z');
    const form = await lead.get('/candidatures/nouvelle?appel=appel-2026');
    assert.match(form.text, /Ouvert jusqu’au 23 novembre 2026 à minuit/);
    world.at('2026-11-23T23:00:00.000Z');
    const late = await lead.submit(form, 'Ouvrir le brouillon', names);
    assert.equal(late.status, 422);
    assert.match(late.text, /Fermé depuis le 23 novembre 2026 à minuit/);
    world.at('2026-11-23T22:59:59.999Z');
    assert.match((await lead.submit(form, 'Ouvrir le brouillon', names)).path, /2026\/dossier$/);

    const file = '/candidatures/digital-grenoble-2026/depot';
    const forced = { attests: 'yes', seen: 'x', once: 'forced-by-hand' };
    assert.doesNotMatch((await lead.post(file, forced)).text, /hors des dates de l’appel/);
    world.at('2026-11-23T23:00:00.000Z');
    assert.match((await lead.post(file, forced)).text, /hors des dates de l’appel/);
    assert.match((await lead.get(file)).text, /Fermé depuis le 23 novembre 2026/);
  },
);

story('a call may want a summary first: the office invites, then the team opens its draft', async (world) => {
  await publish(world, 'appel-2015', { parameters: { summaryFirst: true } });
  const lead = await world.enter('mandate/territory-lead');
  const form = await lead.get('/candidatures/nouvelle?appel=appel-2015');
  const empty = await lead.submit(form, 'Déposer la synthèse', names);
  assert.match(empty.text, /Saisissez la synthèse/);
  assert.match(empty.text, /Pour chaque indicateur, choisissez un chiffre ou indiquez pourquoi il manque\./);
  const { fields, action } = form.form('Déposer la synthèse');
  const reasons = Object.keys(fields).filter((name) => name.startsWith('reason-'));
  const figure = form.root.querySelectorAll('#f-figure-entreprises option')[1]?.getAttribute('value') ?? '';
  const sent = await lead.post(action, {
    ...fields,
    ...Object.fromEntries(reasons.map((name) => [name, 'Introuvable'])),
    ...{ 'figure-entreprises': figure, titleFr: 'Digital Grenoble 2026', titleEn: 'Digital Grenoble 2026' },
    ...{ territory: '38185', summary: 'Une ville complète.' },
  });
  assert.equal(sent.path, '/candidatures/digital-grenoble-2026/synthese');
  assert.match(
    sent.text,
    /Synthèse reçue.*La direction du programme examine la synthèse.*Une ville complète/,
  );
  assert.equal((await world.visitor().get('/candidatures/digital-grenoble-2026')).status, 404);

  const office = await world.enter('mandate/programme-office');
  const list = await office.get('/instruction');
  assert.match(list.text, /Synthèses en attente de réponse Digital Grenoble 2026 ?, reçue le 23 novembre/);
  assert.ok(list.root.querySelector(`a[href="${sent.path}"]`));
  assert.match(
    (await world.visitor().get('/boite-locale')).text,
    /Une synthèse a été déposée.*2026\/synthese/,
  );
  const read = await office.get(sent.path);
  const invited = await office.submit(read, 'Inviter à ouvrir un dossier complet');
  assert.match(invited.text, /Invitée à déposer un dossier/);
  assert.doesNotMatch((await office.get('/instruction')).text, /Synthèses en attente/);
  assert.equal((await office.submit(read, 'Inviter à ouvrir un dossier complet')).status, 422);
  assert.match((await world.visitor().get('/boite-locale')).text, /ouvrez votre dossier complet/);
  const draft = await lead.submit(await lead.get(sent.path), 'Ouvrir le brouillon');
  assert.match(draft.path, /2026\/dossier$/);
  const figures = await lead.get(`${draft.path}/chiffres`);
  assert.match(figures.body, /Introuvable/, 'what the summary said is in the draft');
});

story('candidatures to one call on the same ground are shown on both sides, once known', async (world) => {
  const isere = await territoryLead(world, 'Isère Numérique', 'isere@example.org');
  const valley = await territoryLead(world, 'Vallée Numérique', 'vallee@example.org');
  const theirs = await openDraft(isere, 'Isère 2026', '38');
  const ours = await openDraft(valley, 'Grenoble 2026', 'Grenoble, 38421');
  assert.equal(theirs, '/candidatures/isere-numerique-isere-2026');
  assert.doesNotMatch((await valley.get(ours)).text, /Sur le même territoire/, 'a draft is not told');
  await fileEverything(isere, theirs);
  assert.match((await valley.get(ours)).text, /Sur le même territoire.*Isère 2026.*2 communes en commun/);
  assert.doesNotMatch((await isere.get(theirs)).text, /Sur le même territoire/);
  await fileEverything(valley, ours);
  const office = await world.enter('mandate/programme-office');
  for (const reader of [world.visitor(), office, isere])
    assert.match(
      (await reader.get(theirs)).text,
      /Sur le même territoire.*Cela n’en bloque aucune.*Grenoble 2026/,
    );
});

story('an erratum moves the closing day: later for every draft, earlier for new ones only', async (world) => {
  const effect = { fr: 'La clôture change.', en: 'The closing day changes.' };
  const dated = { kind: 'dated', opens: '2026-11-01' };
  await publish(world, 'appel-2026', { ...dated, closes: '2026-11-23' });
  let lead = await world.enter('mandate/territory-lead');
  const opening = '/candidatures/nouvelle?appel=appel-2026';
  await lead.submit(await lead.get(opening), 'Ouvrir le brouillon', names);
  await publish(world, 'appel-2026', { ...dated, closes: '2026-11-30', version: 2, effect });
  const mails = await sqlOn(
    world,
    "select body from people.outbox_message where body like '%L’appel est prolongé%'",
  );
  assert.equal(mails.length, 3, 'the lead and the editors of the one team with a draft');
  assert.match(JSON.stringify(mails[0]), /30\snovembre\s2026.*La clôture change.*appels\/appel-2026/);
  world.at('2026-11-25T09:00:00Z');
  lead = await world.enter('mandate/territory-lead');
  assert.match(await fileEverything(lead, '/candidatures/digital-grenoble-2026'), /depots\/1$/);

  const old = await lead.get(opening);
  await publish(world, 'appel-2026', { ...dated, closes: '2026-11-24', version: 3, effect });
  const late = await lead.submit(old, 'Ouvrir le brouillon', { ...names, 'Titre en français': 'Une autre' });
  assert.equal(late.status, 422);
  assert.match(late.text, /Fermé depuis le 24 novembre 2026/);

  const office = await world.enter('mandate/programme-office');
  const allowed = await office.submit(await office.get('/appels/appel-2026/depot-tardif'), 'Autoriser', {
    Organisation: (await findCandidature(world.ctx, 'digital-grenoble-2026'))?.organisationId ?? '',
    'Date limite accordée': '2026-11-25',
    Motif: 'Panne de réseau',
  });
  assert.match(allowed.text, /Le dépôt tardif est autorisé.*Panne de réseau/);
  const second = await lead.submit(await lead.get(opening), 'Ouvrir le brouillon', {
    ...names,
    'Titre en français': 'Une autre',
  });
  assert.match(await fileEverything(lead, second.path.replace(/\/dossier$/, '')), /depots\/1$/);
  world.at('2026-11-25T23:00:00Z');
  lead = await world.enter('mandate/territory-lead');
  assert.match((await lead.get(opening)).text, /Fermé depuis le 24 novembre 2026/);
});

story('a candidature says what it asks to become; abroad, it names a city and a country', async (world) => {
  await publish(world, 'appel-2027', { opens: '2026-11-01', closes: '2027-01-31' }, 'french-tech-2019');
  const lead = await world.enter('mandate/territory-lead');
  const open = async (title: string, variant: string, place: string) =>
    lead.submit(await lead.get('/candidatures/nouvelle?appel=appel-2027'), 'Ouvrir le brouillon', {
      ...{ ...names, 'Titre en français': title, 'Label demandé': variant, Territoire: place },
    });
  const abroad = 'communaute-etranger';
  assert.match((await open('Un', '', '38')).text, /Choisissez le label demandé/);
  assert.match((await open('Un', 'capitale', 'Boston, Canada')).text, /« Canada » n’est ni un code/);
  for (const place of ['Montréal', 'Lyon, France', ', Canada', 'Ys, Atlantide'])
    assert.match((await open('Un', abroad, place)).text, /Saisissez la ville, une virgule/, place);
  await open('Un', abroad, 'Montréal, Canada');
  await open('Deux', abroad, 'montreal, CA');
  assert.match((await open('Trois', abroad, 'Berlin, Germany')).path, /trois\/dossier$/);
  await fileEverything(lead, '/candidatures/digital-grenoble-un');
  const { text } = await lead.get('/candidatures/digital-grenoble-un');
  assert.match(text, /Territoire : Montréal, Canada\. Label demandé : Communauté French Tech, à l’étranger/);
  assert.match(text, /Sur le même territoire.*Deux.*même ville/);
  assert.doesNotMatch(text, /Trois/);
  const hub = await findCandidature(world.ctx, 'digital-grenoble-un');
  const seat = { college: 'A', capacity: 'B', holder: 'startup', seats: 1, name: null, laureates: null };
  await sqlOn(
    world,
    `insert into label.governance (candidature_id, version, content, edited_by, edited_at)
      values ($1, 1, $2, $1, now())`,
    [hub?.id, JSON.stringify({ seats: [{ ...seat, presides: true, byRight: null }], means: {} })],
  );
  const board = await lead.get('/candidatures/digital-grenoble-un/dossier/gouvernance');
  assert.match(board.root.querySelector('#rules-said')?.textContent ?? '', /à l’étranger/);
  assert.equal(await registerCount(world.ctx, hub?.id ?? '', 'companies'), null);
});

story('the printed edition says what is sent first and each period, set or not', async (world) => {
  const parameters = { summaryFirst: true, visitReplyDays: 1, replyDays: 21, auditReportDays: 8 };
  await publish(world, 'appel-2015', { parameters });
  const printed = async (slug: string) => (await world.visitor().get(`/appels/${slug}/imprimer`)).text;
  assert.match(
    await printed('appel-2015'),
    /envoi une synthèse.*visite 1 jour .*projet de refus 21 jours.*d’audit 8 jours/,
  );
  assert.match(await printed('french-tech-2014'), /envoi le dossier complet.*visite 15 jours par défaut/);
});
