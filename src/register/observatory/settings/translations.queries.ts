import { sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import { isChoice } from '#kit/fields/field.ts';
import { ownKinds } from '#register/actors/actors/own-kinds.queries.ts';
import { subdomains } from '#register/actors/actors/subdomains.queries.ts';
import { keptDuringEdits } from '#register/actors/core/cache.queries.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { ownColumns } from '#register/actors/fields/queries.ts';

/** A name that the territory gave, and that public pages show. */
export interface OwnName {
  readonly type: 'sector' | 'kind' | 'column' | 'choice';
  /** Of the sector, the kind or the column. */
  readonly id: string;
  /** The key of the actor's field, and the code of the choice in it; null for the column's own name. */
  readonly field: string;
  readonly code: string | null;
  /** For a choice. */
  readonly column?: Said;
  readonly fr: string;
  /** Null until somebody gives it. */
  readonly en: string | null;
}

/** A name without a letter, such as a year, needs no translation. */
export const ownNames: (ctx: Reader) => Promise<readonly OwnName[]> = keptDuringEdits(async (ctx) => {
  const { rows } = await sql<{ id: string }>`
    select id from register.own_column where same_in_english = name_fr
    union all select id from register.own_kind where same_in_english = name_fr
    union all select subdomain_id from register.subdomain_name where same_in_english = name_fr`.execute(
    ctx.db,
  );
  const confirmed = new Set(rows.map((row) => row.id));
  const named = (id: string, { fr, en }: Said): Pick<OwnName, 'id' | 'fr' | 'en'> => ({
    id,
    fr,
    en: en !== fr || confirmed.has(id) ? en : null,
  });
  const sectors = (await subdomains(ctx)).map(
    ({ id, code, nameFr, nameEn }): OwnName => ({
      type: 'sector',
      field: 'domains',
      code,
      ...named(id, { fr: nameFr, en: nameEn }),
    }),
  );
  const kinds = (await ownKinds(ctx)).map(
    ({ id, code, label }): OwnName => ({ type: 'kind', field: 'kind', code, ...named(id, label) }),
  );
  const columns = (await ownColumns(ctx))
    .filter((column) => column.public && !column.removed)
    .flatMap(({ id, key: field, label, type, choices }): OwnName[] => [
      { type: 'column', field, code: null, ...named(id, label) },
      ...choices
        .filter((choice) => isChoice({ type }) && !choice.removed)
        .map(
          ({ code, name, nameEn = null }): OwnName => ({
            type: 'choice',
            id,
            field,
            code,
            column: label,
            fr: name,
            en: nameEn,
          }),
        ),
    ]);
  return [...sectors, ...kinds, ...columns].filter(({ fr }) => /\p{L}/u.test(fr));
});

export async function untranslatedNames(ctx: Reader): Promise<OwnName[]> {
  return (await ownNames(ctx)).filter(({ en }) => en === null);
}
