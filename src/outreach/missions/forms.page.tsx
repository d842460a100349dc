import { type CohortWithMembers, findCohort, listCohorts } from '#champions/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import { paged } from '#kit/ui/paged.tsx';
import { actorSuggestions } from '#register/parts.tsx';
import { missionPath } from '../core/access.rules.ts';
import { missionCrumbs } from '../core/display.component.tsx';
import { ctxForTie, englishCheckField, placeField, tieField } from '../core/forms.page.ts';
import { refusals, words } from '../core/messages.ts';
import { delegatesOf, delegationOf, isDelegate } from '../core/model.rules.ts';
import { crumbsTo, ownMission } from './access.page.ts';
import { joinFromCohort, joinMission, leaveMission, type NewPlan, planMission } from './actions.ts';
import { outdatedEnglish } from './english.queries.ts';
import { proposedRequestsTo, requestsToField } from './meeting-requests.page.ts';
import { missionWords } from './messages.ts';
import { findDelegate, listTerritories, missionTies } from './queries.ts';

const all = { ...words, ...missionWords };

export const missionForm: ActScreens = fieldScreens({
  load: async (visit) => {
    const mission = 'slug' in visit.params ? await ownMission(visit) : null;
    const ties = await missionTies(actionContextOf(visit), mission);
    const asked = ties.filter((one) => one.owner && one.owner.id === visit.url.searchParams.get('pour'));
    const offered = asked.length > 0 ? asked : ties;
    const only = offered.length === 1 ? offered[0]?.owner : undefined;
    const owner = only && (await listTerritories(visit.ctx)).find((one) => one.id === only.id);
    const outdated = mission ? await outdatedEnglish(visit.ctx, mission.slug) : [];
    return { mission, outdated, ties: offered, owner: owner ?? null };
  },
  fields: (_, { ties, owner, outdated }) =>
    ask
      .group<NewPlan>({
        name: ask.said(all.name),
        isEnglishChecked: englishCheckField(outdated.includes('name')),
        place: placeField,
        startsOn: ask.day(all.startsOn),
        endsOn: ask.day(all.endsOn),
        tie: tieField(ties).askedIf(!owner),
        requestsTo: requestsToField(ties.some((one) => one.owner)),
      })
      .check(
        ({ startsOn, endsOn }) => endsOn < startsOn && { field: 'endsOn', code: 'TOO_EARLY', day: startsOn },
      ),
  page: ({ lang }, { mission, ties, owner }) => {
    const w = inLang(all, lang);
    const form = owner ? { hidden: { tie: owner.id } } : { lead: w.planLead };
    const closed = ties.length === 0 ? w.nothingToTie : null;
    const values = { requestsTo: proposedRequestsTo(ties.some((one) => one.owner)) };
    if (!mission) return { ...form, values, title: w.create, crumbs: missionCrumbs(lang, { owner }), closed };
    const tie = owner ? null : { id: mission.award?.id ?? null, title: null, standing: mission.standing };
    return {
      ...form,
      title: w.change,
      crumbs: crumbsTo(mission, lang),
      saved: { ...mission, place: mission, tie },
    };
  },
  act: (visit, { mission }, sent) => planMission(ctxForTie(visit, sent.values.tie), mission, sent),
  refusals,
  next: missionPath,
});

export const joinForm: ActScreens = fieldScreens({
  load: async (visit) => ({
    mission: await ownMission(visit),
    cohorts: await listCohorts({ db: visit.ctx.db }),
  }),
  fields: (visit, { mission }) =>
    ask
      .group({
        name: ask.text(all.actor, { hint: all.actorHint, data: actorSuggestions(visit) }).named('actor'),
        siren: ask.siren('SIREN', { hint: all.sirenHint, width: 'medium' }).optional(),
      })
      .resolve((typed) => findDelegate(visit.ctx, typed, mission.owner?.id ?? null))
      .check((one) => isDelegate(mission, one) && { field: 'actor', code: 'GOES_ALREADY' }),
  page: ({ lang, href }, { mission, cohorts }) => ({
    title: all.join[lang],
    lead: all.delegationLead[lang],
    crumbs: crumbsTo(mission, lang),
    before: cohorts.length > 0 && (
      <section aria-labelledby="cohorts">
        <h2 id="cohorts">{all.pick[lang]}</h2>
        <ul class="stack" data-gap="small">
          {cohorts.map(({ slug, title, owner }) => (
            <li key={slug}>
              <a href={href(`${missionPath(mission)}/cohortes/${slug}`)}>{title[lang]}</a>, {owner.name}
            </li>
          ))}
        </ul>
      </section>
    ),
  }),
  act: ({ ctx }, { mission }, sent) => joinMission(ctx, mission, sent),
  refusals,
});

function memberBoxes(members: CohortWithMembers['members']): FormField<CohortWithMembers['members']> {
  return ask
    .ticked(members, ({ slug, name }) => ask.tick(name).named(`actor-${slug}`))
    .check((ticked) => ticked.length === 0 && 'NOBODY_TICKED');
}

export const cohortForm: ActScreens = fieldScreens({
  load: async (visit) => {
    const mission = await ownMission(visit);
    const cohort = found(await findCohort(visit.ctx, visit.params['cohort'] ?? ''));
    const going = new Set(delegationOf(mission).map((one) => one.slug));
    const others = cohort.members.filter((one) => !going.has(one.slug));
    return {
      mission,
      cohort,
      others,
      ...paged(visit, others, { label: all.companies[visit.lang], size: 150 }),
    };
  },
  // A post does not say from which page of the list it comes.
  fields: (_, { others, rows }) =>
    ask.section(
      all.companies,
      { members: memberBoxes(others).askedAs(memberBoxes(rows)) },
      { kind: 'group' },
    ),
  page: ({ lang }, { mission, cohort, others, links }) => ({
    kicker: cohort.title[lang],
    title: all.pick[lang],
    lead: all.delegationLead[lang],
    crumbs: crumbsTo(mission, lang),
    before: links,
    closed: others.length === 0 ? all.allGo[lang] : null,
    button: all.join[lang],
  }),
  act: ({ ctx }, loaded, sent) => joinFromCohort(ctx, loaded, sent),
  refusals,
});

export const leaveForm: ActScreens = fieldScreens({
  load: (visit) => ownMission(visit),
  fields: (_, mission) => ({
    member: ask
      .one(all.actor, delegatesOf(mission), (one) => ({ value: one.key, label: one.name }), {
        kind: 'picker',
      })
      .named('actor'),
  }),
  page: ({ lang }, mission) => ({
    title: all.leave[lang],
    lead: all.delegationLead[lang],
    crumbs: crumbsTo(mission, lang),
    closed: delegatesOf(mission).length === 0 ? all.nobody[lang] : null,
  }),
  act: ({ ctx }, mission, sent) => leaveMission(ctx, mission, sent),
  refusals,
});
