import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { after, test } from 'node:test';
import { promisify } from 'node:util';
import { registerDiff } from '#cli/commands/register-diff.ts';
import { registerMatch } from '#cli/commands/register-match.ts';
import type { ExitCode, Io } from '#cli/io.ts';
import { beforeScript, builtUrl } from '../harness/built.ts';
import { casePath } from '../harness/cases.ts';
import { odsOf, xlsxOf } from '../harness/table-forms.ts';
import { packedZip } from '../harness/workbook.ts';

const folder = mkdtempSync(join(tmpdir(), 'totem-files-'));
after(() => rmSync(folder, { recursive: true, force: true }));

let written = 0;
function file(content: string | Uint8Array): string {
  written += 1;
  const path = join(folder, `${written}.csv`);
  writeFileSync(path, content);
  return path;
}

interface Ran {
  readonly code: ExitCode;
  /** The output, without its header. */
  readonly rows: readonly string[];
  readonly err: string;
}

async function run(command: (io: Io, out: string) => Promise<ExitCode>): Promise<Ran> {
  const said: string[] = [];
  const say = (line: string): void => void said.push(line);
  const out = file('');
  const code = await command(
    { lang: 'fr', json: false, out: say, err: say, write: say, input: Readable.from([]) },
    out,
  );
  return { code, rows: readFileSync(out, 'utf8').split('\r\n').slice(1, -1), err: said.join('\n') };
}

const [register, queries] = [casePath('match/clean-register.csv'), casePath('match/clean-queries.csv')];
const match = (against: string, asked: string, encoding?: string) =>
  run((io, out) => registerMatch(io, { against, queries: asked, out, encoding }));
const answers = ({ rows }: Ran) => rows.map((row) => row.split(',').slice(0, 3).join());
const matched = ['q1,match,999001001', 'q2,match,999001019', 'q3,match,999001027'];

test('match: each form of the queries and of the register gives the three matches', async () => {
  for (const name of [
    'clean-queries',
    'queries-french-headings',
    'queries-mixed-line-ends',
    'queries-blank-line',
    'queries-semicolons',
    'queries-windows-1252',
  ])
    assert.deepEqual(
      answers(await match(register, casePath(`match/${name}.csv`), 'windows-1252')),
      matched,
      name,
    );
  assert.deepEqual(answers(await match(casePath('match/register-insee-stock.csv'), queries)), matched);
  const contacts = file('Liste\nID;Nom;Entreprise\nq1;Tarvel;Vélorix Systèmes\nTotal;1');
  const ran = await match(register, contacts);
  assert.deepEqual(answers(ran), matched.slice(0, 1));
  assert.match(ran.err, /laissés de côté : ligne 4 \(Total\)/);
});

test('a file that is not UTF-8 is refused, with one of its lines for each value of --encoding', async () => {
  const ran = await match(register, casePath('match/queries-windows-1252.csv'));
  assert.deepEqual([ran.code, ran.rows], [2, []]);
  assert.match(ran.err, /--encoding windows-1252 +q1,Vélorix.*\n +--encoding macintosh +q1,VÈlorix/);
});

test('match: an invalid SIREN is never returned, and its row is named', async () => {
  const wrongKey = file(readFileSync(register, 'utf8').replace('999001001', '999001002'));
  for (const against of [casePath('match/register-lost-zero.csv'), wrongKey]) {
    const ran = await match(against, queries);
    assert.deepEqual(answers(ran), ['q1,none,', ...matched.slice(1)]);
    assert.match(ran.err, /SIREN invalide, ligne laissée de côté : 2 \((59900100|999001002)\)/);
  }
});

test('match: a file of which no row can be used exits 2 and says why', async () => {
  for (const [against, asked, cause] of [
    [
      register,
      file('id,intitulé\nq1,Vélorix'),
      /il manque la colonne name\. En-têtes trouvés : id, intitulé/,
    ],
    [register, file('id,name,name\nq1,a,b'), /deux colonnes name/],
    [register, file('id,name\n'), /aucune ligne ne donne un nom/],
    [file('siren,intitulé\n999001001,Vélorix'), queries, /il manque la colonne legal_name/],
    [file('siren,legal_name\n"9,99E+08",Vélorix'), queries, /2 \(9,99E\+08\)[\s\S]*aucune ligne/],
    [folder, queries, /c’est un dossier/],
  ] as const) {
    const ran = await match(against, asked);
    assert.deepEqual([ran.code, ran.rows], [2, []]);
    assert.match(ran.err, cause);
  }
});

const diff = (before: string, later: string, encoding?: string) =>
  run((io, out) => registerDiff(io, { before, after: later, key: 'siren', out, encoding }));
