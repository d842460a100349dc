import { sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import type { Tx } from '#kit/db/database.ts';
import { holdValues } from '../actors/values.queries.ts';
import { owned, type Reader, territoryOf } from '../core/territory.queries.ts';
import { headingKey } from '../model/import-fields.rules.ts';
import type { FieldAuthor } from './values.actions.ts';

type Scope = Pick<Reader, 'territory'>;

interface NewSector {
  readonly id?: string;
  readonly parent: string;
  readonly label: Said;
  readonly definition?: Said | undefined;
}

/** Adds own sectors, except those whose name is the first name of one that stands. */
export async function storeSectors(
  tx: Tx,
  { territory }: Scope,
  sectors: readonly NewSector[],
  { acting, at }: FieldAuthor,
): Promise<void> {
  if (sectors.length === 0) return;
  await holdValues(tx);
  const reader = { db: tx, territory };
  const rows = sectors.map(({ id = newId(at), parent, label, definition }) => ({
    id,
    domain: parent,
    name_fr: label.fr,
    name_en: label.en || label.fr,
    definition_fr: definition?.fr || null,
    definition_en: definition?.en || definition?.fr || null,
    key: headingKey(label.fr),
  }));
  await sql`insert into register.subdomain
      (id, domain, name_fr, name_en, definition_fr, definition_en, key, turn, added_at, mandate_id, territory_id)
    select id, domain, name_fr, name_en, definition_fr, definition_en, key,
      (select 1 + count(*)::int from register.subdomain as s join register.subdomain_withdrawal as w on w.subdomain_id = s.id
        where s.key = one.key and ${owned(reader, 's')}),
      ${at}::timestamptz, ${acting.id}::uuid, ${territoryOf(reader)}
    from jsonb_populate_recordset(null::register.subdomain, ${JSON.stringify(rows)}::jsonb) as one
    on conflict on constraint subdomain_once do nothing`.execute(tx);
}
