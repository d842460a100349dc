import type { VNode } from 'preact';
import { findCohort, listCohorts } from '#champions/public.ts';
import { CorrectionLink, Corrections } from '#evidence/parts.tsx';
import { correctionsOn } from '#evidence/public.ts';
import { rehearsalNotice } from '#funding/parts.tsx';
import { measures, measuresOf } from '#funding/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatSiren } from '#kit/base/siren.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { type ActPage, actScreens } from '#kit/forms/act-screens.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { page } from '#kit/ui/page.tsx';
import { paged } from '#kit/ui/paged.tsx';
import { placeSaid } from '#label/public.ts';
import { actorSuggestions } from '#register/parts.tsx';
import { kindOf } from '#register/public.ts';
import { mayWrite, missionPath, writes } from '../core/access.rules.ts';
import { cohortsByActor } from '../core/cohorts.queries.ts';
import {
  AwardTable,
  cited,
  cohortLinks,
  crumbsOf,
  defined,
  noted,
  whereAndWhen,
} from '../core/display.component.tsx';
import { handForTie, placeQuestion, sourceQuestions, tieQuestion } from '../core/forms.page.ts';
import { refusals, words } from '../core/messages.ts';
import { delegatesOf, delegationOf, type Mission } from '../core/model.rules.ts';
import { resultSaid } from '../core/outcome.rules.ts';
import { joinFromCohort, joinMission, leaveMission, planMission, recordResults } from './actions.ts';
import { missionWords, pressWords } from './messages.ts';
import { findMission, missionTies } from './queries.ts';

const all = { ...words, ...missionWords };

export const showMission: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(all, lang);
  const mission = found(await findMission(visit.ctx, visit.params['slug']));
  const { award, results, standing } = mission;
  const places = await cohortsByActor(visit.ctx, delegationOf(mission));
  const forms = {
    ajout: w.join,
    ...(delegatesOf(mission).length > 0 && { retrait: w.leave }),
    ...(mission.startsOn <= actionContextOf(visit).today && { resultats: w.record }),
    modification: w.change,
    annulation: w.withdraw,
  };
  const mayEdit = mayWrite(actionContextOf(visit), award?.call);
  const links = {
    ...(mayEdit && forms),
    presse: pressWords.title[lang],
  };
  return page(visit, {
    title: mission.name[lang],
    heading: { kicker: w.one, lead: whereAndWhen(mission, lang) },
    notice: rehearsalNotice(standing, visit.lang),
    crumbs: crumbsOf(lang),
    actions: Object.entries(links).map(([noun, label], rank) => ({
      path: `${visit.path}/${noun}`,
      label,
      main: rank === 0,
    })),
    body: (
      <>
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
        <Results visit={visit} results={results} mayEdit={mayEdit} />
        <h2>{w.tie}</h2>
        <p>{award ? w.wholeAward : w.noEuros}</p>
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

interface ResultsProps {
  readonly visit: Visit;
  readonly results: Mission['results'];
  readonly mayEdit: boolean;
}

function Results({ visit, results, mayEdit }: ResultsProps): VNode {
  const { lang } = visit;
  const w = inLang(all, lang);
  return (
    <DataTable
      caption={w.results}
      note={w.resultsNote}
      rows={measuresOf.event_abroad.map((name) => ({
        name,
        ...results.find((one) => one.measure === name),
      }))}
      columns={[
        { head: w.result, cell: ({ name }) => defined(name, lang) },
        { head: w.obtained, num: true, cell: ({ name, value }) => resultSaid(name, value ?? null, lang) },
        { head: w.date, cell: ({ asOf }) => (asOf ? formatPartialDate(asOf, lang) : '—') },
        { head: w.source, cell: ({ source }) => (source ? cited(source, lang) : '—') },
        mayEdit && {
          head: w.actions,
          cell: ({ id, name }) =>
            id ? (
              <CorrectionLink
                visit={visit}
                path={`${visit.path}/resultats/${id}`}
                about={measures[name].name[lang]}
              />
            ) : (
              '—'
            ),
        },
      ]}
    />
  );
}

async function load(visit: Visit): Promise<Mission> {
  const mission = await findMission(visit.ctx, visit.params['slug']);
  return found(writes(actionContextOf(visit), mission?.award?.call) ? mission : null);
}

function crumbsTo(mission: Mission, lang: Lang) {
  return crumbsOf(lang, { path: missionPath(mission), label: mission.name[lang] });
}

export const missionForm = actScreens({
  load: async (visit) => {
    const mission = 'slug' in visit.params ? await load(visit) : null;
    return { mission, ties: await missionTies(actionContextOf(visit), mission) };
  },
  page: ({ lang }, { mission, ties }) => {
    const w = inLang(all, lang);
    const questions: Question[] = [
      { kind: 'said', name: 'name', label: w.name },
      placeQuestion(lang),
      { kind: 'day', name: 'startsOn', label: w.startsOn },
      { kind: 'day', name: 'endsOn', label: w.endsOn },
      tieQuestion(ties, lang),
    ];
    const closed = ties.length === 0 ? w.nothingToTie : null;
    if (!mission) return { title: w.create, lead: w.planLead, crumbs: crumbsOf(lang), questions, closed };
    const { name, startsOn, endsOn, award, standing } = mission;
    const place = placeSaid(mission, lang);
    const values = {
      nameFr: name.fr,
      nameEn: name.en === name.fr ? '' : name.en,
      place,
      startsOn,
      endsOn,
      tie: award?.id ?? standing,
    };
    return { title: w.change, lead: w.planLead, crumbs: crumbsTo(mission, lang), questions, saved: values };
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

export const resultsForm = formOn(recordResults, (lang) => ({
  title: all.record[lang],
  lead: all.recordLead[lang],
  questions: [
    ...measuresOf.event_abroad.map((name): Question => {
      const { name: label, definition } = measures[name];
      return { kind: 'number', name, label: label[lang], hint: definition[lang], optional: true };
    }),
    { kind: 'day', name: 'asOf', label: all.date[lang] },
    ...sourceQuestions(lang),
  ],
}));
