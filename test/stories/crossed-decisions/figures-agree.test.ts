// After any correction, hiding or merge, a visitor reads the same figures in the profile, the totals and each export.
import assert from 'node:assert/strict';
import { parse } from 'csv-parse/sync';
import * as fc from 'fast-check';
import { waitAMinute } from '../../harness/publishing-steps.ts';
import { seedsToPlay } from '../../harness/seeds.ts';
import { onPeople } from '../../harness/world.ts';
import { decisions } from './figures-decisions.ts';
import { type Life, startLife, year } from './figures-life.ts';
import { writers } from './figures-writers.ts';

const lives = Number(process.env['TOTEM_TEST_LIVES'] ?? 4);
const hidings = Object.entries(decisions).slice(0, 3);
/** Their figures are under indicators of their own. */
const otherMeasures = ['a figure under another name', 'local jobs'];
const moves = [...hidings, ...Object.entries(writers).filter(([name]) => !otherMeasures.includes(name))];

async function assertAgreement({ world, measure }: Life, history: string): Promise<void> {
  const read = async (path: string) => (await world.visitor().raw(path)).text();
  const table = async (path: string) => parse(await read(path), { columns: true, bom: true });
  const isMoney = measure === 'turnover';
  const subject = isMoney ? /chiffre/ : /effectif|emplois|salari/;
  const isWanted = (one) =>
    subject.test(one.indicator) && one.period.startsWith(year) && String(one.shown) === 'true';
  const rows = (await table('/acteurs/chiffres.csv')).filter(isWanted);
  const amountOf = (row) => Number(isMoney ? row.amount_eur : row.number);
  const own = rows.filter((row) => row.actor === 'orvalys').map(amountOf);

  const facts = (await table('/acteurs/faits-entreprises.csv')).filter(
    (row) => Object.values(row).includes('orvalys') && row.type === measure && row.counted === 'true',
  );
  const markers = (value: unknown) =>
    [...new Set(JSON.stringify(value).match(/(?<=")7310\d\d/g))].map(Number);
  if (facts.length > 0) assert.deepEqual(markers(facts), own, history);
  const { figures } = JSON.parse(await read('/acteurs/orvalys.json')).figures;
  assert.deepEqual(markers(figures.filter(isWanted)), own, history);
  const all = JSON.parse(await read('/acteurs/chiffres.json')).figures;
  assert.deepEqual(markers(all.filter(isWanted)), own, history);

  const digits = async (path: string) =>
    (await world.visitor().get(path)).text.replace(/(?<=\d)\s(?=\d{3}\b)/g, '');
  for (const value of own)
    assert.ok((await digits('/acteurs/orvalys/chiffres')).includes(String(value)), history);
  const sum = rows.reduce((total, row) => total + amountOf(row), 0);
  const totals = await table(`/acteurs/tableau.csv?perimetre=annuaire&annee=${year}`);
  assert.ok(
    totals.some((row) => Object.values(row).some((cell) => Number(cell) === sum)),
    `${history}\nno total is ${sum}`,
  );
}

for (const firstSeed of seedsToPlay(1))
  for (let seed = firstSeed; seed < firstSeed + lives; seed += 1)
    onPeople(`the profile, the totals and each export agree (seed ${seed})`, async (world) => {
      const numbers = await fc.sample(fc.noBias(fc.nat()), { seed, numRuns: 100 });
      const draw = <Choice>(...choices: Choice[]): Choice => choices[(numbers.pop() ?? 0) % choices.length];
      const life = await startLife(world, seed % 2 === 1 ? 'headcount' : 'turnover', draw);
      const history = [`TOTEM_TEST_SEED=${seed} TOTEM_TEST_LIVES=1`];
      const first = moves.find(([name]) => name === 'an accepted proposal of the company');
      for (let count = 0; count < 5; count += 1) {
        // A file whose only fact is confidential has nothing to import.
        const isHidden = hidings.some(([name]) => history.includes(name));
        const offered = moves.filter(
          ([name, move]) => (move.isOffered?.(life) ?? true) && !(isHidden && name === 'a file of facts'),
        );
        const [name, move] = count === 0 && seed <= 2 ? first : draw(...offered);
        history.push(name);
        waitAMinute(world);
        await move.play(life).catch((error: Error) => assert.fail([...history, error.stack].join('\n')));
        await assertAgreement(life, history.join('\n'));
      }
    });
