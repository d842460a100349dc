import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { xlsxOfSheets } from '#kit/formats/xlsx.ts';
import { emptyPlan, importedPlan } from '../../../../../test/harness/import-plan.ts';
import { newFundingLine, withChanges } from '../draft.rules.ts';
import { differingPart, undoChanges } from './changes.rules.ts';

interface Case {
  readonly file: string;
  /** By kind, in the order in which they are asked. No other may be asked. */
  readonly answers?: Record<string, string | string[]>;
  readonly costs?: string[];
  readonly income?: string[];
}

const cases: Record<string, Case> = {
  'sections, with years as columns and a title that gives the unit': {
    file: 'Budget en k€\n;2027;2028;Total\nDépenses\nSalon;10;20;30\nLoyer;5;5;10\nTotal;15;25;40\nRecettes\nRégion;15;20;35\nTotal;15;20;35\nReste à trouver;0;5;5',
    costs: ['Salon 30000 (2027: 10000, 2028: 20000)', 'Loyer 10000 (2027: 5000, 2028: 5000)'],
    income: ['Région 35000 (2027: 15000, 2028: 20000)'],
  },
  'totals that name the side of the lines above them': {
    file: 'Poste;2027;2028;Total, k€\nSalon;1;2;3\nLoyer;4;4;8\nDépenses;5;6;11\nRégion;5;6;11\nTotal des recettes;5;6;11',
    costs: ['Salon 3000 (2027: 1000, 2028: 2000)', 'Loyer 8000 (2027: 4000, 2028: 4000)'],
    income: ['Région 11000 (2027: 5000, 2028: 6000)'],
  },
  'a column of objectives, which may be targets or descriptions': {
    file: 'Action;Objectif;Coût €\nSalon;40 exposants;9',
    answers: { column: 'description' },
    costs: ['Salon 9'],
  },
  'totals above their lines': {
    file: 'Poste;€\nDépenses;70\nSalon;30\nLoyer;40\nRecettes;60\nRégion;50\nVille;10',
    costs: ['Salon 30', 'Loyer 40'],
    income: ['Région 50', 'Ville 10'],
  },
  'two sides, pasted from a text': {
    file: 'Le budget est équilibré.\n\n| Dépenses | Total | Recettes | Total |\n| --- | --- | --- | --- |\n| Salon | 18 000 € | Région | 12 000 € |\n| Loyer | 4 000 € | Dons | ? € |\n| **Total** | **22 000 €** | | |',
    costs: ['Salon 18000', 'Loyer 4000'],
    income: ['Région 12000', 'Dons ?'],
  },
  'two sides named above the header': {
    file: 'RECETTES;;CHARGES;\nLibellé;Montant (€);Libellé;Montant (€)\nRégion;7;Salon;9',
    costs: ['Salon 9'],
    income: ['Région 7'],
  },
  'one list with a column for the side': {
    file: 'Libellé;Type;Montant €\nSalon;Dépense;9\nRégion;Recette;7',
    costs: ['Salon 9'],
    income: ['Région 7'],
  },
  'one list with a column of amounts for each side': {
    file: 'Libellé;Dépenses (€);Recettes (€)\nSalon;9;\nRégion;;7\nTotal;9;7',
    costs: ['Salon 9'],
    income: ['Région 7'],
  },
  'a list that does not say its side or its unit': {
    file: 'Poste;Montant\nSalon;9\nRégion;7',
    answers: { table: 'mixed', unit: '3', side: ['cost', 'income'] },
    costs: ['Salon 9000'],
    income: ['Région 7000'],
  },
  'a paste without a header': {
    file: 'Salon\t9 €\nLoyer\t7 €',
    answers: { table: 'cost' },
    costs: ['Salon 9', 'Loyer 7'],
  },
  'titles alone': {
    file: 'Actions\nSalon\nOuvrir le lieu\nExporter',
    costs: ['Salon ?', 'Ouvrir le lieu ?', 'Exporter ?'],
  },
  'years as rows': {
    file: 'Financements en euros\nAnnée;Région;Ville;Total\n2027;10;5;15\n2028;20;6;26\nTotal;30;11;41',
    income: ['Région 30 (2027: 10, 2028: 20)', 'Ville 11 (2027: 5, 2028: 6)'],
  },
  'a row for each line and year': {
    file: 'Financeur;Année;Montant (€)\nRégion;2027;10\nVille;2027;5\nRégion;2028;20',
    income: ['Région 30 (2027: 10, 2028: 20)', 'Ville 5 (2027: 5)'],
  },
  'numbered years, and a column that adds them up': {
    file: 'Action (€);Année 1;Année 2;Sur la période\nSalon;1;2;3',
    answers: { firstYear: '2028' },
    costs: ['Salon 3 (2028: 1, 2029: 2)'],
  },
  'a season and last season’s accounts': {
    file: 'Recettes;Compte;Réalisé 2025-26;Prévu 2026-27\nCotisations;756;90 €;100 €',
    answers: { column: ['ignored', '2027'] },
    income: ['Cotisations 100 (2027: 100)'],
  },
  'funders whose names begin like a total': {
    file: 'Financeur;€\nTotalEnergies;300\nRégion;100\nTotal Fondation;150\nBudget total;550',
    answers: { wrongTotal: 'isLine' },
    income: ['TotalEnergies 300', 'Région 100', 'Total Fondation 150'],
  },
  'a line that happens to add up others, which the total shows': {
    file: 'Financeur;€\nRégion;100\nVille;50\nÉtat;150\nEnsemble;300',
    income: ['Région 100', 'Ville 50', 'État 150'],
  },
  'a row that adds up others under any name': {
    file: 'Financeur;€\nRégion;100\nVille;50\nPartenaires publics;150',
    answers: { maybeTotal: 'isTotal' },
    income: ['Région 100', 'Ville 50'],
  },
  'account classes above their details, and contributions in kind': {
    file: 'Charges;€;Produits;€\n60 - Achats;30;74 - Subventions;70\nFournitures;10;Région;50\nÉtudes;20;Ville;20\n64 - Personnel;40;dont fonds européens;5\nTotal;70;Total;70\nEmplois des contributions volontaires;;Contributions volontaires en nature;\nLocaux;8;Ville;8',
    costs: ['Fournitures 10', 'Études 20', '64 - Personnel 40'],
    income: ['Région 50', 'Ville 20', 'Ville, in kind 8'],
  },
  'a total that does not add up': {
    file: 'Dépenses;€\nSalon;30\nLoyer;40\nTotal;80',
    answers: { wrongTotal: 'isTotal' },
    costs: ['Salon 30', 'Loyer 40'],
  },
  'a row whose total is above its years': {
    file: 'Action;2027;2028;Total €\nSalon;10;20;50',
    answers: { rowTotal: 'restWithoutYear' },
    costs: ['Salon 50 (2027: 10, 2028: 20)'],
  },
  'empty and unknown years, which are not zero': {
    file: 'Action (€);Fin;2027;2028\nSalon;;10;\nLoyer;;10;à préciser\nÉtude;2027;15;\nSite;2028;;',
    answers: { blank: 'notKnown' },
    costs: ['Salon ? (2027: 10)', 'Loyer ? (2027: 10)', 'Étude 15 (2027: 15)', 'Site ?'],
  },
  'a row with only a title': {
    file: 'Recettes;€\nRégion;10\nMécènes;',
    answers: { bare: 'areLines' },
    income: ['Région 10', 'Mécènes ?'],
  },
  'a point that may separate thousands': {
    file: 'Dépenses;k€\nSalon;1.250',
    answers: { mark: 'thousands' },
    costs: ['Salon 1250000'],
  },
  'a point that other cells show to be decimal': {
    file: 'Dépenses;M€\nSalon;1.250\nLoyer;0.6',
    costs: ['Salon 1250000', 'Loyer 600000'],
  },
  'a range and a negative amount': {
    file: 'Dépenses;€\nSalon;10 à 20\nLoyer;-5\nÉtude;3',
    answers: { amount: ['15 k€', 'à préciser'] },
    costs: ['Salon 15000', 'Loyer ?', 'Étude 3'],
  },
  'years that are due dates': {
    file: 'Action;Échéance\nBâtiment;2028\nSalons;2029',
    costs: ['Bâtiment ?', 'Salons ?'],
  },
  'funders on an action’s row, below a row of instructions': {
    file: 'Titre de l’action;Financeur 1;Montant € HT;Budget total € HT;Date de début\nChamp texte;Champ texte;Champ numérique;Champ numérique;Champ date\nSalon;Région;10;30;2027-03-15',
    answers: { wordy: 'isTitle' },
    costs: ['Salon 30'],
    income: ['Région 10'],
  },
  'a text with a date of export, a code fence and accents as macOS writes them': {
    file: '```csv\nExport du 2026-11-02\nFinanceur;Montant (€)\nRe\u0301gion;10\n```',
    income: ['Région 10'],
  },
  'a note whose brackets may name a currency': {
    file: 'Recettes;Montant\nRégion;10 €\n\nSource : le bilan (F)',
    answers: { bare: 'areTitles' },
    income: ['Région 10'],
  },
  'a table below a sentence that speaks of another currency': {
    file: 'Le voyage de la délégation, que notre partenaire nous facture en dollars, est converti au taux du jour.\nDépenses;Montant\nSalon;10 €',
    costs: ['Salon 10'],
  },
  'a short table with notes below it, further left': {
    file: ';Recettes;€\n;Région;10\nVoté en mars\nÀ revoir en juin',
    income: ['Région 10'],
  },
  'a table of contributions in kind, below one that leaves them out': {
    file: 'Budget hors apports en nature\nFinanceur;€\nRégion;10\n\nSoutiens en nature\nIls ne passent pas par les comptes.\nFinanceur;€\nVille;5',
    income: ['Région 10', 'Ville, in kind 5'],
  },
  'dates that begin with the month': {
    file: 'Action;Début;Fin\nSalon;3/15/2027;4/1/2028',
    costs: ['Salon ?'],
  },
  'a column that says who pays': {
    file: 'Action;Coût 2027;Coût 2028;Total;Qui paie\nSalon;10 €;20 €;30 €;Métropole\nMaison;300 €;200 €;500 €;Métropole 60 %, Région Sud 40 %',
    answers: { soleFunder: 'wholeCost' },
    costs: ['Salon 30 (2027: 10, 2028: 20)', 'Maison 500 (2027: 300, 2028: 200)'],
    income: ['Métropole 30 (2027: 10, 2028: 20)', 'Métropole 300', 'Région Sud 200'],
  },
  'payers with clear figures, unclear ones and none': {
    file: 'Action;Financé par;Coût (€)\nSalon;France 2030 (1 500 €) et Ville : 2,5 k€;9000\nLoyer;État, CCI;5\nSite;Région 10 à 20 k€;7\nÉtude;Banque;8\nFête;à préciser;1\nPrix;12,5 % Ville;80',
    answers: { soleFunder: 'notKnown' },
    costs: ['Salon 9000', 'Loyer 5', 'Site 7', 'Étude 8', 'Fête 1', 'Prix 80'],
    income: [
      'France 2030 1500',
      'Ville 2500',
      'État ?',
      'CCI ?',
      'Région 10 à 20 k€ ?',
      'Banque ?',
      'Ville 10',
    ],
  },
  'a funder before an amount that may be its own or the cost': {
    file: 'Action;Financeur;Montant €\nSalon;Région;9',
    answers: { column: 'funderAmount' },
    costs: ['Salon ?'],
    income: ['Région 9'],
  },
  'a column for each funder': {
    file: 'Action;Coût (€);Région;Ville\nSalon;30;20;10\nLoyer;5;;5\nTotal;35;20;15',
    answers: { column: ['funderAmount', 'funderAmount'] },
    costs: ['Salon 30', 'Loyer 5'],
    income: ['Région 20', 'Ville 10', 'Ville 5'],
  },
};

