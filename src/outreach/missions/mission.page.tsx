import { findCohort, listCohorts } from '#champions/public.ts';
import { Corrections } from '#evidence/parts.tsx';
import { correctionsOn } from '#evidence/public.ts';
import { rehearsalNotice } from '#funding/parts.tsx';
import { measuresOf, withAnyMandate } from '#funding/public.ts';
import { addressIn, inLang, type Lang } from '#kit/base/i18n.ts';
import { formatSiren } from '#kit/base/siren.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { type ActPage, actScreens } from '#kit/forms/act-screens.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { page } from '#kit/ui/page.tsx';
import { paged } from '#kit/ui/paged.tsx';
import { placeSaid } from '#label/public.ts';
import { actorSuggestions } from '#register/parts.tsx';
import { kindOf } from '#register/public.ts';
import { missionPath, runsMission } from '../core/access.rules.ts';
import { cohortsByActor } from '../core/cohorts.queries.ts';
import { AwardTable, cohortLinks, missionCrumbs, noted, whereAndWhen } from '../core/display.component.tsx';
import { handForTie, placeQuestion, tieQuestion } from '../core/forms.page.ts';
import { refusals, words } from '../core/messages.ts';
import { delegatesOf, delegationOf, type Mission } from '../core/model.rules.ts';
import { crumbsTo, ownMission as load } from './access.page.ts';
import { joinFromCohort, joinMission, leaveMission, planMission } from './actions.ts';
import { callsOfMission } from './calls.queries.ts';
import { missionWords, pressWords } from './messages.ts';
import { findMission, listTerritories, missionTies } from './queries.ts';
import { Results } from './results.page.tsx';

const all = { ...words, ...missionWords };

export const showMission: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(all, lang);
  const mission = found(await findMission(visit.ctx, visit.params['slug']));
  const { award, results, standing } = mission;
  const places = await cohortsByActor(visit.ctx, delegationOf(mission));
  const calls = await callsOfMission(visit.ctx, mission);
  const hasBegun = mission.startsOn <= actionContextOf(visit).today;
  const forms = {
    ajout: w.join,
    ...(delegatesOf(mission).length > 0 && { retrait: w.leave }),
    ...(hasBegun && { resultats: w.record }),
    'resultats?saisie=budget': w.recordBudget,
    modification: w.change,
    annulation: w.withdraw,
  };
  const mayEdit = withAnyMandate(actionContextOf(visit), (hand) => runsMission(hand, mission));
  const links = {
    ...(mayEdit && forms),
    presse: pressWords.title[lang],
  };
  return page(visit, {
    title: mission.name[lang],
    heading: { kicker: mission.owner?.name ?? w.one, lead: whereAndWhen(mission, lang) },
    notice: rehearsalNotice(standing, visit.lang),
    crumbs: missionCrumbs(lang, mission),
    actions: Object.entries(links).map(([noun, label], rank) => ({
      path: `${visit.path}/${noun}`,
      label,
      main: rank === 0,
    })),
    body: (
      <>
        {calls.map((call) => (
          <p key={call.path}>
            {w.call} <a href={addressIn(lang, call.path)}>{call.title[lang]}</a>
          </p>
        ))}
        <DataTable
          caption={w.delegation}
          empty={w.nobody}
          rows={delegatesOf(mission)}
          columns={[
            {
              head: w.actor,
              cell: ({ actor, name, siren }) =>
                actor ? (
                  <a href={visit.href(`/acteurs/${actor.slug}`)}>{name}</a>
                ) : (
                  noted(name, `SIREN ${formatSiren(siren ?? '')}`)
                ),
            },
            {
              head: pressWords.kind[lang],
              cell: ({ actor }) => (actor ? kindOf(actor).name[lang] : w.noProfile),
            },
            places.size > 0 && {
              head: w.cohorts,
              text: true,
              cell: (one) => cohortLinks(visit, places.get(one.key)),
            },
          ]}
        />
        <Results visit={visit} results={results} mayEdit={mayEdit} hasAward={Boolean(award)} />
        {mayEdit && !hasBegun && <p>{w.resultsLater(formatPartialDate(mission.startsOn, lang))}</p>}
        {!mission.owner && <h2>{w.tie}</h2>}
        {!mission.owner && <p>{award ? w.wholeAward : w.noEuros}</p>}
        {award && <AwardTable visit={visit} awards={[award]} names={measuresOf[award.call.purpose]} />}
        <Corrections
          visit={visit}
          corrections={await correctionsOn(visit.ctx, visit.path)}
          mayEdit={mayEdit}
        />
      </>
    ),
  });
};

