// /api/v1/plans: the plans of a team's own applications, as they are now.
import { z } from 'zod';
import { pageOf } from '#kit/api/paging.ts';
import { type ApiRequest, declareResource, type Resource } from '#kit/api/resource.ts';
import { saidShape } from '#kit/api/shapes.ts';
import type { Value } from '#kit/blocks/value.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { those } from '#kit/http/route-line.ts';
import { eyesOf } from '../candidature/candidatures/access.page.ts';
import { type Candidature, listCandidatures } from '../candidature/candidatures/queries.ts';
import { readPlan } from '../candidature/plan/queries.ts';
import { planShape } from '../candidature/plan/shape.rules.ts';
import { type Balance, planSums } from '../candidature/plan/sums.rules.ts';
import { labelPermissions } from '../core/permissions.ts';

const sum = z.object({
  cents: z.int().nullable(),
  precision: z.enum(['exact', 'atLeast', 'atMost', 'unknown']),
});

const balance = z.object({
  costs: sum,
  funding: sum.describe('In cash'),
  gap: sum.describe('What is still to find. Below zero, it is a surplus'),
});

const share = z.number().nullable().describe('Of the costs, from 0 to 1. Null while an amount is unknown');

const planRecord = planShape.extend({
  id: z.uuid().describe('That of its application'),
  title: saidShape,
  url: z.string(),
  sums: balance.extend({
    years: z.array(balance.extend({ year: z.int() })),
    secured: sum.describe('The cash that is promised, voted or paid'),
    inKind: sum,
    securedShare: share,
    councilShare: share,
    privateShare: share,
  }),
});

function sumOf({ amount, precision }: Value): z.output<typeof sum> {
  return { cents: amount, precision: sum.shape.precision.parse(precision) };
}

function balanceOf({ costs, funding, gap }: Balance): z.output<typeof balance> {
  return { costs: sumOf(costs), funding: sumOf(funding), gap: sumOf(gap) };
}

async function ownCandidatures({ ctx, viewer }: ApiRequest): Promise<Candidature[]> {
  return (await listCandidatures(ctx, eyesOf(viewer))).filter((one) =>
    mayWithAny(viewer, labelPermissions, 'candidature.manage', one.organisationId),
  );
}

async function recordOf(
  { ctx, publicUrl }: ApiRequest,
  { id, slug, title }: Candidature,
): Promise<z.output<typeof planRecord>> {
  const plan = await readPlan(ctx, id);
  const sums = planSums(plan);
  return {
    id,
    title,
    url: `${publicUrl}/candidatures/${slug}/dossier/plan`,
    ...plan,
    sums: {
      ...balanceOf(sums),
      years: sums.years.map((one) => ({ year: one.year, ...balanceOf(one) })),
      secured: sumOf(sums.secured),
      inKind: sumOf(sums.inKind),
      securedShare: sums.securedShare,
      councilShare: sums.councilShare,
      privateShare: sums.privateShare,
    },
  };
}

export const planResource: Resource = declareResource({
  name: 'plans',
  singular: 'Plan',
  title: { fr: 'Plans', en: 'Plans' },
  description: {
    fr: 'Le plan actuel de chaque candidature de votre équipe : ses actions, ses financeurs et ses totaux.',
    en: 'The current plan of each of your team’s applications: its actions, funders and totals.',
  },
  byTerritory: false,
  readers: those(labelPermissions, 'candidature.manage'),
  needsFullToken: true,
  record: planRecord,
  filters: {},
  list: async (request, _filters, page) => {
    const found = pageOf(await ownCandidatures(request), page, (one) => one);
    return { ...found, items: await Promise.all(found.items.map((one) => recordOf(request, one))) };
  },
  find: async (request, id) => {
    const candidature = (await ownCandidatures(request)).find((one) => one.id === id);
    return candidature ? recordOf(request, candidature) : null;
  },
});
