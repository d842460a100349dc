// An import's benchmark is counted with its preview, from every row of the file. Applying the import makes it count.
import { withPauses } from '#kit/base/sequence.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Choices } from '#kit/imports/target.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import {
  removeBenchmark,
  storeBenchmark,
  storeCitedAmounts,
} from '#register/observatory/benchmark/actions.ts';
import type { CountedList } from '#register/observatory/benchmark/counts.rules.ts';
import type { CitedAmount } from '#register/observatory/benchmark/hidden.queries.ts';
import { hasBenchmark } from '#register/observatory/benchmark/queries.ts';
import type { PlannedFact } from '../facts-plan.rules.ts';
import type { ActorIds } from '../place-plan.rules.ts';
import type { PlannedRow } from '../plan-import.rules.ts';
import type { ImportNow } from '../queries.ts';
import { correctedList, earlierVersions } from '../versions/replaced.rules.ts';
import { citesPublicSource } from '../visibility/rules.ts';
import { raisedInRow } from './rules.ts';

/** Replaces that of the draft's last preview. `isConfidential`: the team keeps its rows, or some of them, out of the public directory. */
export async function keepBenchmark(
  tx: Tx,
  { id, territoryId, source }: ImportNow,
  { answers }: Choices,
  counted: CountedList | null,
  isConfidential: boolean,
): Promise<void> {
  await removeBenchmark(tx, id);
  if (correctedList(answers)) return;
  const isPublic = citesPublicSource(source) && !isConfidential;
  // A word for a column that could not be added up must not name the rows.
  const word =
    (answers['summed'] || undefined) === counted?.counts.column &&
    answers['word']?.slice(0, 40).toWellFormed();
  await storeBenchmark(tx, {
    id,
    territoryId,
    source,
    isPublic,
    counts: null,
    ...counted,
    ...(counted && word && { counts: { ...counted.counts, word } }),
    replaces: earlierVersions(answers) ?? [],
  });
}

export async function citeListAmounts(
  tx: Tx,
  importId: string,
  rows: Iterable<PlannedRow>,
  columns: readonly MappedColumn[],
  idOf: ActorIds,
): Promise<void> {
  if (!(await hasBenchmark(tx, importId))) return;
  const amounts: CitedAmount[] = [];
  for await (const { actor, cells } of withPauses(rows))
    if (actor !== null)
      for (const [period, cents] of raisedInRow(cells, columns))
        amounts.push({ actor: idOf(actor), period, cents });
  await storeCitedAmounts(tx, importId, amounts);
}

/** `created` has the id of each line's new company. */
export async function citeRoundAmounts(
  tx: Tx,
  importId: string,
  facts: Iterable<PlannedFact>,
  created: ReadonlyMap<number, string>,
): Promise<void> {
  if (!(await hasBenchmark(tx, importId))) return;
  const amounts: CitedAmount[] = [];
  for await (const { line, actor, content } of withPauses(facts))
    if (content.type === 'round' && content.euroCents)
      amounts.push({
        actor: created.get(line) ?? actor.id,
        period: content.date.slice(0, 4),
        cents: Number(content.euroCents),
      });
  await storeCitedAmounts(tx, importId, amounts);
}
