import { inLang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { found, Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { readLink } from '#people/public.ts';
import { keysOf } from '../core/model.rules.ts';
import { crumbsTo, ownMission } from '../missions/access.page.ts';
import { findMission } from '../missions/queries.ts';
import { readRecipients } from '../missions/recipients.queries.ts';
import { measureField } from '../missions/results.page.tsx';
import { survivingSlug } from '../missions/withdrawn.queries.ts';
import { type Answering, saveAnswer } from './actions.ts';
import { missionSurveyRefusals, missionSurveyWords } from './messages.ts';
import { readerTeamId, readRespondents } from './queries.ts';
import { askedMeasures, missionSurveyLinkKind, surveyPath } from './rules.ts';

type LinkRow = Readonly<Record<'id' | 'mission' | 'delegate' | 'email', string>>;

/** A link works while its company is in the delegation, and would still be sent to the same address. */
async function byLink({ ctx, params }: Visit): Promise<Answering> {
  const link = await readLink<LinkRow>(ctx, missionSurveyLinkKind, params['token'] ?? '');
  const { row, state } = found(link);
  const slug = await survivingSlug(ctx, row.mission);
  const mission = found(slug === params['slug'] ? await findMission(ctx, slug) : null);
  const respondents = await readRespondents(ctx, mission, null);
  const respondent = respondents.find((one) => keysOf(mission, one).includes(row.delegate));
  const recipients = await readRecipients(ctx, mission);
  if (
    state !== 'open' ||
    !respondent ||
    !recipients.some((one) => one.key === respondent.key && one.email === row.email)
  )
    throw new Stop('NOT_FOUND', missionSurveyWords.linkGone);
  return { mission, respondent, linkId: row.id };
}

async function byTeam(visit: Visit): Promise<Answering> {
  const mission = await ownMission(visit);
  const key = visit.url.searchParams.get('entreprise');
  const respondents = await readRespondents(
    visit.ctx,
    mission,
    readerTeamId(actionContextOf(visit), mission),
  );
  const respondent = found(respondents.find((one) => one.key === key));
  return { mission, respondent, linkId: null };
}

/** /international/missions/:slug/bilan/:token, and for the team /resultats?saisie=reponse&entreprise=<key>. */
export const answerForm: ActScreens = fieldScreens({
  load: (visit) => ('token' in visit.params ? byLink(visit) : byTeam(visit)),
  fields: (_, { respondent }) => ({
    figures: ask
      .each(askedMeasures, (measure) => measureField(measure).map<string>(String, BigInt).optional())
      .check((given) => !respondent.answer && given.every((one) => one === null) && 'NO_RESULT'),
  }),
  page: ({ lang, path, url }, { mission, respondent: { name, answer }, linkId }) => {
    const w = inLang(missionSurveyWords, lang);
    return {
      kicker: mission.name[lang],
      title: w.resultsOf(name),
      lead: w.formLead,
      path: linkId ? path : path + url.search,
      crumbs: linkId ? [] : [...crumbsTo(mission, lang), { path: surveyPath(mission), label: w.title }],
      notice: answer && url.searchParams.has('enregistre') && { kind: 'success', text: w.thanks },
      headers: { 'cache-control': 'private, no-store' },
      saved: { figures: askedMeasures.map((measure) => answer?.[measure] ?? null) },
      button: w.save,
    };
  },
  act: ({ ctx }, answering, { values: { figures }, key }) => {
    const given = askedMeasures.map((measure, rank) => [measure, figures[rank] ?? undefined]);
    return saveAnswer(ctx, answering, Object.fromEntries(given), key);
  },
  refusals: missionSurveyRefusals,
  next: (_, { path }, { mission, linkId }) => (linkId ? `${path}?enregistre` : surveyPath(mission)),
});
