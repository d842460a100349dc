import assert from 'node:assert/strict';
import { unanswered } from '#kit/imports/questions.ts';
import { listDuplicates } from '#register/actors/duplicates/pairs.queries.ts';
import { peopleImportPath } from '#register/community/contacts/paths.rules.ts';
import { caseBytes } from '../../../../test/harness/cases.ts';
import { checkColumns, sendOwnFile } from '../../../../test/harness/import-steps.ts';
import { storedLinks } from '../../../../test/harness/link-steps.ts';
import {
  applied,
  headline,
  leadInGrenoble,
  previewed,
  undo,
} from '../../../../test/harness/list-versions.ts';
import { storedRow, storedRows } from '../../../../test/harness/stored.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';
import { summaryWords } from '../changes/summary.messages.ts';
import { countRemarks } from '../changes/summary.queries.ts';
import { factImportWords, outcomeWords } from '../facts.messages.ts';
import { importPerimeterWords } from '../perimeter/messages.ts';

type Answers = Record<string, string>;

/** `file` is a case's name, or a text. */
function preview(lead: Visitor, file: string, answers?: Answers): Promise<SeenPage> {
  return file.includes('\n')
    ? previewed(lead, file, `liste-${file.length}.csv`, answers)
    : previewed(lead, caseBytes(`third-import/${file}.csv`), `${file}.csv`, answers);
}

async function imported(lead: Visitor, file: string, answers?: Answers): Promise<SeenPage> {
  return applied(lead, await preview(lead, file, answers));
}

async function slugs(world: World, visibility: 'public' | 'team'): Promise<string[]> {
  const rows = await storedRows(world, 'register.actor', { state: 'listed', visibility });
  return rows.map((row) => String(row['slug'])).sort();
}

async function inbox(world: World): Promise<string[]> {
  return (await listDuplicates(world.ctx)).byVerdict.open.map(({ a, b }) => `${a.slug} ${b.slug}`).sort();
}

const hospital = 'centre-hospitalier-universitaire-des-trois-massifs';

onPeople('national and scraped files, imported as proposed, publish nothing invented', async (world) => {
  const lead = await leadInGrenoble(world);
  let before: string[] = [];
  const step = async (file: string, added: string[], figures: number[], answers?: Answers): Promise<void> => {
    await imported(lead, file, answers);
    const now = await slugs(world, 'public');
    const [companies, jobs, euros = 0] = await headline(lead);
    assert.deepEqual(
      [file, now.filter((slug) => !before.includes(slug)), [companies, jobs, euros / 1e6]],
      [file, added, figures],
    );
    before = now;
  };
  await imported(lead, 'members');
  before = await slugs(world, 'public');
  const rounds = await sendOwnFile(lead, caseBytes('third-import/rounds.csv'));
  assert.match(rounds.text, /Par exemple.:.Drakéo\./);
  await step('rounds', ['drakeo'], [6, 169, 46.5]);
  await storedRow(world, 'register.actor', { slug: 'talmera', website: null });
  await storedRow(world, 'register.actor', { slug: 'zyfc', website: 'https://zyfc.example' });

  const laboratories = ['cinematique-et-vision-artificielle', 'laboratoire-d-optique-des-massifs'];
  await step('laboratories', laboratories, [6, 169, 46.5]);
  assert.deepEqual(await slugs(world, 'team'), [hospital, 'sommet-inp']);
  assert.deepEqual(await inbox(world), [`${hospital} chu-des-trois-massifs`, 'sommet-inp sommet-inp-uda']);
  await step('origins', [], [6, 169, 46.5]);
  assert.ok((await storedLinks(world)).includes(`neronde spun_off_from ${laboratories[1]}`));
  await step('exhibitors', [], [6, 169, 46.5]);
  await storedRow(world, 'register.actor', { slug: laboratories[0], website: null });
  await storedRow(world, 'register.actor', { slug: 'kinova', visibility: 'team' });
  await step('closed', ['bastilor', 'iserane'], [8, 169, 46.5], { visibility: 'public' });

  await step('acquisitions', ['moveline'], [9, 169, 46.5]);
  const exits = await storedRows(world, 'register.company_fact', { type: 'exit', kind: 'acquisition' });
  assert.deepEqual(exits.map((one) => one['date']).sort(), ['2014-07-17', '2026-02-19']);
  assert.equal((await storedRows(world, 'register.company_fact_party')).length, 2);
  await storedRow(world, 'register.actor', { slug: 'moveline', commune: 'Grenoble', domains: [] });

  const national = await preview(lead, 'national-regions');
  assert.equal(national.shows(importPerimeterWords.NO_LOCAL_TOWN).root.querySelector('[data-import]'), null);
  (await preview(lead, 'national-news')).shows(factImportWords.withoutName);
  await step('national-news', [], [9, 169, 52.5]);
  await step('sites', ['navalor'], [10, 169, 52.5]);
  await step('corrections', [], [10, 215, 52.5]);
  await step('portfolio', ['moucherix', 'rachaline', 'uriagel'], [12, 215, 52.5], { visibility: 'public' });
  await step('rounds-correction', [], [12, 215, 50.5]);
});

