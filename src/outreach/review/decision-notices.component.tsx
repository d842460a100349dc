import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { worded } from '#kit/http/objection.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { type PlaceCall, phaseOf } from '../calls/call.rules.ts';
import { winnerWords } from '../winners/messages.ts';

/** What the team should know before it gives places. */
export function decisionNotices(call: PlaceCall, chosen: number, at: Date, lang: Lang): VNode {
  return (
    <>
      {phaseOf(call, at) === 'open' && (
        <Notice kind="warning" text={worded(winnerWords.stillOpen, { day: call.closesOn }, lang)} />
      )}
      {chosen > 0 && <p>{winnerWords.alreadyChosen[lang](chosen, call.places)}</p>}
    </>
  );
}