export const missionForm = actScreens({
  load: async (visit) => {
    const mission = 'slug' in visit.params ? await load(visit) : null;
    const ties = await missionTies(actionContextOf(visit), mission);
    const asked = ties.filter((one) => one.owner && one.owner.id === visit.url.searchParams.get('pour'));
    const offered = asked.length > 0 ? asked : ties;
    const only = offered.length === 1 ? offered[0]?.owner : undefined;
    const owner = only && (await listTerritories(visit.ctx)).find((one) => one.id === only.id);
    return { mission, ties: offered, owner: owner ?? null };
  },
  page: ({ lang }, { mission, ties, owner }) => {
    const w = inLang(all, lang);
    const questions: Question[] = [
      { kind: 'said', name: 'name', label: w.name },
      placeQuestion(lang),
      { kind: 'day', name: 'startsOn', label: w.startsOn },
      { kind: 'day', name: 'endsOn', label: w.endsOn },
      ...(owner ? [] : [tieQuestion(ties, lang)]),
    ];
    const form = { questions, ...(owner ? { hidden: { tie: owner.id } } : { lead: w.planLead }) };
    const closed = ties.length === 0 ? w.nothingToTie : null;
    if (!mission) return { ...form, title: w.create, crumbs: missionCrumbs(lang, { owner }), closed };
    const { name, startsOn, endsOn, award, standing } = mission;
    const place = placeSaid(mission, lang);
    const values = {
      nameFr: name.fr,
      nameEn: name.en === name.fr ? '' : name.en,
      place,
      startsOn,
      endsOn,
      ...(!owner && { tie: award?.id ?? standing }),
    };
    return { ...form, title: w.change, crumbs: crumbsTo(mission, lang), saved: values };
  },
  act: (visit, thing, sent) => planMission(handForTie(visit, thing.ties, sent), thing, sent),
  refusals,
  next: missionPath,
});

function formOn(action: typeof joinMission, page: (lang: Lang, mission: Mission) => Omit<ActPage, 'crumbs'>) {
  return actScreens({
    load,
    page: ({ lang }, mission) => ({ ...page(lang, mission), crumbs: crumbsTo(mission, lang) }),
    act: (visit, mission, sent) => action(actionContextOf(visit), mission, sent),
    refusals,
  });
}

export const joinForm = actScreens({
  load: async (visit) => ({ mission: await load(visit), cohorts: await listCohorts({ db: visit.ctx.db }) }),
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
    questions: [
      {
        kind: 'text',
        name: 'actor',
        label: all.actor[lang],
        hint: all.actorHint[lang],
        data: actorSuggestions({ lang, href }),
      },
      {
        kind: 'text',
        name: 'siren',
        label: 'SIREN',
        hint: all.sirenHint[lang],
        optional: true,
        width: 'medium',
      },
    ],
  }),
  act: (visit, { mission }, sent) => joinMission(actionContextOf(visit), mission, sent),
  refusals,
});

export const cohortForm = actScreens({
  load: async (visit) => ({
    mission: await load(visit),
    cohort: found(await findCohort(visit.ctx, visit.params['cohort'] ?? '')),
  }),
  page: (visit, { mission, cohort }) => {
    const { lang } = visit;
    const w = inLang(all, lang);
    const going = new Set(delegationOf(mission).map((one) => one.slug));
    const others = cohort.members.filter((one) => !going.has(one.slug));
    const { rows, links } = paged(visit, others, { label: w.companies, size: 150 });
    const ticks = rows.map(
      ({ slug, name }): Question => ({ kind: 'tick', name: `actor-${slug}`, label: name }),
    );
    return {
      kicker: cohort.title[lang],
      title: w.pick,
      lead: w.delegationLead,
      crumbs: crumbsTo(mission, lang),
      before: links,
      closed: others.length === 0 ? w.allGo : null,
      questions: [{ kind: 'group', name: 'companies', label: w.companies, questions: ticks }],
      button: w.join,
    };
  },
  act: (visit, thing, sent) => joinFromCohort(actionContextOf(visit), thing, sent),
  refusals,
});

export const leaveForm = formOn(leaveMission, (lang, mission) => {
  const choices = delegatesOf(mission).map((one) => ({ value: one.key, label: one.name }));
  return {
    title: all.leave[lang],
    lead: all.delegationLead[lang],
    closed: choices.length === 0 ? all.nobody[lang] : null,
    questions: [{ kind: 'picker', name: 'actor', label: all.actor[lang], choices }],
  };
});
