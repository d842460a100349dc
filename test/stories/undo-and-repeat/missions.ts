// Two missions of one trip. The office announced the funded one, which its holder runs beside its own.

import { readRespondents } from '#outreach/mission-survey/queries.ts';
import { findFundedMissions } from '#outreach/missions/funded.component.tsx';
import { missionWords } from '#outreach/missions/messages.ts';
import { findMission } from '#outreach/missions/queries.ts';
import { saveForm } from '../../harness/actor-steps.ts';
import { correct } from '../../harness/corrections.ts';
import { fundPavilion, lisbon } from '../../harness/mission-steps.ts';
import { missionPlan } from '../../harness/place-steps.ts';
import { storedRow } from '../../harness/stored.ts';
import { signIn } from '../../harness/territories.ts';
import type { Visitor } from '../../harness/visitor.ts';
import type { World } from '../../harness/world.ts';
import type { Action, Subject } from './subject.ts';

interface Life {
  readonly world: World;
  readonly holder: Visitor;
  readonly awardId: string;
}

const slugs = ['salon-de-lisbonne', 'pavillon-commun'];
const own = '/international/missions/pavillon-commun';
const past = { ...missionPlan, startsOn: '2026-10-05', endsOn: '2026-10-08' };
const sirens = { Libra: '000000109', Orvane: '000000117', Tessalis: '000000125' };

async function post(who: Visitor, path: string, fields: Record<string, string>): Promise<void> {
  (await who.post(path, fields)).withStatus(200);
}

function answer(who: Visitor, mission: string, siren: string, contacts: string): Promise<void> {
  return post(who, `${mission}/resultats?saisie=reponse&entreprise=siren:${siren}`, { contacts });
}

function restoredAfter(withdraw: (holder: Visitor) => Promise<unknown>): Action<Life> {
  return {
    writers: ['/international/missions/:slug/annulation'],
    async play({ holder }) {
      await withdraw(holder);
      return async () => (await correct(holder, `${lisbon}/annulation`, 'restore')).withStatus(200);
    },
  };
}

async function readMission({ ctx }: World, slug: string): Promise<unknown[]> {
  const mission = await findMission(ctx, slug);
  if (!mission) return [[slug, 'withdrawn']];
  const { name, startsOn, endsOn, award, holderId, intro, stands, results } = mission;
  return [
    { slug, name, startsOn, endsOn, award: award?.id, holderId, intro, stands: stands ?? {} },
    ...results.map(({ measure, value, asOf }) => ({ slug, measure, value, asOf })),
    ...(await readRespondents(ctx, mission, null)).map((one) => ({
      slug,
      delegate: one.name,
      answer: one.answer,
    })),
  ];
}

export const missions: Subject<Life> = {
  isOnEmpty: true,
  async start(world) {
    const { office, holder, awardId, ids } = await fundPavilion(world);
    const announce = '/international/nouvelle-mission';
    await post(office, announce, { ...past, tie: awardId });
    await post(holder, announce, { ...past, nameFr: 'Pavillon commun', tie: ids.get('armor') ?? '' });
    await post(holder, `${lisbon}/ajout`, { actor: 'Libra', siren: sirens.Libra });
    await answer(holder, lisbon, sirens.Libra, '41');
    await post(holder, `${lisbon}/resultats`, { asOf: '2026-10-20', source: 'Bilan', contacts: '5000' });
    await post(holder, `${own}/ajout`, { actor: 'Orvane', siren: sirens.Orvane });
    const { email } = await storedRow(world, 'people.person', { name: 'Anna' });
    return async (copy) => ({ world: copy, holder: await signIn(copy, String(email)), awardId });
  },
  actions: {
    'merge the funded mission into the other': restoredAfter((holder) =>
      post(holder, `${own}/fusion`, { other: 'salon-de-lisbonne' }),
    ),
    'withdraw the funded mission': restoredAfter((holder) =>
      correct(holder, `${lisbon}/annulation`, 'withdraw'),
    ),
  },
  imports: {},
  corrections: {},
  others: {
    // A second request for the same company is refused, in both histories.
    'add a delegate': ({ holder }) =>
      holder.post(`${own}/ajout`, { actor: 'Tessalis', siren: sirens.Tessalis }),
    'enter an answer': ({ holder }, pick) => answer(holder, own, sirens.Orvane, pick('12', '15')),
    'count a result': ({ holder }, pick) =>
      post(holder, `${own}/resultats`, {
        asOf: pick('2026-10-15', '2026-10-25'),
        source: 'Relevé',
        [pick('contacts', 'investment')]: pick('70', '90'),
      }),
    'change the dates': ({ holder }, pick) =>
      saveForm(
        holder,
        `${own}/modification`,
        { endsOn: pick('2026-10-09', '2026-10-10') },
        missionWords.change.fr,
      ),
  },
  read: async ({ world, awardId }) => [
    ...(await readMission(world, slugs[0])),
    ...(await readMission(world, slugs[1])),
    ...(await findFundedMissions(world.ctx, awardId)).map(({ results }) => ({ proposedInReport: results })),
  ],
};
