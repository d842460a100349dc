import assert from 'node:assert/strict';
import { parse } from 'csv-parse/sync';
import { journalHead } from '#journal/public.ts';
import { invitationWords } from '#register/for-companies/survey/messages.ts';
import { saveForm } from '../../test/harness/actor-steps.ts';
import {
  companiesTab,
  criteriaFields,
  follow,
  publishCohort,
  writeRules,
} from '../../test/harness/champions-steps.ts';
import { confirmClaimant, openLink } from '../../test/harness/claim-steps.ts';
import { addFact, importFacts } from '../../test/harness/fact-steps.ts';
import { figureGrid, presentedFigure, presentFigure } from '../../test/harness/figure-steps.ts';
import { confirmImport, judgeList } from '../../test/harness/import-steps.ts';
import { sqlOn } from '../../test/harness/other-file.ts';
import { createSurvey } from '../../test/harness/survey-steps.ts';
import { openDraft, territoryLead } from '../../test/harness/territories.ts';
import type { SeenPage, Visitor } from '../../test/harness/visitor.ts';
import { filled } from '../../test/harness/wording.ts';
import { onPeople, story, type World } from '../../test/harness/world.ts';
import { cohortWords } from './cohorts/messages.ts';
import { cohortHash } from './cohorts/snapshot.rules.ts';
import { type CohortMember, handTrack } from './core/cohort.rules.ts';
import { refusals } from './core/messages.ts';
import { findCohort, listCohorts } from './public.ts';
import { handNames, selectionWords, verdictNames } from './selection/messages.ts';
import { missingWords } from './selection/missing-facts.messages.ts';

const byTurnover = { ...criteriaFields('turnover >= 5 M€'), 'rank-fact': 'turnover', places: '2' };

/** By turnover: Zeta, Beta, Gamma, Delta. Alpha has no accounts for 2025. */
async function leadWithCompanies(world: World): Promise<Visitor> {
  const lead = await world.enter('mandate/territory-lead');
  const names = ['Alpha', 'Beta', 'Gamma', 'Delta', 'Zeta'];
  await confirmImport(
    lead,
    await judgeList(lead, `Nom;Type\n${names.map((one) => `${one};Start-up\n`).join('')}`),
  );
  await importFacts(
    lead,
    'Nom;CA 2024;CA 2025;Effectif 2015;Effectif 2025\nAlpha;9 M€;;;\nBeta;;20 M€;1100;1500\nGamma;;8 M€;;\nDelta;;4,5 M€;;\nZeta;;30 M€;;1200\n',
  );
  return lead;
}

function rowsOf(page: SeenPage, id = 'page'): string[] {
  const list = id === 'page' ? page.root.querySelector('.list') : null;
  const rows =
    list?.querySelectorAll('tbody tr') ??
    page.root.querySelectorAll(`section[aria-labelledby=${id}] tbody tr`);
  return rows.map((row) =>
    row
      .querySelectorAll('th,td')
      .filter((cell) => !cell.querySelector('input[type=checkbox]'))
      .map((cell) => cell.text)
      .join(' | ')
      .replace(/\s+/g, ' '),
  );
}

