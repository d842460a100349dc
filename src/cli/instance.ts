import { sql } from 'kysely';
import type { Database, ReadDb } from '#kit/db/database.ts';

export type InstanceContent = 'example' | 'own';

/** What this instance was at its first start; null before it. */
export async function instanceContent(database: ReadDb): Promise<InstanceContent | null> {
  const { rows } = await sql<{ content: InstanceContent }>`select content from totem.instance`.execute(
    database,
  );
  return rows[0]?.content ?? null;
}

/** Whether it started without the example, and somebody has an account on it. */
export async function isRealSite(database: ReadDb): Promise<boolean> {
  const { rows } = await sql`select from totem.instance
    where content = 'own' and exists (select from people.person)`.execute(database);
  return rows.length > 0;
}

/** Remembers what this instance is. An example stays one. */
export async function declareInstance(database: Database, content: InstanceContent, at: Date): Promise<void> {
  await sql`insert into totem.instance (content, created_at) values (${content}, ${at})
    on conflict (only_row) do update set content = 'example' where excluded.content = 'example'`.execute(
    database,
  );
}
