import type { Refused } from './council-refused.ts';
import type { ItemNow, SittingNow } from './sitting-now.ts';
import { fitsRoom } from './vote-count.ts';
import type { VoteNow } from './votes-now.ts';
/** An ordinary vote closes on numbers that add up to the room as it is now: never completed, asked about. */
export function* countRefusals(sitting: SittingNow, item: ItemNow, vote: VoteNow): Generator<Refused> {
  if (vote.mode !== 'ordinary') return;
  if (!vote.entered) yield { code: 'COUNT_MISSING' };
  else if (!fitsRoom(sitting, item, vote.entered)) yield { code: 'COUNTS_OVER_VOICES' };
}