for (const [name, { file, answers = {}, costs = [], income = [] }] of Object.entries(cases))
  test(`a plan is read from ${name}`, async () => {
    const read = await importedPlan(file, answers);
    const questions = Object.entries(answers).flatMap(([kind, given]) => [given].flat().map(() => kind));
    assert.deepEqual(
      {
        questions: read.questions,
        costs: read.costs,
        income: read.income,
        isAnswered: read.isAnswered,
        faults: read.faults,
      },
      { questions, costs, income, isAnswered: true, faults: [] },
    );
    assert.deepEqual(
      (await importedPlan(file, answers, read.plan)).changes,
      [],
      'a second import changes nothing',
    );
  });

test('costs and income come from two sheets, and a formula’s result is rounded to the cent', async () => {
  const columns = [
    { head: 'Poste', type: 'text' },
    { head: '2027', type: 'money' },
  ] as const;
  const thirds = ['Salon', 'Loyer', 'Étude'].map((title) => [title, 100 / 3]);
  const read = await importedPlan(
    await xlsxOfSheets([
      { name: 'Dépenses', columns, rows: [...thirds, ['Total', 100]] },
      { name: 'Recettes', columns, rows: [['Région', 1.125]] },
    ]),
  );
  assert.deepEqual(
    [read.questions, read.costs[0], read.income],
    [[], 'Salon 33.33 (2027: 33.33)', ['Région 1.13 (2027: 1.13)']],
  );
});

