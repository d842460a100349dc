import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { everybody } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { lastRanks } from '#register/actors/publishing/later-edits.queries.ts';
import { storeLinkProposals } from '../link-proposals/actions.ts';
import type { LinkAnswers } from '../link-proposals/rules.ts';
import { lockCampaign } from './campaign.actions.ts';
import { type Answer, findLink, type SurveyLink } from './queries.ts';
import type { Campaign } from './questions.rules.ts';

const answersPerInvitation = 10;

export function whyClosed(ctx: Ctx, link: SurveyLink, campaign: Campaign): 'ACCEPTED' | 'EXPIRED' | null {
  if (link.isAccepted) return 'ACCEPTED';
  return campaign.closesOn < civilDay(ctx.now()) ? 'EXPIRED' : null;
}

type Refusal = 'ACCEPTED' | 'EXPIRED' | 'TOO_MANY_ANSWERS';

/** Replaces what the same address sent earlier; somebody else's answer is kept beside it. The journal names no company. */
export function saveAnswer(
  ctx: Ctx,
  { token, invitationId, campaignId, actorId }: SurveyLink & { readonly token: string },
  {
    name,
    email,
    answers,
    confidential,
    logo,
  }: Pick<Answer, 'name' | 'email' | 'answers' | 'confidential' | 'logo'>,
  links: LinkAnswers = {},
): Promise<Result<null, Refusal | Repeated>> {
  const at = ctx.now();
  const signed: Ctx = { ...ctx, author: { kind: 'link', id: invitationId, mandateId: null } };
  return runAction<null, Refusal>(signed, {
    allowed: everybody(),
    once: null,
    events: { event: 'survey.answered', subject: `register/survey/${campaignId}` },
    work: async (tx) => {
      const campaign = await lockCampaign(tx, ctx, campaignId);
      const closed = whyClosed(
        ctx,
        found(await findLink({ db: tx, territory: ctx.territory }, token)),
        campaign,
      );
      if (closed) return refuse(closed);
      const { rows } = await sql<{
        id: string;
        email: string | null;
      }>`select id, email from register.survey_answer
        where invitation_id = ${invitationId} and state in ('waiting', 'refused')`.execute(tx);
      const own = rows.find((row) => row.email === email);
      if (!own && rows.length >= answersPerInvitation) return refuse('TOO_MANY_ANSWERS');
      await sql`insert into register.survey_answer (id, invitation_id, name, email, answers, confidential, logo, at, state, last_ranks)
        values (${own?.id ?? newId(at)}, ${invitationId}, ${name}, ${email}, ${JSON.stringify(answers)}::jsonb,
          ${JSON.stringify(confidential)}::jsonb, ${logo && JSON.stringify(logo)}::jsonb, ${at}, 'waiting', ${lastRanks})
        on conflict (id) do update set rank = excluded.rank, name = excluded.name, answers = excluded.answers,
          confidential = excluded.confidential, logo = excluded.logo, at = excluded.at, state = 'waiting', decision_id = null,
          original = null, corrected_at = null, corrected_by = null, last_ranks = excluded.last_ranks, published_groups = null`.execute(
        tx,
      );
      await storeLinkProposals(tx, links, { actorId, sentFrom: 'survey', at });
      return ok(null);
    },
  });
}
