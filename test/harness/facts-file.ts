import { answeredChoices, reviewChoices } from '#kit/imports/review.ts';
import { readRows } from '#kit/imports/rows.ts';
import type { Choices } from '#kit/imports/target.ts';
import { storeSheets } from '#kit/tables/read-sheets.ts';
import type { ActorIndex } from '#register/actors/actors/name-index.rules.ts';
import type { Company } from '#register/actors/figures/data/fact.rules.ts';
import type { RemovedFact } from '#register/imports/changes/removed.rules.ts';
import { faultsOf } from '#register/imports/choice-faults.messages.ts';
import { proposeChoices } from '#register/imports/choices.rules.ts';
import type { FactFileFault } from '#register/imports/facts/left-out.rules.ts';
import type { FactsDraft } from '#register/imports/facts/read-rows.rules.ts';
import { type PlannedFact, planFacts } from '#register/imports/facts-plan.rules.ts';
import { askAboutFacts } from '#register/imports/facts-questions.rules.ts';
import { type FactsTable, factsTable } from '#register/imports/facts-table.rules.ts';
import { factsTarget } from '#register/imports/facts-target.rules.ts';

/** Reads a file of facts with the suggested choices, as `answer` changes them, and lists the questions still open. */
export async function readFacts(
  file: string | Uint8Array,
  answer: (choices: Choices) => Choices = (choices) => choices,
): Promise<{ table: FactsTable; questions: string[] }> {
  const bytes = typeof file === 'string' ? new TextEncoder().encode(file) : file;
  const stored = await storeSheets(bytes);
  const { sheet, choices: proposed } = proposeChoices(factsTarget, stored.seen.sheets);
  const rows = await readRows(stored, factsTarget, sheet, proposed.headerLine);
  const choices = answer(proposed);
  const first = await reviewChoices({ target: factsTarget, sheet, choices }, async () => rows, {
    made: choices,
  });
  const review = await askAboutFacts(first, 2026, () => ({ actor: null, candidates: [] }));
  const labels = new Map(review.questions.asked.map(({ name, label }) => [name, `Answer: ${label.en}`]));
  const questions = faultsOf(review).map(({ field, sentence }) => labels.get(field ?? '') ?? sentence.en);
  return { table: await factsTable(answeredChoices(review), rows), questions };
}

export interface WholePlan {
  readonly facts: readonly PlannedFact[];
  readonly faults: readonly FactFileFault[];
  readonly linesWithoutValue: readonly number[];
}

interface Register {
  readonly index: ActorIndex;
  readonly companies?: readonly Pick<Company, 'id' | 'facts'>[];
  readonly removed?: readonly RemovedFact[];
  readonly confidential?: ReadonlySet<string>;
}

/** Plans a file of facts against a register in memory, which gives each batch its own companies only. */
export async function wholePlan(
  draft: FactsDraft,
  { index, companies = [], removed = [], confidential = new Set() }: Register,
  today: string,
  batchSize?: number,
): Promise<WholePlan> {
  const register: Parameters<typeof planFacts>[1] = {
    index,
    confidential,
    teamOnly: new Set(),
    counts: new Map(),
    read: async (ids) => ({
      facts: new Map(companies.filter(({ id }) => ids.includes(id)).map(({ id, facts }) => [id, facts])),
      removed: removed.filter(({ actor }) => ids.includes(actor)),
    }),
  };
  const { facts, leftOut } = await planFacts(draft, register, today, batchSize ? { batchSize } : {});
  return {
    facts: [...facts],
    faults: [...leftOut].sort((a, b) => a.line - b.line),
    linesWithoutValue: [...leftOut.linesWithoutValue],
  };
}
