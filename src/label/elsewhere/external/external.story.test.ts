import assert from 'node:assert/strict';
import { allFigures, listSources } from '#evidence/public.ts';
import { sampleFiles } from '#kit/files/sample-files.ts';
import { exposureWords } from '#register/team-table/exposures/messages.ts';
import { exposuresPath } from '#register/team-table/exposures/page.tsx';
import { editWords } from '#reports/editing/messages.ts';
import { settingsWords } from '#site/settings/messages.ts';
import { figureGrid, presentedFigure, presentFigure } from '../../../../test/harness/figure-steps.ts';
import { inviteLetter, signLetter } from '../../../../test/harness/letter-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { attachFile } from '../../../../test/harness/piece-steps.ts';
import { draftReport, reportCard } from '../../../../test/harness/report-steps.ts';
import { leadOfNewTerritory, setUpWith } from '../../../../test/harness/site-steps.ts';
import { storedRow } from '../../../../test/harness/stored.ts';
import { openTasks } from '../../../../test/harness/task-pages.ts';
import { SeenPage, type Visitor } from '../../../../test/harness/visitor.ts';
import { onEmpty, story } from '../../../../test/harness/world.ts';
import { findCandidature } from '../../candidature/candidatures/queries.ts';
import { commitmentWords } from '../../candidature/commitments/messages.ts';
import { hideTypedFigures } from '../../candidature/dossier/figures/upgrade.actions.ts';
import { listingWords } from '../../candidature/letters/listing.messages.ts';
import { pledgeWords } from '../../candidature/letters/pledge.messages.ts';
import { letterSigningWords } from '../../candidature/letters/signing.messages.ts';
import { dossierNavWords, dossierWords } from '../../core/dossier.messages.ts';
import { followUpWords } from '../../held/follow-up/messages.ts';
import { agendaCandidatures, listCalls, territoryCommitments } from '../../public.ts';
import { externalRefusals, externalWords as w } from './messages.ts';

const list = '/candidatures/externes';
const details = {
  title: 'Zéphyr <b>',
  callName: 'Appel Zéphyr',
  organiser: 'Mission Zéphyr',
  closes: '15/12/2026',
};
const questions = '# Écosystème\nVos atouts ?\nChiffre : Emplois\n# Projet\nVotre projet ?\nPièce : Budget';
const plain = (text: string) => text.replace(/\s/g, ' ');

/** Sends the form of a page as a browser does, with a file if the form takes one. */
async function send(who: Visitor, path: string, button: string, fields: Record<string, string>, file?: File) {
  const page = await who.get(path);
  const all = { ...page.form(button).fields, ...fields };
  if (!page.root.querySelector('input[type=file]')) return who.post(path, all);
  const body = new FormData();
  for (const [name, value] of Object.entries(all)) if (!/^files?$/.test(name)) body.set(name, value);
  if (file) body.set('files', file);
  const answer = await who.raw(path, { method: 'POST', body });
  if (answer.status === 303) return who.get(answer.headers.get('location') ?? '');
  return new SeenPage(answer.status, path, await answer.text(), answer.headers);
}

async function start(lead: Visitor, fields: Record<string, string>, file?: File) {
  const page = await send(lead, `${list}/nouveau`, w.create.fr, { ...details, ...fields }, file);
  assert.match(page.path, /\/dossier$/, page.text);
  return page.path.replace(/\/dossier$/, '');
}

onEmpty(
  'a territory with no programme starts an application from its menu, and no link of it is dead',
  async (world) => {
    const anna = await setUpWith(world, { [settingsWords.territory.fr]: true });
    await anna.open('/mon-espace');
    await anna.follow('Appels', w.title.fr, w.start.fr);
    await anna.submit(w.create.fr, {
      [w.dossierTitle.fr]: 'Armor 2027',
      [w.callName.fr]: 'Capitales',
      [w.questions.fr]: questions,
    });
    const paths = new Set<string>();
    for (const tab of [
      'territory',
      'plan',
      'governance',
      'support',
      'commitments',
      'answers',
      'figures',
      'pieces',
      'people',
      'owners',
      'documents',
      'check',
      'outcome',
      'overview',
      'progress',
    ] as const) {
      await anna.follow(dossierNavWords[tab].fr);
      for (const link of anna.root.querySelectorAll('main a[href^="/"]'))
        paths.add(link.getAttribute('href') ?? '');
    }
    for (const path of paths) if (!/\.(pdf|docx|zip|pptx|xlsx|csv)$/.test(path)) await anna.open(path);
    await anna.open([...paths].find((path) => path.endsWith('/chiffres/emplois')) ?? '');
    anna.sees(dossierWords.figureIsPrivate.fr);
  },
);