const before = casePath('diff/clean-before.csv');

test('diff: each form of the later edition gives the one change', async () => {
  for (const name of [
    'clean-after.csv',
    'after-decomposed-accents.csv',
    'after-spaced-siren.csv',
    'after-empty-rows.csv',
    'after-windows-1252.csv',
    'after.xlsx',
  ]) {
    const ran = await diff(before, casePath(`diff/${name}`), 'windows-1252');
    assert.deepEqual(
      [ran.code, ran.rows],
      [1, ['changed,999001019,nom,Cimétal Numérique,Cimétal Mesures']],
      name,
    );
  }
  assert.deepEqual((await diff(before, casePath('diff/after-comma-in-cell.csv'))).rows, [
    'changed,999001019,nom,Cimétal Numérique,"Cimétal, mesures"',
  ]);
  assert.deepEqual((await diff(casePath('diff/twice-before.csv'), casePath('diff/twice-after.csv'))).rows, [
    'changed,999001001,secteur,Santé,Énergie',
  ]);
});

test('diff: a file saved again by a spreadsheet differs only where a value does', async () => {
  const old = file(
    'siren,ca,création,actif,cp\n999001001,12.50,2012-03-04,true,01000\n999001019,1300.25,2009-11-23,false,38000',
  );
  const saved = file(
    'SIREN;CA;Creation;Actif;CP\n999001001;12,5;04/03/2012;VRAI;1000\n999001019;1 300,26;23/11/2009;FAUX;38000',
  );
  const ran = await diff(old, saved);
  assert.deepEqual(ran.rows, ['changed,999001001,cp,01000,1000', 'changed,999001019,ca,1300.25,"1 300,26"']);
  assert.match(ran.err, /écrites autrement .*: 5/);
});

test('diff: a cell may be longer than a spreadsheet allows, and a line of dashes is no row', async () => {
  const long = `siren,contour\n999001001,${'1 '.repeat(50_000)}`;
  assert.equal((await diff(file(long), file(`${long}\n-,-`))).code, 0);
});

test('diff: a separator too many, or no row at all, exits 2', async () => {
  const shifted = await diff(before, file('siren,nom\n999001001,Cimétal, mesures'));
  assert.equal(shifted.code, 2);
  assert.match(shifted.err, /plus de cellules que d’en-têtes, ligne 2/);
  assert.equal((await diff(file('siren,nom'), file('siren,nom'))).code, 2);
});

test('small archives that would fill the memory are refused by a process with 96 MB of heap', async () => {
  const repeated =
    '<table:table-row table:number-rows-repeated="999999"><table:table-cell table:number-columns-repeated="999"><text:p>x</text:p></table:table-cell></table:table-row>';
  const spaces = { 'a.csv': Buffer.alloc(30_000_000, 32) };
  const bombs = {
    SHEET_ZIP_SWELLS: [packedZip(spaces), packedZip(spaces, { 'a.csv': 1000 })],
    SHEET_ZIP_TOO_LARGE: [packedZip({ 'a.csv': 'x' }, { 'a.csv': 4_000_000_000 })],
    SHEET_TOO_MANY_CELLS: [
      odsOf(`<table:table>${repeated}</table:table>`),
      xlsxOf(`<row r="999999999"><c><v>1</v></c></row>${'<mergeCell ref="A1:A9999999"/>'.repeat(3)}`),
    ],
    SHEET_TOO_MANY_COLUMNS: [xlsxOf('<row r="1048576"><c r="XFD1048576"><v>1</v></c></row>')],
    SHEET_CELL_TOO_LONG: [xlsxOf(`<row><c><v>${'1'.repeat(4_000_000)}</v></c></row>`)],
    SHEET_WORKBOOK_DAMAGED: [xlsxOf('<a>'.repeat(1_000_000))],
  };
  const reader = await builtUrl(new URL('../../src/kit/tables/read-sheets.ts', import.meta.url));
  const script = `import { readFileSync } from 'node:fs'; import { lookAtSheets } from '${reader}';
    for (const path of process.argv.slice(1)) console.log(await lookAtSheets(readFileSync(path)).catch((fault) => fault.code));`;
  const { stdout } = await promisify(execFile)(process.execPath, [
    ...beforeScript,
    '--max-old-space-size=96',
    '--input-type=module',
    '--eval',
    script,
    ...Object.values(bombs).flat().map(file),
  ]);
  assert.deepEqual(
    stdout.trim().split('\n'),
    Object.entries(bombs).flatMap(([code, all]) => all.map(() => code)),
  );
});
