// What may fund a mission.
import { type Award, readAwards, standings, stateOf } from '#funding/public.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { hasArea } from '#kit/context/areas.ts';
import { eachMandate, may, type Viewer } from '#kit/context/viewer.ts';
import { mayWrite, outreachPermissions, writes } from '../core/access.rules.ts';
import type { Mission, Tie } from '../core/model.rules.ts';
import { isAbroad } from '../core/outcome.rules.ts';

function awardTie({ id, title, beneficiary, call }: Award): Tie {
  const said = `${title}, ${beneficiary}`;
  return { id, title: { fr: said, en: said }, standing: call.envelope.standing, call };
}

async function programmeTies(hand: ActionContext): Promise<Tie[]> {
  const awards = await readAwards(hand.ctx, (call) => isAbroad(call) && mayWrite(hand, call));
  return [
    ...awards.map(awardTie),
    ...(mayWrite(hand) ? standings : []).map((standing) => ({ id: null, title: null, standing })),
  ];
}

/** The awards that this mandate's organisation holds, then a territory's own funds. */
async function ownTies({ ctx }: ActionContext, viewer: Viewer, mission: Mission | null): Promise<Tie[]> {
  if (!viewer.acting || !may(viewer, outreachPermissions, 'mission.hold')) return [];
  const { organisationId: id, organisationName: name } = viewer.acting;
  const owner = may(viewer, outreachPermissions, 'mission.own') ? { id, name } : null;
  if (!mission && !hasArea(ctx, owner ? 'places' : 'international')) return [];
  const held = (await readAwards(ctx, isAbroad))
    .filter((one) => one.organisationId === id)
    .filter((one) => stateOf(one) !== 'cancelled' || one.id === mission?.award?.id)
    .map((one): Tie => ({ ...awardTie(one), holderId: id, ...(owner && { owner }) }));
  // Without its award, a mission goes back to its announcer.
  if (!owner || (mission && mission.announcerId !== id)) return held;
  return [...held, { id: null, title: null, standing: mission?.standing ?? 'real', owner }];
}

/** What this person may tie a mission to. One that exists stays in its books. */
export async function missionTies(hand: ActionContext, mission: Mission | null): Promise<Tie[]> {
  if (mission) {
    const isProgramme = mission.isProgrammes && writes(hand, mission.award?.call);
    const ties = isProgramme ? await programmeTies(hand) : await ownTies(hand, hand.viewer, mission);
    return ties.filter((one) => one.standing === mission.standing);
  }
  const ties = hasArea(hand.ctx, 'international') ? await programmeTies(hand) : [];
  const byOrganisation = new Map(
    eachMandate(hand.viewer)
      .filter((viewer) => may(viewer, outreachPermissions, 'mission.hold'))
      .map((viewer) => [viewer.acting?.organisationId, viewer]),
  );
  for (const viewer of byOrganisation.values()) ties.push(...(await ownTies(hand, viewer, null)));
  return ties;
}
