import { type RawBuilder, sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import { prepared } from '#kit/db/connection.ts';
import { keptDuringEdits } from '../core/cache.queries.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import type { Domain } from '../core/vocabulary.rules.ts';
import type { FacetNames } from '../model/facet-label.rules.ts';
import { headingKey } from '../model/import-fields.rules.ts';
import { ownFieldCode, ownFieldContent } from '../model/subdomain.rules.ts';
import { isDomain } from '../model/taxonomy.rules.ts';
import { communeName } from '../places/epci.rules.ts';

/** A field of the territory’s own, under one of the vocabulary. */
export interface Subdomain {
  readonly id: string;
  readonly domain: Domain;
  /** `code`, `content` (what values store) and `key` come from its first name, and stay when it is renamed. */
  readonly code: string;
  readonly content: string;
  readonly key: string;
  readonly nameFr: string;
  readonly nameEn: string;
  readonly definitionFr: string | null;
  readonly definitionEn: string | null;
  readonly addedAt: Date;
}

export interface SubdomainRow extends Omit<Subdomain, 'code' | 'content'> {
  readonly firstName: string;
}

/** Those that stand, in the order of their names. */
export async function subdomains(ctx: Reader): Promise<Subdomain[]> {
  return readSubdomains((await subdomainsQuery(ctx).execute(ctx.db)).rows);
}

export function subdomainsQuery(ctx: Reader): RawBuilder<SubdomainRow> {
  return sql`${prepared}
    select s.id, s.domain, s.key, s.name_fr as "firstName", coalesce(n.name_fr, s.name_fr) as "nameFr",
      coalesce(n.name_en, s.name_en) as "nameEn", s.definition_fr as "definitionFr", s.definition_en as "definitionEn", s.added_at as "addedAt"
    from register.standing_subdomain as s left join register.subdomain_name as n on n.subdomain_id = s.id
    where ${owned(ctx, 's')} order by coalesce(register.plain(n.name_fr), s.key) collate "C"`;
}

/** From the rows of that query, which may have come as JSON. */
export function readSubdomains(rows: readonly SubdomainRow[]): Subdomain[] {
  return rows
    .filter((row) => isDomain(row.domain))
    .map(({ firstName, ...row }) => ({
      ...row,
      addedAt: new Date(row.addedAt),
      code: ownFieldCode(row.domain, firstName),
      content: ownFieldContent(row.domain, firstName),
    }));
}

/** What a list’s word is kept as, by the names of the territory’s own fields in both languages, and by the codes of our files. */
export async function subdomainWords(ctx: Reader): Promise<ReadonlyMap<string, string>> {
  const standing = await subdomains(ctx);
  const by = (wordOf: (own: Subdomain) => string) =>
    standing.map((own) => [headingKey(wordOf(own)), own.content] as const);
  // The last one wins: a French name over an English one, and both over a code.
  return new Map([...by((own) => own.code), ...by((own) => own.nameEn), ...by((own) => own.nameFr)]);
}

/** The names of those that stand, by the codes that filters give them. */
export const subdomainNames = keptDuringEdits(async (ctx): Promise<ReadonlyMap<string, Said>> => {
  const standing = await subdomains(ctx);
  return new Map(standing.map(({ code, nameFr, nameEn }) => [code, { fr: nameFr, en: nameEn }]));
});

/** What communes and the territory’s own fields are called, where filters are said without the list they ask for. */
export async function facetNames(ctx: Reader): Promise<FacetNames> {
  const own = await subdomainNames(ctx);
  return (facet, value) => {
    if (facet === 'domain') return own.get(value) ?? null;
    const town = facet === 'commune' ? communeName(value) : null;
    return town === null ? null : { fr: town, en: town };
  };
}
