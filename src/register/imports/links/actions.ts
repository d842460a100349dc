import { sql } from 'kysely';
import type { Tx } from '#kit/db/database.ts';
import { inBatches } from '#kit/jobs/progress.ts';
import { teamOnlyIds } from '#register/actors/core/visibility.queries.ts';
import type { Visibility } from '#register/actors/core/visibility.rules.ts';
import type { FieldAuthor } from '#register/actors/fields/values.actions.ts';
import { restoreLinks } from '#register/actors/links/removal.actions.ts';
import { storeTargets } from '#register/actors/links/targets.actions.ts';
import type { NewTarget, PlacedLink } from '#register/actors/model/import-plan.rules.ts';
import { batchLimits } from '../batches/limits.rules.ts';
import type { ImportNow } from '../queries.ts';

/** Creates the organisations that these links need. One that is doubtful, or that only team-only rows name, is team-only. Answers their ids by `toId`. */
export async function createLinkTargets(
  tx: Tx,
  held: ImportNow,
  links: Iterable<PlacedLink>,
  sourceId: string,
  author: FieldAuthor,
): Promise<Map<string, string | undefined>> {
  const targets = new Map<string, NewTarget & { line: number; visibility: Visibility }>();
  let hidden: ReadonlySet<string> | undefined;
  for (const { fromId, toId, target, line } of links) {
    if (!target || targets.get(toId)?.visibility === 'public') continue;
    hidden ??= await teamOnlyIds({ db: tx });
    targets.set(toId, {
      ...target,
      line,
      visibility: target.isDoubtful || hidden.has(fromId) ? 'team' : 'public',
    });
  }
  const { mark, readOn } = held.source;
  const origin = { sourceId, mark, readOn, importId: held.id, mandateId: author.acting.id, at: author.at };
  const ids = await storeTargets(tx, held.territoryId, [...targets.values()], origin, author);
  return new Map([...targets.keys()].map((key, at) => [key, ids[at]]));
}

/** Brings back the links of earlier versions that this import dropped. */
export async function restoreDroppedLinks(
  tx: Tx,
  importId: string,
  by: { readonly mandateId: string; readonly at: Date },
): Promise<void> {
  const { rows } = await sql<{ id: string }>`select relation_id as id from register.relation_withdrawal as w
    where import_id = ${importId}::uuid and (select import_id from register.relation where id = w.relation_id) <> ${importId}::uuid`.execute(
    tx,
  );
  await inBatches(
    rows.map(({ id }) => id),
    batchLimits.rows,
    () => {},
    (ids) => restoreLinks(tx, ids, by),
  );
}
