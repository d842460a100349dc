// What the links already stored change in a plan: none is repeated, none that the team removed comes back, and a list's next version drops its old ones.
import { sql } from 'kysely';
import type { ReadDb } from '#kit/db/database.ts';
import { among, idArray } from '#kit/db/parameters.ts';
import type { RelationType } from '#register/actors/core/vocabulary.rules.ts';
import { outgoingLinks } from '#register/actors/links/ends.queries.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import type { StandingLink } from '#register/actors/model/import-plan.rules.ts';
import type { RowRemark } from '#register/actors/model/import-row.rules.ts';
import { type MatchedRow, type PlannedRow, storedIds } from '../plan-import.rules.ts';
import { replacedImports } from '../versions/replaced.rules.ts';

interface ImportedLink extends StandingLink {
  readonly id: string;
  readonly fromId: string;
  readonly name: string;
  readonly isRemoved: boolean;
  /** An earlier version of the list gave it, in columns that this file still has. No file can name an archived target, so its link stays. */
  readonly isEarlier: boolean;
}

async function importedLinks(
  db: ReadDb,
  columns: readonly MappedColumn[],
  ids: readonly string[],
): Promise<ImportedLink[]> {
  const { rows } = await sql<ImportedLink>`
    select r.id, register.survivor(r.from_id) as "fromId", register.survivor(r.to_id) as "toId", r.type, r.from_date as "fromDate",
      (select name from register.actor where id = r.to_id), w.relation_id is not null as "isRemoved",
      i.id = any(${idArray(replacedImports(columns))})
        and (select state from register.actor where id = register.survivor(r.to_id)) = 'listed'
        and not exists (select from jsonb_array_elements(i.columns) as c
        where c ->> 'field' = 'link_' || r.type and c ->> 'heading' <> all(${columns.map(({ heading }) => heading)}::text[])) as "isEarlier"
    from (select * from register.relation where from_id = any(array(
      select unnest(${idArray(ids)}) union all select id from register.actor where ${among('survivor_id', ids)})) offset 0) as r
    join register.import as i on i.id = r.import_id and i.state = 'applied'
    left join register.relation_withdrawal as w on w.relation_id = r.id
    where w.import_id is null order by r.id`.execute(db);
  return rows;
}

type End = { readonly type: RelationType; readonly toId: string };

function isSameEnd(a: End, b: End): boolean {
  return a.type === b.type && a.toId === b.toId;
}

/** All that a file says of one organisation's links. */
interface GivenLinks {
  readonly firstLine: number;
  readonly links: StandingLink[];
  /** A name could be several organisations, so the file may still mean an old link. */
  isDoubtful: boolean;
}

export function givenLinks(rows: Iterable<MatchedRow>): Map<string, GivenLinks> {
  const byActor = new Map<string, GivenLinks>();
  for (const { actor, row, links, remarks } of rows) {
    if (actor === null) continue;
    const given = byActor.get(actor) ?? { firstLine: row.line, links: [], isDoubtful: false };
    for (const { type, toId, fromDate } of links) given.links.push({ type, toId, fromDate });
    given.isDoubtful ||=
      row.exportEdits !== undefined || remarks.some(({ code }) => code === 'LINK_AMBIGUOUS');
    byActor.set(actor, given);
  }
  return byActor;
}

/** `ofRepeated` gives the links of the organisations that stand on several rows, from the whole file. */
export async function withEarlierLinks(
  db: ReadDb,
  rows: readonly PlannedRow[],
  matched: readonly MatchedRow[],
  columns: readonly MappedColumn[],
  ofRepeated: () => ReadonlyMap<string, GivenLinks>,
): Promise<readonly PlannedRow[]> {
  const ids = storedIds(rows);
  const isAsked = columns.some(({ linkTargets }) => linkTargets) || replacedImports(columns).length > 0;
  if (!isAsked || ids.length === 0) return rows;
  const imported = Map.groupBy(await importedLinks(db, columns, ids), ({ fromId }) => fromId);
  const standing = Map.groupBy(
    await outgoingLinks(db, storedIds(rows.filter(({ links }) => links.length > 0))),
    ({ fromId }) => fromId,
  );
  const ofBatch = givenLinks(matched);
  return rows.map((row) => {
    const actor = row.actor ?? '';
    const [own = [], held = []] = [imported.get(actor), standing.get(actor)];
    if (own.length + held.length === 0) return row;
    const remarks: RowRemark[] = [...row.remarks];
    const links = row.links.filter((link) => {
      if (held.some((one) => isSameEnd(one, link))) return link.fromDate !== null;
      const isRemoved = own.some((one) => one.isRemoved && isSameEnd(one, link));
      if (isRemoved) remarks.push({ code: 'LINK_REMOVED', text: link.name });
      return !isRemoved;
    });
    const earlier = own.filter((one) => one.isEarlier && !one.isRemoved);
    const given = earlier.length > 0 ? (ofRepeated().get(actor) ?? ofBatch.get(actor)) : undefined;
    if (given?.firstLine === row.line && !given.isDoubtful)
      for (const old of earlier)
        if (
          !given.links.some((one) => isSameEnd(one, old) && (one.fromDate ?? old.fromDate) === old.fromDate)
        )
          remarks.push({
            code: 'SUPERSEDED',
            text: old.name,
            superseded: { table: 'relation', ids: [old.id], linkType: old.type },
          });
    return { ...row, links, remarks };
  });
}
