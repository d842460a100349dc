import assert from 'node:assert/strict';
import { readPosition } from '#funding/public.ts';
import {
  type Firm,
  firms,
  grants,
  playFourYears,
  pledges,
  territories,
  years,
} from '../../../test/harness/four-years.ts';
import { story, type World } from '../../../test/harness/world.ts';
import { type FileFigure, type ProgrammeFile, programmeFileShape } from '../core/file.rules.ts';
import { resultWords } from '../core/messages.ts';
import { territoryWords } from '../territory/messages.ts';
import { programmeWords } from './messages.ts';

// The expected figures are added up here from the story's plain lists, with none of Totem's rules.

type Values = Record<string, number | null>;
type Territories = readonly (typeof territories)[number][];

const sum = (values: readonly number[]): number => values.reduce((all, one) => all + one, 0);
const valuesOf = (figures: readonly FileFigure[] = []): Values =>
  Object.fromEntries(figures.map((one) => [one.key, one.value]));
const isThere = ({ listed = 0, closed = 9999 }: Firm, year: number): boolean =>
  listed <= year && year < closed;

function headcount(firm: Firm, year: number): number {
  const latest = Object.entries(firm.jobs).findLast(([measured]) => Number(measured) <= year);
  return isThere(firm, year) ? (latest?.[1] ?? 0) : 0;
}

function expectedProgress(held: Territories, year: number): Values {
  const rows = firms.flatMap((firm) => {
    const since = held.find(({ slug }) => firm.listedBy.includes(slug))?.since;
    return since && !firm.isLaboratory
      ? { firm, since, before: headcount(firm, since - 1), after: headcount(firm, year) }
      : [];
  });
  const isMeasured = rows.some(({ before, after }) => before !== after);
  const change = (test: (row: (typeof rows)[number]) => boolean): number | null =>
    isMeasured ? sum(rows.filter(test).map(({ before, after }) => after - before)) : null;
  const figures = {
    jobsCounted: sum(rows.map((row) => row.after)),
    jobsBaseline: sum(rows.map((row) => row.before)),
    jobsPresent: isMeasured ? sum(rows.map((row) => row.after)) : null,
    jobsChange: change(() => true),
    jobsSame: change(({ before, after }) => before > 0 && after > 0),
    jobsFounded: change(({ before, firm }) => before === 0 && firm.founded !== undefined),
    jobsListed: change(({ before, firm }) => before === 0 && firm.founded === undefined),
    jobsClosed: change(({ after }) => after === 0),
    companiesPresent: rows.filter(
      ({ firm: { listed = 0, founded = 0, closed = 9999 } }) =>
        listed <= year && founded <= year && year < closed,
    ).length,
  };
  return { ...figures, companiesCounted: figures.companiesPresent };
}

function expectedKept(held: Territories, year: number): number | null {
  const made = held.flatMap(({ slug }) => pledges[slug] ?? []);
  return made.length === 0 ? null : made.filter(({ keptOn = '9999' }) => keptOn < `${year + 1}`).length;
}

function expectedMoney(own: typeof grants, year: number): Values {
  const paid = 100 * sum(own.map((one) => one.tranches[0]));
  const recovered =
    100 * sum(own.map((one) => (one.recovered && one.recovered.year <= year ? one.recovered.euros : 0)));
  return { committed: 100 * sum(own.flatMap((one) => one.tranches)), paid, recovered, net: paid - recovered };
}

async function readJson<File>(world: World, path: string): Promise<File> {
  return (await world.visitor().raw(path)).json() as Promise<File>;
}

function checkAxes({ axes, outsideAxes, year }: ProgrammeFile): void {
  const of = (axis: string): typeof grants => grants.filter((one) => one.year <= year && one.axis === axis);
  const reported = (axis: string, name: string): number | null =>
    sum(of(axis).map((one) => Number(one.reported?.[name] ?? 0))) || null;
  const money = (axis: string): Values => ({ ...expectedMoney(of(axis), year), awards: of(axis).length });
  assert.deepEqual(valuesOf(axes[1]?.figures), {
    ...money('acceleration'),
    announced: 200_000_000_00,
    accelerators: of('acceleration').length,
    startups: reported('acceleration', 'startups'),
    jobs: reported('acceleration', 'jobs'),
    raised: null,
    exits: null,
  });
  assert.partialDeepStrictEqual(valuesOf(axes[2]?.figures), {
    ...money('attractiveness'),
    announced: 15_000_000_00,
    contacts: reported('attractiveness', 'contacts'),
    press: null,
  });
  assert.deepEqual(valuesOf(outsideAxes), money('other'));
}

