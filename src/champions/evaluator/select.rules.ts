// The one evaluator behind `totem champions select`, the pages and the recomputation of a cohort.
import {
  accordingTo,
  type Condition,
  evaluate,
  factOf,
  rankedValue,
  type Truth,
  unmetComparisons,
} from './condition.rules.ts';
import { applyMinimum, type Competitor, type Placing, rank, type SortKey } from './places.rules.ts';

export type Company = Competitor;

export interface Track {
  readonly id: string;
  readonly requires: Condition;
  /** Absent: everyone who competes is in. */
  readonly ranking?: Ranking;
}

export interface Ranking {
  readonly by: string;
  /** Null when no source gives the number. */
  readonly places: number | null;
  readonly tieBreak: readonly SortKey[];
  readonly minimumPerGroup: number;
}

export interface Rules {
  readonly eligibility: Condition;
  readonly tracks: readonly Track[];
}

export type Verdict = 'in' | 'out' | 'undecided';

/** How a company fared in one track. */
export interface Standing {
  readonly track: Track;
  readonly outcome: Placing['outcome'] | 'unmet' | 'unknown' | 'places_unknown';
  readonly rank?: number | undefined;
  /** The lowest value that took a place by rank, or that was tied for one. */
  readonly cutoff?: string | undefined;
  readonly counterpart?: string | undefined;
}

export interface Decision {
  readonly company: Company;
  readonly verdict: Verdict;
  /** The track that admitted it. */
  readonly track: string | null;
  readonly eligible: Truth;
  /** In order, up to the track that admitted it. None when it is not eligible. */
  readonly standings: readonly Standing[];
}

interface Entry extends Decision {
  verdict: Verdict;
  track: string | null;
  standings: readonly Standing[];
}

const verdicts: Readonly<Record<Standing['outcome'], Verdict>> = {
  admitted: 'in',
  promoted: 'in',
  tied: 'undecided',
  unknown: 'undecided',
  places_unknown: 'undecided',
  outranked: 'out',
  displaced: 'out',
  unmet: 'out',
};

const noStandings: readonly Standing[] = [];

/** One decision for each company, in the order given. Ids are unique. */
export function select(rules: Rules, companies: readonly Company[]): Decision[] {
  const entries = companies.map(
    (company): Entry => ({
      company,
      verdict: 'out',
      track: null,
      eligible: evaluate(rules.eligibility, company.facts),
      standings: noStandings,
    }),
  );
  for (const track of rules.tracks) runTrack(track, entries);
  return entries;
}

function runTrack(track: Track, entries: readonly Entry[]): void {
  const { ranking } = track;
  const competing = new Map<Company, Entry>();
  const noteUnranked = unrankedNoter(track);
  for (const entry of entries) {
    if (entry.verdict === 'in' || entry.eligible === false) continue;
    const { facts } = entry.company;
    const required = evaluate(track.requires, facts);
    if (required === false) noteUnranked(entry, 'unmet');
    else if (
      required === null ||
      entry.eligible === null ||
      (ranking && rankedValue(facts, ranking.by) === null)
    )
      noteUnranked(entry, 'unknown');
    else if (!ranking) noteUnranked(entry, 'admitted');
    else if (ranking.places === null) noteUnranked(entry, 'places_unknown');
    else competing.set(entry.company, entry);
  }
  if (!ranking || ranking.places === null) return;
  const { by, places, tieBreak, minimumPerGroup: minimum } = ranking;
  const tiers = rank([...competing.keys()], [{ fact: by, order: 'highest' }, ...tieBreak], places);
  const last = tiers.findLast(([one]) => one?.outcome !== 'outranked')?.[0];
  const cutoff = (last && rankedValue(last.company.facts, by)) ?? undefined;
  if (minimum > 0) {
    const earlier = entries.filter((one) => one.verdict === 'in').map((one) => one.company);
    applyMinimum(tiers, { minimum, places, earlier });
  }
  for (const tier of tiers)
    for (const placing of tier) {
      const { company, rank, counterpart } = placing;
      const entry = competing.get(company);
      const outcome = mayTakePlace(placing, ranking, cutoff) ? 'unknown' : placing.outcome;
      if (entry) note(entry, { track, outcome, rank, cutoff, counterpart });
    }
}

