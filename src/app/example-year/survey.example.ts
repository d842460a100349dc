import { ok, present } from '#kit/base/result.ts';
import { formOf } from '#kit/http/form.ts';
import { readContacts } from '#register/community/contacts/queries.ts';
import { editQuestions, saveCampaign } from '#register/for-companies/survey/campaign.actions.ts';
import { decideAnswers, versionOf } from '#register/for-companies/survey/decisions.actions.ts';
import { type IssuedLink, invite } from '#register/for-companies/survey/links.actions.ts';
import { findLink, readAnswers, readCampaigns } from '#register/for-companies/survey/queries.ts';
import { saveAnswer } from '#register/for-companies/survey/questionnaire.actions.ts';
import type { SurveyAnswer } from './content.ts';
import { actingOn, companyId, contactOf, dayOf, saved, type Year } from './year.ts';

/** In days from the day of loading. */
const days = { opened: -24, accepted: -10, closes: 60 } as const;
const once = 'example/year/survey';
const questionKey = '1';

/** A survey about last year that is still open. If the team already has one for that year, it is left alone. */
export async function addSurvey(year: Year): Promise<number> {
  const { title, message, question, answers } = year.content.survey;
  if ((await readCampaigns(year.ctx)).some((one) => one.year === year.lastYear)) return 0;
  const fields = new URLSearchParams({
    year: String(year.lastYear),
    title: title.replace('{year}', String(year.lastYear)),
    message,
    closesOn: dayOf(year, days.closes),
  });
  const sent = { form: formOf(fields), files: [], once };
  const id = await saved(saveCampaign(actingOn(year, days.opened).ctx, null, sent));
  const label = { fr: question, en: question };
  const item = { kind: 'question', key: questionKey, label, type: 'boolean', required: false } as const;
  const questionnaire = { items: [item], rules: [], lastKey: Number(questionKey) };
  const edit = { ...sent, once: `${once}/question` };
  await saved(editQuestions(actingOn(year, days.opened).ctx, id, edit, () => ok(questionnaire)));
  const links = await issueLinks(year, id);
  for (const answer of answers) await sendAnswer(year, links, answer);
  await acceptAnswers(year, id);
  return 1 + links.length + answers.length;
}

/** As a download, so nothing is mailed. Without a base, each `url` is the link's secret. */
async function issueLinks(year: Year, campaignId: string): Promise<IssuedLink[]> {
  const { ctx } = actingOn(year, days.opened);
  const { invited } = year.content.survey;
  const addresses = invited.map((slug) => contactOf(year, slug).email);
  const guests = (await readContacts(ctx, invited.map(companyId)))
    .filter((one) => addresses.includes(one.email ?? ''))
    .map(({ id, actorId }) => ({ actorId, contactId: id }));
  const download = {
    byMail: false,
    lang: 'fr',
    publicUrl: '',
    linkBase: '',
    signature: { fr: '', en: '' },
  } as const;
  return saved(invite(ctx, { ...download, campaignId, once: `${once}/links` }, guests));
}

async function sendAnswer(year: Year, links: readonly IssuedLink[], answer: SurveyAnswer): Promise<void> {
  const { ctx } = actingOn(year, answer.when);
  const { name, email } = contactOf(year, answer.company);
  const token = links.find((one) => one.actorId === companyId(answer.company))?.url ?? '';
  const link = present(await findLink(ctx, token), `${answer.company} was invited`);
  const answers = {
    headcount: String(answer.headcount),
    turnover: String(answer.turnoverEuros * 100),
    [`question_${questionKey}`]: answer.exports ? 'yes' : 'no',
  };
  await saved(saveAnswer(ctx, { ...link, token }, { name, email, answers, confidential: {}, logo: null }));
}

async function acceptAnswers(year: Year, campaignId: string): Promise<void> {
  const actorIds = year.content.survey.answers.flatMap((one) =>
    one.isAccepted ? companyId(one.company) : [],
  );
  const chosen = (await readAnswers(year.ctx, campaignId)).filter((one) => actorIds.includes(one.actorId));
  await saved(
    decideAnswers(actingOn(year, days.accepted), {
      campaignId,
      verdict: 'accepted',
      ids: new Set(chosen.map((one) => one.id)),
      seen: versionOf(chosen),
      once: `${once}/acceptance`,
    }),
  );
}
