import { contentHash } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Objection } from '#kit/http/objection.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Held } from '../applications/locking.queries.ts';
import { retractEntry } from '../applications/notify.actions.ts';
import { applicationsById } from '../applications/queries.ts';
import { enqueueForApplication, enqueueForEnvelopes } from '../applications/queue.actions.ts';
import { ceilingsPassed } from '../calls/ceilings.rules.ts';
import type { FundingRefusal } from '../core/refusals.messages.ts';
import type { LedgerRefusal } from '../ledger/booking.rules.ts';
import { selectEntries } from '../ledger/entries.queries.ts';
import { envelopesOf, sign } from '../ledger/locking.queries.ts';
import { amendmentAct, approvedAmendments } from '../model/amendment.rules.ts';
import { awardTotals } from '../model/application-state.rules.ts';
import { contentOf, type Entry, irreversible, type Posting } from '../model/entry.rules.ts';
import { keepsBooks, stopIfInterested } from '../model/rights.rules.ts';

/**
 * Posts an entry that is a whole act, and answers its id after the commit. Those that wait for one envelope share a transaction.
 * The same key again answers the first entry, or `KEY_REUSED` when the content differs (FND-10). The caller has checked the right.
 */
export async function postEntry(
  hand: ActionContext,
  posting: Posting,
): Promise<Result<string, Objection<LedgerRefusal>>> {
  const asked = sign(hand, posting);
  const done = await enqueueForEnvelopes<never>(
    hand,
    envelopesOf([posting]),
    { once: posting.key },
    ok({ entries: [asked] }),
  );
  if (done.ok) return ok(asked.id);
  if (done.refusals[0]?.code !== 'ALREADY_DONE') return done;
  const first = await selectEntries(hand.ctx).where('key', '=', posting.key).executeTakeFirst();
  return first && contentOf(first) === contentOf(posting)
    ? ok(first.id)
    : refuse({ field: null, code: 'KEY_REUSED' });
}

/** An amendment fixed the committed amounts with this entry, or after it. */
function isAmendedSince({ application }: Held, { kind, at, act, day }: Entry): boolean {
  const last = approvedAmendments(application).at(-1)?.decision;
  if (!last || (kind !== 'commitment' && kind !== 'decommitment')) return false;
  return day < last.day || at < new Date(last.at) || act === amendmentAct(last);
}

/** The only correction: the same entry the other way, with its reason, once (L4). What rests on it is reversed first. */
export async function reverseEntry(hand: ActionContext, entry: Entry, sent: Sent) {
  if (!keepsBooks(hand)) throw new Stop('FORBIDDEN');
  const [award] = entry.awardId ? await applicationsById(hand.ctx, [entry.awardId]) : [];
  if (award) stopIfInterested(hand, award);
  const plan = async (held: Held | null) => {
    const read = new FormReader<FundingRefusal>(sent.form);
    const why = irreversible(entry);
    if (why) read.object(null, why);
    else if (held && isAmendedSince(held, entry)) read.object(null, 'AMENDED_SINCE');
    else if (held && entry.kind === 'decommitment') {
      // It commits again, and the beneficiary may have received something else since.
      const { application, awards } = held;
      const terms = {
        cents: awardTotals(application).committed + entry.cents,
        stake: application.proposal?.stake ?? null,
      };
      for (const one of ceilingsPassed(application, terms, await awards(), hand.today))
        read.object(null, one.code, one);
    }
    const typed = { key: sent.once, day: read.day('day', hand.today), act: read.text('act') };
    return read.result({
      act: { event: 'entry.reversed', subject: `funding/entry/${entry.id}` },
      entries: [sign(hand, { ...entry, ...typed, reverses: entry.id })],
      elsewhere: (tx: Tx) =>
        retractEntry(tx, { hand, application: held?.application }, entry, { fr: typed.act, en: typed.act }),
    });
  };
  if (award) return enqueueForApplication(hand, award, sent, plan);
  return enqueueForEnvelopes(
    hand,
    envelopesOf([entry]),
    { once: sent.once, print: contentHash(sent) },
    await plan(null),
  );
}
