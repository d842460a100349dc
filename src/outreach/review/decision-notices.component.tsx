import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import type { PlaceCall } from '../calls/call.rules.ts';
import { winnerWords } from '../winners/messages.ts';

/** What the team should know before it gives places. */
export function decisionNotices(call: PlaceCall, chosen: number, lang: Lang): VNode | null {
  return chosen > 0 ? <p>{winnerWords.alreadyChosen[lang](chosen, call.places)}</p> : null;
}
