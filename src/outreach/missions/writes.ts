import { sql } from 'kysely';
import type { Tx } from '#kit/db/database.ts';
import type { OutreachTables } from '../core/tables.ts';

/** An organisation of a register, by its slug, or else a company known by its name and SIREN. */
export interface Traveller {
  readonly slug: string | null;
  readonly siren: string | null;
  readonly name: string;
  /** The award's holder that adds it. */
  readonly teamId?: string | null;
}

export type Change = Readonly<Record<'joining' | 'leaving', readonly Traveller[]>>;

/**
 * Whoever is already where they should be is left as they are. A profile counts with those merged into it. With `isCopy`, they
 * come from a merged mission, and will leave with it unless they also join in their own right.
 */
export async function changeDelegation(
  tx: Tx | Tx<OutreachTables>,
  mission: string,
  { joining, leaving }: Change,
  isCopy = false,
): Promise<void> {
  const slugsOf = (all: readonly Traveller[]): string[] => [...new Set(all.flatMap((one) => one.slug ?? []))];
  await sql`insert into outreach.delegate_turn (mission, actor, turn)
    select mission, actor, max(turn) + 1 from outreach.delegate_turn
    where mission = ${mission} and actor in (
      select slug from register.actor where coalesce(survivor_id, id) in (
        select coalesce(survivor_id, id) from register.actor where slug = any(${slugsOf(leaving)}::text[])))
    group by mission, actor having max(turn) % 2 = 1`.execute(tx);
  // A company that now has a profile goes under it, and not twice.
  const sirens = [...leaving, ...joining.filter((one) => one.slug)].flatMap((one) => one.siren ?? []);
  await sql`insert into outreach.company_turn (mission, siren, turn, name)
    select mission, siren, turn + 1, name from (
      select distinct on (siren) * from outreach.company_turn
      where mission = ${mission} and siren = any(${sirens}::text[]) order by siren, turn desc) as latest
    where turn % 2 = 1`.execute(tx);
  const nextOddTurn = sql`coalesce(turn + 1 + turn % 2, 1)`;
  const isNeeded = sql`(turn is null or turn % 2 = 0 or is_copy and not ${isCopy}::boolean)`;
  await sql`insert into outreach.delegate_turn (mission, actor, turn, is_copy)
    select ${mission}::text, slug, ${nextOddTurn}, ${isCopy || null}::boolean from unnest(${slugsOf(joining)}::text[]) as slug
    left join lateral (select turn, is_copy from outreach.delegate_turn
      where mission = ${mission} and actor = slug order by turn desc limit 1) as latest on true
    where ${isNeeded}`.execute(tx);
  const companies = joining.filter((one) => !one.slug && one.siren);
  await sql`insert into outreach.company_turn (mission, siren, turn, name, team_id, is_copy)
    select ${mission}::text, given.siren, ${nextOddTurn}, min(given.name), min(given."teamId")::uuid, ${isCopy || null}::boolean
    from jsonb_to_recordset(${JSON.stringify(companies)}::jsonb) as given (siren text, name text, "teamId" text)
    left join lateral (select turn, is_copy from outreach.company_turn as known
      where mission = ${mission} and known.siren = given.siren order by turn desc limit 1) as latest on true
    where ${isNeeded} group by given.siren, turn`.execute(tx);
}
