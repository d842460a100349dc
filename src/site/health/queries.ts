import { sql } from 'kysely';
import { neverRun, type TaskState, taskStates } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { isFailing } from './rules.ts';

/** The tasks that this server runs. One that its settings no longer include is left out, with its last error. */
export async function currentTasks(ctx: Ctx): Promise<TaskState[]> {
  if (!ctx.hosting) return [];
  const states = new Map((await taskStates(ctx)).map((one) => [one.name, one]));
  return ctx.hosting.taskNames().map((name) => states.get(name) ?? neverRun(name));
}

export async function failingTasks(ctx: Ctx): Promise<TaskState[]> {
  return (await currentTasks(ctx)).filter(isFailing);
}

export async function lastMailSentAt({ db }: Ctx): Promise<Date | null> {
  const { rows } = await sql<{
    at: Date | null;
  }>`select max(sent_at) as at from people.outbox_message`.execute(db);
  return rows[0]?.at ?? null;
}

export async function hasSentMail({ db }: Ctx): Promise<boolean> {
  return (
    (await sql`select from people.outbox_message where state = 'sent' limit 1`.execute(db)).rows.length > 0
  );
}

export async function databaseBytes({ db }: Ctx): Promise<number> {
  const { rows } = await sql<{
    bytes: number;
  }>`select pg_database_size(current_database())::float8 as bytes`.execute(db);
  return Number(rows[0]?.bytes);
}
