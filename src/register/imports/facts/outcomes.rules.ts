// What each fact of a file becomes. That depends on its company alone, so companies are compared a batch at a time.

import { type Cents, sumCents } from '#kit/base/money.ts';
import { present } from '#kit/base/result.ts';
import { withPauses } from '#kit/base/sequence.ts';
import { TextCounts } from '#kit/base/text-counts.ts';
import { isVaguerDate } from '#kit/dates/partial-date.ts';
import { CompactList } from '#kit/files/compact-list.ts';
import { TemporaryFile } from '#kit/files/temporary-file.ts';
import { factAsGiven } from '#register/actors/company-facts/read-fact.rules.ts';
import { batchesByCount } from '#register/actors/figures/data/batches.rules.ts';
import {
  allReports,
  type FactContent,
  type FactReport,
  type FactsByType,
  isYearTotal,
} from '#register/actors/figures/data/fact.rules.ts';
import { SameThingIndex, type SourcedFact } from '#register/actors/figures/data/same-thing.rules.ts';
import { totalInDoubt, totalOf, totalToCompare } from '#register/actors/figures/data/summary.rules.ts';
import { yearKey } from '#register/actors/model/figure.rules.ts';
import type { ImportSource } from '#register/actors/model/import-plan.rules.ts';
import { aboutFact, asCorrectionOf, type Choices, hiderOf } from '#register/actors/publishing/rules.ts';
import type { RemovedFact } from '../changes/removed.rules.ts';
import { corrections, type DroppedDeal, type EarlierList, isDeal } from '../versions/facts.rules.ts';
import { type Gain, Gains, isTotalled, plannedReport } from './gains.rules.ts';
import { redatedRounds } from './redated.rules.ts';

const outcomes = ['new', 'repeat', 'known', 'hidden', 'removed', 'withheld', 'corrected', 'redated'] as const;

/**
 * `repeat`: another report of something already there, stored and counted once. `known`: identical to a stored fact, and skipped.
 * `hidden`: identical to a public fact, which it makes confidential. `removed`: identical to a fact that the team corrected or withdrew,
 * and skipped. `withheld`: it would publish a figure that the company answered in confidence, and is skipped.
 * `corrected`: it takes the place of a fact of the list's earlier version, or of a round that its publisher dated otherwise.
 * `redated`: another source has this round under another date, and it is skipped.
 */
export type Outcome = (typeof outcomes)[number];

export interface Decision {
  readonly outcome: Outcome;
  /** The public facts that a `hidden` one replaces, or the one that it corrects. */
  readonly replaces: readonly string[];
  /** The fact that it corrects. If that one is confidential, so is this one. */
  readonly before?: FactContent | undefined;
  /** The team or its company keeps such facts confidential, so no public total gains from it. */
  readonly isKeptHidden?: boolean;
  /** The stated total to date that may include this new round. */
  readonly statedTotal?: Cents;
}

export interface StoredFacts {
  /** By actor id, confidential ones included. */
  readonly facts: ReadonlyMap<string, FactsByType>;
  readonly removed: readonly RemovedFact[];
  readonly choices?: ReadonlyMap<string, Choices>;
}

export interface FactsStore {
  /** By actor id, about how many facts `read` gives. */
  readonly counts: ReadonlyMap<string, number>;
  /** The `yearKey` of the figures that companies answered in confidence. */
  readonly confidential: ReadonlySet<string>;
  /** The ids of the actors that only the team sees. */
  readonly teamOnly: ReadonlySet<string>;
  /** The ids of those whose funds do not count in the territory. */
  readonly countedApart?: ReadonlySet<string>;
  readonly earlier?: EarlierList | undefined;
  read(actorIds: readonly string[]): Promise<StoredFacts>;
}

function identity(fact: FactContent): string {
  return JSON.stringify([fact.type, ...Object.values({ ...factAsGiven(fact), confidential: '', note: '' })]);
}

/** The ids of the stored facts that have one identity. Both lists are empty when only a figure has it. */
interface Copies {
  readonly publicIds: string[];
  readonly confidentialIds: string[];
  /** A public figure has it; storing it as a confidential fact hides that figure. */
  inPublicFigure?: boolean;
}

