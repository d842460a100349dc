// What the missions that the programme announced or funds add to the figures of its awards.
import { type Award, type Position, stateOf, sumAwards } from '#funding/public.ts';
import type { StartedMission } from '#outreach/public.ts';
import type { Figure } from '../core/figure.rules.ts';

const keys = {
  spent: 'missionSpent',
  contacts: 'missionContacts',
  contracts: 'missionContracts',
  press: 'missionPress',
  investment: 'missionInvestment',
  settlements: 'missionSettlements',
} as const;
type Measure = keyof typeof keys;

/** What the awards' figures already hold. */
function countedUnder(award: Award | undefined, measure: Measure): number {
  if (!award || measure === 'contracts') return 0;
  const sums = sumAwards([award]);
  return measure === 'spent' ? Number(sums.paid) : (sums.results[measure]?.value ?? 0);
}

/** The missions that one award funds count only for what exceeds its payments and its reports. */
function addedFigure(
  measure: Measure,
  missions: readonly StartedMission[],
  awards: readonly Award[],
): Figure[] {
  const known = missions.filter((one) => one.results[measure] !== undefined);
  const parts = [...Map.groupBy(known, (one) => one.awardId)].flatMap(([id, funded]) => {
    const total = funded.reduce((sum, one) => sum + (one.results[measure] ?? 0), 0);
    const counted = countedUnder(
      awards.find((one) => one.id === id),
      measure,
    );
    return counted > 0 && total <= counted ? [] : total - counted;
  });
  if (parts.length === 0) return [];
  const value = parts.reduce((sum, part) => sum + part, 0);
  return [{ key: keys[measure], value, href: '/international', known: known.length, of: missions.length }];
}

export function missionFigures(started: readonly StartedMission[], ledger: Position): Figure[] {
  const awards = ledger.envelopes.flatMap((one) => one.awards);
  const all = started.filter(
    ({ isProgrammes, awardId }) =>
      isProgrammes || awards.some((one) => one.id === awardId && stateOf(one) !== 'cancelled'),
  );
  const figuresOf = (missions: readonly StartedMission[]): Figure[] => [
    { key: 'missions', value: missions.length || null, href: '/international' },
    ...(Object.keys(keys) as Measure[]).flatMap((measure) => addedFigure(measure, missions, awards)),
  ];
  const rehearsed = all.filter((one) => one.standing === 'rehearsal' && ledger.standing === 'rehearsal');
  return [
    ...figuresOf(all.filter((one) => one.standing === 'real')),
    ...(rehearsed.length > 0 ? figuresOf(rehearsed).map((one) => ({ ...one, isFictitious: true })) : []),
  ];
}
