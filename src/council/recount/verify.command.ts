import { z } from 'zod';
import { entryHash } from '#journal/public.ts';
import { parseBoundedJson } from '#kit/formats/bounded-json.ts';
import { stampOf } from '../core/wording.rules.ts';
import { type LawInFile, type OpeningFacts, type QuorumPublished, rulesOfLaw } from './facts.rules.ts';
import { readVotesFile, type VotesRead } from './file-input.command.ts';
import { checkRounds, checkSingle, type EldestTold } from './nomination-check.rules.ts';
import type { NominationInFile, RoundInFile } from './nomination-file.rules.ts';
import type { Bench } from './room.rules.ts';
import { checkVote, type Difference, differing, lawDifferences } from './votes-check.rules.ts';
import type { JournalRowInFile, VoteInFile } from './votes-file.rules.ts';

// What the journal told when it happened, against what a file tells now. Whoever rewrites a row of the file must give it
// another fingerprint, which the public journal does not have.

type Value = z.core.util.JSONType;
type Flat = string | number | null;
type Told = Readonly<Record<string, Flat | Readonly<Record<string, Flat>>>>;

interface Row {
  readonly at: string;
  readonly event: string;
  readonly data: Readonly<Record<string, Value>>;
}

const entry = z.tuple([
  z.iso.datetime(),
  z.string(),
  z.string(),
  z.string().nullable(),
  z.string(),
  z.string(),
  z.record(z.string(), z.json()),
]);

/** The rows of a file, read; and those whose fingerprint is not the one of their text. */
export interface JournalOfFile {
  readonly rows: readonly Row[];
  readonly faults: readonly Difference[];
}

export function journalOfFile(rows: readonly JournalRowInFile[]): JournalOfFile {
  const read = rows.map((row) => ({ row, told: rowOf(row) }));
  return {
    rows: read.flatMap(({ told }) => told ?? []),
    faults: read.flatMap(({ row, told }) => {
      const hash = entryHash(row.previous, BigInt(row.seq), row.text);
      if (told !== null && hash === row.hash) return [];
      return [{ name: `journal.row ${row.seq}`, published: row.hash, recounted: hash }];
    }),
  };
}

/** What the journal told otherwise of a vote. */
export function* journalOfVote(
  { rows }: JournalOfFile,
  vote: VoteInFile,
  law: LawInFile,
): Generator<Difference> {
  const { facts, published } = vote;
  const ballots = facts.ballots.map((one) => [String(one.seat), one.choice]);
  yield* openingOf(rows, facts.opening, published.quorum);
  yield* rowOfVote(rows, 'vote.closed', vote.id, {
    ...closingOf(vote, law),
    ballots: Object.fromEntries(ballots),
  });
  if (vote.state !== 'proclaimed') return;
  const { outcome, reason } = published;
  yield* rowOfVote(rows, 'vote.proclaimed', vote.id, { outcome, reason });
}

/** The same of a round. */
export function* journalOfRound(
  { rows }: JournalOfFile,
  nomination: NominationInFile,
  round: RoundInFile,
  law: LawInFile,
): Generator<Difference> {
  const { facts, published } = round;
  const id = idsOf(nomination);
  const ballots = facts.ballots.map((one) => [String(one.seat), id(one.candidate) ?? 'abstain']);
  const votes = published.candidates.map((one) => [id(one.candidate) ?? `${one.candidate}`, one.votes]);
  yield* openingOf(rows, facts.opening, published.quorum);
  yield* rowOfVote(rows, 'vote.closed', round.id, {
    ...closingOf(round, law),
    ballots: Object.fromEntries(ballots),
    candidates: Object.fromEntries(votes),
  });
  if (round.state !== 'proclaimed') return;
  const { outcome, reason, elected } = published;
  yield* rowOfVote(rows, 'vote.proclaimed', round.id, { outcome, reason, elected: id(elected) });
}

