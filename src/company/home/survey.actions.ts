import { runAction } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { readOnly } from '#kit/db/database.ts';
import { hidden } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { newLink, storeLinks } from '#people/writes.ts';
import {
  type CompanyVisit,
  companyPermissions,
  openSurveysOf,
  readPeople,
  surveyLinkKind,
} from '#register/public.ts';
import { contactIdOf, lockCompany } from '#register/writes.ts';

/** Makes the reader a link of their own to the company's survey, and answers its secret. It ends when they leave. */
export function openSurvey(
  { ctx, company }: CompanyVisit,
  campaignId: string,
): Promise<Result<string, 'SURVEY_CLOSED'>> {
  const at = ctx.now();
  return runAction<string, 'SURVEY_CLOSED'>(ctx, {
    allowed: hidden(companyPermissions, 'company.read'),
    once: null,
    events: { event: 'survey.opened', subject: 'register/contacts' },
    work: async (tx) => {
      await lockCompany(tx, company);
      const reader = { ...ctx, db: readOnly(tx) };
      const survey = (await openSurveysOf(reader, company)).find((one) => one.campaign.id === campaignId);
      if (!survey || survey.hasAnswered) return refuse('SURVEY_CLOSED');
      const people = (await readPeople(reader, [company])).get(company.id);
      const self = found(people?.find((one) => one.email === company.reader.email && one.role !== null));
      const link = newLink(surveyLinkKind, at);
      await storeLinks(tx, [
        { link, invitation_id: survey.invitationId, contact_id: await contactIdOf(tx, company, self, at) },
      ]);
      return ok(link.secret);
    },
  });
}
