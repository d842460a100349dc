import { type RawBuilder, sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import { prepared } from '#kit/db/connection.ts';
import { keptDuringEdits } from '../core/cache.queries.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import type { FacetNames } from '../model/facet-label.rules.ts';
import { type FormerSector, type SectorNames, sectorNames } from '../model/sector-names.rules.ts';
import {
  isSectorParent,
  ownFieldCode,
  ownFieldContent,
  type SectorParent,
} from '../model/subdomain.rules.ts';
import { isDomain } from '../model/taxonomy.rules.ts';
import { communeName } from '../places/epci.rules.ts';

/** A field of the territory’s own, under one of the vocabulary or under none. */
export interface Subdomain {
  readonly id: string;
  readonly domain: SectorParent;
  /** `code`, `content` (what values store) and `key` come from its first name, and stay when it is renamed. */
  readonly code: string;
  readonly content: string;
  readonly key: string;
  readonly firstName: string;
  readonly nameFr: string;
  readonly nameEn: string;
  readonly definitionFr: string | null;
  readonly definitionEn: string | null;
  readonly addedAt: Date;
}

export interface SubdomainRow extends Omit<Subdomain, 'code' | 'content'> {
  /** Null while it stands. */
  readonly movedTo: string | null;
}

export interface MovedSector extends Subdomain, SubdomainRow, FormerSector {}

export interface OwnSectors {
  readonly standing: Subdomain[];
  readonly moved: MovedSector[];
}

/** Those that stand, in the order of their names. */
export async function subdomains(ctx: Reader): Promise<Subdomain[]> {
  return (await ownSectors(ctx)).standing;
}

export async function ownSectors(ctx: Reader): Promise<OwnSectors> {
  return readOwnSectors((await subdomainsQuery(ctx).execute(ctx.db)).rows);
}

/** The latest sector of each code, unless it was withdrawn without being moved. */
export function subdomainsQuery(ctx: Reader): RawBuilder<SubdomainRow> {
  return sql`${prepared}
    select s.id, s.domain, s.key, s.name_fr as "firstName", coalesce(n.name_fr, s.name_fr) as "nameFr",
      coalesce(n.name_en, s.name_en) as "nameEn", s.definition_fr as "definitionFr", s.definition_en as "definitionEn", s.added_at as "addedAt",
      w.moved_to as "movedTo"
    from (select distinct on (key, domain) * from register.subdomain where ${owned(ctx)} order by key, domain, turn desc) as s
    left join register.subdomain_name as n on n.subdomain_id = s.id
    left join register.subdomain_withdrawal as w on w.subdomain_id = s.id
    where w.subdomain_id is null or w.moved_to is not null
    order by coalesce(register.plain(n.name_fr), s.key) collate "C", s.turn`;
}

/** From the rows of that query, which may have come as JSON. */
export function readOwnSectors(rows: readonly SubdomainRow[]): OwnSectors {
  const all = rows
    .filter((row) => isSectorParent(row.domain))
    .map((row) => ({
      ...row,
      addedAt: new Date(row.addedAt),
      code: ownFieldCode(row.domain, row.firstName),
      content: ownFieldContent(row.domain, row.firstName),
    }));
  const moves = new Map(all.map((one) => [one.code, one.movedTo]));
  // A sector only moves to one that stands, so moves form no cycle. One that was withdrawn since leaves its parent.
  const current = (code: string): string => {
    const next = moves.get(code);
    if (next === undefined) return code.split('.', 1).find(isDomain) ?? '';
    return next === null ? code : current(next);
  };
  return {
    standing: all.filter((one) => one.movedTo === null),
    moved: all
      .filter((one) => one.movedTo !== null)
      .map((one) => ({ ...one, label: sectorLabel(one), into: current(one.code) })),
  };
}

export function sectorLabel({ nameFr, nameEn }: Subdomain): Said {
  return { fr: nameFr, en: nameEn };
}

/** What a list’s word is kept as, by the names of the territory’s own fields in both languages, and by the codes of our files. */
export async function subdomainWords(ctx: Reader): Promise<SectorNames> {
  const { standing, moved } = await ownSectors(ctx);
  const contents = new Map(standing.map((one) => [one.code, one.content]));
  const names = sectorNames(
    standing.map((one) => ({ code: one.code, label: sectorLabel(one) })),
    moved,
  );
  return new Map([...names].map(([key, code]) => [key, contents.get(code) ?? code]));
}

/** The code that stands for each sector that was merged or refiled. */
export const movedSectorCodes = keptDuringEdits(async (ctx): Promise<ReadonlyMap<string, string>> => {
  const { moved } = await ownSectors(ctx);
  return new Map(moved.filter(({ into }) => into !== '').map(({ code, into }) => [code, into]));
});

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