onEmpty('an upgrade moves into its private dossier a figure that release 0.3 published', async (world) => {
  const lead = await leadOfNewTerritory(world, 'Armor');
  const file = await start(lead, { questions });
  await lead.submit(
    await lead.get('/chiffres/gestion/nouveau?indicateur=emplois'),
    'Enregistrer le chiffre',
    {
      'Nom de l’indicateur': 'Emplois',
      Définition: 'Salariés',
      Unité: 'emplois',
      Valeur: '731',
      'Date du chiffre': '2025',
      'Titre du document': 'Enquête',
    },
  );
  const { id } = await storedRow(world, 'evidence.figure', {});
  await presentFigure(lead, file, 'emplois', String(id));
  const published = async (): Promise<(number | null)[]> => {
    await hideTypedFigures(world.ctx);
    return (await allFigures(world.ctx)).flatMap((one) => one.figures.map(({ value }) => value));
  };
  assert.deepEqual(await published(), [731]);

  await sqlOn(world, `update totem.migration set applied_at = '2099-01-01' where name > '0731'`);
  assert.deepEqual(await published(), []);
  (await world.visitor().get('/chiffres')).lacks('731');
  const kept = await storedRow(world, 'label.counted_figure', {});
  assert.equal(presentedFigure(await figureGrid(lead, file), 'emplois'), kept['id']);
  const task = await lead.get(exposuresPath);
  assert.ok((await lead.get('/mon-espace')).body.includes(exposuresPath));
  (await lead.send(task.form(exposureWords.publish), { items: [String(id)] })).shows(exposureWords.none);
  assert.deepEqual(await published(), [731]);
});

onEmpty(
  'a team edits its questions, records the submission and the decision, and tracks its commitments',
  async (world) => {
    const lead = await leadOfNewTerritory(world, 'Armor');
    const refused = await send(lead, `${list}/nouveau`, w.create.fr, {
      ...details,
      questions: '# Titre seul',
    });
    assert.equal(refused.status, 422);
    assert.ok(
      refused.text.includes(externalRefusals.NO_QUESTION.fr) && refused.body.includes('# Titre seul'),
    );
    const file = await start(lead, { questions });
    assert.match((await lead.get('/mon-espace')).text, /Compléter le dossier : Zéphyr <b>/);
    const answer = (text: string) =>
      send(lead, `${file}/dossier/questions/vos-atouts`, dossierWords.save.fr, { text });
    await answer('La **mer**');

    const filing = (fields) => send(lead, `${file}/externe/depot`, w.save.fr, fields);
    assert.equal((await filing({ filedOn: '2099-01-01' })).status, 422);
    assert.match(
      (await filing({ filedOn: '02/11/2026', reference: 'R-1' })).text,
      /2 novembre 2026.*R-1.*Version 1/,
    );
    await answer('Le port');
    const edit = (fields) => send(lead, `${file}/externe/appel`, w.save.fr, fields);
    const asked = (await edit({ questions: 'Votre projet ?\nVos grands atouts ?' })).form(w.save);
    const follows = Object.keys(asked.fields).filter((name) => name.startsWith('follows-'));
    await lead.send(asked, Object.fromEntries(follows.map((name) => [name, 'yes'])));
    assert.match((await lead.get(`${file}/dossier/questions/vos-atouts`)).text, /Vos grands atouts.*Le port/);
    assert.match(
      (await edit({ questions: 'Votre projet ?' })).text,
      /La ligne « Vos grands atouts \? » a déjà une réponse/,
    );
    assert.equal((await edit({ questions: 'Votre projet ?', drop: 'yes' })).status, 200);
    const frozen = await lead.get(`${file}/depots/1`);
    assert.match(frozen.text, /Vos atouts \?.*La mer.*Emplois/);
    assert.match(frozen.body, /<strong>mer<\/strong>/);
    assert.doesNotMatch((await filing({ filedOn: '03/11/2026' })).text, /Version 2/);
    assert.match((await filing({ freeze: 'yes' })).text, /3 novembre 2026.*Version 2.*Version 1/);

    const decide = (fields, document?) => send(lead, `${file}/externe/decision`, w.save.fr, fields, document);
    const won = {
      decision: 'awarded',
      decidedOn: '2026-11-10',
      labelFrom: '2026-11-15',
      labelUntil: '2027-03-31',
    };
    assert.ok(
      (await decide({ ...won, decidedOn: '2026-10-01' })).text.includes(
        externalRefusals.DECIDED_BEFORE_FILING.fr,
      ),
    );
    assert.ok(
      (await decide({ ...won, labelUntil: '2026-01-01' })).text.includes(
        externalRefusals.UNTIL_BEFORE_FROM.fr,
      ),
    );
    await decide({ ...won, decision: 'refused' }, new File([sampleFiles.pdf], 'décision.pdf'));
    assert.match((await decide(won)).text, /Retenu.*31 mars 2027.*décision\.pdf/);
    const document = `${file}/externe/decision/document`;
    assert.deepEqual(Buffer.from(await (await lead.raw(document)).arrayBuffer()), sampleFiles.pdf);

    const commitment = { wording: 'Ouvrir le lieu', owner: 'Armor', kind: 'result', due: '2026-11-15' };
    await send(lead, `${file}/dossier/engagements`, commitmentWords.add.fr, commitment);
    const home = await lead.get('/mon-espace');
    assert.match(home.text, /Engagement à tenir : Ouvrir le lieu/);
    assert.ok(home.text.includes(w.renew.fr));
    await openTasks(lead, home);
    const progress = home.root.querySelector(`a[href^="${file}/suivi/"]`)?.getAttribute('href') ?? '';
    const kept = {
      what: 'kept',
      said: 'Ouvert',
      happened: '2026-11-20',
      url: 'https://armor.example',
      seen_on: '2026-11-20',
    };
    assert.match((await send(lead, progress, followUpWords.add.fr, kept)).text, /Tenu 1/);
    assert.doesNotMatch((await lead.get('/mon-espace')).text, /Engagement à tenir/);
    const organisationId = (await findCandidature(world.ctx, file.split('/')[2] ?? ''))?.organisationId ?? '';
    const standings = async (day: string) =>
      (await territoryCommitments(world.ctx, organisationId, day)).map((one) => one.standing);
    assert.deepEqual(
      await Promise.all(['2026-11-09', '2026-11-12', '2026-11-18', '2026-11-20'].map(standings)),
      [[], ['announced'], ['late'], ['kept']],
    );
    assert.doesNotMatch((await draftReport(lead, 2026)).text, /Ouvrir le lieu/);
    const editing = (await lead.get('/territoire/rapports/2026/modifier')).form(editWords.save.fr);
    const report = await lead.post(editing.action, { ...editing.fields, external: 'yes' });
    assert.match(reportCard(report, 'Engagements tenus'), /^Engagements tenus 1 sur 1 /);
    assert.match(report.text, /Ouvrir le lieu.*15 novembre 2026.*Tenu/);

    const press = async (button: string) => lead.submit(await lead.get(`${file}/externe`), button);
    assert.ok(
      (await lead.post(`${file}/externe`, { act: 'delete' })).text.includes(
        plain(externalRefusals.NOT_A_DRAFT.fr),
      ),
    );
    await press(w.removeDecision.fr);
    assert.equal((await lead.raw(document)).status, 404);
    await press(w.removeFiling.fr);
    const deleted = await press(w.delete.fr);
    for (const path of ['', '/dossier', '/depots/1', '/dossier.docx', '/suivi'])
      assert.equal((await lead.raw(file + path)).status, 404, path);
    assert.match((await lead.submit(deleted, w.undo.fr)).text, /Zéphyr <b> Appel Zéphyr Brouillon/);
    assert.equal((await lead.raw(`${file}/dossier`)).status, 200);
  },
);

