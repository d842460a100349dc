// Every label's progress, and the national split. A directory is read again only when it has changed.

import { cached } from '#journal/public.ts';
import { sha256 } from '#kit/base/ids.ts';
import { memoize } from '#kit/base/memoize.ts';
import { createCache } from '#kit/cache/cache.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { ReadDb } from '#kit/db/database.ts';
import {
  type ComparedCompany,
  countedOnce,
  type Level,
  type Split,
  splitOf,
  type Tally,
  tallyOf,
} from '#register/public.ts';
import { championSirens, resultSubjects, subjectDirectory, yearReading } from '../members/years.queries.ts';
import { type Member, yearOf } from '../model/member.rules.ts';
import { declaredIn } from '../model/series.rules.ts';
import { sumOf } from '../model/totals.rules.ts';
import type { CountedProgress } from './national.rules.ts';
import {
  compared,
  type Followed,
  progressOf,
  resultDay,
  sinceFirstLabel,
  type TerritoryProgress,
} from './progress.rules.ts';
import { frozenKeys, withBaseline } from './queries.ts';
import { sharedSirens, sharedSirensOfYear } from './shared-sirens.queries.ts';

type Reader = Pick<Ctx, 'db'>;

export interface NetworkProgress extends CountedProgress {
  readonly jobs: Split;
  readonly companies: Split;

  /** Each company once. Null unless each territory's cohort is known for that day. */
  readonly champions: number | null;
  /** How many further listings of one SIREN were left out of the split of jobs. */
  readonly duplicates: number;
}

/** What a territory brings to a national split: the companies that another one also has, and the sums of the rest. */
interface Share {
  readonly shared: readonly ComparedCompany[];
  readonly rest: Tally;
}

interface Contribution {
  readonly championSirens: readonly string[];
  readonly progress: TerritoryProgress;
  readonly jobs: Share | null;
  readonly companies: Share | null;
}

interface Counted extends Contribution {
  readonly isLabelled: boolean;
  readonly version: string;
}

function contributionOf(
  followed: Followed,
  day: string,
  sirens: ReadonlySet<string | null>,
): Omit<Contribution, 'championSirens'> {
  const progress = progressOf(followed, day, 'headlines');
  const shareOf = (code: string): Share => {
    const { companies, withheld } = compared(followed, code, day);
    const { shared = [], rest = [] } = Object.groupBy(companies, (one) =>
      sirens.has(one.siren) ? 'shared' : 'rest',
    );
    return { shared, rest: tallyOf(rest, withheld) };
  };
  return {
    progress,
    jobs: progress.source === 'directory' ? shareOf('territory_jobs') : null,
    companies: progress.source === 'directory' ? shareOf('territory_companies') : null,
  };
}

function nationalSplit(shares: readonly Share[]): { split: Split; duplicates: number } {
  const listings = shares.flatMap((one) => one.shared);
  const once = [...Map.groupBy(listings, (one) => one.siren).values()].map((same) =>
    same.reduce(countedOnce),
  );
  return {
    split: splitOf([...shares.map((one) => one.rest), tallyOf(once)]),
    duplicates: listings.length - once.length,
  };
}

function championCount(all: readonly Contribution[], day: string): number | null {
  const totals = all.flatMap((one) => one.progress.champions ?? []);
  if (totals.length === 0 || totals.some(({ date }) => (date ?? '') > day)) return null;
  const sirens = all.flatMap((one) => one.championSirens);
  return sumOf(totals.map((one) => one.value)) - sirens.length + new Set(sirens).size;
}

const contributions = memoize((_db: ReadDb) => createCache<Contribution>(2000));
const nationalSums = memoize((_db: ReadDb) => createCache<NetworkProgress>(8));

/** Without its last attempt, which changes no figure when it fails. */
const memberVersion = memoize((member: Member) =>
  sha256(JSON.stringify({ ...member, triedAt: null, failure: null })),
);

async function readProgress(ctx: Reader, day: string): Promise<NetworkProgress> {
  const frozen = await frozenKeys(ctx);
  const reading = await yearReading(ctx, yearOf(day));
  const subjects = await resultSubjects(ctx, day, reading);
  const unkept = subjects.flatMap(({ kept, member }) =>
    member && !kept ? { id: member.id, version: member.version } : [],
  );
  const shared = await (subjects.some((one) => one.kept)
    ? sharedSirensOfYear(ctx, yearOf(day), unkept)
    : sharedSirens(ctx, frozen.size));
  const all: Counted[] = [];
  for (const subject of subjects) {
    const { label, earlier, member, kept, isLabelled } = subject;
    const id =
      kept?.directoryId ??
      (member && declaredIn(member, yearOf(day))?.id) ??
      member?.remoteId ??
      member?.id ??
      '';
    const sirens = shared.get(id) ?? [];
    const version = sha256(
      JSON.stringify([
        day,
        label,
        earlier,
        kept?.version,
        id,
        reading,
        member && memberVersion(member),
        sirens,
        frozen.has(`${label.slug} ${id}`),
      ]),
    );
    const load = async (): Promise<Contribution> => {
      const directory = await subjectDirectory(ctx, subject, yearOf(day), reading);
      const followed = sinceFirstLabel(await withBaseline(ctx, label, directory, earlier), day);
      return {
        ...contributionOf(followed, day, new Set(sirens)),
        championSirens: await championSirens(ctx, subject),
      };
    };
    all.push({
      ...(await contributions(ctx.db).get(`${label.slug} ${day.slice(0, 4)}`, version, load)),
      isLabelled,
      version,
    });
  }
  const versions = sha256(all.map((one) => `${one.version} ${one.isLabelled}`).join());
  return nationalSums(ctx.db).get(day, versions, async () => sumContributions(all, day));
}

function sumContributions(all: readonly Counted[], day: string): NetworkProgress {
  const withJobs = all.flatMap((one) => (one.progress.jobs.split && one.jobs) ?? []);
  const countedOf = (name: 'jobs' | 'companies'): Level | null =>
    nationalSplit(all.flatMap((one) => one[name] ?? [])).split.after;
  const { split: jobs, duplicates } = nationalSplit(withJobs);
  return {
    territories: new Map(all.map(({ progress }) => [progress.labelSlug, progress])),
    jobs,
    companies: nationalSplit(all.flatMap((one) => (one.isLabelled && one.companies) || [])).split,
    counted: { jobs: countedOf('jobs'), companies: countedOf('companies') },
    champions: championCount(all, day),
    duplicates,
  };
}

const cachedProgress = cached({ dependsOn: ['network', 'label', 'evidence'], load: readProgress });

/** At the end of this year, or today: of the labels held, and of ended ones whose territory is still followed. */
export function networkProgress(ctx: Pick<Ctx, 'db' | 'now'>, year: number): Promise<NetworkProgress> {
  return cachedProgress(ctx, resultDay(year, civilDay(ctx.now())));
}