onPeople('the team writes rules in forms and reads each company’s reason', async (world) => {
  const lead = await leadWithCompanies(world);
  const rules = await writeRules(lead, 'Promotion <b>2026</b>', byTurnover);
  assert.deepEqual(rowsOf(await companiesTab(lead, rules)), [
    'Beta | Retenue | Catégorie : Principale.',
    'Zeta | Retenue | Catégorie : Principale.',
    'Alpha | En suspens | Donnée manquante : Chiffre d’affaires (les données de l’exercice 2025 manquent).',
    'Delta | Non retenue | Ne remplit les conditions d’aucune catégorie : Chiffre d’affaires : au moins 5 000 000 € (écart : 500 000 €).',
    'Gamma | Non retenue | Classée après la dernière place : Principale (écart : 12 000 000 €).',
  ]);
  assert.equal(rules.root.querySelector('h1')?.text, 'Promotion <b>2026</b>');
  assert.deepEqual(rowsOf(await lead.get(`${rules.path}?resultat=out&nom=GAM`)).length, 1);

  const eligibility = `${rules.path}/eligibilite`;
  const refused = await saveForm(
    lead,
    eligibility,
    criteriaFields('luck > 1', 'raised > 5 M$', 'growth > 5'),
  );
  assert.equal(refused.status, 422);
  assert.match(
    refused.text,
    /« luck » n’existe pas.*Les devises ne sont pas converties.*Condition 3, Période/,
  );
  assert.equal(refused.form('Enregistrer').fields['criterion-2-value'], '5 M$');
  const stale = (await lead.get(eligibility)).form('Enregistrer');
  const assessed = await saveForm(lead, eligibility, criteriaFields('innovative = oui'));
  assert.match((await lead.post(stale.action, stale.fields)).text, /modifiées entre-temps/);
  assert.match(
    rowsOf(await companiesTab(lead, assessed)).join(),
    /Beta \| En suspens \| Donnée manquante : Entreprise innovante/,
  );
  const beta = await saveForm(lead, `${rules.path}/entreprises/beta/appreciation`, {
    innovative: 'yes',
    basis: 'Jury du 3 mai',
  });
  assert.match(beta.text, /Retenue\. Catégorie.*Jury du 3 mai/);

  const earlier = await saveForm(lead, `${rules.path}/modification`, { year: '2024' });
  assert.match(
    rowsOf(await companiesTab(lead, earlier)).join(),
    /Beta \| En suspens \| .*l’exercice 2024 manque/,
  );
  const track = await follow(
    lead,
    await lead.follow(earlier, selectionWords.rules),
    'Modifier la catégorie 1',
  );
  assert.match((await saveForm(lead, track.path, { remove: 'yes' })).text, /Ajoutez une catégorie/);
  assert.match((await lead.get(`${rules.path}/publication`)).text, /rien à publier/);
});

onPeople('CHP-14 a what-if shows who enters and leaves, and stores nothing', async (world) => {
  const lead = await leadWithCompanies(world);
  const rules = await writeRules(lead, 'Essai', byTurnover);
  const head = await journalHead(world.ctx);
  const before = rowsOf(await companiesTab(lead, rules));
  const names = (page: SeenPage): string[] =>
    ['entrants', 'leavers', 'unchanged'].map((id) =>
      rowsOf(page, id)
        .map((row) => row.split(' ')[0])
        .join(),
    );
  assert.deepEqual(names(await lead.get(`${rules.path}/simulation?places-track-2=3`)), [
    'Gamma',
    '',
    'Beta,Zeta',
  ]);
  assert.deepEqual(names(await lead.get(`${rules.path}/simulation?seuil-track-2-1=25+M`)), [
    '',
    'Beta',
    'Zeta',
  ]);
  assert.equal((await lead.get(`${rules.path}/simulation?seuil-track-2-1=beaucoup`)).status, 422);
  assert.deepEqual(await journalHead(world.ctx), head);
  assert.deepEqual(rowsOf(await companiesTab(lead, rules)), before);
});

