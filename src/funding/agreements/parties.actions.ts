import { ok, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import { enqueueForApplication } from '../applications/queue.actions.ts';
import { outcomeOf } from '../applications/step.actions.ts';
import type { FundingRefusal } from '../core/refusals.messages.ts';
import { type Application, isAward } from '../model/application.rules.ts';
import { readParties, type Side, unknownParties, unknownParty } from '../model/parties.rules.ts';
import { isApplicant, stopUnlessMayTake } from '../model/rights.rules.ts';
import { agreementWithParties } from './content.actions.ts';
import { documentRow } from './documents.actions.ts';
import { partyWords } from './parties.messages.ts';
import { lastAgreement, withOwnDetails } from './parties.queries.ts';
import { partiesWith, takesParties } from './parties.rules.ts';

/** The party for which this person answers. Ends the request for anybody but the beneficiary and the manager. */
export function ownSide(hand: ActionContext, application: Application): Side {
  if (isApplicant(hand, application)) return 'beneficiary';
  stopUnlessMayTake(hand, application, 'reissue');
  return 'funder';
}

/** Issues the agreement again with these addresses and representatives, and the same clauses. A beneficiary gives only their own. */
export function completeParties(
  hand: ActionContext,
  seen: Application,
  sent: Sent,
): ReturnType<typeof enqueueForApplication<FundingRefusal>> {
  const side = ownSide(hand, seen);
  return enqueueForApplication<FundingRefusal>(hand, seen, sent, async ({ db, application }) => {
    const agreement = await lastAgreement({ db }, application.id);
    if (!agreement || !isAward(application) || !takesParties(application, agreement))
      return refuse({ field: null, code: 'NOT_NOW' });
    const read = new FormReader<FundingRefusal>(sent.form);
    const typed = read.result(readParties(read, side));
    if (!typed.ok) return typed;
    const { content } = agreement;
    const award = await withOwnDetails({ db }, application);
    const stated = partiesWith(award, content.parties ?? unknownParties);
    const parties = partiesWith(
      award,
      side === 'funder' ? typed.value : { ...typed.value, funder: unknownParty },
      stated,
    );
    const row = { application_id: award.id, on_day: hand.today, at: hand.ctx.now() };
    const completed = agreementWithParties(content, award, parties, side);
    return ok(
      outcomeOf(hand, seen, sent, {
        event: 'documents.issued',
        documents: () => [documentRow(row, award, 'agreement', completed)],
        news: { to: ['applicant'], subject: 'agreementUpdated', says: partyWords.mail },
      }),
    );
  });
}
