import { type RawBuilder, sql } from 'kysely';
import { noCallSlug } from '../model/no-call.rules.ts';

/**
 * Whether a candidature is the label of one of the example's fictitious territories: the only rehearsals that answer no call.
 * They have results, but no dossier to examine.
 */
export function isExampleLabel(alias: string): RawBuilder<boolean> {
  return sql`(${sql.ref(`${alias}.standing`)} = 'rehearsal'
    and ${sql.ref(`${alias}.edition_id`)} in (select id from label.edition where slug = ${sql.lit(noCallSlug)}))`;
}
