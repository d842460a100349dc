import { inLang, type Lang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { Answers, FormField } from '#kit/fields/form-field.ts';
import type { ActPage, ActScreens } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Crumb } from '#kit/ui/page.tsx';
import { ownerOf, toolCrumb } from '../core/layout.page.tsx';
import { refusals } from '../core/messages.ts';
import { ruleSetPath } from '../core/paths.rules.ts';
import { createRuleSet, reviseRuleSet, saveTrack } from './actions.ts';
import { readDataYears } from './companies.queries.ts';
import { creationFields, criteriaField, headingFields, trackFields } from './fields.component.ts';
import { ruleWords } from './messages.ts';
import { findEdition, findRuleSet, testableFields } from './queries.ts';
import { type RuleSet, tracksMax } from './rule-set.rules.ts';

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

/** These fields, refused if the form was drawn from an earlier version. */
function revising<Values>(ruleSet: RuleSet, change: FormField<Values>): FormField<Values> {
  return ask
    .group({ change, version: ask.hidden() })
    .check(({ version }) => version !== String(ruleSet.version) && 'CHANGED_MEANWHILE')
    .map(
      (answers) => answers.change,
      (values) => ({ change: values, version: '' }),
    );
}

/** With an `:edition` in the address, starts from a copy of it. */
export const creationForm: ActScreens = fieldScreens({
  load: async (visit) => {
    const id = visit.params['edition'];
    const owner = ownerOf(visit);
    const years = await readDataYears(visit.ctx, owner, civilDay(visit.ctx.now()));
    return { owner, years, edition: id === undefined ? null : found(await findEdition(id)) };
  },
  fields: (_, { owner }) => creationFields(owner),
  page: ({ lang, ctx }, { owner, edition, years }) => {
    const w = inLang(ruleWords, lang);
    const today = civilDay(ctx.now());
    const year = edition?.year ?? years.accounts;
    const yearEnd = `${year}-12-31`;
    const asOf = edition ? (edition.asOf ?? (yearEnd < today ? yearEnd : today)) : today;
    return {
      kicker: edition?.title[lang] ?? owner.name,
      title: edition ? w.start : w.create,
      lead: edition ? w.newVersion : w.createLead,
      crumbs: [toolCrumb(owner, lang)],
      values: { asOf, year, isLocalOnly: true },
      button: w.save,
    };
  },
  act: (visit, start, sent) => createRuleSet(visit.ctx, start, sent),
  next: ruleSetPath,
  refusals,
});

export const headingForm: ActScreens = fieldScreens({
  load: loadRuleSet,
  fields: (_, ruleSet) => revising(ruleSet, headingFields),
  page: ({ lang }, ruleSet) => ({
    ...revision(ruleSet, lang),
    title: ruleWords.editHeading[lang],
    lead: ruleWords.newVersion[lang],
    values: ruleSet.content,
  }),
  act: ({ ctx }, ruleSet, sent) => reviseRuleSet(ctx, ruleSet, sent),
  refusals,
});

export const eligibilityForm: ActScreens = fieldScreens({
  load: async (visit) => ({
    ruleSet: await loadRuleSet(visit),
    fields: await testableFields(visit.ctx, ownerOf(visit)),
  }),
  fields: (_, { ruleSet, fields }) => revising(ruleSet, ask.group({ eligibility: criteriaField(fields) })),
  page: ({ lang }, { ruleSet }) => ({
    ...revision(ruleSet, lang),
    title: ruleWords.editEligibility[lang],
    lead: ruleWords.eligibilityLead[lang],
    values: ruleSet.content,
  }),
  act: ({ ctx }, { ruleSet }, sent) => reviseRuleSet(ctx, ruleSet, sent),
  refusals,
});

/** Without a `:track` in the address, adds one. */
export const trackForm: ActScreens = fieldScreens({
  load: async (visit) => {
    const [ruleSet, id] = [await loadRuleSet(visit), visit.params['track']];
    return {
      ruleSet,
      fields: await testableFields(visit.ctx, ruleSet.owner),
      track: id === undefined ? null : found(ruleSet.content.tracks.find((one) => one.id === id)),
    };
  },
  fields: (_, { ruleSet, track, fields }) => {
    const last = ruleSet.content.tracks.length + (track ? 0 : 1);
    const isKept = (answers: Answers): boolean => !track || answers('remove') === '';
    const placed = ask
      .group({
        track: trackFields(fields).onlyIf(isKept),
        position: ask.integer(ruleWords.position, { min: 1, max: last }).ifBlank(null).onlyIf(isKept),
        remove: ask.tick(ruleWords.removeTrack).askedIf(track !== null),
      })
      .check(() => last > tracksMax && !track && { code: 'TOO_MANY_TRACKS', text: String(tracksMax) });
    return revising(ruleSet, placed);
  },
  page: ({ lang }, { ruleSet, track }) => {
    const w = inLang(ruleWords, lang);
    const { tracks } = ruleSet.content;
    return {
      ...revision(ruleSet, lang),
      title: track ? w.editTrack : w.addTrack,
      lead: w.trackLead,
      values: { track, position: (track ? tracks.indexOf(track) : tracks.length) + 1 },
    };
  },
  act: ({ ctx }, { ruleSet, track }, sent) => saveTrack(ctx, ruleSet, track?.id ?? null, sent),
  refusals,
});