onPeople(
  'CHP-15 CHP-09 a cohort is frozen with its rules, facts, formula version and hash, and recomputes',
  async (world) => {
    const lead = await leadWithCompanies(world);
    const rules = await writeRules(lead, 'Promotion 2026', byTurnover);
    const outdated = await lead.get(`${rules.path}/publication`);
    const cohort = await publishCohort(lead, rules);
    assert.match(
      (await lead.submit(await lead.get(`${rules.path}/publication`), 'Publier le palmarès')).text,
      /porte déjà ce titre/,
    );
    await importFacts(lead, 'Nom;CA 2025\nAlpha;20 M€\n');
    assert.match(
      rowsOf(await companiesTab(lead, rules)).join(),
      /Alpha \| En suspens \| Ex æquo à la dernière place.*Beta \| En suspens/,
    );
    assert.match(
      (await lead.submit(outdated, 'Publier le palmarès', { Titre: 'Autre' })).text,
      /La sélection a changé/,
    );
    const untitled = await lead.submit(outdated, 'Publier le palmarès', { Titre: '' });
    assert.deepEqual(untitled.refusals(refusals), { titleFr: 'REQUIRED', _form: 'RESULT_CHANGED' });
    await saveForm(lead, `${rules.path}/voies/track-2`, { places: '4' });

    const visitor = world.visitor();
    const shown = await visitor.get(cohort.path);
    assert.deepEqual(rowsOf(shown), ['Beta | Principale', 'Zeta | Principale']);
    assert.match(shown.text, /Version des critères de choix ?2.*Places : 2\./);
    assert.match(
      (await follow(visitor, shown, 'Recalculer')).text,
      /identique à la liste publiée.*correspondent au code de contrôle publié.*Version des formules ?5/,
    );
    const [published] = JSON.parse((await visitor.get('/champions/cohortes.json')).body).cohorts;
    assert.deepEqual([published.selected, published.undecided, published.examined], [2, 1, 5]);
    assert.ok(shown.root.querySelector('details.fingerprint')?.text.includes(published.hash));
    const table: Record<string, string>[] = parse((await visitor.get('/champions/cohortes.csv')).body, {
      columns: true,
      bom: true,
    });
    assert.deepEqual(
      table.map((row) => [row['nom'], row['empreinte']]),
      [
        ['Beta', published.hash],
        ['Zeta', published.hash],
      ],
    );

    await sqlOn(world, 'alter table champions.snapshot disable trigger snapshot_only_added');
    await sqlOn(world, `update champions.snapshot set content = replace(content, '"8000000"', '"80000000"')`);
    assert.match(
      (await visitor.get(`${cohort.path}/verification`)).text,
      /différent de la liste.*le code de contrôle diffère/,
    );

    const withdrawn = await lead.submit(
      await follow(lead, cohort, 'Retirer le palmarès'),
      'Retirer le palmarès',
      { Motif: 'Erreur de saisie' },
    );
    assert.match(withdrawn.text, /Palmarès retiré : Erreur de saisie/);
    assert.deepEqual(
      [await listCohorts(world.ctx), await findCohort(world.ctx, 'promotion-2026')],
      [[], null],
    );
    assert.doesNotMatch((await visitor.get('/chiffres.csv')).body, /Promotion 2026/);
  },
);

onPeople('CHP-13 a company reads through its personal link the same trace as the team', async (world) => {
  const lead = await leadWithCompanies(world);
  const rules = await writeRules(lead, 'Promotion 2026', byTurnover);
  await publishCohort(lead, rules);
  const company = world.visitor();
  const claimed = await openLink(company, 'gamma', 'direction@gamma.example');
  await confirmClaimant(lead, 'direction@gamma.example');
  const own = await follow(company, claimed, 'Voir votre résultat');
  const trace = (page: SeenPage): string[] =>
    page.root.querySelectorAll('main .notice, main .facts, main table').map((one) => one.outerHTML);
  assert.match(own.text, /Non retenue\. Classée après la dernière place.*Rang ?3.*8 000 000 €/);
  assert.deepEqual(trace(own), trace(await lead.get(`${rules.path}/entreprises/gamma`)));
  await saveForm(lead, `${rules.path}/voies/track-2`, { places: '4' });
  assert.deepEqual(trace(await company.get(own.path)), trace(own));
  assert.deepEqual(
    trace(await lead.get(`${rules.path}/entreprises/gamma?promotion=promotion-2026`)),
    trace(own),
  );
  assert.equal((await company.get(own.path.replace('gamma', 'beta'))).status, 404);
});

