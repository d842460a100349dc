// The parts of a plan that a merge shares.
import { isDeepStrictEqual } from 'node:util';
import type { Presentation } from '../../core/model.rules.ts';

export interface SharedPlan extends Presentation {
  readonly award_id: string | null;
}

export interface PlanVersion extends SharedPlan {
  /** A merge or a restoration wrote it. */
  readonly isByMerge: boolean;
}

export function withMissingParts(kept: SharedPlan, other: SharedPlan): SharedPlan {
  return {
    award_id: kept.award_id ?? other.award_id,
    intro: kept.intro ?? other.intro,
    picture: kept.picture ?? other.picture,
    stands: { ...other.stands, ...kept.stands },
  };
}

/** A value that a merge set last is replaced by what the missions that stay `merged` give. `versions` are oldest first. */
export function planAfterRestoring(
  versions: readonly PlanVersion[],
  merged: readonly SharedPlan[],
): SharedPlan {
  const restored = <Value>(read: (plan: SharedPlan) => Value | null): Value | null => {
    const values = versions.map(read);
    const changed = values.findLastIndex((one, rank) => !isDeepStrictEqual(one, values[rank - 1]));
    return (
      (versions[changed]?.isByMerge ? merged.map(read).find((one) => one !== null) : values.at(-1)) ?? null
    );
  };
  const stands = Object.keys(versions.at(-1)?.stands ?? {}).flatMap((key) => {
    const stand = restored((plan) => plan.stands?.[key] ?? null);
    return stand === null ? [] : [[key, stand]];
  });
  return {
    award_id: restored((plan) => plan.award_id),
    intro: restored((plan) => plan.intro),
    picture: restored((plan) => plan.picture),
    stands: Object.fromEntries(stands),
  };
}
