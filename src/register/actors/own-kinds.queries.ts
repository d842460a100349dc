import { type RawBuilder, sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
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