onPeople('the team confirms a claimant, for one link, and can take it back', async (world) => {
  const lead = await leadWithCompanies(world);
  await publishCohort(lead, await writeRules(lead, 'Promotion 2026', byTurnover));
  const visitor = world.visitor();
  const result = async (slug: string, email: string): Promise<() => Promise<string>> => {
    // The outbox lists links by time.
    world.at(new Date(world.ctx.now().getTime() + 1_000).toISOString());
    const { path } = await openLink(visitor, slug, email);
    return async () => (await visitor.get(`${path}/selection`)).text;
  };
  const [gamma, stranger, zeta] = [
    await result('gamma', 'direction@gamma.example'),
    await result('gamma', 'inconnu@ailleurs.example'),
    await result('zeta', 'direction@zeta.example'),
  ];
  const publicOnly = /ne figure pas parmi les entreprises retenues\.\s*Le détail de l’évaluation est réservé/;
  assert.match(await gamma(), publicOnly);
  assert.match(await zeta(), /est retenue\. Catégorie : Principale\.\s*Le détail/);
  const list = await confirmClaimant(lead, 'direction@gamma.example');
  assert.match(list.text, /direction@gamma\.example ?Gamma ?confirmée par l’équipe/);
  assert.match(await gamma(), /Classée après la dernière place/);
  assert.match(await stranger(), publicOnly);

  const other = await territoryLead(world, 'Littoral', 'littoral@example.org');
  const form = await follow(lead, list, 'direction@gamma.example');
  assert.doesNotMatch((await other.get(`/territoires/littoral${list.path}`)).text, /gamma/);
  assert.equal((await other.get(`/territoires/littoral${form.path}`)).status, 404);
  assert.equal((await saveForm(lead, form.path, { answer: '' })).status, 422);
  await confirmClaimant(lead, 'direction@gamma.example', 'no');
  assert.match(await gamma(), publicOnly);
});

onPeople(
  'a frozen figure is masked while it is confidential, and a public correction masks nothing',
  async (world) => {
    const lead = await leadWithCompanies(world);
    const rules = await writeRules(lead, 'Promotion 2026', byTurnover);
    await publishCohort(lead, rules);
    const frozen = async (slug = 'gamma'): Promise<string> =>
      (await lead.get(`${rules.path}/entreprises/${slug}?promotion=promotion-2026`)).text;
    const withdraw = async (slug: string): Promise<void> => {
      const page = await lead.get(`/acteurs/${slug}/faits/gestion`);
      await lead.post(page.root.querySelector('form[action$=retrait]')?.getAttribute('action') ?? '', {});
    };
    await withdraw('delta');
    await importFacts(lead, 'Nom;CA 2025\nDelta;4,6 M€\n');
    await importFacts(lead, 'Nom;CA 2024\nDelta;3 M€\n', { confidential: 'yes' });
    assert.match(await frozen('delta'), /4 500 000 €/);

    const masked = /Non retenue\. Classée après la dernière place : Principale\..*confidentiel/;
    await importFacts(lead, 'Nom;CA 2025\nGamma;8 M€\n', { confidential: 'yes' });
    assert.match(await frozen(), masked);
    await withdraw('gamma');
    assert.match(await frozen(), masked);
    await importFacts(lead, 'Nom;CA 2025\nGamma;9 M€\n');
    assert.match(await frozen(), masked);
    await withdraw('gamma');
    // A file does not bring back a withdrawn figure.
    await addFact(lead, 'gamma', 'turnover', { date: '2025', value: '8000000', title: 'Comptes 2025' });
    // The team's choice covers the year, until it publishes the value.
    assert.match(await frozen(), masked);
    const correction = (await lead.get('/acteurs/gamma/faits/gestion')).root.querySelector(
      'a[href*=remplace]',
    );
    await saveForm(lead, correction?.getAttribute('href') ?? '', { confidential: 'no' });
    assert.match(await frozen(), /Rang ?3.*8 000 000 €/);
  },
);

