import { sql } from 'kysely';
import { prepared } from '#kit/db/connection.ts';
import { owned, type Reader } from './territory.queries.ts';

/** What a territory says about its register. Each text may be empty. */
export interface Description {
  readonly leadFr: string;
  readonly leadEn: string;
  /** Above the table of layers. */
  readonly headingFr: string;
  readonly headingEn: string;
  /** One note a line. */
  readonly notesFr: string;
  readonly notesEn: string;
  /** The slug of the territory's indicator shown beside the number of actors. */
  readonly beside: string;
}

export async function readDescription(ctx: Reader): Promise<Description | null> {
  const { rows } = await sql<Description>`${prepared}
    select lead_fr as "leadFr", lead_en as "leadEn", notes_fr as "notesFr", notes_en as "notesEn", coalesce(beside, '') as beside,
      heading_fr as "headingFr", heading_en as "headingEn"
    from register.description where ${owned(ctx)}`.execute(ctx.db);
  return rows[0] ?? null;
}
