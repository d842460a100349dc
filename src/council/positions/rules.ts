import type { PositionName } from '../model/deliberation.rules.ts';
import { wasInClosedSession } from '../model/public-debate.rules.ts';
import type { ItemNow, SittingNow } from '../model/sitting.rules.ts';

export interface StatedPosition {
  /** Null where none was recorded. */
  readonly position: Exclude<PositionName, 'not_mentioned'> | null;
  readonly publicMoney: boolean;
}

export const noPosition: StatedPosition = { position: null, publicMoney: false };

/** Positions are public, and what was said in closed session is not (L2121-18 CGCT). */
export function takesPositions(sitting: SittingNow, item: ItemNow): boolean {
  return (
    sitting.assembly.openTo === 'everybody' && sitting.groups.length > 0 && !wasInClosedSession(sitting, item)
  );
}
