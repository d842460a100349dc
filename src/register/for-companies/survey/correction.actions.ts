import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { found } from '#kit/http/stop.ts';
import { editors, type Requester } from '#register/team-table/table/change.actions.ts';
import { changedKeys } from './answer.rules.ts';
import { lockCampaign } from './campaign.actions.ts';
import { versionOf } from './decisions.actions.ts';
import { type Answer, awaitsDecision, readAnswers } from './queries.ts';

type Refusal = 'NOT_CORRECTABLE' | 'ANSWER_CHANGED';

/**
 * Replaces the values of an answer that is not accepted, and keeps what the company sent. The journal is public: it names the fields,
 * but neither the company nor a value. Answers the keys that changed.
 */
export function correctAnswer(
  { ctx, viewer }: Requester,
  campaignId: string,
  seen: Answer,
  corrected: Pick<Answer, 'answers' | 'confidential'>,
): Promise<Result<string[], Refusal>> {
  const { id } = seen;
  return runAction<string[], Refusal>(ctx, {
    allowed: editors,
    once: null,
    events: (fields) =>
      fields.length === 0
        ? []
        : {
            event: 'survey.answer_corrected',
            subject: `register/survey/${campaignId}`,
            data: { answer: id, fields },
          },
    work: async (tx) => {
      await lockCampaign(tx, ctx, campaignId);
      const answer = found((await readAnswers({ db: tx }, campaignId)).find((one) => one.id === id));
      if (!awaitsDecision(answer)) return refuse('NOT_CORRECTABLE');
      if (versionOf([answer]) !== versionOf([seen])) return refuse('ANSWER_CHANGED');
      const moved = Object.keys({ ...answer.confidential, ...corrected.confidential }).filter(
        (key) => key in answer.confidential !== key in corrected.confidential,
      );
      const fields = [...new Set([...changedKeys(answer, corrected), ...moved])].sort();
      if (fields.length === 0) return ok(fields);
      await sql`update register.survey_answer
        set original = coalesce(original, jsonb_build_object('answers', answers, 'confidential', confidential)),
          answers = ${JSON.stringify(corrected.answers)}::jsonb, confidential = ${JSON.stringify(corrected.confidential)}::jsonb,
          corrected_at = ${ctx.now()}, corrected_by = ${found(viewer.acting).id}
        where id = ${id}`.execute(tx);
      return ok(fields);
    },
  });
}