/** The same of what a nomination decided without a ballot: its secrecy, a single candidacy. */
export function* journalOfNomination(
  { rows }: JournalOfFile,
  nomination: NominationInFile,
): Generator<Difference> {
  const { item, secrecy, single } = nomination;
  for (const { at, voices, against, abstain, outcome } of secrecy)
    yield* rowOfMoment(rows, ['secrecy.decided'], at, { item, voices, against, abstain, outcome });
  if (single === null) return;
  yield* openingOf(rows, single.opening, single.quorum);
  const candidacy = idsOf(nomination)(single.candidate);
  yield* rowOfMoment(rows, ['nomination.effected'], single.at, {
    item,
    candidacy,
    ...((nomination.posts ?? 1) > 1 && {
      candidacies: Object.fromEntries(
        nomination.candidates
          .filter((one) => one.state === 'standing')
          .map((one, index) => [index + 1, one.id]),
      ),
    }),
  });
}

function idsOf({ candidates }: NominationInFile): (rank: number | null) => string | null {
  return (rank) => candidates.find((one) => one.candidate === rank)?.id ?? null;
}

function openingOf(
  rows: readonly Row[],
  opening: OpeningFacts | null,
  quorum: QuorumPublished | null,
): Iterable<Difference> {
  if (opening === null || quorum === null) return [];
  const { present, required, inOffice } = quorum;
  return rowOfMoment(rows, ['item.opened', 'item.reopened'], opening.at, { present, required, inOffice });
}

function closingOf(
  vote: {
    readonly mode: VoteInFile['mode'];
    readonly published: Pick<VoteInFile['published'], 'present' | 'represented' | 'counted'>;
  },
  { profile, statutes }: LawInFile,
): Told {
  const { present, represented, counted } = vote.published;
  return {
    profile,
    statutes: statutes && { ...statutes },
    mode: vote.mode,
    present,
    represented,
    counted: { ...counted },
  };
}

/** The row of one vote, by its id. */
function rowOfVote(
  rows: readonly Row[],
  event: string,
  vote: string | null,
  told: Told,
): Iterable<Difference> {
  const row = rows.findLast((one) => one.event === event && one.data['vote'] === vote);
  return against(event, row, told);
}

/** An act that waits for others, or for a busy machine, is written in the journal a little after its own moment. */
const writtenWithinMs = 10_000;

/** The row of that second or of those just after; of several, the first that agrees. */
function rowOfMoment(
  rows: readonly Row[],
  events: readonly string[],
  at: string,
  told: Told,
): Iterable<Difference> {
  const [event = ''] = events;
  const then = rows.filter((one) => {
    const later = Date.parse(one.at) - Date.parse(at);
    return events.includes(one.event) && later >= 0 && later <= writtenWithinMs;
  });
  const agreeing = then.find((row) => [...against(event, row, told)].length === 0);
  return against(event, agreeing ?? then[0], told);
}

/** Thing by thing: what an older row does not tell is not compared. */
function* against(event: string, row: Row | undefined, told: Told): Generator<Difference> {
  if (!row) return void (yield { name: `journal.${event}`, published: null, recounted: 'wanted' });
  for (const [name, value] of Object.entries(told)) {
    const kept = row.data[name];
    if (kept !== undefined) yield* differing('journal.', flat(name, value), flat(name, kept));
  }
}

function flat(name: string, value: Value): Record<string, Flat> {
  if (value === null || typeof value !== 'object') return { [name]: scalar(value) };
  return Object.fromEntries(Object.entries(value).map(([key, one]) => [`${name}.${key}`, scalar(one)]));
}

function scalar(value: Value): Flat {
  return typeof value === 'string' || typeof value === 'number' ? value : null;
}

function rowOf(row: JournalRowInFile): Row | null {
  try {
    const read = entry.safeParse(parseBoundedJson(row.text));
    if (!read.success) return null;
    const [at, , , , event, , data] = read.data;
    return { at: stampOf(new Date(at)), event, data };
  } catch {
    return null;
  }
}

