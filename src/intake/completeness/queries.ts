import { type RawBuilder, sql } from 'kysely';
import { cached, subjectsAfter } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { among } from '#kit/db/parameters.ts';
import type { Completeness } from './rules.ts';

type Db = Pick<Ctx, 'db'>;

interface LastCheck {
  readonly completeness: Completeness;
  readonly at: Date;
}

async function lastChecks({ db }: Db, where: RawBuilder<unknown>): Promise<[string, LastCheck][]> {
  const { rows } = await sql<LastCheck & { id: string }>`
    select distinct on (application_id) application_id as id, completeness, at from intake.note
    where completeness is not null and ${where} order by application_id, seq desc`.execute(db);
  return rows.map((row) => [row.id, row]);
}

const allChecks = cached({
  dependsOn: ['intake/check'],
  load: async (ctx: Db) => new Map(await lastChecks(ctx, sql`true`)),
  update: async (before, since, ctx) => {
    const ids = (await subjectsAfter(ctx, since)).flatMap(
      (one) => /^intake\/check\/(.+)/.exec(one)?.[1] ?? [],
    );
    const changed = sql`application_id in (select application_id from intake.note where ${among('id', ids)})`;
    return new Map([...before, ...(await lastChecks(ctx, changed))]);
  },
});

interface Checked {
  readonly id: string;
  readonly correctedAt?: Date | null;
}

/** What `recordCompleteness` last stored for an application. A later correction makes it unchecked again. Checks no right. */
export async function storedCompleteness(ctx: Db): Promise<(application: Checked) => Completeness> {
  const checks = await allChecks(ctx);
  return ({ id, correctedAt }) => {
    const last = checks.get(id);
    return !last || (correctedAt && last.at < correctedAt) ? 'unchecked' : last.completeness;
  };
}