onPeople(
  'a goal is followed at each cohort, and a company that already met it does not count',
  async (world) => {
    const lead = await leadWithCompanies(world);
    const goal = {
      titleFr: 'Deux grandes',
      target: '2',
      fact: 'headcount',
      op: '>',
      value: '1 000',
      startYear: '2015',
      source: 'Plan 2015',
    };
    const refused = await saveForm(lead, '/champions/objectifs/nouveau', {
      ...goal,
      endYear: '2015',
      url: 'javascript:1',
    });
    assert.match(refused.text, /postérieure à l’année de départ.*par http:/);
    const tool = await saveForm(lead, '/champions/objectifs/nouveau', { ...goal, endYear: '2025' });
    assert.match(tool.text, /Effectif : plus de 1 000.*Plan 2015.*Résultat non connu/);
    await publishCohort(lead, await writeRules(lead, 'Trois', { ...byTurnover, places: '3' }));
    const row = (await world.visitor().get('/champions/cohortes')).root.querySelectorAll('tbody tr').at(-1);
    assert.deepEqual(
      row?.querySelectorAll('td').map((cell) => cell.text),
      ['2025', '3', '1', '1', 'Non déterminé'],
    );
    assert.doesNotMatch(
      (await lead.submit(await follow(lead, tool, 'Retirer l’objectif'), 'Retirer l’objectif')).text,
      /Deux grandes/,
    );
  },
);

onPeople(
  'a territory selects among its companies, the programme among all, and neither reads the other’s rules',
  async (world) => {
    const lead = await leadWithCompanies(world);
    const other = await territoryLead(world, 'Littoral', 'littoral@example.org');
    await confirmImport(other, await judgeList(other, 'Nom;Type\nOcéane;Start-up\n'));
    await importFacts(other, 'Nom;CA 2025\nOcéane;50 M€\n');
    const office = await world.enter('mandate/programme-office');
    const [theirs, national] = [
      await writeRules(other, 'Côte', byTurnover),
      await writeRules(office, 'National', byTurnover),
    ];
    assert.equal(rowsOf(await companiesTab(other, theirs)).length, 1);
    const published = await publishCohort(office, national);
    assert.deepEqual(rowsOf(await office.follow(published, cohortWords.publicPage)), [
      'Océane | Principale',
      'Zeta | Principale',
    ]);
    await publishCohort(other, theirs);
    const titles = async (prefix: string): Promise<string[]> =>
      rowsOf(await world.visitor().get(`${prefix}/champions/cohortes`), 'promotions').map(
        (row) => row.split(' |')[0] ?? '',
      );
    assert.deepEqual([await titles(''), await titles('/territoires/littoral')], [['National'], ['Côte']]);
    assert.match((await other.get('/territoires/littoral/sources')).text, /Côte/);
    assert.doesNotMatch((await lead.get('/sources')).text, /Côte/);
    const path = theirs.path.replace('/territoires/littoral', '');
    for (const [visitor, address] of [
      [lead, path],
      [office, path],
      [lead, national.path],
      [lead, '/champions/cohortes/national/retrait'],
    ] as const)
      assert.equal((await visitor.get(address)).status, 404, address);

    for (const [visitor, link] of [
      [lead, 'Partir de cette édition'],
      [office, 'Reprendre ces règles pour le programme'],
    ] as const) {
      const edition = await follow(
        visitor,
        await visitor.get('/champions/editions'),
        'French Tech Next40/120 2019',
      );
      const copy = await saveForm(visitor, (await follow(visitor, edition, link)).path, { titleFr: 'Copie' });
      const { text } = await visitor.follow(copy, selectionWords.rules);
      assert.match(text, /Complétez les règles.*plus de 10 000 000 € ou 20 000 000 €, selon la source/);
    }
  },
);