test('an action keeps its other columns, and a column that has no place is reported', async () => {
  const { plan, leftOut, questions } = await importedPlan(
    'Action;Pilote;Début;Fin;Description;Cible;Statut;Partenaires\nAxe 1 : Créer\nSalon;La Ville;mars 2027;31/12/2028;"Deux jours\npar an";4 → 12 exposants;En cours;La CCI',
  );
  assert.deepEqual(questions, []);
  assert.partialDeepStrictEqual(plan, {
    head: { priorities: ['Axe 1 : Créer'] },
    actions: [
      {
        priority: 'Axe 1 : Créer',
        lead: 'La Ville',
        start: '2027-03',
        end: '2028-12-31',
        description: 'Deux jours\npar an',
      },
    ],
    targets: [{ actionId: plan.actions[0].id, startValue: 4, value: 12, wording: 'exposants' }],
  });
  assert.deepEqual(leftOut.map(({ text }) => text).sort(), ['Axe 1 : Créer', 'Partenaires', 'Statut']);
});

test('a filled cell that the plan does not take is reported', async () => {
  const reported = async (file: string, answers = {}): Promise<string[]> =>
    (await importedPlan(file, answers)).leftOut.map(({ reason, text }) => `${reason}: ${text}`);
  assert.deepEqual(
    await reported('Action;Coût €;Qui paie\nSalon;?;Ville 60 %\nSite;9;Ville 60 % + État 50 %'),
    ['share: Ville 60 %', 'share: Ville 60 % + État 50 %'],
  );
  assert.deepEqual(await reported('Action;Cible;Valeur visée\nSalon;exposants;40\nSite;;12'), ['cell: 12']);
  assert.deepEqual(await reported('Libellé;Type;Pilote;€\nSalon;Dépense;CCI;9\nRégion;Recette;Léa;7'), [
    'cell: Léa',
  ]);
  assert.deepEqual(
    await reported('Action;Description;Objectif\nSalon;Deux jours;Vendre', { column: 'description' }),
    ['column: Description'],
  );
  assert.deepEqual(await reported('Libellé;Dépenses €;Recettes €;Budget 2027\nSalon;9;;4\nRégion;;7;3'), [
    'column: Budget 2027',
  ]);
});

