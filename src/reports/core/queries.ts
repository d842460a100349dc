import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Draft, Edition } from './rules.ts';

type Reader = Pick<Ctx, 'db' | 'territory'>;

const keyAndYear = sql`year as key, case when year > 9999 then year / 100 else year end as year`;

export async function readDrafts({ db, territory }: Reader): Promise<Draft[]> {
  const { rows } = await sql<Draft>`
    select ${keyAndYear}, settings from reports.draft where territory_id = ${territory?.id ?? null}::uuid`.execute(
    db,
  );
  return rows;
}

interface EditionRow extends Omit<Edition, 'withdrawal'> {
  readonly withdrawnAt: Date | null;
  readonly withdrawnFor: string;
}

/** The territory's editions, withdrawn ones included, the latest first. */
export async function readEditions({ db, territory }: Reader): Promise<Edition[]> {
  const { rows } = await sql<EditionRow>`
    select e.id, ${keyAndYear}, number, settings, content, e.reason, published_at as "publishedAt",
      jsonb_build_object('fr', pdf_fr_sha256, 'en', pdf_en_sha256) as pdf,
      jsonb_build_object('fr', docx_fr_sha256, 'en', docx_en_sha256) as docx, w.at as "withdrawnAt", w.reason as "withdrawnFor"
    from reports.edition as e left join reports.withdrawal as w on w.edition_id = e.id
    where territory_id = ${territory?.id ?? null}::uuid order by year desc, settings #>> '{period,to}' desc, key, number desc`.execute(
    db,
  );
  return rows.map(({ withdrawnAt, withdrawnFor, ...edition }) => ({
    ...edition,
    withdrawal: withdrawnAt && { reason: withdrawnFor, day: civilDay(withdrawnAt) },
  }));
}

/** The ids of the territories that have a published report. */
export async function territoriesWithReports({ db }: Pick<Ctx, 'db'>): Promise<Set<string>> {
  const { rows } = await sql<{ id: string }>`select distinct territory_id as id from reports.edition
    where id not in (select edition_id from reports.withdrawal)`.execute(db);
  return new Set(rows.map((row) => row.id));
}
