import { inLang, type Lang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { type ActPage, actScreens } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Crumb } from '#kit/ui/page.tsx';
import { ownerOf, toolCrumb } from '../core/layout.page.tsx';
import { refusals } from '../core/messages.ts';
import { ruleSetPath } from '../core/paths.rules.ts';
import { createRuleSet, saveEligibility, saveHeading, saveTrack } from './actions.ts';
import { criteriaValues, trackValues } from './form.rules.ts';
import { ruleWords } from './messages.ts';
import { findEdition, findRuleSet, testableFields } from './queries.ts';
import { criteriaQuestion, headingQuestions, rankingQuestion } from './questions.component.ts';
import type { RuleSet } from './rule-set.rules.ts';

/** The rule set that the address names, if it is the acting organisation's. */
export async function loadRuleSet(visit: Visit): Promise<RuleSet> {
  return found(await findRuleSet(visit.ctx, ownerOf(visit), visit.params['id'] ?? ''));
}

export function ruleSetCrumbs(ruleSet: RuleSet, lang: Lang): Crumb[] {
  return [toolCrumb(ruleSet.owner, lang), { path: ruleSetPath(ruleSet), label: ruleSet.content.title[lang] }];
}

function revision(ruleSet: RuleSet, lang: Lang): Pick<ActPage, 'crumbs' | 'hidden' | 'button'> {
  return {
    crumbs: ruleSetCrumbs(ruleSet, lang),
    hidden: { version: String(ruleSet.version) },
    button: ruleWords.save[lang],
  };
}

/** With an `:edition` in the address, starts from a copy of it. */
export const creationForm = actScreens({
  load: async (visit) => {
    const id = visit.params['edition'];
    return { owner: ownerOf(visit), edition: id === undefined ? null : found(await findEdition(id)) };
  },
  page: ({ lang, ctx }, { owner, edition }) => {
    const w = inLang(ruleWords, lang);
    const year = edition?.year ?? Number(civilDay(ctx.now()).slice(0, 4)) - 1;
    return {
      kicker: edition?.title[lang] ?? owner.name,
      title: edition ? w.start : w.create,
      lead: edition ? w.newVersion : w.createLead,
      crumbs: [toolCrumb(owner, lang)],
      questions: headingQuestions(lang),
      values: { asOf: edition?.asOf ?? `${year}-12-31`, year: String(year) },
      button: w.save,
    };
  },
  act: (visit, start, sent) => createRuleSet(visit.ctx, start, sent),
  next: ruleSetPath,
  refusals,
});

export const headingForm = actScreens({
  load: loadRuleSet,
  page: ({ lang }, ruleSet) => {
    const { title, asOf, year } = ruleSet.content;
    return {
      ...revision(ruleSet, lang),
      title: ruleWords.editHeading[lang],
      lead: ruleWords.newVersion[lang],
      questions: headingQuestions(lang),
      values: { titleFr: title.fr, titleEn: title.en, asOf, year: String(year) },
    };
  },
  act: (visit, ruleSet, sent) => saveHeading(visit.ctx, ruleSet, sent),
  refusals,
});

export const eligibilityForm = actScreens({
  load: async (visit) => ({
    ruleSet: await loadRuleSet(visit),
    fields: await testableFields(visit.ctx, ownerOf(visit)),
  }),
  page: ({ lang }, { ruleSet, fields }) => ({
    ...revision(ruleSet, lang),
    title: ruleWords.editEligibility[lang],
    lead: ruleWords.eligibilityLead[lang],
    questions: [criteriaQuestion(lang, fields)],
    values: criteriaValues(ruleSet.content.eligibility, lang, fields),
  }),
  act: (visit, { ruleSet }, sent) => saveEligibility(visit.ctx, ruleSet, sent, visit.lang),
  refusals,
});

/** Without a `:track` in the address, adds one. */
export const trackForm = actScreens({
  load: async (visit) => {
    const [ruleSet, id] = [await loadRuleSet(visit), visit.params['track']];
    return {
      ruleSet,
      fields: await testableFields(visit.ctx, ruleSet.owner),
      track: id === undefined ? null : found(ruleSet.content.tracks.find((one) => one.id === id)),
    };
  },
  page: ({ lang }, { ruleSet, track, fields }) => {
    const w = inLang(ruleWords, lang);
    const { tracks } = ruleSet.content;
    return {
      ...revision(ruleSet, lang),
      title: track ? w.editTrack : w.addTrack,
      lead: w.trackLead,
      questions: [
        { kind: 'said', name: 'title', label: w.title, maxlength: 120 },
        criteriaQuestion(lang, fields),
        rankingQuestion(lang),
        { kind: 'number', name: 'position', label: w.position },
        ...(track ? [{ kind: 'tick' as const, name: 'remove', label: w.removeTrack }] : []),
      ],
      values: {
        ...(track && trackValues(track, lang, fields)),
        position: String((track ? tracks.indexOf(track) : tracks.length) + 1),
      },
    };
  },
  act: (visit, { ruleSet, track }, sent) =>
    saveTrack(visit.ctx, ruleSet, track?.id ?? null, sent, visit.lang),
  refusals,
});