onPeople('a file of people is sent to their own import', async (world) => {
  const lead = await leadInGrenoble(world);
  for (const name of [
    'brevo.csv',
    'brevo-bare.csv',
    'helloasso.csv',
    'luma.csv',
    'own-sheet.csv',
    'mailchimp.zip',
  ]) {
    const page = await sendOwnFile(lead, caseBytes(`people-lists/${name}`), name);
    const { path } = await lead.send(page.form('Importer des personnes'));
    assert.deepEqual([name, path, page.root.querySelector('[name=c0]')], [name, peopleImportPath, null]);
  }
  (await lead.get('/mon-espace')).lacks('Terminer l’import');
  const contacts = 'Prénom;Nom;E-mail;Entreprise;Ville\nMaud;Perlaine;maud@arvelle.example;Arvelle;Vif';
  await imported(lead, `${contacts}\nRémi;Quinsol;remi@quinsol.example;Quinsol Labs;Vif`);
  assert.deepEqual(await slugs(world, 'public'), ['arvelle', 'quinsol-labs']);
});

onPeople('a local site counts whichever row comes first, and a head office counts in full', async (world) => {
  const lead = await leadInGrenoble(world);
  for (const [rows, jobs] of [
    [['Échirolles;usine', 'Paris;siège'], 0],
    [['Paris;', 'Échirolles;'], 0],
    [['Paris;usine', 'Échirolles;siège'], 80],
  ] as const) {
    const lines = rows.map((row) => `Navalor;999000011;80;${row}`);
    const done = await imported(lead, ['Nom;SIREN;Effectif 2025;Ville;Rôle', ...lines].join('\n'));
    assert.deepEqual(await headline(lead), [1, jobs, 0]);
    await storedRow(world, 'register.actor', { state: 'listed', commune: 'Échirolles' });
    await undo(lead, done);
  }
});

onPeople('a listed company from elsewhere becomes a local site, until the undo', async (world) => {
  const lead = await leadInGrenoble(world);
  await imported(lead, 'Nom;SIREN;Ville;Effectif 2025\nNavalor;999000011;Paris;80');
  const done = await imported(lead, 'sites');
  assert.deepEqual(await headline(lead), [1, 0, 0]);
  await undo(lead, done);
  assert.deepEqual(await headline(lead), [0, 0, 0]);
});

onPeople('what most rows say decides the proposal', async (world) => {
  const lead = await leadInGrenoble(world);
  const proposed = async (head: string, rows: readonly string[]): Promise<Answers> => {
    const named = rows.map((row, at) => `Orvane ${'abcdefghijklm'[at]};${row}`);
    return (await sendOwnFile(lead, [head, ...named].join('\n'))).form('Aperçu').fields;
  };
  const kinds = [...Array(10).fill('Unité mixte'), 'Société privée', 'Équipe interne'];
  assert.equal((await proposed('Nom;Type', kinds))['kind'], unanswered);
  const towns = ['Vif', 'Vif', 'Lyon', 'Brest', 'Lille'];
  assert.equal((await proposed('Nom;Ville', towns))['outside'], 'leave');
  const layoffs = ['0.05', '0.2', '1', '0.15', '0.3'].map(
    (share) => `Vif;Santé;${share};2023-03-06;Series B`,
  );
  assert.equal((await proposed('company;city;industry;laid_off;date;stage', layoffs))['contenu'], 'actors');
  const rounds = await proposed('name;city;sector;funded_at;funded_month;funded_quarter;raised_amount_usd', [
    'Vif;Santé;2012-06-30;2012-06;2012-Q2;1750000',
  ]);
  assert.deepEqual([rounds['contenu'], rounds['c3']], ['facts', 'date']);
  const funds = ['Vif;France;5000000', 'Austin;USA;9000000', 'Pune;India;2000000'];
  assert.match((await proposed('name;city;country;funds_raised', funds))['c3'] ?? '', /^column:/);
  assert.match((await proposed('name;city;country;funds_raised_eur', funds))['c3'] ?? '', /^figure:/);
});