onPeople(
  'confidential figures count, and outside the team’s ranking no page, file, rank, distance or hash gives them away',
  async (world) => {
    const lead = await leadWithCompanies(world);
    await importFacts(lead, 'Nom;CA 2025;Effectif 2025\nAlpha;23 456 789 €;7919\n', {
      confidential: 'yes',
      title: 'Liasse secrète',
    });
    const rules = await writeRules(lead, 'Promotion 2026', byTurnover);
    const cohort = await publishCohort(lead, rules);
    const goal = {
      titleFr: 'But',
      target: '1',
      fact: 'headcount',
      op: '>',
      value: '5000',
      startYear: '2015',
      endYear: '2030',
      source: 'Plan',
    };
    await saveForm(lead, '/champions/objectifs/nouveau', goal);
    const visitor = world.visitor();
    assert.deepEqual(rowsOf(await visitor.get(cohort.path)), ['Alpha | Principale', 'Zeta | Principale']);
    const claimed = await openLink(visitor, 'beta', 'direction@beta.example');
    await confirmClaimant(lead, 'direction@beta.example');
    const own = await follow(visitor, claimed, 'Voir votre résultat');
    assert.match(own.text, /Classée après la dernière place : Principale\..*Le rang est masqué/);
    const pages = [own, await companiesTab(lead, rules)];
    for (const path of [
      '.csv',
      '/entreprises/alpha',
      '/entreprises/beta',
      '/entreprises/zeta',
      '/publication',
      '/simulation?seuil-track-2-1=25+M',
    ])
      pages.push(await lead.get(rules.path + path));
    for (const path of ['.json', '.csv', '', '/promotion-2026', '/promotion-2026/verification'])
      pages.push(await visitor.get(`/champions/cohortes${path}`));
    pages.push(await visitor.get('/chiffres.json'), await visitor.get('/journal'));
    const [{ salt }] = (await sqlOn(world, 'select salt from champions.snapshot')) as [{ salt: string }];
    for (const { path, status, body, text } of pages) {
      assert.equal(status, 200, path);
      // The figure, its distances to Beta and to the what-if's threshold, and its source.
      assert.doesNotMatch(body, /456\D?789|543\D?211|Liasse secrète/, path);
      assert.doesNotMatch(text, /Rang ?\d|Atteint/, path);
      assert.ok(!body.includes(salt), path);
    }
    const content = {
      title: { fr: '', en: '' },
      asOf: '',
      year: 0,
      edition: null,
      eligibility: [],
      tracks: [],
    };
    const frozen = { ruleVersion: 1, rules: content, snapshot: '', admissions: [] };
    assert.notEqual(cohortHash({ ...frozen, salt }), cohortHash({ ...frozen, salt: '' }));
  },
);

story(
  'CHP-16 the example’s count has its definition, rule version, perimeter, source and date, and a dossier cites it',
  async (world) => {
    const cohort = await findCohort(world.ctx, 'champions-2026-entreprises-fictives');
    assert.deepEqual(
      cohort?.members.map(({ slug, track }) => `${slug} ${track.title.en}`),
      [
        'ardoisia-fictive Growth',
        'cablelune-fictive Growth',
        'cryptorelle-fictive Growth',
        'lumivane-fictive Unicorn',
        'sonaclair-fictive Funds raised',
        'voltalpage-fictive Funds raised',
      ],
    );
    const lead = await world.enter('mandate/territory-lead');
    const figure = await follow(
      lead,
      await lead.get(`/champions/cohortes/${cohort?.slug}?voir=regles`),
      'Définition, périmètre et source',
    );
    for (const text of [
      'retenues dans une promotion publiée',
      '(entreprises fictives), règles en version 5, annuaire de Digital Grenoble',
      '31 décembre 2025',
    ])
      assert.ok(figure.text.includes(text), text);
    assert.ok(figure.root.querySelector(`main a[href="/champions/cohortes/${cohort?.slug}"]`));

    const draft = await openDraft(lead, 'Essai', '38185');
    const rows = (await figureGrid(lead, draft)).root.querySelectorAll('.figure-row');
    const key = rows.at(-1)?.id.replace('chiffre-', '') ?? '';
    const saved = await presentFigure(lead, draft, key, cohort?.figureId ?? '');
    assert.equal(presentedFigure(saved, key), cohort?.figureId);
  },
);