story('nothing of an external call shows outside its team', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const calls = await listCalls(world.ctx);
  const published = await (await lead.raw('/appels/french-tech-2014?format=json')).text();
  const notACall = await send(
    lead,
    `${list}/nouveau`,
    w.create.fr,
    { ...details, source: 'file' },
    new File(['{}'], 'a.json'),
  );
  assert.match(notACall.text, /« slug » est absent/);
  const fromTemplate = await start(lead, { source: 'template', template: 'template:short' });
  assert.match((await lead.get(`${fromTemplate}/dossier`)).text, /Quels sont les atouts/);
  await send(lead, `${fromTemplate}/externe/appel`, w.save.fr, { organiser: 'Agence Zéphyr' });
  const outcome = await lead.get(`${fromTemplate}/externe`);
  assert.equal(
    (await lead.get(`${fromTemplate}/externe/appel`)).form(w.save.fr).fields.organiser,
    'Agence Zéphyr',
  );
  const restored = await lead.submit(await lead.submit(outcome, w.delete.fr), w.undo.fr);
  assert.ok(restored.root.querySelector(`a[href^="${fromTemplate}"]`));
  const file = await start(lead, { source: 'file' }, new File([published], 'appel.json'));
  await attachFile(lead, `${file}/dossier/pieces`, 'annexe', new File([sampleFiles.pdf], 'Zéphyr.pdf'));
  const { link } = await inviteLetter(world, 'Zéphyr SA', `${file}/dossier/lettres`);
  const [asked, signed] = [await world.visitor().get(link), await signLetter(world.visitor(), link)];
  assert.ok(asked.text.includes(letterSigningWords.dataExternal.fr));
  assert.ok(signed.text.includes(letterSigningWords.signedTitle.fr));
  // The signatory may choose to be listed, or to make a pledge. Nothing else may speak of publication.
  const choices = [listingWords.agree, listingWords.unlisted, pledgeWords.willBeFollowed];
  for (const { root } of [asked, signed]) {
    const rest = choices.reduce(
      (text, { fr }) => text.replace(fr, ''),
      plain(root.querySelector('main')?.text ?? ''),
    );
    assert.doesNotMatch(rest, /publi|experts|la direction du programme/i);
  }
  await send(lead, `${file}/dossier/engagements`, commitmentWords.add.fr, {
    wording: 'Zéphyr',
    owner: 'Zéphyr',
    kind: 'result',
  });
  await send(lead, `${file}/externe/depot`, w.save.fr, {});
  await send(lead, `${file}/externe/decision`, w.save.fr, { decision: 'awarded', decidedOn: '2026-11-23' });
  const { id = '' } = (await findCandidature(world.ctx, file.split('/')[2] ?? '')) ?? {};

  assert.deepEqual(await listCalls(world.ctx), calls);
  assert.deepEqual(
    (await agendaCandidatures(world.ctx, { personId: null, name: null, acting: null, mandates: [] })).filter(
      (one) => one.subject.endsWith(id),
    ),
    [],
  );
  const [visitor, office] = [world.visitor(), await world.enter('mandate/programme-office')];
  const pages = [
    '/candidatures',
    '/appels',
    '/programme',
    '/labels.json',
    '/engagements',
    '/sitemap.xml',
    '/journal',
  ];
  for (const [who, paths] of [
    [visitor, pages],
    [office, ['/mon-espace', '/instruction', '/candidatures', '/decisions']],
  ] as const)
    for (const path of paths) {
      const { status, body } = await who.get(path);
      assert.equal(status, 200, path);
      assert.doesNotMatch(body, new RegExp(`z[eé]phyr|external_|${id}`, 'i'), path);
    }
  assert.match((await visitor.get('/journal')).text, /Action privée/);
  assert.ok(!(await visitor.get('/journal?sujet=label')).text.includes('Action privée'));
  assert.doesNotMatch((await visitor.get('/recherche?q=zephyr')).text, /Zéphyr/);
  for (const who of [office, await leadOfNewTerritory(world, 'Armor')])
    for (const path of [
      '',
      '/dossier',
      '/depots/1',
      '/depots/1/dossier.pdf',
      '/dossier.zip',
      '/dossier-complet.pdf',
      '/depots/1/dossier-complet.pdf',
      '/suivi',
      '/externe',
      '/fil',
    ])
      assert.equal((await who.raw(file + path)).status, 404, path);
  for (const path of [
    '/depot',
    '/decision',
    '/fil',
    '/engagements',
    '/depots/1/recepisse.pdf',
    '/dossier/retrait',
  ])
    assert.equal((await lead.raw(file + path)).status, 404, path);
  assert.equal(
    (await (await world.enter('mandate/territory-editor')).raw(`${file}/externe/depot`)).status,
    404,
  );
});