test('dates that contradict each other or the costs are asked about', async () => {
  const file =
    'Action (€);Début;Fin;2027;2028\nSalon;2028;2027;1;2\nLoyer;2027-03;2027-12;3;4\nÉtude;T1;2028;5;6';
  assert.equal(
    (await importedPlan(file, { date: 'bientôt', endBeforeStart: 'swap', outsideDates: 'extend' }))
      .isAnswered,
    false,
  );
  const read = await importedPlan(file, {
    date: 'janvier 2027',
    endBeforeStart: 'swap',
    outsideDates: 'extend',
  });
  assert.deepEqual(
    read.plan.actions.map(({ start, end }) => `${start} ${end}`),
    ['2027 2028', '2027-03 2028', '2027-01 2028'],
  );
  assert.deepEqual([read.isAnswered, read.faults], [true, []]);
});

test('a state is the team’s statement, and an unknown one is asked about', async () => {
  const file =
    'Financeur;État;Nature;€\nRégion;Votée;;1\nVille;Acquis;en nature;2\nÉtat;voté (pièce dans Totem);;5';
  const { plan, questions } = await importedPlan(file, { word: 'promised' });
  assert.deepEqual(questions, ['word']);
  assert.deepEqual(
    plan.funding.map(({ statedState, kind }) => `${statedState} ${kind}`),
    ['voted cash', 'promised in_kind', 'planned cash'],
  );
});

test('a second file updates the lines that it names, and the team decides on the others', async () => {
  const { plan } = await importedPlan(
    'Action (€);Pilote;2027\nSalon;La Ville;10\nLoyer;;20\n\nFinanceur (€);2027\nRégion;30',
  );
  const file = 'Action (€);Pilote;2028\nSALON;;15\nÉtude;;5';
  const kept = await importedPlan(file, {}, plan);
  assert.deepEqual(kept.questions, ['missing']);
  assert.deepEqual(kept.costs, ['SALON 25 (2027: 10, 2028: 15)', 'Loyer 20 (2027: 20)', 'Étude 5 (2028: 5)']);
  assert.equal(kept.plan.actions[0].lead, 'La Ville');
  const removed = await importedPlan(file, { missing: 'remove' }, plan);
  assert.deepEqual([removed.costs.length, removed.income], [2, ['Région 30 (2027: 30)']]);
});

