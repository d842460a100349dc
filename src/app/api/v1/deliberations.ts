// Here because the published shape of a deliberation belongs to `opendata`, which `council` may not import.
import { z } from 'zod';
import { readableDeliberations } from '#council/deliberations/readable.queries.ts';
import { deliberationJson } from '#council/exports/files.rules.ts';
import type { Deliberation } from '#council/model/deliberation.rules.ts';
import { pageOf, passes } from '#kit/api/paging.ts';
import { type ApiRecord, type ApiRequest, declareResource, type Resource } from '#kit/api/resource.ts';
import { isId } from '#kit/base/ids.ts';
import { everybody } from '#kit/http/route-line.ts';
import { deliberationShape } from '#opendata/council-schemas.rules.ts';
import { listOrganisations } from '#people/public.ts';

interface Row {
  readonly id: string;
  readonly council: string | null;
  readonly deliberation: Deliberation;
}

async function rowsOf({ ctx, viewer }: ApiRequest, id?: string): Promise<Row[]> {
  const slugs = new Map((await listOrganisations(ctx)).map((one) => [one.id, one.slug]));
  return (await readableDeliberations(ctx, viewer, id)).map((deliberation) => ({
    id: deliberation.id,
    council: slugs.get(deliberation.assembly.organisationId) ?? null,
    deliberation,
  }));
}

function recordOf({ council, deliberation }: Row, publicUrl: string): ApiRecord & Pick<Row, 'council'> {
  return { ...deliberationJson(deliberation, publicUrl), council };
}

interface Filters {
  council: string;
  year: number;
  outcome: string[];
  standing: string;
}

export const deliberationResource: Resource = declareResource<ApiRecord, Filters, object>({
  name: 'deliberations',
  singular: 'Deliberation',
  title: { fr: 'Délibérations', en: 'Resolutions' },
  description: {
    fr: 'Les délibérations de toutes les assemblées. Celles d’un comité à huis clos sont réservées à ses membres.',
    en: 'Resolutions of all assemblies. If a committee meets in private, only its members can see its resolutions.',
  },
  byTerritory: false,
  readers: everybody(),
  record: deliberationShape.extend({
    council: z.string().nullable(),
  }),
  filters: {
    council: { shape: z.string(), said: { fr: 'Identifiant de l’assemblée', en: 'The council’s slug' } },
    year: { shape: z.coerce.number().int().min(1), said: { fr: 'Année', en: 'Year' } },
    outcome: { shape: z.array(deliberationShape.shape.outcome), said: { fr: 'Résultat', en: 'Outcome' } },
    standing: {
      shape: deliberationShape.shape.standing,
      said: {
        fr: 'Délibération réelle, historique ou d’essai',
        en: 'Real, historical or from a test',
      },
    },
  },
  list: async (request, { council, year, outcome, standing }, page) => {
    const rows = (await rowsOf(request)).filter(
      ({ deliberation: one, ...row }) =>
        passes(council, row.council) &&
        passes(year, Number(one.date?.slice(0, 4))) &&
        passes(outcome, one.outcome) &&
        passes(standing, one.standing),
    );
    return pageOf(rows, page, (row) => recordOf(row, request.publicUrl));
  },
  find: async (request, id) => {
    const [row] = isId(id) ? await rowsOf(request, id) : [];
    return row ? recordOf(row, request.publicUrl) : null;
  },
});
