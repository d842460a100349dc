// An office and three territories from 2027 to 2030. The facts are plain lists, so that a test can add them up on its own.
import type { Entry } from '#network/model/summary.rules.ts';
import { freezeMemberBaselines } from '#network/progress/actions.ts';
import { allowLoopback, company, order, SimulatedTerritory, startSite } from './network-site.ts';
import {
  addPledges,
  type Grant,
  giveLabel,
  openFunds,
  type Pledge,
  payGrant,
  recoverGrant,
  sirenOfCompany,
} from './results-steps.ts';
import type { World } from './world.ts';

export const years = [2027, 2028, 2029, 2030] as const;

/** Each is labelled in March of its year, when the last known headcounts are those of the year before. */
export const territories = [
  { slug: 'armor', name: 'Armor Tech', department: '22', since: 2027 },
  { slug: 'causses', name: 'Causses Numérique', department: '12', since: 2027 },
  { slug: 'vosges', name: 'Vosges Innovation', department: '88', since: 2028 },
] as const;

export interface Firm {
  readonly number: number;
  readonly listedBy: readonly string[];
  readonly jobs: Readonly<Record<number, number>>;
  readonly founded?: number;
  readonly listed?: number;
  readonly closed?: number;
  readonly isLaboratory?: true;
}

const lateImport = Array.from(
  { length: 300 },
  (_, rank): Firm => ({
    number: 1000 + rank,
    listedBy: ['causses'],
    listed: 2030,
    jobs: { 2030: 3 + (rank % 9) },
  }),
);

export const firms: readonly Firm[] = [
  { number: 101, listedBy: ['armor'], jobs: { 2026: 400, 2027: 430, 2028: 455, 2029: 490, 2030: 520 } },
  { number: 102, listedBy: ['armor', 'causses'], jobs: { 2026: 120, 2027: 131, 2029: 164 } },
  { number: 103, listedBy: ['armor'], jobs: { 2026: 45, 2028: 30 }, closed: 2029 },
  { number: 104, listedBy: ['armor'], jobs: { 2028: 6, 2030: 27 }, founded: 2028, listed: 2028 },
  { number: 105, listedBy: ['armor'], jobs: {} },
  { number: 106, listedBy: ['armor'], jobs: { 2026: 900, 2029: 1400 }, isLaboratory: true },
  { number: 201, listedBy: ['causses'], jobs: { 2026: 210, 2028: 190, 2030: 181 } },
  { number: 301, listedBy: ['vosges'], jobs: { 2027: 75, 2030: 68 } },
  ...lateImport,
];

export const pledges: Readonly<Record<string, readonly Pledge[]>> = {
  armor: [
    {
      wording: 'Financer la mission d’animation',
      kind: 'cash',
      euros: 300_000,
      due: '2027-12',
      keptOn: '2027-11-04',
    },
    { wording: 'Ouvrir un bâtiment totem', kind: 'in_kind', due: '2028-06', keptOn: '2029-02-10' },
    { wording: 'Atteindre 800 emplois', kind: 'result', jobs: 800, due: '2032' },
  ],
  causses: [{ wording: 'Financer un incubateur', kind: 'cash', due: '2029' }],
};

interface DatedGrant extends Grant {
  readonly year: number;
  /** Null for elsewhere. */
  readonly territory: string | null;
  readonly recovered?: { readonly year: number; readonly euros: number };
}

export const grants: readonly DatedGrant[] = [
  {
    year: 2027,
    company: 101,
    territory: 'armor',
    axis: 'acceleration',
    tranches: [2_000_000, 1_500_000],
    reported: { startups: '24', jobs: '61' },
  },
  {
    year: 2027,
    company: 103,
    territory: 'armor',
    axis: 'attractiveness',
    tranches: [90_000],
    recovered: { year: 2029, euros: 35_000 },
  },
  {
    year: 2028,
    company: 201,
    territory: 'causses',
    axis: 'attractiveness',
    tranches: [140_000, 60_000],
    reported: { contacts: '85' },
  },
  {
    year: 2028,
    company: 901,
    territory: null,
    axis: 'acceleration',
    tranches: [750_000],
    reported: { startups: '9' },
  },
  // Two territories list this company, and the office has not said whose the award is.
  {
    year: 2029,
    company: 102,
    territory: null,
    axis: 'attractiveness',
    tranches: [48_000],
    reported: { contacts: '17' },
  },
  { year: 2030, company: 301, territory: 'vosges', axis: 'other', tranches: [25_000, 5000] },
];

/** A territory's directory at the end of a year. */
function directoryOf(slug: string, year: number): Entry[] {
  return firms
    .filter(({ listedBy, listed = 0 }) => listedBy.includes(slug) && listed <= year)
    .map(({ number, jobs, founded = 2010, listed = 2026, closed, isLaboratory }) => {
      const known = Object.entries(jobs).filter(([measured]) => Number(measured) <= year);
      const closedIn = closed !== undefined && closed <= year ? closed : null;
      return company(`Entreprise ${number}`, {
        siren: sirenOfCompany(number),
        isCompany: !isLaboratory,
        jobs: Object.fromEntries(known),
        closedIn,
        details: {
          kind: isLaboratory ? 'laboratory' : 'sme',
          communeCode: null,
          foundedOn: `${founded}-05-01`,
          closedOn: closedIn ? `${closedIn}-05-01` : null,
          listedOn: `${listed}-06-01`,
          turnover: {},
          jobsEnteredOn: Object.fromEntries(known.map(([measured]) => [measured, `${measured}-12-01`])),
        },
      });
    });
}

/** Plays the four years on the example. `atYearEnd` runs each December. */
export async function playFourYears(world: World, atYearEnd: (year: number) => Promise<void>): Promise<void> {
  allowLoopback(world);
  await openFunds(world);
  const sites = await Promise.all(
    territories.map(async (one) => {
      const simulated = new SimulatedTerritory(
        one.name,
        directoryOf(one.slug, one.since - 1),
        one.department,
      );
      if (one.slug !== 'vosges') simulated.select(['entreprise-101', 'entreprise-102']);
      return { ...one, simulated, site: await startSite(() => simulated.files()) };
    }),
  );
  const awards = new Map<DatedGrant, string>();
  try {
    for (const year of years) {
      world.at(`${year}-03-01T09:00:00Z`);
      for (const { slug, site } of sites.filter((one) => one.since === year)) {
        await giveLabel(world, slug);
        await addPledges(world, slug, pledges[slug] ?? []);
        await order(world, 'add', site.url, { label: slug });
      }
      await freezeMemberBaselines(world.ctx);
      world.at(`${year}-12-15T09:00:00Z`);
      for (const { slug, simulated } of sites) simulated.entries = directoryOf(slug, year);
      await order(world, 'refresh');
      for (const grant of grants.filter((one) => one.year === year))
        awards.set(grant, await payGrant(world, grant));
      for (const [{ recovered }, id] of awards)
        if (recovered?.year === year) await recoverGrant(world, id, recovered.euros);
      await atYearEnd(year);
    }
  } finally {
    for (const { site } of sites) site.close();
  }
}
