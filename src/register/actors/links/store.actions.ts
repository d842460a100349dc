import { sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import type { Tx } from '#kit/db/database.ts';
import { idsReadFirst } from '#kit/db/parameters.ts';
import type { Mark } from '../core/actor.rules.ts';
import type { RelationType } from '../core/vocabulary.rules.ts';
import type { PlacedLink } from '../model/import-plan.rules.ts';
import type { ActorSite } from '../model/site.rules.ts';

export interface NewSite extends ActorSite {
  readonly actorId: string;
  readonly sourceId: string;
  readonly mark: Mark;
  /** Of the file; null for what no file brought. */
  readonly line: number | null;
}

const atOnce = 2_000;

/** Adds where actors are established; one that stands already breaks the constraint `site_once`. Answers their ids, in order. */
export async function storeSites(
  tx: Tx,
  sites: readonly NewSite[],
  origin: LinksOrigin,
): Promise<readonly string[]> {
  const placed = sites.map(({ commune, ...site }) => ({
    id: newId(origin.at),
    ...site,
    commune: commune?.name ?? null,
    communeCode: commune?.code ?? null,
  }));
  for (let from = 0; from < placed.length; from += atOnce) {
    const rows = JSON.stringify(placed.slice(from, from + atOnce));
    await sql`insert into register.actor_site (id, actor_id, siret, label, commune, commune_code, role, from_date, until_date,
        source_id, mark, turn, import_id, line, mandate_id, entered_at)
      select one.id, one."actorId", one.siret, one.label, one.commune, one."communeCode", one.role, one."fromDate",
        one."untilDate", one."sourceId", one.mark,
        1 + (select count(*)::int from register.actor_site as s join register.actor_site_withdrawal as w on w.site_id = s.id
          where s.actor_id = one."actorId" and s.siret is not distinct from one.siret
            and s.commune_code is not distinct from one."communeCode" and s.label is not distinct from one.label
            and s.from_date is not distinct from one."fromDate"),
        ${origin.importId}::uuid, one.line, ${origin.mandateId}::uuid, ${origin.at}::timestamptz
      from jsonb_to_recordset(${rows}::jsonb) as one (id uuid, "actorId" uuid, siret text, label text, commune text,
        "communeCode" text, role text, "fromDate" text, "untilDate" text, "sourceId" uuid, mark text, line integer)`.execute(
      tx,
    );
  }
  return placed.map((one) => one.id);
}

/** Withdraws every place that an import brought and that stands. */
export async function withdrawSites(tx: Tx, importId: string, mandateId: string, at: Date): Promise<void> {
  await sql`insert into register.actor_site_withdrawal (site_id, at, mandate_id, import_id)
    select id, ${at}::timestamptz, ${mandateId}::uuid, ${importId}::uuid
    from ${idsReadFirst(sql`select id from register.standing_site where import_id = ${importId}::uuid`)}`.execute(
    tx,
  );
}

export interface LinksOrigin {
  /** Null for what no file brought. */
  readonly importId: string | null;
  /** Null for the example's facts, which no person entered. */
  readonly mandateId: string | null;
  readonly at: Date;
}

export interface NewLink extends Omit<PlacedLink, 'line' | 'mark' | 'type'> {
  readonly id?: string;
  readonly type: RelationType;
  readonly mark: Mark;
  /** Of the file; null for what no file brought. */
  readonly line: number | null;
}

/**
 * Adds links. One that was withdrawn before comes back as another turn of itself; one that stands already breaks the constraint
 * `relation_once`. Answers their ids, in their order.
 */
export async function storeLinks(
  tx: Tx,
  links: readonly NewLink[],
  origin: LinksOrigin,
): Promise<readonly string[]> {
  const placed = links.map((link) => ({ id: newId(origin.at), ...link }));
  for (let from = 0; from < placed.length; from += atOnce) {
    const rows = JSON.stringify(placed.slice(from, from + atOnce));
    await sql`insert into register.relation
        (id, from_id, to_id, type, from_date, until_date, source_id, mark, turn, import_id, line, mandate_id, entered_at)
      select one.id, one."fromId", one."toId", one.type, one."fromDate", one."untilDate", one."sourceId", one.mark,
        1 + (select count(*)::int from register.relation as r join register.relation_withdrawal as w on w.relation_id = r.id
          where r.from_id = one."fromId" and r.to_id = one."toId" and r.type = one.type
            and r.from_date is not distinct from one."fromDate"),
        ${origin.importId}::uuid, one.line, ${origin.mandateId}::uuid, ${origin.at}::timestamptz
      from jsonb_to_recordset(${rows}::jsonb) as one (id uuid, "fromId" uuid, "toId" uuid, type text, "fromDate" text,
        "untilDate" text, "sourceId" uuid, mark text, line integer)`.execute(tx);
  }
  return placed.map((one) => one.id);
}

/** Withdraws every link that an import brought and that stands; answers how many. */
export async function withdrawLinks(tx: Tx, importId: string, mandateId: string, at: Date): Promise<number> {
  const standing = sql`select r.id from register.relation as r where r.import_id = ${importId}::uuid
    and not exists (select from register.relation_withdrawal as w where w.relation_id = r.id)`;
  const { numAffectedRows } =
    await sql`insert into register.relation_withdrawal (relation_id, at, mandate_id, import_id)
    select id, ${at}::timestamptz, ${mandateId}::uuid, ${importId}::uuid from ${idsReadFirst(standing)}`.execute(
      tx,
    );
  return Number(numAffectedRows);
}
