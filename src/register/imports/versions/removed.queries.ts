// Finds, under a new name, the organisations that were archived or asked to leave. Their rows are set aside, as under the former name.
import { sql } from 'kysely';
import { withPauses } from '#kit/base/sequence.ts';
import type { ReadDb } from '#kit/db/database.ts';
import type { KnownActor, Match } from '#register/actors/actors/known-actor.rules.ts';
import { ActorIndex } from '#register/actors/actors/name-index.rules.ts';
import { SiteBearers } from '#register/actors/actors/site-bearers.rules.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import type { RowRemark } from '#register/actors/model/import-row.rules.ts';
import { inRowBatches } from '../batches/limits.rules.ts';
import { isRenamedOrMoved } from '../changes/same-list.queries.ts';
import { matchRemark, soughtOfRow } from '../identity/remarks.rules.ts';
import type { Directory, MatchedRow, Matches } from '../plan-import.rules.ts';
import type { ImportNow } from '../queries.ts';
import { absentMax, type EarlierRow, renamedRows, rowsOfActors } from './renamed.queries.ts';
import { replacedImports } from './replaced.rules.ts';

interface ImportedList {
  readonly one: ImportNow;
  /** The last first. */
  readonly editions: readonly ImportNow[];
  readonly columns: readonly MappedColumn[];
}

interface Search {
  readonly directory: Directory;
  /** The line is known to be about a listed organisation. */
  isSettled(line: number): boolean;
}

/** Each by line. */
export interface RemovedRows {
  readonly sure: Map<number, RowRemark>;
  /** The team may import these even so. */
  readonly doubtful: Map<number, RowRemark>;
}

/** The last ones to go, by slug. */
async function removedActors(ctx: Reader, actors: ActorIndex): Promise<Map<string, KnownActor>> {
  const { rows } = await sql<{ id: string }>`select id from register.actor
    where ${owned(ctx)} and state = 'withdrawn' and (archive_reason is not null or id in (select actor_id from register.actor_left))
    order by withdrawn_at desc, slug collate "C" limit ${absentMax}`.execute(ctx.db);
  return new Map(rows.flatMap(({ id }) => actors.withId(id) ?? []).map((actor) => [actor.slug, actor]));
}

/** A row that was set aside has no actor, so its remark says whose it is. */
async function rowsSetAside(
  db: ReadDb,
  { id, judged }: ImportNow,
  slugs: readonly string[],
): Promise<EarlierRow[]> {
  const { rows } = await sql<Omit<EarlierRow, 'columns'>>`
    select remark ->> 'slug' as slug, (select siren from register.actor where slug = remark ->> 'slug'), cells
    from register.import_row, jsonb_array_elements(remarks) as remark
    where import_id = ${id}::uuid and outcome = 'alert' and remark ->> 'code' in ('ARCHIVED', 'LEFT_ON_REQUEST')
      and remark ->> 'slug' = any(${slugs}::text[]) order by line`.execute(db);
  return rows.map((row) => ({ ...row, columns: judged?.columns ?? [] }));
}

/** By slug, the row that each of these actors had in the last edition that named it. */
async function lastRows(
  db: ReadDb,
  editions: readonly ImportNow[],
  slugs: readonly string[],
): Promise<Map<string, EarlierRow>> {
  const last = new Map<string, EarlierRow>();
  for (const edition of editions) {
    const sought = slugs.filter((slug) => !last.has(slug));
    if (sought.length === 0) break;
    const rows = [...(await rowsSetAside(db, edition, sought)), ...(await rowsOfActors(db, edition, sought))];
    for (const row of rows) if (!last.has(row.slug)) last.set(row.slug, row);
  }
  return last;
}

/** What the rule of identity would say of each new row, if these actors were still listed. */
async function* resemblances(
  rows: Matches['rows'],
  actors: readonly KnownActor[],
  { directory }: Search,
  isInList: (slug: string) => boolean,
): AsyncGenerator<readonly [MatchedRow, Match]> {
  // Being in one list supports a similar spelling, as being in one town does.
  const inList = { communeCode: 'list' };
  const index = new ActorIndex(
    actors.map((actor) => ({ ...actor, ...(isInList(actor.slug) && inList), state: 'listed' })),
  );
  const clues = { sharedSirens: new Set<string>(), sites: new SiteBearers() };
  for await (const batch of withPauses(inRowBatches(rows, ({ row }) => row.cells))) {
    const created = batch.filter(({ creates }) => creates !== 'no');
    const contacts = await directory.contactsOf(created.map(({ row }) => row));
    for (const met of created) {
      const found = index.recognise({ ...soughtOfRow(met.row, ''), ...inList }, clues, contacts);
      // Only its town kept it from being found before.
      if (found.as === 'known') yield [met, { actor: found.actor, reason: 'OTHER_TOWN' }];
      const [doubt] = found.as === 'new' ? (found.doubts ?? []) : [];
      if (doubt) yield [met, doubt];
    }
  }
}

/** In any file, the same website is a reason to set a row aside. In a list that had the organisation, so is any other resemblance. */
export async function removedRows(
  ctx: Reader,
  { one, editions, columns }: ImportedList,
  { rows, newCount }: Matches,
  search: Search,
): Promise<RemovedRows> {
  const found: RemovedRows = { sure: new Map(), doubtful: new Map() };
  if (newCount === 0) return found;
  const removed = await removedActors(ctx, search.directory.actors);
  if (removed.size === 0) return found;
  // One that still has a row under its own name was not renamed.
  for await (const { remarks } of withPauses(rows))
    for (const { code, slug = '' } of remarks)
      if (code === 'ARCHIVED' || code === 'LEFT_ON_REQUEST') removed.delete(slug);
  const add = (line: number, match: Match, isSure: boolean): void => {
    if (search.isSettled(line) || found.sure.has(line)) return;
    const remark = matchRemark('MAY_BE_KNOWN', match);
    found.doubtful.delete(line);
    if (isSure) found.sure.set(line, { ...remark, code: 'FOUND_AGAIN' });
    else found.doubtful.set(line, { ...remark, code: 'MAY_BE_REMOVED' });
  };
  const last = await lastRows(ctx.db, editions, [...removed.keys()]);
  const compared = replacedImports(columns).length > 0 ? [...last.values()] : [];
  for (const { line, slug, isSure } of await renamedRows(compared, columns, rows)) {
    const actor = removed.get(slug);
    if (actor) add(line, { actor, reason: 'PREVIOUS_ROW' }, isSure);
    if (isSure) removed.delete(slug);
  }
  if (removed.size === 0) return found;
  const isInList = (slug: string): boolean => last.has(slug);
  for await (const [{ row }, match] of resemblances(rows, [...removed.values()], search, isInList)) {
    if (isInList(match.actor.slug))
      add(row.line, match, isRenamedOrMoved(row, matchRemark('MAY_BE_KNOWN', match)));
    // A file of facts asks about no row, and takes a website as enough for a listed company too.
    else if (match.reason === 'WEBSITE_ONLY') add(row.line, match, one.holdsFacts);
  }
  return found;
}
