import { readFile } from 'node:fs/promises';
import type { Said } from '#kit/base/i18n.ts';
import { exampleId, sha256 } from '#kit/base/ids.ts';
import { slugKey } from '#kit/base/slug-of.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { activeMembers, everyMember } from '../members/queries.ts';
import type { StoredReading } from '../members/writes.ts';
import { type Champion, yearOf } from '../model/member.rules.ts';
import type { Entry } from '../model/summary.rules.ts';
import { exampleTerritoryId, readExampleTerritory } from '../reading/example-territory.queries.ts';
import { ReadError } from '../reading/site-client.queries.ts';
import { addFictitious } from './actions.ts';

interface Fictitious {
  readonly name: string;
  readonly departments: string[];
  readonly town: string;
  /** How many companies it lists beside its champions. They are numbered. */
  readonly others: number;
  /** Of its jobs, in percent a year. */
  readonly growth: number;
  readonly champions: readonly {
    readonly name: string;
    readonly sector: string;
    readonly pitch: Said;
    readonly jobs: number;
    readonly raisedEuros: number;
    /** A PNG in base64. */
    readonly logo: string;
  }[];
}

const yearsOfResults = 4;

/** The headcounts that lead to the last year's. */
function jobsUpTo(year: number, jobs: number, growth: number): Entry['jobs'] {
  return Object.fromEntries(
    Array.from({ length: yearsOfResults }, (_, back) => [
      year - back,
      Math.round(jobs / (1 + growth / 100) ** back),
    ]),
  );
}

/** With the dates that a baseline is worked out from, and no figure from before its founding. */
function foundedIn(year: number, entry: Entry): Entry {
  const jobs = Object.entries(entry.jobs).filter(([measured]) => Number(measured) >= year);
  return {
    ...entry,
    jobs: Object.fromEntries(jobs),
    details: {
      kind: 'startup',
      communeCode: null,
      foundedOn: `${year}-04-01`,
      closedOn: null,
      listedOn: `${year}-06-01`,
      turnover: {},
      jobsEnteredOn: Object.fromEntries(jobs.map(([measured]) => [measured, `${measured}-12-31`])),
    },
  };
}

/** The smallest companies were founded last year. */
function withDates(entry: Entry, lastYear: number): Entry {
  const isNew = (entry.jobs[lastYear] ?? 0) <= 5;
  return foundedIn(isNew ? lastYear : lastYear - yearsOfResults, entry);
}

function readingOf(
  { name, departments, town, others, growth, champions }: Fictitious,
  today: string,
): StoredReading {
  const year = yearOf(today) - 1;
  const entry = (company: string, sectors: string[], jobs: number, raised: Entry['raised']): Entry => ({
    slug: slugKey(company),
    name: `${company} (fictive)`,
    isCompany: true,
    siren: null,
    commune: town,
    sectors,
    closedIn: null,
    jobs: jobsUpTo(year, jobs, growth),
    raised,
  });
  const logos = new Map<string, Buffer>();
  const bySlug = new Map<string, Champion>();
  for (const one of champions) {
    const png = Buffer.from(one.logo, 'base64');
    const hash = sha256(png);
    logos.set(hash, png);
    bySlug.set(slugKey(one.name), { pitch: one.pitch, logo: { announced: hash, hash }, credential: null });
  }
  const indicator = { code: null, date: today };
  return {
    outline: {
      example: true,
      territory: { id: null, name, url: 'http://localhost', departments },
      indicators: { jobs: indicator, raised: indicator },
      cohorts: [
        { slug: 'fictive', title: { fr: 'Promotion fictive', en: 'Fictitious cohort' }, asOf: today },
      ],
      champions: [...bySlug].map(([slug, { pitch }]) => ({ slug, pitch, logo: null, credential: null })),
      calls: [],
    },
    entries: [
      ...champions.map((one, rank) =>
        entry(one.name, [one.sector], one.jobs, {
          // An earlier round, of a fifth of the last one.
          [year - 2 - (rank % 2)]: (one.raisedEuros * 100) / 5,
          [year]: one.raisedEuros * 100,
        }),
      ),
      ...Array.from({ length: others }, (_, rank) =>
        entry(
          `Entreprise ${rank + 1}`,
          [],
          2 + ((rank * 7) % 31),
          rank % 5 === 0 ? { [year - (rank % 2)]: 90_000_000 } : {},
        ),
      ),
    ].map((one) => withDates(one, year)),
    publicKey: null,
    issuer: null,
    version: null,
    champions: { bySlug, logos },
  };
}

/** A small fictitious network, from `example/network.json`. Answers how many territories were added; 0 when loaded before. */
export async function loadNetworkExample(ctx: Ctx): Promise<number> {
  if ((await everyMember(ctx)).length > 0) return 0;
  const { territories } = await readContent();
  const today = civilDay(ctx.now());
  await addFictitious(
    ctx,
    new Map(territories.map((one) => [exampleId(`network/${one.name}`), readingOf(one, today)])),
  );
  return territories.length;
}

/** Reads the example's own territory and answers how to add it, unless the fictitious network is gone. */
export async function prepareOwnTerritory(ctx: Ctx): Promise<(joined: Ctx) => Promise<number>> {
  if (!(await activeMembers(ctx)).some((one) => one.kind === 'example')) return async () => 0;
  const reading = await readExampleTerritory(ctx, { name: (await readContent()).ownName, version: null });
  if (reading === 'unchanged' || reading instanceof ReadError) return async () => 0;
  return async (joined) => {
    await addFictitious(joined, new Map([[exampleTerritoryId, reading]]));
    return 1;
  };
}

async function readContent(): Promise<{ ownName: string; territories: Fictitious[] }> {
  return JSON.parse(await readFile(new URL('../../../example/network.json', import.meta.url), 'utf8'));
}
