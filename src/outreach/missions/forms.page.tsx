import { type CohortWithMembers, findCohort, listCohorts } from '#champions/public.ts';
import { ok } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import { paged } from '#kit/ui/paged.tsx';
import { actorSuggestions } from '#register/parts.tsx';
import { missionPath } from '../core/access.rules.ts';
import { refusals, words } from '../core/messages.ts';
import { type Delegate, delegatesOf, delegationOf, isDelegate } from '../core/model.rules.ts';
import { crumbsTo, ownMission } from './access.page.ts';
import { joinFromCohort, joinMission, leaveMission } from './actions.ts';
import { missionWords } from './messages.ts';
import { isComing, mailedToConcerned, tellCompaniesField, tellerOf } from './news.component.ts';
import { findDelegate } from './queries.ts';
import { archivedMembers } from './recipients.queries.ts';

const all = { ...words, ...missionWords };

type Joiner = Omit<Delegate, 'key'> & { readonly tell: boolean };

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
        tell: tellCompaniesField(visit, isComing(visit, mission)),
      })
      .resolve<Joiner>(async ({ tell, ...typed }) => {
        const delegate = await findDelegate(visit.ctx, typed, mission, visit.viewer.acting?.organisationId);
        return delegate.ok ? ok({ ...delegate.value, tell }) : delegate;
      })
      .check((one) => isDelegate(mission, one) && { field: 'actor', code: 'GOES_ALREADY' }),
  page: ({ lang, href }, { mission, cohorts }) => ({
    title: all.join[lang],
    lead: all.delegationLead[lang],
    crumbs: crumbsTo(mission, lang),
    texts: { values: { tell: 'yes' } },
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
  mails: (visit, { mission }) => mailedToConcerned(isComing(visit, mission)),
  act: (visit, { mission }, sent) =>
    joinMission(
      visit.ctx,
      mission,
      sent,
      tellerOf(visit, sent.values.tell),
      visit.viewer.acting?.organisationId,
    ),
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
  fields: (visit, { mission, others, rows }) => ({
    ...ask.section(
      all.companies,
      { members: memberBoxes(others).askedAs(memberBoxes(rows)) },
      { kind: 'group' },
    ),
    tell: tellCompaniesField(visit, isComing(visit, mission)),
  }),
  page: ({ lang }, { mission, cohort, others, links }) => ({
    kicker: cohort.title[lang],
    title: all.pick[lang],
    lead: all.delegationLead[lang],
    crumbs: crumbsTo(mission, lang),
    before: links,
    values: { tell: true },
    closed: others.length === 0 ? all.allGo[lang] : null,
    button: all.join[lang],
  }),
  mails: (visit, { mission }) => mailedToConcerned(isComing(visit, mission)),
  act: (visit, loaded, sent) => joinFromCohort(visit.ctx, loaded, sent, tellerOf(visit, sent.values.tell)),
  refusals,
});

export const leaveForm: ActScreens = fieldScreens({
  load: async (visit) => {
    const mission = await ownMission(visit);
    return { mission, members: [...delegatesOf(mission), ...(await archivedMembers(visit.ctx, mission))] };
  },
  fields: (visit, { mission, members }) => ({
    member: ask
      .one(all.actor, members, (one) => ({ value: one.key, label: one.name }), {
        kind: 'picker',
      })
      .named('actor'),
    tell: tellCompaniesField(visit, isComing(visit, mission)),
  }),
  page: ({ lang }, { mission, members }) => ({
    title: all.leave[lang],
    lead: all.delegationLead[lang],
    crumbs: crumbsTo(mission, lang),
    closed: members.length === 0 ? all.nobody[lang] : null,
    values: { tell: true },
  }),
  mails: (visit, { mission }) => mailedToConcerned(isComing(visit, mission)),
  act: (visit, { mission }, sent) =>
    leaveMission(visit.ctx, mission, sent, tellerOf(visit, sent.values.tell)),
  refusals,
});
