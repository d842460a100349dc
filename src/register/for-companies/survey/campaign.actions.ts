import { sql } from 'kysely';
import { keyWithContent, type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import type { Objection } from '#kit/http/objection.ts';
import { found } from '#kit/http/stop.ts';
import type { Questionnaire } from '#kit/questionnaire/definition.ts';
import type { Edit } from '#kit/questionnaire/editor/owner.ts';
import { contactRetentionYears } from '#people/public.ts';
import { owned, territoryOf } from '#register/actors/core/territory.queries.ts';
import { editors } from '#register/team-table/table/change.actions.ts';
import { type CampaignFault, readCampaign } from './campaign.rules.ts';
import { answerable, keepsAnswers, valueKey } from './own-questions.rules.ts';
import { isAnswered, readCampaigns } from './queries.ts';
import type { Campaign, ColumnLink } from './questions.rules.ts';

/** Every write about a campaign starts here, so they run one at a time. Returns it as it then stands. */
export async function lockCampaign(tx: Tx, { territory }: Ctx, id: string): Promise<Campaign> {
  await sql`select from register.campaign where id = ${id} and ${owned({ territory })} for update`.execute(
    tx,
  );
  return found((await readCampaigns({ db: tx, territory })).find((one) => one.id === id));
}

type Refusal = CampaignFault | Objection<'YEAR_TAKEN'>;

/** Creates a campaign when `storedId` is null. Answers its id. */
export function saveCampaign(
  ctx: Ctx,
  storedId: string | null,
  { form, once }: Sent,
): Promise<Result<string, Refusal | Repeated>> {
  const id = storedId ?? newId(ctx.now());
  return runAction<string, Refusal>(ctx, {
    allowed: editors,
    once: storedId ? null : once,
    events: { event: 'survey.saved', subject: `register/survey/${id}` },
    constraints: { campaign_once_a_year: { field: 'year', code: 'YEAR_TAKEN' } },
    work: async (tx) => {
      const stored = storedId ? await lockCampaign(tx, ctx, id) : null;
      const hasAnswers = await isAnswered({ db: tx }, id);
      const copied = (await readCampaigns({ db: tx, territory: ctx.territory })).find(
        (one) => one.id === form.text('copie'),
      );
      const read = readCampaign(form, {
        id,
        today: civilDay(ctx.now()),
        stored,
        copied,
        hasAnswers,
      });
      if (!read.ok) return read;
      const { year, title, message, closesOn, questions, questionnaire, titleEn, messageEn } = read.value;
      await sql`insert into register.campaign (id, territory_id, year, title, message, closes_on, questions, questionnaire,
          title_en, message_en, is_markdown)
        values (${id}, ${territoryOf(ctx)}, ${year}, ${title}, ${message}, ${closesOn}, ${JSON.stringify(questions)}::jsonb,
          ${JSON.stringify(questionnaire)}::jsonb, ${titleEn ?? null}, ${messageEn ?? null}, true)
        on conflict (id) do update set year = excluded.year, title = excluded.title, message = excluded.message,
          title_en = excluded.title_en, message_en = excluded.message_en, is_markdown = excluded.is_markdown,
          closes_on = excluded.closes_on, questions = excluded.questions, questionnaire = excluded.questionnaire`.execute(
        tx,
      );
      return ok(id);
    },
  });
}

/** Changes a survey's own questions, or the columns that they fill. Stored answers keep their meaning. */
export function editQuestions(
  ctx: Ctx,
  id: string,
  sent: Sent,
  edit: (current: Questionnaire, isAnswered: boolean) => ReturnType<Edit>,
  links?: readonly ColumnLink[],
): Promise<Result<unknown, Objection>> {
  return runAction<null, Objection>(ctx, {
    allowed: editors,
    once: keyWithContent(sent),
    events: { event: 'survey.saved', subject: `register/survey/${id}` },
    work: async (tx) => {
      const stored = await lockCampaign(tx, ctx, id);
      const hasAnswers = await isAnswered({ db: tx }, id);
      const edited = edit(stored.questionnaire, hasAnswers);
      if (!edited.ok) return edited;
      if (!keepsAnswers(stored.questionnaire, edited.value) && hasAnswers)
        return refuse({ field: null, code: 'HAS_ANSWERS' });
      const keys = answerable(edited.value).map(valueKey);
      const kept = (links ?? stored.questions)
        .filter(({ key }) => keys.includes(key))
        .map(({ key, column }) => ({ key, column }));
      await sql`update register.campaign
        set questionnaire = ${JSON.stringify(edited.value)}::jsonb, questions = ${JSON.stringify(kept)}::jsonb where id = ${id}`.execute(
        tx,
      );
      return ok(null);
    },
  });
}

export function deleteCampaign(ctx: Ctx, id: string): Promise<Result<null, 'HAS_ANSWERS' | Repeated>> {
  return runAction<null, 'HAS_ANSWERS'>(ctx, {
    allowed: editors,
    once: null,
    events: { event: 'survey.deleted', subject: `register/survey/${id}` },
    work: async (tx) => {
      await lockCampaign(tx, ctx, id);
      if (await isAnswered({ db: tx }, id)) return refuse('HAS_ANSWERS');
      await sql`delete from register.survey_decision where campaign_id = ${id}`.execute(tx);
      await sql`delete from register.campaign where id = ${id}`.execute(tx);
      return ok(null);
    },
  });
}

/** Of the campaigns that closed long ago, keeps only the accepted values and who was invited, without naming anybody. */
export async function eraseExpiredAnswers(ctx: Ctx): Promise<void> {
  const expired = sql`(select i.id from register.survey_invitation as i join register.campaign as c on c.id = i.campaign_id
    where c.closes_on < ${ctx.now()}::timestamptz - make_interval(years => ${contactRetentionYears}))`;
  await runAction<number, never>(ctx, {
    allowed: editors,
    once: null,
    events: (count) =>
      count === 0 ? [] : { event: 'survey.erased', subject: 'register/survey', data: { count } },
    work: async (tx) => {
      const { rows } = await sql<{ count: number }>`with links as (
          delete from register.survey_link where invitation_id in ${expired} returning 1
        ), contacts as (
          update register.survey_invitation set contact_id = null where contact_id is not null and id in ${expired} returning 1
        ), others as (
          delete from register.survey_answer where state <> 'accepted' and invitation_id in ${expired} returning 1
        ), authors as (
          update register.survey_answer set name = null, email = null
          where state = 'accepted' and email is not null and invitation_id in ${expired} returning 1
        )
        select count(*)::int from (table links union all table contacts union all table others union all table authors) as erased`.execute(
        tx,
      );
      return ok(rows[0]?.count ?? 0);
    },
  });
}
