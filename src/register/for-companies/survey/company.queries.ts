import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import type { OwnCompany } from '#register/community/companies/company.rules.ts';
import { readCampaigns, readInvitations } from './queries.ts';
import type { Campaign } from './questions.rules.ts';

export interface OpenSurvey {
  readonly campaign: Campaign;
  /** The reader's own, or else a colleague's. */
  readonly invitationId: string;
  readonly hasAnswered: boolean;
}

/** The surveys that are open, and to which the team invited this company. */
export async function openSurveysOf(
  ctx: Reader & Pick<Ctx, 'now'>,
  company: OwnCompany,
): Promise<OpenSurvey[]> {
  const surveys: OpenSurvey[] = [];
  for (const campaign of await readCampaigns(ctx)) {
    if (campaign.closesOn < civilDay(ctx.now())) continue;
    const invitations = (await readInvitations(ctx, campaign.id, [company.id])).filter(
      (one) => !one.isRevoked,
    );
    const own = invitations.find((one) => one.email === company.reader.email) ?? invitations[0];
    if (own) surveys.push({ campaign, invitationId: own.id, hasAnswered: own.hasAnswered });
  }
  return surveys;
}
