// What importing a file of facts would do to the register.
import { withPauses } from '#kit/base/sequence.ts';
import { CompactList } from '#kit/files/compact-list.ts';
import { TemporaryFile } from '#kit/files/temporary-file.ts';
import { factsAtOnce } from '#register/actors/figures/data/batches.rules.ts';
import type { FactContent, FactType } from '#register/actors/figures/data/fact.rules.ts';
import { nameKey } from '#sirene/public.ts';
import type { Directory } from './facts/find-company.rules.ts';
import type { Gain } from './facts/gains.rules.ts';
import type { LeftOut } from './facts/left-out.rules.ts';
import {
  type Decision,
  decideFacts,
  type FactsStore,
  isStored,
  type Outcome,
} from './facts/outcomes.rules.ts';
import { type FactsDraft, type FileFact, type ReadFact, readFileFacts } from './facts/read-rows.rules.ts';
import { type DroppedDeal, dealKeys } from './versions/facts.rules.ts';

export type PlannedFact = FileFact & Decision;

/** How many facts of each type, in the order in which the types come. */
export type TypeCounts = ReadonlyMap<FactType, number>;

export interface FactsPlan {
  /** In the order of the file. */
  readonly facts: CompactList<PlannedFact>;
  /** Those of them that report something again. */
  readonly repeats: CompactList<PlannedFact>;
  readonly leftOut: LeftOut;
  readonly counts: ReadonlyMap<Outcome, number>;
  /** The facts that it stores: those that anybody will see, and the others. */
  readonly published: TypeCounts;
  readonly kept: TypeCounts;
  readonly gains: readonly Gain[];
  readonly corrected: CompactList<PlannedFact>;
  /** The first new rounds that a stated total may include. */
  readonly besideTotals: readonly PlannedFact[];
  readonly dropped: readonly DroppedDeal[];
}

export type FactsRegister = Directory & FactsStore;

export function staysPrivate(
  { actor, content, isKeptHidden }: PlannedFact,
  { teamOnly }: FactsRegister,
): boolean {
  return content.confidential || isKeptHidden === true || teamOnly.has(actor.id);
}

function countIn<Key>(counts: Map<Key, number>, key: Key): void {
  counts.set(key, (counts.get(key) ?? 0) + 1);
}

export interface PlanOptions {
  /** How many facts are compared at once. The plan does not depend on it. */
  readonly batchSize?: number;
  /** Is told the share that is done. */
  readonly advance?: (share: number) => void;
}

/** What importing the file would do to the register as it is. Memory holds a batch of companies' facts, never the whole file's. */
export async function planFacts(
  draft: FactsDraft,
  register: FactsRegister,
  today: string,
  { batchSize = factsAtOnce, advance = () => {} }: PlanOptions = {},
): Promise<FactsPlan> {
  const file = new TemporaryFile('facts');
  try {
    const read = { facts: new CompactList<ReadFact>(file), counts: new Map<string, number>() };
    let firstYear = '9999';
    const keep = (fact: ReadFact): void => {
      if (fact.content.date < firstYear) firstYear = fact.content.date.slice(0, 4);
      const hiddenDeals = register.earlier?.hiddenDeals;
      const isRenamed =
        hiddenDeals?.size &&
        !register.counts.has(fact.actor.id) &&
        dealKeys(fact.actor.name, fact.content).some((key) => hiddenDeals.has(key));
      read.facts.add(isRenamed ? { ...fact, content: { ...fact.content, confidential: true } } : fact);
      countIn(read.counts, fact.actor.id);
    };
    const leftOut = await readFileFacts(draft, register, today, (share) => advance(share * 0.5), keep);
    const inError = new Set<string>();
    for await (const { company } of withPauses(register.earlier ? leftOut.errors : []))
      for (const name of [company, ...register.index.named(company).map((one) => one.name)])
        inError.add(nameKey(name));
    const covers = (company: string, { date }: FactContent): boolean =>
      date >= firstYear && !inError.has(nameKey(company));
    const { decisionAt, gains, dropped } = await decideFacts(
      { ...read, covers },
      register,
      batchSize,
      (share) => advance(0.5 + share * 0.4),
    );
    const facts = new CompactList<PlannedFact>();
    const repeats = new CompactList<PlannedFact>();
    const corrected = new CompactList<PlannedFact>();
    const besideTotals: PlannedFact[] = [];
    const counts = new Map<Outcome, number>();
    const [published, kept] = [new Map<FactType, number>(), new Map<FactType, number>()];
    for await (const { line, actor, source, content: given, isHiddenIfNew } of withPauses(read.facts)) {
      const { outcome, replaces, before, isKeptHidden, statedTotal } = decisionAt(facts.length);
      const isHidden = (isHiddenIfNew && outcome !== 'known') || before?.confidential;
      const content = isHidden ? { ...given, confidential: true } : given;
      const fact = {
        line,
        actor,
        source,
        content,
        outcome,
        replaces,
        ...(isKeptHidden && { isKeptHidden }),
        ...(statedTotal && { statedTotal }),
      };
      facts.add(fact);
      if (statedTotal && besideTotals.length < 10) besideTotals.push(fact);
      if (outcome === 'repeat') repeats.add(fact);
      if (before) corrected.add({ ...fact, before });
      countIn(counts, outcome);
      if (isStored(outcome)) countIn(staysPrivate(fact, register) ? kept : published, content.type);
      advance(0.9 + (facts.length / read.facts.length) * 0.1);
    }
    return { facts, repeats, leftOut, counts, published, kept, gains, corrected, besideTotals, dropped };
  } finally {
    await file.close();
  }
}
