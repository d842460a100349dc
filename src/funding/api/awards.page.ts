import { z } from 'zod';
import { pageOf, passes } from '#kit/api/paging.ts';
import { declareResource, type Resource } from '#kit/api/resource.ts';
import { saidShape } from '#kit/api/shapes.ts';
import { everybody } from '#kit/http/route-line.ts';
import { findApplication, readAwards } from '../applications/queries.ts';
import { type Award, isAward } from '../model/application.rules.ts';
import { awardTotals, stateOf } from '../model/application-state.rules.ts';
import { sirenOf } from '../model/beneficiary.rules.ts';
import { publicCosts } from '../model/debt.rules.ts';
import { contextOf, projectOf, projectShape } from './records.page.ts';

const awardRecord = projectShape.extend({
  funder: z.string(),
  budget: saidShape,
  act: z.string().describe('The decision that grants it'),
  decidedOn: z.iso.date(),
  awardedCents: z.int().describe('By the decision, or by its last amendment'),
  committedCents: z.int(),
  paidCents: z.int(),
  costs: z
    .object({ claimedCents: z.int(), rejectedCents: z.int(), acceptedCents: z.int() })
    .nullable()
    .describe(
      'Since the project began, by the last accepted report that claims costs. Null without one, or while they are not public',
    ),
  source: z
    .literal('ledger')
    .describe('The committed and paid amounts are sums of this site’s ledger entries'),
  lastEntryOn: z.iso.date().nullable().describe('The date of the latest of those entries'),
});

function recordOf(award: Award, publicUrl: string): z.output<typeof awardRecord> {
  const { committed, paid } = awardTotals(award);
  const costs = publicCosts(award);
  const days = award.entries.map((entry) => entry.day).sort();
  return {
    ...projectOf(award, publicUrl),
    funder: award.call.envelope.funder.name,
    budget: award.call.envelope.name,
    act: award.decision.act,
    decidedOn: award.decision.day,
    awardedCents: Number(award.proposal.cents),
    committedCents: Number(committed),
    paidCents: Number(paid),
    costs: costs && {
      claimedCents: Number(costs.claimed),
      rejectedCents: Number(costs.rejected),
      acceptedCents: Number(costs.accepted),
    },
    source: 'ledger',
    lastEntryOn: days.at(-1) ?? null,
  };
}

export const awardResource: Resource = declareResource({
  name: 'awards',
  singular: 'Award',
  title: { fr: 'Aides attribuées', en: 'Awards' },
  description: {
    fr: 'Une aide a le même id que sa demande. Les montants sont en centimes d’euro. Les aides fictives d’un essai ont "standing": "rehearsal".',
    en: 'An award has the same id as its application. Amounts are in euro cents. The fictitious awards of a test have "standing": "rehearsal".',
  },
  byTerritory: false,
  readers: everybody(),
  record: awardRecord,
  filters: {
    call: { shape: z.uuid(), said: { fr: 'Id de l’appel', en: 'Id of the call' } },
    state: { shape: z.array(projectShape.shape.state), said: { fr: 'État', en: 'Status' } },
    standing: {
      shape: projectShape.shape.standing,
      said: { fr: 'Comptes réels ou d’essai', en: 'Real or test accounts' },
    },
    siren: {
      shape: z.string().regex(/^\d{9}$/),
      said: { fr: 'SIREN du bénéficiaire', en: 'The beneficiary’s SIREN' },
    },
    year: {
      shape: z.coerce.number().int().min(1),
      said: { fr: 'Année de la décision', en: 'Year of the decision' },
    },
  },
  list: async ({ ctx, publicUrl }, { call, state, standing, siren, year }, page) => {
    const awards = await readAwards(
      ctx,
      (one) => passes(call, one.id) && passes(standing, one.envelope.standing),
    );
    const kept = awards.filter(
      (one) =>
        passes(state, stateOf(one)) &&
        passes(siren, sirenOf(one)) &&
        passes(year, Number(one.decision.day.slice(0, 4))),
    );
    return pageOf(kept, page, (one) => recordOf(one, publicUrl));
  },
  find: async (request, id) => {
    const application = await findApplication(contextOf(request), id);
    return application && isAward(application) ? recordOf(application, request.publicUrl) : null;
  },
});