/** Whether a company whose lower bound takes no place could take one with its exact value. */
function mayTakePlace({ company: { facts }, outcome }: Placing, ranking: Ranking, cutoff?: string): boolean {
  if (verdicts[outcome] !== 'out' || cutoff === undefined || factOf(facts, ranking.by) !== null) return false;
  return (
    ranking.minimumPerGroup > 0 || evaluate({ fact: ranking.by, op: '<', value: cutoff }, facts) !== true
  );
}

/** Most companies fare alike in every track, so they share one list of standings. */
function unrankedNoter(track: Track): (entry: Entry, outcome: Standing['outcome']) => void {
  const last = new Map<Standing['outcome'], Record<'before' | 'after', readonly Standing[]>>();
  return (entry, outcome) => {
    const [before, known] = [entry.standings, last.get(outcome)];
    const shared = known?.before === before ? known.after : undefined;
    note(entry, { track, outcome }, shared);
    if (!shared) last.set(outcome, { before, after: entry.standings });
  };
}

function note(
  entry: Entry,
  standing: Standing,
  standings: readonly Standing[] = entry.standings.concat(standing),
): void {
  const verdict = verdicts[standing.outcome];
  entry.standings = standings;
  if (verdict !== 'out') entry.verdict = verdict;
  if (verdict === 'in') entry.track = standing.track.id;
}

/** The rules as one source reads them. */
export function rulesAccordingTo({ eligibility, tracks }: Rules, source: string): Rules {
  return {
    eligibility: accordingTo(eligibility, source),
    tracks: tracks.map((track) => ({ ...track, requires: accordingTo(track.requires, source) })),
  };
}

export type Reason =
  | 'admitted'
  | 'promoted'
  | 'tied'
  | 'missing_facts'
  | 'depends_on_source'
  | 'threshold_unknown'
  | 'places_unknown'
  | 'not_eligible'
  | 'displaced'
  | 'outranked'
  | 'requirements_unmet';

export interface Why {
  readonly reason: Reason;
  /** The unknown facts that leave an undecided company so. */
  readonly missing: readonly string[];
}

/** The main reason for a decision. */
export function whyOf({ company: { facts }, verdict, eligible, standings }: Decision, rules: Rules): Why {
  const has = (outcome: Standing['outcome']): boolean => standings.some((one) => one.outcome === outcome);
  if (verdict === 'in') return { reason: has('promoted') ? 'promoted' : 'admitted', missing: [] };
  if (eligible === false) return { reason: 'not_eligible', missing: [] };
  if (verdict === 'out')
    return {
      reason: has('displaced') ? 'displaced' : has('outranked') ? 'outranked' : 'requirements_unmet',
      missing: [],
    };
  const unknown = unmetComparisons(rules.eligibility, facts);
  const missing: string[] = [];
  const need = (fact: string): void => {
    if (factOf(facts, fact) === null && !missing.includes(fact)) missing.push(fact);
  };
  const open = standings.filter((one) => one.outcome === 'unknown');
  for (const { track } of open) for (const one of unmetComparisons(track.requires, facts)) unknown.push(one);
  for (const one of unknown) need(one.fact);
  for (const { track } of open) if (track.ranking) need(track.ranking.by);
  if (has('tied')) return { reason: 'tied', missing };
  if (missing.length > 0) return { reason: 'missing_facts', missing };
  if (unknown.some((one) => 'values' in one && one.values)) return { reason: 'depends_on_source', missing };
  return { reason: unknown.length > 0 ? 'threshold_unknown' : 'places_unknown', missing };
}

export interface Changes {
  readonly entrants: readonly Decision[];
  readonly leavers: readonly Decision[];
  /** In under both rules. */
  readonly unchanged: readonly Decision[];
}

/** Compares two runs over the same companies, in the same order; the decisions returned are those of the second. */
export function changesBetween(before: readonly Decision[], after: readonly Decision[]): Changes {
  const among = (was: boolean, is: boolean): Decision[] =>
    after.filter((one, at) => (before[at]?.verdict === 'in') === was && (one.verdict === 'in') === is);
  return { entrants: among(false, true), leavers: among(true, false), unchanged: among(true, true) };
}