onEmpty(
  'a figure typed in a dossier can be corrected, and no public page shows it or its source',
  async (world) => {
    const team = await leadOfNewTerritory(world, 'Armor');
    const figurePath = `${await start(team, { questions })}/dossier/chiffres/emplois`;
    const figure = {
      act: 'enter',
      asOf: '2025',
      perimeterFr: 'Zone discrète',
      sourceTitleFr: 'Étude discrète',
      sourcePublisher: 'Cabinet discret',
    };
    assert.equal(
      (await team.post(figurePath, { ...figure, once: 'figure-0', value: 'beaucoup' })).status,
      422,
    );
    const typed = await team.post(figurePath, { ...figure, once: 'figure-1', value: '731' });
    const replaces = presentedFigure(typed, 'emplois');
    await storedRow(world, 'label.figure_choice', { figure_id: replaces });
    const corrected = await team.post(figurePath, {
      ...figure,
      once: 'figure-2',
      value: '737',
      replaces,
    });
    assert.match(corrected.text, /737/);
    assert.doesNotMatch(corrected.text, /731/);
    await storedRow(world, 'label.figure_choice', {
      figure_id: presentedFigure(corrected, 'emplois'),
      version: 2,
    });
    assert.deepEqual(await allFigures(world.ctx), []);
    assert.deepEqual(await listSources(world.ctx), []);
    for (const path of ['/chiffres', '/chiffres.csv', '/chiffres.json', '/sources', '/journal'])
      assert.doesNotMatch((await world.visitor().get(path)).body, /discr[èe]t/, path);
  },
);