onPeople('a region contradicts a town in a list too, and only imported rows have remarks', async (world) => {
  const lead = await leadInGrenoble(world);
  await imported(lead, 'Nom;Ville;Secteur\nAlvor;Meylan;Santé\nBrenix;Meylan;Santé');
  const rows = ['Alvor;;Bretagne;a.example', 'Brenix;;Rhône-Alpes;b.example', 'Corvane;Grenoble;Occitanie;'];
  const page = await preview(lead, ['Société;Commune;Région;Site', ...rows].join('\n'));
  const remarks = await countRemarks(world.ctx, page.path.split('/').at(-1) ?? '');
  assert.ok(!remarks.some(({ code }) => code === 'COMMUNE_UNRESOLVED'));
  await applied(lead, page);
  assert.deepEqual(await slugs(world, 'public'), ['alvor', 'brenix']);
  await storedRow(world, 'register.actor', { slug: 'alvor', website: null });
  await storedRow(world, 'register.actor', { slug: 'brenix', website: 'https://b.example' });
});

onPeople('amounts are funds raised, rounds, or a question without an answer', async (world) => {
  const lead = await leadInGrenoble(world);
  await imported(lead, 'Name;City;Funding\nOstrelle;Grenoble;€95m');
  await storedRow(world, 'register.standing_figure', { amount_cents: 9_500_000_000n });
  const unknown = await sendOwnFile(lead, 'Nom;Ville;Cagnotte\nOstrelle;Grenoble;€95m');
  assert.equal((await checkColumns(lead, unknown)).status, 422);
  const rows = ['Datrix Partout;999000011;Vif;2024-02-15;1250000', 'Datrix;999000011;Vif;2025-09-18;3000000'];
  await imported(lead, ['Company;SIREN;City;Date;Amount', ...rows].join('\n'));
  assert.deepEqual(await headline(lead), [2, 0, 4_250_000]);
});

onPeople(
  'a file of rounds asks only about companies to create, and leaves a doubt in the inbox',
  async (world) => {
    const lead = await leadInGrenoble(world);
    await imported(lead, 'Nom;Ville\nTarvelo;Meylan');
    const head = 'Company;City;Date;Amount;Round\nTarvelo;Meylan;2025-03-18;2000000;Seed\n';
    const elsewhere = `${head}Lutévia;Paris;2025-01-14;9000000;Series B`;
    assert.equal((await sendOwnFile(lead, elsewhere)).form('Aperçu').fields['newCompanies'], undefined);
    await applied(lead, (await preview(lead, elsewhere)).shows(importPerimeterWords.OUTSIDE_PERIMETER));
    const news = 'Orvalys finaliste de la coupe régionale;Vif;2025-02-11;500000;Seed';
    await imported(lead, `${head}Tarvelo Labs;Meylan;2025-01-14;1000000;Seed\n${news}`);
    assert.deepEqual(await slugs(world, 'public'), ['tarvelo', 'tarvelo-labs']);
    assert.deepEqual(await inbox(world), ['tarvelo tarvelo-labs']);
  },
);

onPeople('a round under another date is corrected, and comes back with the undo', async (world) => {
  const lead = await leadInGrenoble(world);
  await imported(lead, 'members');
  await imported(lead, 'rounds');
  const page = (await preview(lead, 'rounds-correction')).shows(outcomeWords.corrected);
  await undo(lead, await applied(lead, page));
  await storedRow(world, 'register.standing_company_fact', { date: '2025-03-18' });
  assert.equal((await headline(lead))[2], 46.5e6);
});

onPeople('the preview opens on the public values that are replaced', async (world) => {
  const lead = await leadInGrenoble(world);
  await imported(lead, 'Nom;Ville\nAlvor;Vif\nBrenix;Vif');
  const page = await preview(lead, 'Nom;Ville;Lot\nAlvor;Vif;Nord\nBrenix;Eybens;Sud');
  assert.equal(page.rows(summaryWords.willChange)[0]?.cell(summaryWords.before).content, 'Vif (38545)');
});
