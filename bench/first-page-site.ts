// The sites of the first-page benchmark, filled through the forms.
import assert from 'node:assert/strict';
import { toCsv } from '#kit/formats/csv.ts';
import { factImportWords } from '#register/imports/facts.messages.ts';
import { checkColumns, sendOwnFile } from '../test/harness/import-steps.ts';
import type { Visitor } from '../test/harness/visitor.ts';
import { windowOf } from '../test/journey/in-process.ts';
import { User } from '../test/journey/user.ts';
import { nameOf } from './import-file.ts';
import { importCompanies, signedIn } from './import-totem.ts';
import { launch, type Program } from './peer-side.ts';
import { setUp } from './peer-totem.ts';

const year = new Date().getFullYear() - 1;

export interface FilledSite {
  /** The lead's session. */
  readonly cookie: string;
  readonly selectionPath: string;
}

export function startIn(checkout: string, folder: string): Promise<Program> {
  const args = ['bin/totem.mjs', 'start', '--empty', '--data', folder];
  return launch({
    node: process.execPath,
    args,
    cwd: checkout,
    env: { LOG_LEVEL: 'warn' },
    ready: '/readyz',
  });
}

export async function fillSite(checkout: string, folder: string, companies: number): Promise<FilledSite> {
  const program = await startIn(checkout, folder);
  try {
    const cookie = await setUp(program);
    const lead = signedIn(program, cookie);
    const selectionPath = await writeRules(lead);
    await importCompanies(program, cookie, companies);
    const preview = await checkColumns(lead, await sendOwnFile(lead, figuresFile(companies), 'faits.csv'));
    const form = preview.form(factImportWords.apply);
    (await lead.navigate(form.action || preview.path, form.bodyWith({}))).withStatus(200);
    // Turnovers are confidential, so this file leaves them out.
    const exported = (await program.line.get('/acteurs/faits-entreprises.csv', { cookie })).body.toString();
    assert.ok(
      exported.split('\n').length > 1.4 * companies,
      `figures are missing: ${preview.text.slice(0, 2_000)}`,
    );
    return { cookie, selectionPath };
  } finally {
    await program.stop();
  }
}

/** Each company has a headcount and a turnover. Two in five have a funding round, of which the first company's is the largest. */
function figuresFile(companies: number): string {
  const rows = Array.from({ length: companies }, (_one, rank) => {
    const [name, people] = [nameOf(rank), 5 + (rank % 90)];
    const round = [name, 'Levée de fonds', `${year}-03-14`, String(500_000 + 100 * (companies - rank))];
    return [
      [name, 'Effectif', String(year), String(people)],
      [name, 'Chiffre d’affaires', String(year), String(people * 110_000)],
      ...(rank % 5 < 2 ? [round] : []),
    ];
  });
  return toCsv(['Entreprise', 'Fait', 'Date', 'Valeur'], rows.flat());
}

/** Champions ranked by funds raised. Answers the path of their selection. */
async function writeRules(lead: Visitor): Promise<string> {
  const team = new User('The lead', windowOf(lead), []);
  await team.open('/mon-espace');
  await team.goTo('Champions');
  await team.follow('Créer des règles');
  await team.submit('Enregistrer', {
    'Titre, en français': 'Champions fictifs',
    'Date de référence': `${year}-12-31`,
    'Dernier exercice clos': String(year),
  });
  await team.follow('Ajouter une catégorie');
  await team.submit('Enregistrer', {
    'Titre, en français': 'Levées',
    'Classer par': 'Fonds levés',
    'Période du classement': '3',
    Places: '6',
  });
  return (await team.window.read()).path.replace(/[?#].*/, '');
}
