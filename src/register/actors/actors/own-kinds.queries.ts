import { type RawBuilder, sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import type { OwnField } from '../core/actor.rules.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import type { Kind } from '../core/vocabulary.rules.ts';

/** A kind of actor that the territory added under a shipped one. */
export interface OwnKind {
  readonly id: string;
  /** `startup.deeptech`: it stays the same when the kind is renamed. */
  readonly code: string;
  readonly label: Said;
  readonly parent: Kind;
}

/** Those that were not removed, by name. */
export async function ownKinds(ctx: Reader): Promise<OwnKind[]> {
  return (await ownKindsQuery(ctx).execute(ctx.db)).rows;
}

export function ownKindsQuery(ctx: Reader): RawBuilder<OwnKind> {
  return sql`select id, code, jsonb_build_object('fr', name_fr, 'en', name_en) as label, kind as parent
    from register.own_kind where removed_at is null and ${owned(ctx)} order by name_key collate "C"`;
}

/** By actor id, the own kind of those that have one. It counts only while the actor is of the shipped kind above it. */
export async function ownKindsOfActors(ctx: Reader): Promise<Map<string, OwnField>> {
  const own = new Map((await ownKinds(ctx)).map(({ code, label }) => [code, { code, name: label }]));
  if (own.size === 0) return new Map();
  const { rows } = await sql<{ id: string; code: string }>`select a.id, k.code
    from register.standing_own_value as v join register.actor as a on a.id = v.actor_id
    join register.own_kind as k on to_jsonb(k.code) = v.value and k.territory_id = a.territory_id and k.kind = a.kind
    where v.field = 'kind' and k.removed_at is null and ${owned(ctx, 'a')}`.execute(ctx.db);
  return new Map(
    rows.flatMap(({ id, code }) => {
      const kind = own.get(code);
      return kind ? [[id, kind] as const] : [];
    }),
  );
}
