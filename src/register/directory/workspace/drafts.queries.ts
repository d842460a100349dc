import { sql } from 'kysely';
import type { ReadDb } from '#kit/db/database.ts';
import { type ImportNow, listImports } from '#register/imports/queries.ts';
import { isSuperseded } from './drafts.rules.ts';

/** The organisations written since this draft was begun by an import of its kind, or of any kind while it has none. */
async function namesImportedSince(db: ReadDb, draft: ImportNow): Promise<string[]> {
  const { id, territoryId, startedAt, holdsFacts, judged } = draft;
  const since = sql`select id from register.import where organisation_id = ${territoryId} and applied_at >= ${startedAt}`;
  const members = sql`register.membership where ${!holdsFacts} and territory_id = ${territoryId}
    and imported is not null and change_id > ${id}::uuid`;
  const { rows } = await sql<{ name: string }>`select name from register.actor where id in (
      select actor_id from register.import_row where ${!holdsFacts} and import_id in (${since})
      union select actor_id from register.company_fact where ${holdsFacts || judged === null} and import_id in (${since})
      union select actor_id from ${members})
    union select coalesce(organisation, name, '') from ${members}`.execute(db);
  return rows.map((row) => row.name);
}

/** The imports that were begun, and that no finished import has made pointless. */
export async function unfinishedImports(db: ReadDb, territoryId: string): Promise<ImportNow[]> {
  const all = await listImports(db, territoryId);
  const finished = all.flatMap(({ appliedAt, ...one }) =>
    appliedAt ? [{ ...one, appliedAt, isUndone: one.state === 'undone' }] : [],
  );
  const unfinished: ImportNow[] = [];
  for (const draft of all.filter((one) => one.state === 'draft')) {
    const sheet = draft.seen.sheets.find((one) => one.name === draft.judged?.sheet) ?? draft.seen.sheets[0];
    const summary = {
      ...draft,
      isPreviewed: draft.judged !== null,
      rows: sheet?.head.map((row) => row.cells) ?? [],
    };
    if (!isSuperseded(summary, finished, await namesImportedSince(db, draft))) unfinished.push(draft);
  }
  return unfinished;
}
