import assert from 'node:assert/strict';
import { test } from 'node:test';
import { tryFile } from '../../../../test/harness/import-file.ts';
import { type ImportContext, labelsTarget } from './import.rules.ts';
import { planImport } from './import-plan.actions.ts';

type Answers = Readonly<Record<string, string>>;

const context: ImportContext = {
  calls: [],
  territories: [],
  ownTerritories: [],
  recorded: [
    {
      title: 'Iroise',
      date: '2019-04-03',
      until: '2022',
      carrier: '',
      departments: [],
      territoryId: null,
      callId: null,
    },
  ],
  slugs: new Set(['iroise-2019']),
  withdrawn: new Set(),
  today: '2026-11-23',
};

async function resultOf(file: string, answers?: Answers): Promise<readonly string[]> {
  const source = { name: 'Liste', url: null, mark: 'S' } as const;
  const { open, items } = await tryFile(
    labelsTarget(context),
    file,
    (read) => planImport(read, source, context),
    answers,
  );
  if (open.length > 0) return open.map((name) => `? ${name}`);
  return items.map(({ slug, date, until }) => [slug, date, until].filter(Boolean).join(' '));
}

const twice = 'Nom;Date;Fin\nArmor;2019;2022\nArmor;2019;2024';
const cases: readonly (readonly [file: string, result: readonly string[], answers?: Answers])[] = [
  [
    'Nom;Année;Décision\nArmor;2019;Labellisé\nLéon;2019;Refusé\nTrégor;2019;Retiré\nPenthièvre;2019;Ajourné',
    ['armor-2019 2019'],
  ],
  ['Nom;Année;Statut\nArmor;2019;En sommeil\nLéon;2019;', ['? blank-status', '? value:En sommeil']],
  ['Nom;Année;Verdict\nArmor;2019;Banco\nLéon;2019;Recalé', ['? column']],
  ['Nom;Année;Fin;État\nArmor;2019;2022;Expiré\nLéon;2019;;Expiré', ['armor-2019 2019 2022']],
  ['Nom;Millésime\nArmor;2019', ['? column']],
  ['Nom;Date de labellisation\nArmor;03/04/2019', ['? dates']],
  ['Name,Awarded on,Valid until\nArmor,03/04/2019,12/31/2022', ['armor-2019 2019-03-04 2022-12-31']],
  ['Nom;Date;Fin\nArmor;2019;\nArmor;14/03/2019;2022', ['armor-2019 2019-03-14 2022']],
  ['Nom;Année;Département\nArmor;2019;22.0', ['armor-2019 2019']],
  ['Nom;Année\n東京;2019\n大阪;2019', ['note-2019 2019', 'note-2019-2 2019']],
  [twice, ['? like']],
  [twice, ['armor-2019 2019 2024'], { like: 'replace' }],
  [twice, ['armor-2019 2019 2022', 'armor-2019-2 2019 2024'], { like: 'another' }],
  [twice, ['armor-2019 2019 2022'], { like: 'skip' }],
  ['Nom;Année\nIroise;2019\nIroise;2023', ['iroise-2023 2023']],
  ['Nom;Année;Fin\nIroise;2019;2025', ['? like']],
  ['Nom;Année;Fin\nIroise;2019;2025', [], { like: 'skip' }],
  ['Nom;Année\nIroise;', ['? like']],
];

test('a list of labels gives its right result, or a question', async () => {
  const results = [];
  for (const [file, , answers] of cases) results.push([file, await resultOf(file, answers)]);
  assert.deepEqual(
    results,
    cases.map(([file, result]) => [file, result]),
  );
});
