import { type RawBuilder, sql } from 'kysely';

/** SQL on a value under this alias: it is a layer drawn from tags. Nobody typed it, and it confirms nothing about the actor. */
export function isInferredLayer(alias: string): RawBuilder<boolean> {
  const column = (name: string): RawBuilder<unknown> => sql.ref(`${alias}.${name}`);
  return sql`(${column('field')} = 'layer' and ${column('mark')} = 'I' and ${column('import_id')} is null
    and ${column('source_id')} in (select id from register.source where origin = 'inference'))`;
}
