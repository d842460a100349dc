import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Role } from '#kit/context/viewer.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { findMandate } from '#people/public.ts';
import type { ActorName } from '../core/actor.rules.ts';

/** Who acted, as anybody may read it: a role on an organisation, never a name. */
export interface MergeAuthor {
  readonly role: Role;
  readonly organisation: string;
}

/** A merge, and its undoing where it was undone. */
export interface MergeTold {
  readonly absorbed: ActorName;
  readonly survivor: ActorName;
  readonly at: Date;
  readonly by: MergeAuthor | null;
  /** It is in force, joins two SIRENs, and nobody said that they are one company. */
  readonly isPurchase: boolean;
  readonly undone: { readonly at: Date; readonly by: MergeAuthor | null } | null;
}

interface Row {
  readonly absorbed: ActorName;
  readonly survivor: ActorName;
  readonly at: Date;
  readonly mandate_id: string;
  readonly isPurchase: boolean;
  readonly undone_at: Date | null;
  readonly undone_by: string | null;
}

/** Every merge that this profile took part in, and those of profiles it stands for; the oldest first. A separated profile that is now team-only is not named. */
export async function mergeHistory(ctx: Pick<Ctx, 'db' | 'now'>, slug: string): Promise<MergeTold[]> {
  const { rows } = await sql<Row>`
    select jsonb_build_object('slug', x.slug, 'name', x.name) as absorbed,
      jsonb_build_object('slug', s.slug, 'name', s.name) as survivor,
      m.at, m.mandate_id, u.at as undone_at, u.mandate_id as undone_by,
      exists (select from register.standing_merge where id = m.id and kind = 'purchase') as "isPurchase"
    from register.actor as a
    join register.merge as m on a.id in (m.absorbed_id, m.survivor_id)
      or m.absorbed_id in (select one.id from register.actor as one where one.survivor_id = a.id)
    join register.actor as x on x.id = m.absorbed_id
    join register.actor as s on s.id = m.survivor_id
    left join register.merge_undo as u on u.merge_id = m.id
    where a.slug = ${slug} and (a.visibility = 'team' or 'team' not in (x.visibility, s.visibility) or u.merge_id is null)
    order by m.rank`.execute(ctx.db);
  const told: MergeTold[] = [];
  for (const row of rows) {
    const undone =
      row.undone_at === null ? null : { at: row.undone_at, by: await authorOf(ctx, row.undone_by) };
    const { absorbed, survivor, at, isPurchase } = row;
    told.push({ absorbed, survivor, at, isPurchase, by: await authorOf(ctx, row.mandate_id), undone });
  }
  return told;
}

async function authorOf(ctx: Pick<Ctx, 'db' | 'now'>, mandateId: string | null): Promise<MergeAuthor | null> {
  const held = mandateId === null ? null : await findMandate(ctx, mandateId);
  return held === null ? null : { role: held.role, organisation: held.organisationName };
}

/** A decision made since that rests on a merge: undoing it would take the ground away. */
export interface MergeBlocker {
  readonly code: 'CHOSEN_SINCE' | 'IMPORTED_SINCE';
  /** The profile that carries it. */
  readonly slug: string;
  readonly name: string;
  readonly field: string | null;
  /** The import meant. */
  readonly importId: string | null;
  readonly number: string | null;
}

/**
 * What keeps a merge from being undone: a value of the merged profile, or of one merged into it before, that the team chose to show on
 * another; an import applied since with a row that names the merged profile (its address, or a name that only it bears) and that landed
 * on the one that stands: nobody but a person can say whose it is.
 */
export async function mergeBlockers(db: ReadDb, absorbedId: string): Promise<MergeBlocker[]> {
  const { rows } = await sql<MergeBlocker>`
    with recursive below as (
      select a.id, a.slug from register.actor as a where a.id = ${absorbedId}::uuid
      union all select a.id, a.slug from register.actor as a join below on a.merged_into = below.id
    ),
    standing as (
      select m.survivor_id, m.at from register.merge as m
      where m.absorbed_id = ${absorbedId}::uuid and not exists (select from register.merge_undo as u where u.merge_id = m.id)
    ),
    above as (
      select a.id, a.merged_into, s.at from standing as s join register.actor as a on a.id = s.survivor_id
      union all select a.id, a.merged_into, above.at from above join register.actor as a on a.id = above.merged_into
    ),
    names as (
      select slug as word from below
      union select v.content #>> '{}' from register.field_value as v
        where v.actor_id in (select id from below) and v.field in ('name', 'other_names')
          and jsonb_typeof(v.content) = 'string'
      except select v.content #>> '{}' from above join register.field_value as v on v.actor_id = above.id
        where v.field in ('name', 'other_names') and v.entered_at <= above.at
    )
    select distinct 'CHOSEN_SINCE' as code, a.slug, a.name, c.field, null::uuid as "importId", null as number
      from register.standing_choice as c join register.field_value as v on v.id = c.value_id
      join register.actor as a on a.id = c.actor_id
      where v.actor_id in (select id from below) and c.actor_id not in (select id from below)
    union all
    select distinct 'IMPORTED_SINCE', a.slug, a.name, null, i.id, i.number::text
      from above join register.import_row as r on r.actor_id = above.id
      join register.import as i on i.id = r.import_id and i.state = 'applied' and i.applied_at > above.at
      join register.actor as a on a.id = above.id
      where r.outcome in ('created', 'updated') and jsonb_exists_any(r.cells, array(select word from names))
    order by 1, 3`.execute(db);
  return rows;
}
