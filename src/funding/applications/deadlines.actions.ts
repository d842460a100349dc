import { type JournalEvent, record } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { assert, ok } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { mailAbout } from '#kit/context/mail-topic.ts';
import type { Tx } from '#kit/db/database.ts';
import { reminderWords } from '../core/mail.messages.ts';
import { trancheFactsOf } from '../core/mail-facts.messages.ts';
import { storedActs } from '../ledger/acts.rules.ts';
import { holdEnvelopes } from '../ledger/locking.queries.ts';
import { writeEntries } from '../ledger/record.actions.ts';
import type { Application } from '../model/application.rules.ts';
import { unclaimedTranches } from '../model/application-state.rules.ts';
import { entryEvent } from '../model/entry.rules.ts';
import { applicationSubject } from '../model/paths.rules.ts';
import type { FundingTables } from '../model/tables.ts';
import { aboutOf, duesOf, dueTopicName } from './deadlines.rules.ts';
import { holdApplications } from './locking.queries.ts';
import { entryKeys, tell } from './notify.actions.ts';
import { readAwards } from './queries.ts';

/**
 * What the calendar does by itself: one reminder before a day and one after it, and an award that was not accepted in time goes back
 * to its envelope (FND-07). Any number of programs may run it at once.
 */
export async function settleDues(hand: ActionContext): Promise<void> {
  const ctx = { ...hand.ctx, author: { kind: 'system', id: 'calendar', mandateId: null } } as const;
  const sent = await ctx.db.withTables<FundingTables>().selectFrom('funding.reminder').selectAll().execute();
  const known = new Set(sent.map((one) => `${one.application_id} ${one.about} ${one.stage}`));
  for (const award of await readAwards(ctx))
    for (const due of duesOf(award, hand.today)) {
      if (due.stage === 'later' || known.has(`${award.id} ${aboutOf(due)} ${due.stage}`)) continue;
      await record<JournalEvent[], 'ALREADY_DONE'>(
        ctx,
        (events) => events,
        async (tx) => ok(await settle(tx, hand, award, aboutOf(due))),
        { funding_reminded_once: 'ALREADY_DONE' },
      );
    }
}

async function settle(
  tx: Tx,
  hand: ActionContext,
  seen: Application,
  about: string,
): Promise<JournalEvent[]> {
  await holdEnvelopes(tx, [seen.call.envelope.id]);
  const award = (await holdApplications(tx, [seen]))(seen).application;
  const due = duesOf(award, hand.today).find((one) => aboutOf(one) === about);
  if (!due || due.stage === 'later') return [];
  const { what, stage, day, rank } = due;
  await tx
    .withTables<FundingTables>()
    .insertInto('funding.reminder')
    .values({ application_id: award.id, about, stage, on_day: hand.today })
    .execute();
  const lapses = what === 'agreement' && stage === 'late';
  const lapse = {
    kind: 'decommitment',
    envelopeId: award.call.envelope.id,
    awardId: award.id,
    day: hand.today,
    act: storedActs.lapsed,
  } as const;
  const releases = (lapses ? unclaimedTranches(award) : []).map((one) => ({
    ...lapse,
    key: newId(hand.ctx.now()),
    trancheId: one.id,
    cents: one.balances.committed,
  }));
  await tell(tx, [
    {
      hand,
      application: award,
      to: stage === 'late' ? ['applicant', 'manager'] : ['applicant'],
      subject: stage === 'late' ? 'late' : 'dueSoon',
      says: reminderWords[what][stage],
      day,
      text: String(rank),
      facts: trancheFactsOf(award, rank),
      announces: entryKeys(releases),
      about: lapses ? undefined : mailAbout({ name: dueTopicName }, award.id, about),
    },
  ]);
  const subject = applicationSubject(award.id);
  if (!lapses) return [{ event: 'beneficiary.reminded', subject }];
  const written = await writeEntries(tx, hand, releases);
  assert(written.ok, 'today is never closed, and what is committed can be released');
  return [{ event: 'award.lapsed', subject }, ...written.value.map(entryEvent)];
}