onPeople('the team sees what is missing, then picks and sets aside by hand', async (world) => {
  const [lead, reader] = [await leadWithCompanies(world), world.visitor()];
  const w = selectionWords;
  const rules = await writeRules(lead, 'Promotion', byTurnover);
  const missing = rules.row(missingWords.title, '2025');
  missing.cell(missingWords.settles).is('1');
  await createSurvey(lead, { year: '2026' });
  const advice = async () => (await lead.get(rules.path)).row(missingWords.title, '2025');
  const creation = await lead.follow(await advice(), filled(missingWords.createSurvey, 2025));
  assert.deepEqual(creation.field('year').values, ['2025']);
  const survey = await createSurvey(lead, {}, '?annee=2025');
  const invitation = await lead.follow(await advice(), filled(missingWords.sendSurvey, 2025));
  invitation.shows(filled(invitationWords.counts, 0, 1));
  assert.deepEqual(invitation.field('campaign').values, [survey.split('/').at(-1)]);
  assert.equal((await lead.follow(missing, missingWords.import)).status, 200);
  assert.equal(rowsOf(await lead.get(`${rules.path}?manque=turnover`)).length, 1);

  const formFor = (query: string): Promise<SeenPage> => lead.get(`${rules.path}/decision?${query}`);
  const decide = async (query: string, decision: string, reason: string): Promise<SeenPage> =>
    lead.send((await formFor(query)).form(w.save), { decision, reason });
  assert.equal((await decide('selection=tout&resultat=undecided', 'in', ' ')).status, 422);
  await decide('selection=lignes&ligne=alpha&ligne=delta&ligne=beta', 'in', 'Avis du jury');
  await decide('selection=lignes&ligne=zeta', 'out', 'zqrachetée');
  await decide('selection=lignes&ligne=delta', 'rules', '');
  const again = await lead.follow(await lead.get(`${rules.path}/entreprises/alpha`), w.decide);
  assert.deepEqual(again.field('reason').values, ['Avis du jury']);
  await lead.send(again.form(w.save), { reason: 'Prix <b>2025</b>' });
  const exported: string[][] = parse((await lead.get(`${rules.path}.csv`)).body, { bom: true, from: 2 });
  assert.deepEqual(
    exported.map(([name, result, , decision]) => [name, result, decision]),
    [
      ['Alpha', verdictNames.in.fr, handNames.in.fr],
      ['Beta', verdictNames.in.fr, w.byRules.fr],
      ['Gamma', verdictNames.in.fr, w.byRules.fr],
      ['Delta', verdictNames.out.fr, w.byRules.fr],
      ['Zeta', verdictNames.out.fr, handNames.out.fr],
    ],
  );
  const neighbour = await territoryLead(world, 'Armor', 'lead@armor.invalid');
  for (const rest of ['.csv', '/decision?selection=tout'])
    assert.equal((await neighbour.get(rules.path + rest)).status, 404);

  (await follow(lead, await lead.get(rules.path), w.publish.fr)).shows(
    cohortWords.publishLead,
    'Prix <b>2025</b>',
  );
  const { path } = await publishCohort(lead, await lead.get(rules.path));
  await decide('selection=tout', 'rules', '');
  (await reader.get(`${path}/verification`)).notice('success');
  for (const address of [path, '/champions'])
    (await reader.get(address)).shows(handNames.in, 'Prix <b>2025</b>');
  for (const address of [
    path,
    '/champions.csv',
    '/champions/cohortes.csv',
    '/champions/cohortes.json',
    '/api/v1/cohorts',
  ]) {
    const { body } = await reader.get(address);
    assert.ok(body.includes('Prix ') && !body.includes('zqrachetée'), address);
  }
  const [cohort] = JSON.parse((await reader.get('/champions/cohortes.json')).body).cohorts;
  assert.partialDeepStrictEqual(cohort, {
    selected: 3,
    handPicked: 1,
    setAside: 1,
    undecided: 0,
    examined: 5,
  });
  assert.deepEqual(
    cohort.members.map((one: CohortMember) => [one.slug, one.track.id === handTrack.id, one.handPick]),
    [
      ['alpha', true, { reason: 'Prix <b>2025</b>' }],
      ['beta', false, undefined],
      ['gamma', false, undefined],
    ],
  );
});
