import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { newId, sha256 } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { found } from '#kit/http/stop.ts';
import { editors, openWriter, type Requester } from '#register/team-table/table/change.actions.ts';
import { type KeptAnswer, revertAnswers, type Written, writeAnswers } from './acceptance.actions.ts';
import { lockCampaign } from './campaign.actions.ts';
import { type Answer, type AnswerState, type Decision, findDecision, readAnswers } from './queries.ts';

/** Changes when one of these answers is saved again, corrected or decided. */
export function versionOf(answers: readonly Answer[]): string {
  return sha256(
    answers
      .map(
        (one) =>
          `${one.rank} ${one.state} ${one.original ? JSON.stringify([one.answers, one.confidential]) : ''}`,
      )
      .sort()
      .join(),
  );
}

/** What accepting this selection takes: one answer an organisation. A refused one is taken only when it is selected alone. */
export function takenAnswers(selected: readonly Answer[]): Answer[] {
  const listed = selected.filter((one) => one.isListed && (one.state !== 'refused' || selected.length === 1));
  return [...Map.groupBy(listed, (one) => one.actorId).values()].flatMap((own) => {
    const waiting = own.find((one) => one.state === 'waiting');
    if (waiting || own.some((one) => one.state === 'accepted')) return waiting ?? [];
    return own.toSorted((a, b) => b.rank - a.rank).slice(0, 1);
  });
}

interface Undo {
  readonly count: number;
  readonly before: readonly {
    readonly id: string;
    readonly state: AnswerState;
    readonly decision: string | null;
  }[];
  readonly written: Written | null;
}

interface Verdict {
  readonly campaignId: string;
  readonly verdict: Decision['verdict'];
  readonly ids: ReadonlySet<string>;
  /** The `versionOf` the answers that the team saw. */
  readonly seen: string;
  readonly once: string;
}

type Refusal = 'SELECTION_CHANGED' | 'NOTHING_TO_DECIDE';

/** Answers the decision's id. Accepting sets the organisation's other answers aside and closes its links. */
export function decideAnswers(
  requester: Requester,
  { campaignId, verdict, ids, seen, once }: Verdict,
): Promise<Result<string, Refusal | Repeated>> {
  const { ctx } = requester;
  const id = newId(ctx.now());
  return runAction<string, Refusal>(ctx, {
    allowed: editors,
    once,
    events: {
      event: `survey.answers_${verdict}`,
      subject: `register/survey/${campaignId}`,
      data: { decision: id },
    },
    work: async (tx) => {
      const writer = await openWriter(tx, requester);
      const campaign = await lockCampaign(tx, ctx, campaignId);
      const selected = (await readAnswers(writer, campaignId)).filter((one) => ids.has(one.id));
      if (versionOf(selected) !== seen) return refuse('SELECTION_CHANGED');
      const accepts = verdict === 'accepted';
      const decided = accepts
        ? takenAnswers(selected)
        : selected.filter((one) => ['waiting', 'replaced'].includes(one.state));
      if (decided.length === 0) return refuse('NOTHING_TO_DECIDE');
      const isDecided = sql`id = any(${decided.map((one) => one.id)}::uuid[])`;
      const closed = sql`invitation_id in (select id from register.survey_invitation where campaign_id = ${campaignId}
        and register.survivor(actor_id) = any(${accepts ? decided.map((one) => one.actorId) : []}::uuid[]))`;
      const touched = sql`(${isDecided} or state in ('waiting', 'accepted') and ${closed})`;
      const before = await sql<Undo['before'][number]>`
        select id, state, decision_id as decision from register.survey_answer where ${touched}`.execute(tx);
      const written = accepts ? await writeAnswers(writer, campaign, decided) : null;
      const undo: Undo = { count: decided.length, before: before.rows, written };
      await sql`insert into register.survey_decision (id, campaign_id, verdict, undo, at)
        values (${id}, ${campaignId}, ${verdict}, ${JSON.stringify(undo)}::jsonb, ${writer.at})`.execute(tx);
      await sql`update register.survey_answer set decision_id = ${id},
        state = case when ${isDecided} then ${verdict} else 'replaced' end where ${touched}`.execute(tx);
      await sql`update register.survey_link set decision_id = ${id} where decision_id is null and ${closed}`.execute(
        tx,
      );
      return ok(id);
    },
  });
}

export function undoDecision(
  requester: Requester,
  campaignId: string,
  id: string,
): Promise<Result<KeptAnswer[], 'ALREADY_DONE' | 'DECIDED_SINCE' | Repeated>> {
  const { ctx } = requester;
  return runAction<KeptAnswer[], 'ALREADY_DONE' | 'DECIDED_SINCE'>(ctx, {
    allowed: editors,
    once: null,
    events: {
      event: 'survey.decision_undone',
      subject: `register/survey/${campaignId}`,
      data: { decision: id },
    },
    work: async (tx) => {
      const writer = await openWriter(tx, requester);
      const campaign = await lockCampaign(tx, ctx, campaignId);
      if (found(await findDecision(writer, campaignId, id)).isUndone) return refuse('ALREADY_DONE');
      const { rows } = await sql<{ undo: Undo }>`update register.survey_decision set undone_at = ${writer.at}
        where id = ${id} returning undo`.execute(tx);
      const { before, written } = found(rows[0]).undo;
      const later = await sql`select from register.survey_answer
        where id = any(${before.map((one) => one.id)}::uuid[]) and decision_id <> ${id}`.execute(tx);
      if (later.rows.length > 0) return refuse('DECIDED_SINCE');
      const kept = written ? await revertAnswers(writer, campaign, written) : [];
      await sql`update register.survey_answer as r set state = one.state, decision_id = one.decision
        from jsonb_to_recordset(${JSON.stringify(before)}::jsonb) as one (id uuid, state text, decision uuid)
        where r.id = one.id and r.decision_id = ${id}`.execute(tx);
      await sql`update register.survey_link set decision_id = null where decision_id = ${id}`.execute(tx);
      return ok(kept);
    },
  });
}
