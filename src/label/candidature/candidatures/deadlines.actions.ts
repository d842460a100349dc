import { newId } from '#kit/base/ids.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { Tx } from '#kit/db/database.ts';
import { wholeContent } from '../../model/call-content.rules.ts';
import type { CandidatureEvent } from '../../model/candidature-states.rules.ts';
import {
  deadlineOpenedBy,
  deadlineRules,
  deadlinesEndedBy,
  type NewDeadline,
  remindersOf,
} from '../../model/label-deadlines.rules.ts';
import type { LifeTables } from '../../model/label-life.tables.ts';
import type { LabelTables } from '../../model/tables.ts';

/** Ends the deadlines that a step answers, and opens the one that it starts: called by each step, so that no act forgets it. */
export async function keepDeadlines(
  tx: Tx,
  at: Date,
  step: { candidatureId: string; event: CandidatureEvent; until: PartialDate | null },
): Promise<void> {
  const { candidatureId, event, until } = step;
  const answered = deadlinesEndedBy(event);
  if (answered.length > 0) await endDeadlines(tx, at, candidatureId, answered, 'answered');
  if (event === 'suspended' || event === 'suspension_lifted')
    await setTrialAct(tx, at, candidatureId, event === 'suspended' ? 'not_renewed' : null);
  if (!Object.values(deadlineRules).some((rule) => rule.opensOn.includes(event))) return;
  const { content } = await tx
    .withTables<LabelTables>()
    .selectFrom('label.candidature as candidature')
    .innerJoin('label.edition as edition', 'edition.id', 'candidature.edition_id')
    .select('edition.content')
    .where('candidature.id', '=', candidatureId)
    .executeTakeFirstOrThrow();
  const opened = deadlineOpenedBy({ event, given: civilDay(at), until }, wholeContent(content).parameters);
  if (opened !== null) await openDeadline(tx, at, candidatureId, opened);
}

/**
 * No audit opens on a suspended label, so its trial ends by expiry (T23b). Not where its last day had passed already: a suspension, which
 * hears nobody, would then end the label at once.
 */
async function setTrialAct(
  tx: Tx,
  at: Date,
  candidatureId: string,
  act: 'not_renewed' | null,
): Promise<void> {
  await tx
    .withTables<LifeTables>()
    .updateTable('label.deadline')
    .set({ act })
    .where('candidature_id', '=', candidatureId)
    .where('kind', '=', 'trial_end')
    .where('ended_at', 'is', null)
    .$if(act !== null, (query) => query.where('due', '>=', civilDay(at)))
    .execute();
}

/** Opens a deadline with its reminders. One of the same kind that was still open is replaced: the last date said counts. */
export async function openDeadline(
  tx: Tx,
  at: Date,
  candidatureId: string,
  opened: NewDeadline,
): Promise<void> {
  await endDeadlines(tx, at, candidatureId, [opened.kind], 'moot');
  const db = tx.withTables<LifeTables>();
  const id = newId(at);
  const { kind, due } = opened;
  await db
    .insertInto('label.deadline')
    .values({
      ...{ id, candidature_id: candidatureId, kind, due, act: deadlineRules[kind].act, at },
      ...{ ended_at: null, ended_why: null },
    })
    .execute();
  const reminders = remindersOf(opened, civilDay(at));
  if (reminders.length === 0) return;
  await db
    .insertInto('label.deadline_reminder')
    .values(
      reminders.map(({ on, who }) => ({ deadline_id: id, remind_on: on, who: [...who], sent_at: null })),
    )
    .execute();
}

export async function endDeadlines(
  tx: Tx,
  at: Date,
  candidatureId: string,
  kinds: readonly NewDeadline['kind'][],
  why: 'answered' | 'acted' | 'moot',
): Promise<void> {
  await tx
    .withTables<LifeTables>()
    .updateTable('label.deadline')
    .set({ ended_at: at, ended_why: why })
    .where('candidature_id', '=', candidatureId)
    .where('kind', 'in', kinds)
    .where('ended_at', 'is', null)
    .execute();
}
