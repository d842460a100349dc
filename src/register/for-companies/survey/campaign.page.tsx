import { inLang, type Lang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { addDays } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { type PageOptions, page } from '#kit/ui/page.tsx';
import { actingOf } from '#register/team-table/table/change.actions.ts';
import { deleteCampaign, saveCampaign } from './campaign.actions.ts';
import { campaignPath, campaignValues, freeYear, surveysPath } from './campaign.rules.ts';
import { answerWords, campaignWords, invitationWords, surveyRefusals } from './messages.ts';
import { countWaitingAnswers, participation, readCampaigns, readInvitations } from './queries.ts';
import type { Campaign } from './questions.rules.ts';

export async function loadCampaign(visit: Visit): Promise<Campaign> {
  actingOf(visit);
  return found((await readCampaigns(visit.ctx)).find((one) => one.id === visit.params['id']));
}

/** The heading and tabs that a campaign's pages share. */
export async function campaignFrame(
  { ctx, lang }: Visit,
  campaign: Campaign,
): Promise<Omit<PageOptions, 'body'>> {
  const w = inLang(campaignWords, lang);
  const { invited, answered } = participation(await readInvitations(ctx, campaign.id));
  const count = (await countWaitingAnswers(ctx)).get(campaign.id);
  return {
    title: campaign.title,
    heading: { lead: w.summary(invited, answered, formatPartialDate(campaign.closesOn, lang)) },
    crumbs: [{ path: surveysPath, label: w.title }],
    tabs: [
      { path: campaignPath(campaign, 'invitations'), label: invitationWords.title[lang] },
      { path: campaignPath(campaign, 'reponses'), label: answerWords.title[lang], count },
      { path: campaignPath(campaign, 'questionnaire'), label: w.questions },
    ],
  };
}

/** GET /territoire/enquetes */
export const showCampaigns: Screen = async (visit) => {
  const { ctx, lang, href } = visit;
  actingOf(visit);
  const w = inLang(campaignWords, lang);
  const rows = await Promise.all(
    (await readCampaigns(ctx)).map(async (one) => ({
      ...one,
      ...participation(await readInvitations(ctx, one.id)),
    })),
  );
  const [last] = rows;
  const canCopy = last && last.year < Number(civilDay(ctx.now()).slice(0, 4));
  return page(visit, {
    title: w.title,
    heading: { lead: last && !canCopy ? `${w.lead} ${w.yearAhead(last.year + 1)}` : w.lead },
    actions: [
      { path: `${surveysPath}/nouvelle`, label: w.create, main: true },
      canCopy && { path: `${surveysPath}/nouvelle?copie=${last.id}`, label: w.copy },
    ],
    body: (
      <DataTable
        caption={w.title}
        hideCaption
        empty={{
          title: w.empty,
          text: w.emptyHint,
          action: { href: href(`${surveysPath}/nouvelle`), label: w.createFirst },
        }}
        rows={rows}
        columns={[
          { head: w.survey, cell: (one) => <a href={href(campaignPath(one, 'invitations'))}>{one.title}</a> },
          { head: w.year, cell: (one) => one.year },
          { head: w.closesOn, cell: (one) => formatPartialDate(one.closesOn, lang) },
          { head: w.invited, cell: (one) => one.invited, num: true },
          { head: w.answered, cell: (one) => one.answered, num: true },
        ]}
      />
    ),
  });
};

function campaignQuestions(lang: Lang): Question[] {
  const w = inLang(campaignWords, lang);
  return [
    { kind: 'text', name: 'title', label: w.name, hint: w.nameHint, maxlength: 150 },
    { kind: 'number', name: 'year', label: w.year, hint: w.yearHint },
    { kind: 'day', name: 'closesOn', label: w.closesOn },
    {
      kind: 'long',
      name: 'message',
      label: w.message,
      hint: w.messageHint,
      lines: 6,
      maxlength: 5000,
      markdown: true,
    },
    {
      kind: 'group',
      name: 'english',
      label: w.english,
      hint: w.englishHint,
      folded: true,
      questions: [
        { kind: 'text', name: 'titleEn', label: w.titleEn, maxlength: 150, optional: true },
        {
          kind: 'long',
          name: 'messageEn',
          label: w.messageEn,
          lines: 6,
          maxlength: 5000,
          optional: true,
          markdown: true,
        },
      ],
    },
  ];
}

/** The address may name the year. Otherwise, until the summer, a survey is usually about the year before. */
function suggestedValues(
  { ctx, lang, url }: Visit,
  copied: Campaign | undefined,
  all: readonly Campaign[],
): Record<string, string> {
  const today = civilDay(ctx.now());
  const closesOn = addDays(today, 30);
  const thisYear = Number(today.slice(0, 4));
  if (copied) {
    const year = freeYear(copied.year + 1, thisYear, all);
    const inYear = (text: string): string => text.replaceAll(String(copied.year), String(year));
    return campaignValues({
      ...copied,
      year,
      closesOn,
      title: inYear(copied.title),
      message: inYear(copied.message),
      titleEn: inYear(copied.titleEn ?? ''),
      messageEn: inYear(copied.messageEn ?? ''),
    });
  }
  const asked = url.searchParams.get('annee') ?? '';
  const wanted = /^20\d\d$/.test(asked) ? Number(asked) : thisYear - Number(today.slice(5, 7) < '07');
  const year = freeYear(wanted, thisYear, all);
  const w = inLang(campaignWords, lang);
  return { year: String(year), closesOn, title: w.usualName(year), message: w.usualMessage };
}

/** /territoire/enquetes/nouvelle and /territoire/enquetes/:id/modifier */
export const campaignForm: ActScreens = actScreens({
  load: async (visit) => {
    actingOf(visit);
    const stored = visit.params['id'] === undefined ? null : await loadCampaign(visit);
    const all = await readCampaigns(visit.ctx);
    return { stored, all, copied: all.find((one) => one.id === visit.url.searchParams.get('copie')) };
  },
  page: (visit, { stored, copied, all }) => {
    const w = inLang(campaignWords, visit.lang);
    return {
      title: stored ? w.edit : w.create,
      crumbs: [
        { path: surveysPath, label: w.title },
        ...(stored ? [{ path: campaignPath(stored, 'invitations'), label: stored.title }] : []),
      ],
      questions: campaignQuestions(visit.lang),
      ...(copied && { hidden: { copie: copied.id } }),
      values: stored ? undefined : suggestedValues(visit, copied, all),
      saved: stored ? campaignValues(stored) : undefined,
      button: w.save,
      after: stored && (
        <p>
          <a href={visit.href(campaignPath(stored, 'suppression'))}>{w.delete}</a>
        </p>
      ),
    };
  },
  act: async ({ ctx, lang }, { stored }, sent) => {
    const done = await saveCampaign(ctx, stored?.id ?? null, sent);
    const year = sent.form.text('year');
    if (done.ok || !/^\d{4}$/.test(year) || year <= civilDay(ctx.now()).slice(0, 4)) return done;
    const sentence = campaignWords.yearAhead[lang](Number(year));
    return refuse(
      ...done.refusals.map((one) =>
        typeof one === 'object' && one.field === 'year' ? { ...one, sentence } : one,
      ),
    );
  },
  refusals: surveyRefusals,
  next: (id) => campaignPath({ id }, 'invitations'),
});

/** /territoire/enquetes/:id/suppression */
export const deletionForm: ActScreens = actScreens({
  load: loadCampaign,
  page: ({ lang }, campaign) => ({
    kicker: campaign.title,
    title: campaignWords.delete[lang],
    lead: campaignWords.deleteLead[lang],
    crumbs: [{ path: campaignPath(campaign, 'invitations'), label: campaign.title }],
    button: { label: campaignWords.delete[lang], kind: 'danger' },
  }),
  act: ({ ctx }, { id }) => deleteCampaign(ctx, id),
  refusals: surveyRefusals,
  next: () => surveysPath,
});
