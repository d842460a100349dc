import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { carrierEpci } from './map.rules.ts';

export interface LabelPlaces {
  /** The organisation that applied. */
  readonly organisationId: string | null;
  /** The INSEE codes of the places that it declared, or else of the group of communes that carries it. */
  readonly codes: readonly string[];
}

/** By candidature's slug. Checks no right: for labels that are public. */
export async function labelPlaces(
  { db }: Pick<Ctx, 'db'>,
  slugs: readonly string[],
): Promise<Map<string, LabelPlaces>> {
  const { rows } = await sql<LabelPlaces & { slug: string; carrier: string | null }>`
    select c.slug, c.carrier, c.organisation_id as "organisationId", array_remove(array_agg(place.code), null) as codes
    from label.candidature as c left join label.standing_territory as place on place.candidature_id = c.id
    where c.slug = any(${slugs}::text[]) group by c.id`.execute(db);
  return new Map(
    rows.map(({ slug, carrier, organisationId, codes }) => {
      const epci = codes.length === 0 ? carrierEpci(carrier ?? '') : null;
      return [slug, { organisationId, codes: epci ? [epci.code] : codes }];
    }),
  );
}
