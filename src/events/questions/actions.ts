import { sql } from 'kysely';
import { keyWithContent, runAction } from '#journal/action.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import type { Edit } from '#kit/questionnaire/editor/owner.ts';
import { eventPermissions } from '../core/permissions.ts';
import { lockEvent } from '../core/queries.ts';
import { readQuestions } from './queries.ts';
import type { Answered, Questions } from './rules.ts';

async function storeQuestions(tx: Tx, eventId: string, { version, questionnaire }: Questions): Promise<void> {
  await sql`insert into events.questionnaire (event_id, version, questionnaire)
    values (${eventId}, ${version}, ${JSON.stringify(questionnaire)}::jsonb)`.execute(tx);
}

/** It applies to the registrations to come. */
export function editQuestions(
  ctx: Ctx,
  eventId: string,
  sent: Sent,
  edit: Edit,
): Promise<Result<unknown, Objection>> {
  return runAction<null, Objection>(ctx, {
    allowed: those(eventPermissions, 'event.manage'),
    once: keyWithContent(sent),
    events: { event: 'event.saved', subject: `events/event/${eventId}` },
    work: async (tx) => {
      found(await lockEvent({ db: tx, territory: ctx.territory }, eventId));
      const { version, questionnaire } = await readQuestions({ db: tx }, eventId);
      const edited = edit(questionnaire);
      if (!edited.ok) return edited;
      await storeQuestions(tx, eventId, { version: version + 1, questionnaire: edited.value });
      return ok(null);
    },
  });
}

/** To a new event. */
export async function copyQuestions(tx: Tx, fromId: string, toId: string): Promise<void> {
  const { questionnaire } = await readQuestions({ db: tx }, fromId);
  if (questionnaire.items.length > 0)
    await storeQuestions(tx, toId, { version: 1, questionnaire: { ...questionnaire, removed: [] } });
}

/** Null leaves the registration's answers as they are. */
export async function storeAnswers(tx: Tx, id: string, answered: Answered | null): Promise<void> {
  if (!answered) return;
  await sql`update events.registration
    set answers = ${JSON.stringify(answered.answers)}::jsonb, answers_version = ${answered.version}
    where id = ${id}`.execute(tx);
}
