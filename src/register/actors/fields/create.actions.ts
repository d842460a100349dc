import { sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Tx } from '#kit/db/database.ts';
import { subdomains } from '../actors/subdomains.queries.ts';
import { holdValues } from '../actors/values.queries.ts';
import { owned, type Reader, territoryOf } from '../core/territory.queries.ts';
import { kinds, nameOf } from '../core/vocabulary.rules.ts';
import { headingKey } from '../model/import-fields.rules.ts';
import type { FieldType } from '../model/shipped-fields.rules.ts';
import { isSectorParent } from '../model/subdomain.rules.ts';
import { isStartupDomain } from '../model/taxonomy.rules.ts';
import { type NameFault, nameFault, withChoices } from './names.rules.ts';
import { actorFields } from './queries.ts';
import { storeSectors } from './sectors.actions.ts';
import type { FieldAuthor } from './values.actions.ts';

export interface NewTerm {
  /** For a caller whose journal entry names it. */
  readonly id?: string;
  /** For a kind that Totem knows by its code. By default it follows from the name. */
  readonly code?: string;
  readonly field: 'domains' | 'kind';
  /** The code of the shipped sector or kind that it belongs to; `noParent` for a sector under none. */
  readonly parent: string;
  readonly label: Said;
  readonly definition?: Said;
}

/** Adds one of the territory's own sectors or kinds in the caller's transaction. Returns its code, which `writeFields` takes. */
export async function createTerm(
  tx: Tx,
  { territory }: Pick<Reader, 'territory'>,
  { id: givenId, code: givenCode, field, parent, label, definition }: NewTerm,
  { acting, at }: FieldAuthor,
): Promise<Result<string, NameFault | 'PARENT_UNKNOWN'>> {
  if (field === 'kind' ? nameOf(kinds, parent) === null : !isSectorParent(parent))
    return refuse('PARENT_UNKNOWN');
  await holdValues(tx);
  const reader = { db: tx, territory };
  const choices = (await actorFields(reader)).find(({ key }) => key === field)?.choices ?? [];
  const fault = nameFault(
    label,
    choices.filter((choice) => !isStartupDomain(choice.code)),
  );
  if (fault) return refuse(fault);
  const key = headingKey(label.fr);
  const code = givenCode ?? `${parent}.${key.replaceAll(' ', '-')}`;
  // A renamed one keeps the code of its first name.
  if (choices.some((choice) => choice.code === code)) return refuse('NAME_TAKEN');
  const [id, nameEn] = [givenId ?? newId(at), label.en || label.fr];
  if (field === 'kind') {
    await sql`insert into register.own_kind (id, territory_id, code, kind, name_fr, name_en, name_key)
      values (${id}, ${territoryOf(reader)}, ${code}, ${parent}, ${label.fr}, ${nameEn}, ${key})
      on conflict (territory_id, code) do update
        set name_fr = excluded.name_fr, name_en = excluded.name_en, name_key = excluded.name_key, removed_at = null`.execute(
      tx,
    );
    return ok(code);
  }
  if ((await subdomains(reader)).some((one) => one.key === key)) return refuse('NAME_TAKEN');
  await storeSectors(tx, reader, [{ id, parent, label, definition }], { acting, at });
  return ok(code);
}

export interface NewColumn {
  readonly label: Said;
  readonly type: FieldType;
  /** The names of the choices. */
  readonly choices?: readonly string[];
  readonly public?: boolean;
  /** It is then hidden too. */
  readonly imported?: boolean;
}

/** Adds an own column, last and private by default, in the caller's transaction. Returns its key. */
export async function createColumn(
  tx: Tx,
  { territory }: Pick<Reader, 'territory'>,
  { label, type, choices = [], public: isPublic = false, imported = false }: NewColumn,
  { at }: Pick<FieldAuthor, 'at'>,
): Promise<Result<string, NameFault>> {
  await holdValues(tx);
  const reader = { db: tx, territory };
  const fault = nameFault(label, await actorFields(reader));
  if (fault) return refuse(fault);
  const { rows } = await sql<{ key: string }>`
    insert into register.own_column (id, territory_id, key, name_fr, name_en, name_key, type, choices, public, hidden, imported, position)
    select ${newId(at)}::uuid, ${territoryOf(reader)}, 'col_' || (count(*) + 1), ${label.fr}, ${label.en || label.fr},
      ${headingKey(label.fr)}, ${type}, ${JSON.stringify(withChoices([], choices))}::jsonb, ${isPublic}::boolean, ${imported}::boolean,
      ${imported}::boolean, count(*) + 1
    from register.own_column where ${owned(reader)} returning key`.execute(tx);
  return ok(rows[0]?.key ?? '');
}