/** One company's stored facts, and those of the file that were planned so far. */
class HeldFacts {
  readonly #stored = new Map<string, Copies>();
  readonly #planned = new TextCounts();
  readonly #things = new SameThingIndex<SourcedFact>();
  readonly #removed: ReadonlyMap<string, readonly RemovedFact[]>;

  constructor(stored: readonly FactReport[], removed: readonly RemovedFact[]) {
    this.#removed = Map.groupBy(removed, identity);
    for (const fact of stored) {
      const key = identity(fact);
      const copies = this.#stored.get(key) ?? { publicIds: [], confidentialIds: [] };
      this.#stored.set(key, copies);
      this.#things.add(fact);
      if (!fact.fromFigures) (fact.confidential ? copies.confidentialIds : copies.publicIds).push(fact.id);
      else if (!fact.confidential) copies.inPublicFigure = true;
    }
  }

  /** Decides on the file's next fact, and holds it. */
  plan(content: SourcedFact, isWithheld: boolean): Decision {
    const key = identity(content);
    const copies = this.#stored.get(key);
    if (copies && content.confidential && (copies.publicIds.length > 0 || copies.inPublicFigure)) {
      copies.inPublicFigure = false;
      return { outcome: 'hidden', replaces: copies.publicIds.splice(0) };
    }
    const isKnown = content.separate
      ? copies !== undefined && copies.publicIds.length + copies.confidentialIds.length > 0
      : copies !== undefined || this.#planned.get(key) > 0;
    if (isKnown) return { outcome: 'known', replaces: [] };
    if (isWithheld) return { outcome: 'withheld', replaces: [] };
    const outcome = this.#things.find(content) ? 'repeat' : 'new';
    // A file may bring a fact that was typed and taken back, and may enter a withdrawn public fact as confidential.
    const isRepeated = (one: RemovedFact): boolean =>
      (one.wasImported || outcome === 'repeat') && (one.confidential || !content.confidential);
    if (this.#removed.get(key)?.some(isRepeated)) return { outcome: 'removed', replaces: [] };
    this.#planned.add(key);
    this.#things.add(content);
    return { outcome, replaces: [] };
  }
}

export function isStored(outcome: Outcome): boolean {
  return outcome === 'new' || outcome === 'repeat' || outcome === 'hidden' || outcome === 'corrected';
}

interface GivenFact {
  readonly actor: { readonly id: string };
  readonly content: FactContent;
  readonly source: ImportSource;
  /** It is compared as the file gives it, so that this default hides nothing that is already public. */
  readonly isHiddenIfNew: boolean;
}

export interface FileFacts {
  /** In the order of the file. */
  readonly facts: CompactList<GivenFact>;
  /** How many of them each actor has. */
  readonly counts: ReadonlyMap<string, number>;
  /** Whether the file would have this company's deal, if its list still did. */
  covers?(company: string, fact: FactContent): boolean;
}

type Numbered = readonly [position: number, fact: GivenFact];

interface Batch {
  readonly actorIds: readonly string[];
  readonly confidential: CompactList<Numbered>;
  readonly others: CompactList<Numbered>;
}

/** Every batch has its last blocks in memory while the facts are shared out. */
const blockSize = 20_000;

async function byBatch(
  { facts, counts }: FileFacts,
  store: FactsStore,
  size: number,
  file: TemporaryFile,
): Promise<Batch[]> {
  const countOf = (id: string): number => (counts.get(id) ?? 0) + (store.counts.get(id) ?? 0);
  const batches = batchesByCount(
    new Set([...counts.keys(), ...(store.earlier?.names.keys() ?? [])]),
    countOf,
    size,
  ).map(
    (actorIds): Batch => ({
      actorIds,
      confidential: new CompactList(file, blockSize),
      others: new CompactList(file, blockSize),
    }),
  );
  const batchOf = new Map(batches.flatMap((batch) => batch.actorIds.map((id) => [id, batch] as const)));
  let position = 0;
  for await (const fact of withPauses(facts)) {
    const { actor, content } = fact;
    const batch = present(batchOf.get(actor.id), 'each company of the file has a batch');
    batch[content.confidential ? 'confidential' : 'others'].add([position, fact]);
    position += 1;
  }
  return batches;
}

interface Outdated {
  /** By position in the file. */
  readonly corrected: Map<number, FactReport | RemovedFact>;
  readonly dropped: DroppedDeal[];
}

/** A form lists no more. The others are offered with the next version. */
const droppedMax = 500;

/** What the list's earlier versions gave to a batch's companies and the file no longer does, even if the team removed it. */
async function outdatedFacts(
  batch: Batch,
  stored: StoredFacts,
  { importIds, names }: EarlierList,
  file: FileFacts,
): Promise<Outdated> {
  const found: Outdated = { corrected: new Map(), dropped: [] };
  const rows = Map.groupBy([...batch.confidential, ...batch.others], ([, { actor }]) => actor.id);
  const removed = Map.groupBy(stored.removed, (one) => one.actor);
  for await (const id of withPauses(batch.actorIds)) {
    const given = new Map(
      rows
        .get(id)
        ?.toReversed()
        .map((row) => [identity(row[1].content), row]),
    );
    const standing = allReports(stored.facts.get(id));
    // Changing a fact's visibility withdraws it and stores a copy. It is still one fact.
    const gone = new Map(removed.get(id)?.map((one) => [`${one.importId} ${identity(one)}`, one]));
    for (const one of standing) gone.delete(`${one.importId} ${identity(one)}`);
    const held = [...standing, ...gone.values()];
    const company = names.get(id) ?? '';
    const isMissing = (fact: FactContent): boolean => 'id' in fact && (file.covers?.(company, fact) ?? false);
    const outdated = held.filter(
      (one) => importIds.includes(one.importId ?? '') && !given.has(identity(one)),
    );
    for (const one of held) given.delete(identity(one));
    const paired = corrections(
      outdated,
      new Map([...given.values()].map(([at, { content }]) => [at, content])),
      isMissing,
    );
    for (const [position, fact] of paired) found.corrected.set(position, fact);
    const taken = new Set(paired.values());
    for (const fact of outdated)
      if ('id' in fact && isDeal(fact) && !taken.has(fact))
        found.dropped.push({ company, fact, isSuggested: isMissing(fact) });
  }
  return found;
}

const alreadyKnown: Decision = { outcome: 'known', replaces: [] };

/** Whether a list gives a fact again with only a vaguer date. */
function isOnlyVaguer(fact: FactContent, old: FactContent): boolean {
  const isSame = identity({ ...fact, date: old.date }) === identity(old);
  return isSame && isVaguerDate(fact.date, old.date, true) && (old.confidential || !fact.confidential);
}

/** What the team did to a fact also holds for its correction. */
function asCorrection(decision: Decision, old: FactReport | RemovedFact | undefined): Decision {
  if (!old || (decision.outcome !== 'new' && decision.outcome !== 'repeat')) return decision;
  if (!('id' in old)) return { outcome: 'removed', replaces: [] };
  return { outcome: 'corrected', replaces: [old.id], before: old };
}

/** A publisher corrects what its own import said, and nothing else. */
function asRedated(decision: Decision, old: FactReport | undefined, { publisher }: ImportSource): Decision {
  if (!old || decision.outcome !== 'new') return decision;
  const isOwn = old.importId && old.source.publisher === publisher;
  return isOwn ? asCorrection(decision, old) : { outcome: 'redated', replaces: [] };
}

/** `added` is what the file gave the company in earlier rows. */
function besideTotal(
  round: FactContent,
  facts?: FactsByType,
  added: readonly FactContent[] = [],
): Pick<Decision, 'statedTotal'> {
  if (!facts || totalToCompare(facts, round) === null) return {};
  const ofFile = sumCents([round, ...added].map((one) => (one.type === 'round' && one.euroCents) || 0n));
  const statedTotal = totalInDoubt(facts, round, ofFile + (totalOf(facts.round).euroCents ?? 0n));
  return statedTotal === null ? {} : { statedTotal };
}

async function* decideBatch(
  batch: Batch,
  store: FactsStore,
  file: FileFacts,
  { gains, dropped }: { readonly gains: Gains; readonly dropped: DroppedDeal[] },
): AsyncGenerator<[number, Decision]> {
  const stored = await store.read(batch.actorIds);
  const removed = Map.groupBy(stored.removed, (one) => one.actor);
  const held = new Map<string, HeldFacts>();
  const added = new Map<string, FactReport[]>();
  const outdated = store.earlier && (await outdatedFacts(batch, stored, store.earlier, file));
  const offered = outdated?.dropped.slice(0, droppedMax - dropped.length) ?? [];
  dropped.push(...offered);
  const replaced = new Set(offered.flatMap(({ fact, isSuggested }) => (isSuggested ? fact.id : [])));
  if (replaced.size > 0) for (const id of batch.actorIds) added.set(id, []);
  // What an earlier version of the list gave is corrected by that list's own rules.
  const isFree = ({ importId }: FactReport): boolean => !store.earlier?.importIds.includes(importId ?? '');
  const redated = redatedRounds([batch.confidential, batch.others], (id) =>
    allReports(stored.facts.get(id)).filter(isFree),
  );
  // Confidential rows first: a public copy of one, anywhere in the file, is then skipped.
  for (const list of [batch.confidential, batch.others])
    for await (const [position, fact] of withPauses(list)) {
      const { actor, content, source, isHiddenIfNew } = fact;
      const { id } = actor;
      const own = held.get(id) ?? new HeldFacts(allReports(stored.facts.get(id)), removed.get(id) ?? []);
      held.set(id, own);
      const subject = yearKey(id, isYearTotal(content) ? 'raised' : content.type, content.date);
      const report = plannedReport(content, source, position);
      const planned = own.plan(report, !content.confidential && store.confidential.has(subject));
      const old = outdated?.corrected.get(position);
      const corrected = old && isOnlyVaguer(content, old) ? alreadyKnown : asCorrection(planned, old);
      const decision = asRedated(corrected, redated.get(position), source);
      const about = asCorrectionOf(aboutFact(content), decision.before && aboutFact(decision.before));
      const isKeptHidden = hiderOf(about, stored.choices?.get(id)) !== null;
      const total = decision.outcome === 'new' && besideTotal(content, stored.facts.get(id), added.get(id));
      yield [position, { ...decision, isKeptHidden, ...total }];
      if (!isStored(decision.outcome) || !isTotalled(content)) continue;
      for (const one of decision.replaces) replaced.add(one);
      if (!added.has(id)) added.set(id, []);
      added
        .get(id)
        ?.push(
          isHiddenIfNew || isKeptHidden || decision.before?.confidential
            ? { ...report, confidential: true }
            : report,
        );
    }
  for await (const [id, reports] of withPauses(added)) {
    const before = allReports(stored.facts.get(id)).filter(isTotalled);
    gains.add(
      before,
      [...before.filter((one) => !replaced.has(one.id)), ...reports],
      !store.teamOnly.has(id),
      !store.countedApart?.has(id),
    );
  }
}

/**
 * Answers the decision on the fact at each position, and what the totals gain. `size` is the number of facts, of the file or stored, that are held at once; it
 * changes no decision. `advance` is told the share that is done.
 */
export async function decideFacts(
  read: FileFacts,
  store: FactsStore,
  size: number,
  advance: (share: number) => void,
): Promise<{
  decisionAt(position: number): Decision;
  readonly gains: readonly Gain[];
  readonly dropped: readonly DroppedDeal[];
}> {
  const dropped: DroppedDeal[] = [];
  const gains = new Gains();
  const codes = new Uint8Array(read.facts.length);
  const keptHidden = new Uint8Array(read.facts.length);
  const replaced = new Map<number, Decision>();
  const file = new TemporaryFile('facts');
  try {
    const batches = await byBatch(read, store, size, file);
    for (const [rank, batch] of batches.entries()) {
      for await (const [position, decision] of decideBatch(batch, store, read, { gains, dropped })) {
        codes[position] = outcomes.indexOf(decision.outcome);
        keptHidden[position] = Number(decision.isKeptHidden);
        if (decision.replaces.length > 0 || decision.statedTotal) replaced.set(position, decision);
      }
      advance((rank + 1) / batches.length);
    }
  } finally {
    await file.close();
  }
  const decisionAt = (position: number): Decision => ({
    outcome: present(outcomes[codes[position] ?? -1], 'each fact of the file is decided'),
    replaces: [],
    isKeptHidden: keptHidden[position] === 1,
    ...replaced.get(position),
  });
  return { decisionAt, gains: gains.list(), dropped };
}