async function checkYear(world: World, year: number): Promise<void> {
  const file = programmeFileShape.parse(await readJson(world, `/programme.json?annee=${year}`));
  const held = territories.filter((one) => one.since <= year);
  const made = grants.filter((one) => one.year <= year);
  const moneyOf = (slug: string | null): Values =>
    expectedMoney(
      made.filter((one) => one.territory === slug),
      year,
    );
  for (const territory of held) {
    const { slug, since } = territory;
    const expected = {
      ...expectedProgress([territory], year),
      ...moneyOf(slug),
      commitmentsKept: expectedKept([territory], year),
      jobsTarget: pledges[slug]?.find((one) => one.jobs)?.jobs ?? null,
      companiesBaseline: expectedProgress([territory], since - 1)['companiesPresent'],
      companiesTarget: null,
      champions: { armor: 2, causses: 1, vosges: null }[slug],
    };
    assert.deepEqual(
      { year, slug, ...valuesOf(file.territories.find((one) => one.key === slug)?.figures) },
      { year, slug, ...expected },
    );
    const own = await readJson<{ figures: FileFigure[] }>(
      world,
      `/programme/territoires/${slug}?annee=${year}&format=json`,
    );
    const { jobsCounted: _jobs, companiesCounted: _companies, ...ofLabel } = expected;
    assert.partialDeepStrictEqual(valuesOf(own.figures), ofLabel);
  }
  // The example's Grenoble kept one commitment, its building.
  const commitmentsKept = (expectedKept(held, year) ?? 0) + 1;
  const progress = expectedProgress(held, year);
  assert.deepEqual(valuesOf(file.total), {
    ...progress,
    ...expectedMoney(made, year),
    jobsDeclared: null,
    companiesDeclared: null,
    jobsTotal: progress['jobsCounted'],
    companiesTotal: progress['companiesCounted'],
    commitmentsKept,
  });
  assert.deepEqual(valuesOf(file.elsewhere), moneyOf(null));
  assert.partialDeepStrictEqual(valuesOf(file.axes[0]?.figures), {
    labelled: held.length,
    // Company 102 is a champion in two territories.
    champions: 2,
    jobsSame: progress['jobsSame'],
    commitmentsKept,
  });
  checkAxes(file);

  const { totals } = await readPosition(world.ctx, { day: file.day, books: 'reels' });
  const rows = [...file.territories.map((one) => one.figures), file.elsewhere].map(valuesOf);
  assert.deepEqual(
    ['committed', 'paid', 'recovered'].map((key) => sum(rows.map((row) => row[key] ?? 0))),
    [totals.committed, totals.paid, totals.returned].map(Number),
  );
}

story('four years of results equal a separate calculation, at the time and afterwards', async (world) => {
  await playFourYears(world, (year) => checkYear(world, year));
  const visitor = world.visitor();
  const page = await visitor.get('/programme');
  const row = page.row(programmeWords.byTerritory, 'Armor Tech');
  row.cell(programmeWords.jobs).shows('565 → 711', '800');
  (await visitor.follow(row, '+164')).row(territoryWords.byCompany, 'Entreprise 101').shows('+120');
  const awards = await visitor.follow(
    page.row(programmeWords.byTerritory, programmeWords.elsewhere),
    '798 000 €',
  );
  awards.shows('Entreprise 901', 'Entreprise 102', '798 000 €');
  awards.lacks('Entreprise 101');
  const pledge = (await visitor.follow(row, 'Armor Tech')).row(territoryWords.means, 'mission d’animation');
  pledge.shows('300 000 €', 'Constaté sur place.');
  page.lacks(resultWords.rehearsal);
  const { axes } = await readJson<ProgrammeFile>(world, '/programme.json');
  const { paid, announced } = valuesOf(axes[1]?.figures);
  const bar = page.root.querySelector('[aria-labelledby="card-acceleration"] rect');
  assert.equal(bar.getAttribute('width'), `${Math.round((100 * paid) / announced)}%`);
  assert.equal(axes[0]?.figures[1]?.key, 'jobsChange');
  assert.match(
    (await visitor.get('/programme.csv')).body,
    /^2030,territory,armor,Armor Tech,net,[^,]+,2055000\.00,EUR,/m,
  );

  world.at('2031-01-02T09:00:00Z');
  for (const year of years) await checkYear(world, year);
  const beforeLedger = await readJson<ProgrammeFile>(world, '/programme.json?annee=2015');
  assert.equal(valuesOf(beforeLedger.total)['paid'], null);

  // What was achieved stays once every label has ended.
  const held = await readJson<ProgrammeFile>(world, '/programme.json');
  world.at('2060-01-02T09:00:00Z');
  const ended = await readJson<ProgrammeFile>(world, '/programme.json');
  assert.deepEqual(valuesOf(ended.total), valuesOf(held.total));
  assert.equal(valuesOf(ended.axes[0]?.figures)['champions'], 2);
  for (const { slug } of territories) {
    const [before, after] = [held, ended].map((file) => file.territories.find((one) => one.key === slug));
    assert.equal(after.label.state, 'ended');
    assert.deepEqual(valuesOf(after.figures), valuesOf(before.figures));
  }
});