export interface VoteVerdict {
  readonly item: number;
  /** Null: a single candidacy, which took effect without a vote. */
  readonly vote: number | null;
  /** Of a nomination; null for any other vote. */
  readonly round: number | null;
  /** Only where the item fills several posts. */
  readonly postNumber?: number | undefined;
  readonly title: string;
  readonly verdict: 'conforming' | 'differs';
  /** In the order of the count, then what the journal told otherwise: the first is the one to look at. */
  readonly differences: readonly Difference[];
  /** A tie that the file says an age settled: taken as told, since no date of birth is published. */
  readonly eldest: EldestTold | null;
}

export type VotesVerdict =
  | {
      readonly kind: 'checked';
      readonly verdict: VoteVerdict['verdict'];
      /** Values printed as the law that its profile and its statutes do not make. */
      readonly law: readonly Difference[];
      readonly votes: readonly VoteVerdict[];
      /** Null: an older file, without the rows of the journal. */
      readonly journal: {
        readonly page: string;
        readonly rows: readonly { readonly seq: number; readonly hash: string }[];
        readonly differences: readonly Difference[];
      } | null;
    }
  /** Not a file of votes: where it stops being one. */
  | { readonly kind: 'unreadable'; readonly where: string }
  /** Of an association, in the first format: what decides there is not in it. */
  | { readonly kind: 'without_statutes' };

/** Counts every vote of a published file again: the file alone, no database. */
export function verifyVotes(text: string): VotesVerdict {
  const read = readVotesFile(text);
  if (read.kind !== 'read') return read;
  const { file } = read;
  const journal = file.journal && journalOfFile(file.journal.rows);
  const law = [...lawDifferences(file.law)];
  const votes = verdictsOf(file, journal);
  const faults = [...law, ...(journal?.faults ?? []), ...votes.flatMap((one) => one.differences)];
  return {
    kind: 'checked',
    verdict: faults.length > 0 ? 'differs' : 'conforming',
    law,
    votes,
    journal: file.journal && {
      page: file.journal.page,
      rows: file.journal.rows.map(({ seq, hash }) => ({ seq, hash })),
      differences: journal?.faults ?? [],
    },
  };
}

/** In the order of the agenda; amendments and rounds as they came. */
function verdictsOf(file: VotesRead, journal: JournalOfFile | null): readonly VoteVerdict[] {
  const bench: Bench = { seats: file.seats, groups: file.groups, rules: rulesOfLaw(file.law) };
  const sides = file.votes.map((vote) => {
    const told = journal ? journalOfVote(journal, vote, file.law) : [];
    const { item, vote: number, title } = vote;
    return verdict({ item, vote: number, round: null, title }, [...checkVote(bench, vote), ...told]);
  });
  const elections = file.nominations.flatMap((nomination) => {
    const { item, title } = nomination;
    const rounds = checkRounds(bench, nomination).map((one) => {
      const { vote, round, postNumber } = one.round;
      const told = journal ? journalOfRound(journal, nomination, one.round, file.law) : [];
      return verdict(
        { item, vote, round, ...(postNumber && { postNumber }), title },
        [...one.differences, ...told],
        one.eldest,
      );
    });
    const told = journal ? [...journalOfNomination(journal, nomination)] : [];
    if (nomination.single === null && told.length === 0) return rounds;
    const single = verdict({ item, vote: null, round: null, title }, [
      ...checkSingle(bench, nomination),
      ...told,
    ]);
    return [...rounds, single];
  });
  return [...sides, ...elections].toSorted((a, b) => a.item - b.item);
}

function verdict(
  of: Pick<VoteVerdict, 'item' | 'vote' | 'round' | 'postNumber' | 'title'>,
  differences: readonly Difference[],
  eldest: EldestTold | null = null,
): VoteVerdict {
  return { ...of, verdict: differences.length > 0 ? 'differs' : 'conforming', differences, eldest };
}
