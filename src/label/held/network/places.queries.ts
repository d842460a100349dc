import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { carrierEpci } from './map.rules.ts';

export interface LabelPlaces {
  /** The territory that applied. Null for a past label that was recorded without one. */
  readonly organisationId: string | null;
  /** The INSEE codes of the places that it declared, or else of the group of communes that carries it. */
  readonly codes: readonly string[];
  readonly departments: readonly string[];
}

/** By candidature's slug. Checks no right: for labels that are public. */
export async function labelPlaces(
  { db }: Pick<Ctx, 'db'>,
  slugs: readonly string[],
): Promise<Map<string, LabelPlaces>> {
  const { rows } = await sql<LabelPlaces & { slug: string; carrier: string | null }>`
    select c.slug, c.carrier, array_remove(array_agg(place.code), null) as codes,
      (select id from people.organisation where id = c.organisation_id and kind = 'territory') as "organisationId",
      array(select department::text from label.place where candidature_id = c.id) as departments
    from label.candidature as c left join label.standing_territory as place on place.candidature_id = c.id
    where c.slug = any(${slugs}::text[]) group by c.id`.execute(db);
  return new Map(
    rows.map(({ slug, carrier, organisationId, codes, departments }) => {
      const epci = codes.length === 0 ? carrierEpci(carrier ?? '') : null;
      return [slug, { organisationId, departments, codes: epci ? [epci.code] : codes }];
    }),
  );
}
