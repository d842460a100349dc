import { inLang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { withSelection } from '#kit/lists/rows.ts';
import { companiesById, type ListedCompany, type TableSelection } from '#register/public.ts';
import { missionPath } from '../core/access.rules.ts';
import { placeField } from '../core/forms.page.ts';
import { refusals, words } from '../core/messages.ts';
import { delegationOf, type MissionPlan, type Tie } from '../core/model.rules.ts';
import type { NewPlan } from '../missions/actions.ts';
import { proposedRequestsTo, requestsToField } from '../missions/meeting-requests.page.ts';
import { missionWords } from '../missions/messages.ts';
import { mailedToConcerned, tellCompaniesField, tellerOf } from '../missions/news.component.ts';
import { findMission, listMissions } from '../missions/queries.ts';
import { type Joining, joinFromTable } from './actions.ts';
import { fromTableRefusals, fromTableWords } from './messages.ts';

export type SelectionReader = (visit: Visit) => Promise<TableSelection>;

const all = { ...words, ...missionWords, ...fromTableWords };
const delegatesMax = 200;
/** No slug has an underscore. */
const newMission = '_new';

interface Loaded {
  readonly companies: readonly ListedCompany[];
  readonly teamOnly: readonly ListedCompany[];
  /** The team's own, the latest first. */
  readonly missions: readonly Pick<MissionPlan, 'slug' | 'name' | 'endsOn'>[];
  readonly tie: Tie;
  readonly back: string;
  readonly list: string;
}

async function load(request: Visit, readSelection: SelectionReader): Promise<Loaded> {
  const visit = await withSelection(request);
  const { rows, back } = await readSelection(visit);
  const { organisationId: id, organisationName: name } = found(visit.viewer.acting);
  const ids = rows.length > delegatesMax ? [] : rows.map((row) => row.id);
  const selected = await companiesById(visit.ctx, ids);
  return {
    companies: selected.filter((one) => !one.isTeamOnly),
    teamOnly: selected.filter((one) => one.isTeamOnly),
    missions: (await listMissions(visit.ctx)).filter((one) => one.owner?.id === id),
    tie: { id: null, title: null, standing: 'real', owner: { id, name } },
    back,
    list: visit.url.search,
  };
}

function planField(tie: Tie): FormField<NewPlan> {
  return ask
    .group<NewPlan>({
      name: ask.said(all.missionName),
      place: placeField,
      startsOn: ask.day(all.startsOn),
      endsOn: ask.day(all.endsOn),
      tie: ask.fixed(tie),
      requestsTo: requestsToField(true),
    })
    .check(
      ({ startsOn, endsOn }) => endsOn < startsOn && { field: 'endsOn', code: 'TOO_EARLY', day: startsOn },
    );
}

async function newcomers(ctx: Ctx, { companies, mission, plan }: Joining): Promise<readonly ListedCompany[]> {
  if (plan) return companies;
  const going = new Set(delegationOf(found(await findMission(ctx, mission))).map((one) => one.slug));
  return companies.filter((one) => !going.has(one.slug));
}

function fields(visit: Visit, { companies, missions, tie }: Loaded): FormField<Joining> {
  const { ctx } = visit;
  const names = Object.fromEntries([
    ...missions.map((one) => [one.slug, one.name] as const),
    [newMission, all.newMission] as const,
  ]);
  const hasMissions = missions.length > 0;
  return ask
    .group<Joining>({
      companies: ask.several(all.delegation, companies, (one) => ({ value: one.slug, label: one.name })),
      mission: ask.choice(all.mission, names, { prompt: false }).askedIf(hasMissions),
      plan: hasMissions ? planField(tie).when('mission', [newMission]) : planField(tie),
      tell: tellCompaniesField(visit, true),
    })
    .resolve<Joining>(async (joining) => {
      const others = await newcomers(ctx, joining);
      return others.length > 0
        ? ok({ ...joining, companies: others })
        : refuse({ field: 'mission', code: 'ALL_IN_DELEGATION' });
    });
}

/** /territoire/acteurs/selection/mission */
export function tableMissionForm(readSelection: SelectionReader): ActScreens {
  return fieldScreens({
    load: (visit) => load(visit, readSelection),
    fields,
    page: ({ ctx, lang }, { companies, teamOnly, missions, back, list }) => {
      const w = inLang(fromTableWords, lang);
      const next = missions.findLast((one) => one.endsOn >= civilDay(ctx.now()));
      const values = {
        companies: companies.filter((one) => one.isActive).map((one) => one.slug),
        mission: next?.slug ?? newMission,
        requestsTo: proposedRequestsTo(true),
        tell: 'yes',
      };
      return {
        title: w.title,
        lead: w.lead,
        crumbs: [{ path: back, label: w.table }],
        notice: teamOnly.length > 0 && {
          kind: 'info',
          text: w.teamOnly(teamOnly.map((one) => one.name).join(', ')),
        },
        closed: companies.length === 0 ? w.tickSome(delegatesMax) : null,
        texts: { values },
        hidden: { list, ...(missions.length === 0 && { mission: newMission }) },
        button: w.add,
      };
    },
    mails: () => mailedToConcerned(true),
    act: (visit, _, sent) => joinFromTable(visit.ctx, sent, tellerOf(visit, sent.values.tell)),
    refusals: { ...refusals, ...fromTableRefusals },
    next: missionPath,
  });
}