test('an undo restores what the import changed or removed, and spares what was done since', async () => {
  const before = (await importedPlan('Action;Pilote;€\nSalon;La Ville;10\nLoyer;;20')).plan;
  const file =
    'Action;Pilote;Axe;€\nSalon;La CCI;Créer;11\nÉtude;;;5\nSite;;Grandir;7\n\nFinanceur;€\nRégion;1\nVille;3';
  const after = (await importedPlan(file, { missing: 'remove' }, before)).plan;
  const record = { before: differingPart(before, after), after: differingPart(after, before) };
  const undone = (current, evidenced = []) =>
    withChanges(current, undoChanges(record, current, new Set(evidenced)));
  assert.deepEqual(undone(after), before);
  const [salon, , site] = after.actions;
  const edited = withChanges(after, [
    { kind: 'action', action: { ...salon, lead: 'Le Port' } },
    { kind: 'action', action: { ...site, description: 'En deux langues' } },
  ]);
  const { head, actions, funding } = undone(edited, [after.funding[0].id]);
  assert.deepEqual(
    actions.map(({ title, lead, cost }) => [title, lead, cost.totalCents]),
    [
      ['Salon', 'Le Port', 1000],
      ['Site', null, 700],
      ['Loyer', null, 2000],
    ],
  );
  assert.deepEqual([head.priorities, funding.map(({ funder }) => funder)], [['Grandir'], ['Région']]);
});

test('an undo keeps an amount that a letter has promised, and states nothing of an edited amount', () => {
  const planOf = (totalCents: number, statedState = 'planned') => ({
    ...emptyPlan,
    funding: [{ ...newFundingLine('a', 'Région'), amount: { totalCents, byYear: {} }, statedState }],
  });
  const record = { before: planOf(100, 'voted'), after: planOf(200) };
  const undone = (current, evidenced = []) =>
    withChanges(current, undoChanges(record, current, new Set(evidenced))).funding;
  assert.deepEqual(undone(planOf(200)), record.before.funding);
  assert.deepEqual(undone(planOf(200), ['a']), planOf(200).funding);
  assert.deepEqual(undone(planOf(300)), planOf(300).funding);
});

test('prose, another currency and a file past the limits are refused', async () => {
  const list = (head: string, count: number): string =>
    [`${head};€`, ...Array.from({ length: count }, (_, rank) => `Ligne ${rank};7`)].join('\n');
  await assert.rejects(importedPlan('La Région apporte entre 2 et 3 M€ sur trois ans.'), {
    code: 'NO_TABLE',
  });
  await assert.rejects(importedPlan('Dépenses;Montant (USD)\nSalon;3'), { code: 'NOT_EUROS' });
  await assert.rejects(importedPlan(list('Action', 50_000)), { code: 'TOO_LARGE' });
  const faultsOf = async (file: string) =>
    (await importedPlan(file, {}, emptyPlan)).faults.map(({ code }) => code);
  assert.deepEqual(await faultsOf(list('Action', 200)), []);
  assert.deepEqual(await faultsOf(list('Action', 201)), ['TOO_MANY_ACTIONS']);
  assert.deepEqual(await faultsOf(list('Financeur', 101)), ['TOO_MANY_FUNDERS']);
  assert.deepEqual(await faultsOf('Action (€);2027;2037\nSalon;1;1'), ['TOO_MANY_YEARS']);
});

test('each question on a unit names its table', async () => {
  const { asked } = await importedPlan('Action;2027\nSalon;30000\n\nFinanceur;2027\nRégion;30000');
  const labels = asked.filter(({ name }) => name.startsWith('unit')).map(({ label }) => label.en);
  assert.match(labels.join(), /Action, Salon.*Financeur, Région/);
});

test('the plan of Getting started is imported without a question, in both languages', async () => {
  for (const page of ['docs/GETTING-STARTED.md', 'docs/GETTING-STARTED.fr.md']) {
    const file =
      /cat > plan\.csv <<'(\w+)'\n(.*?)\n\1\n/s.exec(readFileSync(page, 'utf8'))?.[2] ?? assert.fail(page);
    const { plan, questions } = await importedPlan(file);
    assert.deepEqual(questions, []);
    assert.deepEqual(
      plan.actions.map(({ cost }) => cost.totalCents),
      [300_000_00, 200_000_00],
    );
    assert.deepEqual(
      plan.funding.map(({ funderKind }) => funderKind),
      ['council', 'private'],
    );
  }
});
