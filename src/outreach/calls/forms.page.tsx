// The form of a call, and the editor of its questionnaire.

import { StartingForms } from '#intake/parts.tsx';
import { closingHourFault, closingRefusals, closingWords, isMovedToPast } from '#intake/public.ts';
import { type Grid, gridIn, gridToCopy, readyGrid } from '#jury/public.ts';
import { inLang, type Said } from '#kit/base/i18n.ts';
import { present } from '#kit/base/result.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { hasArea } from '#kit/context/areas.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens, hiddenField } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { mailConditions } from '#kit/forms/mailed.ts';
import { wasRefusedWith } from '#kit/forms/page-forms.tsx';
import { keyWithContent } from '#kit/forms/submission-keys.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import type { Questionnaire } from '#kit/questionnaire/definition.ts';
import type { Editing, EditorOwner } from '#kit/questionnaire/editor/owner.ts';
import { questionnaireEditor } from '#kit/questionnaire/editor/screens.tsx';
import { siretFacts } from '#register/public.ts';
import { newMissionPath, outreachPermissions } from '../core/access.rules.ts';
import { missionWords } from '../missions/messages.ts';
import { tellField } from '../missions/news.component.ts';
import { listMissions } from '../missions/queries.ts';
import { callCrumbs, callsCrumb, managedCall } from './access.page.ts';
import {
  createCall,
  editCall,
  editQuestions,
  type NewCall,
  publishQuestions,
  type Reward,
} from './actions.ts';
import {
  type CallWithQuestions,
  callPath,
  callSubject,
  type PlaceCall,
  placesMax,
  questionsOf,
} from './call.rules.ts';
import { earlierCalls } from './earlier.component.tsx';
import { toApplicantsIn } from './mailed.component.ts';
import { callRefusals, callWords, ownFields } from './messages.ts';
import { copySources, findCall, listCalls } from './queries.ts';
import { readyQuestionnaireOn, withCardQuestions } from './ready-forms.messages.ts';
import { readyCriteria } from './ready-grid.rules.ts';

const refusals: Readonly<Record<string, Said>> = { ...callRefusals, ...closingRefusals };

/** Their names, by `prizeKey`. */
type Prizes = Readonly<Record<string, string>>;

/** The value of the form's `prize`: `list`, `cohort`, or `mission:` and a slug. */
function prizeKey({ prize, mission }: Reward): string {
  return mission ? `mission:${mission}` : prize;
}

function rewardOf(key: string): Reward {
  const [prize, mission = null] = key.split(':');
  return { prize: prize as Reward['prize'], mission };
}

/** The owner's own missions that are not over, and whatever the call gives already. */
async function offeredPrizes(visit: Visit, owner: PlaceCall['owner'], call?: PlaceCall): Promise<Prizes> {
  const { ctx, lang } = visit;
  const w = inLang(callWords, lang);
  const { today } = actionContextOf(visit);
  const missions = (await listMissions(ctx)).filter(
    (one) =>
      one.slug === call?.mission ||
      (one.endsOn >= today && (owner.kind === 'territory' ? one.owner?.id === owner.id : one.isProgrammes)),
  );
  const prizes = {
    ...Object.fromEntries(missions.map(({ slug, name }) => [`mission:${slug}`, w.seatIn(name[lang])])),
    ...((hasArea(ctx, 'champions') || call?.prize === 'cohort') && { cohort: w.cohort }),
    list: w.list,
  };
  return call && !(prizeKey(call) in prizes) ? { [prizeKey(call)]: w.mission, ...prizes } : prizes;
}

interface TypedCall extends NewCall {
  /** False when the page has yet to confirm a closing that has passed. */
  readonly allowsPast: boolean;
  readonly tell: boolean;
}

/** The box is shown once such a closing was refused. */
function pastClosingField(visit: Visit): FormField<boolean> {
  return ask
    .tick(closingWords.confirmPast, { hint: closingWords.confirmPastHint })
    .askedIf(wasRefusedWith(visit, 'CLOSING_PASSED'))
    .named('pastClosing');
}

function callFields(visit: Visit, prizes: Prizes, edited?: PlaceCall): FormField<TypedCall> {
  const w = callWords;
  const live = edited?.state === 'published' && !edited.resultsAt ? edited : null;
  return ask
    .group<TypedCall>({
      title: ask.said(w.title, { max: 120 }),
      reward: ask
        .choice(w.prize, prizes, { kind: 'radio', hint: w.prizeHint })
        .map(rewardOf, prizeKey)
        .named('prize'),
      tell: tellField(
        visit,
        w.tellOfPrize,
        live !== null && Object.keys(prizes).some((key) => rewardOf(key).mission),
      ),
      places: ask.integer(w.places, { min: 1, max: placesMax }),
      opensOn: ask.day(w.opensOn),
      closesOn: ask.day(w.closesOn, { hint: w.closesHint }),
      closesAt: ask.hour(closingWords.hour, { hint: closingWords.hourHint }).optional(),
      allowsPast: pastClosingField(visit),
      allowsFounders: ask.tick(callWords.allowsFounders, { hint: callWords.allowsFoundersHint }),
      text: ask.said(w.text, { hint: w.textHint, lines: 8, markdown: true, max: 20_000 }),
    })
    .check(
      ({ opensOn, closesOn }) => closesOn < opensOn && { field: 'closesOn', code: 'TOO_EARLY', day: opensOn },
    )
    .check((call) => {
      const code = closingHourFault(call);
      return code && { field: 'closesAt', code };
    })
    .check(({ closesOn, closesAt, allowsPast }) => {
      if (closingHourFault({ closesOn, closesAt })) return false;
      const isPast = live !== null && isMovedToPast(live, { closesOn, closesAt }, visit.ctx.now());
      return isPast && !allowsPast && { field: 'closesOn', code: 'CLOSING_PASSED' };
    });
}

function ownerOf({ ctx }: Visit, viewer: Viewer): PlaceCall['owner'] {
  const acting = present(viewer.acting, 'the gate asks for a mandate');
  const isTeam = may(viewer, outreachPermissions, 'mission.own');
  return {
    kind: isTeam ? 'territory' : 'programme',
    id: acting.organisationId,
    slug: acting.organisationSlug,
    name: acting.organisationName,
    main: !isTeam || found(ctx.territory).main,
  };
}

/** Everything but the dates, and a mission that is no longer offered. */
function copiedValues(model: PlaceCall, prizes: Prizes): Partial<NewCall> {
  const { title, text, places, allowsFounders } = model;
  return { title, text, places, allowsFounders, ...(prizeKey(model) in prizes && { reward: model }) };
}

/** Those of the copied call, or the ready ones. Null for a blank call. */
async function startingForms(
  visit: Visit,
  model: CallWithQuestions | null,
): Promise<{ questionnaire: Questionnaire; startingGrid: Grid | null | undefined } | null> {
  if (model)
    return {
      questionnaire: model.versions.at(-1) ?? model.workingCopy,
      startingGrid: (await gridToCopy(visit.ctx, callSubject(model))) ?? model.startingGrid,
    };
  if (!(await hiddenField(visit, 'ready', 'modele'))) return null;
  return {
    questionnaire: readyQuestionnaireOn(actionContextOf(visit).today),
    startingGrid: readyGrid(readyCriteria, visit.lang),
  };
}

/**
 * /places/nouveau/edition. `?pour=<organisation>` chooses among a person's mandates, `copie=<slug>` a call to start from, and
 * `modele=1` the ready forms.
 */
export const newCallForm: ActScreens = fieldScreens({
  load: async (visit) => {
    const owner = ownerOf(visit, visit.viewer);
    const asked = await hiddenField(visit, 'owner', 'pour');
    // "Not found" makes the request run again under this person's next mandate.
    found(!asked || asked === owner.id ? owner : null);
    const copied = await hiddenField(visit, 'copy', 'copie');
    const earlier = (await listCalls(visit.ctx)).filter((one) => one.owner.id === owner.id);
    const model = copied
      ? await findCall(visit.ctx, found(earlier.find((one) => one.slug === copied)).slug)
      : null;
    const forms = await startingForms(visit, model);
    return { owner, earlier, model, forms, prizes: await offeredPrizes(visit, owner) };
  },
  fields: (visit, { prizes }) => callFields(visit, prizes),
  page: (visit, { owner, prizes, earlier, model, forms }) => ({
    kicker: owner.name,
    title: callWords.create[visit.lang],
    lead: model ? callWords.copyLead[visit.lang](model.title[visit.lang]) : callWords.createLead[visit.lang],
    before: (
      <>
        {owner.kind === 'territory' && !Object.keys(prizes).some((key) => rewardOf(key).mission) && (
          <p>
            <a href={visit.href(`${newMissionPath}?pour=${owner.id}`)}>{missionWords.create[visit.lang]}</a>
          </p>
        )}
        {!model && earlierCalls(visit, earlier)}
        {forms && (
          <StartingForms
            lang={visit.lang}
            questionnaire={forms.questionnaire}
            ownFields={ownFields}
            criteria={
              forms.startingGrid ? gridIn(forms.startingGrid, readyCriteria, visit.lang).criteria : []
            }
          />
        )}
      </>
    ),
    crumbs: [callsCrumb(visit.lang, { owner })],
    hidden: {
      act: 'create',
      owner: owner.id,
      ...(forms && (model ? { copy: model.slug } : { ready: 'yes' })),
    },
    values: { opensOn: actionContextOf(visit).today, ...(model && copiedValues(model, prizes)) },
    button: callWords.saveDraft[visit.lang],
  }),
  act: (visit, { owner, forms, model }, sent) => {
    const abroad = forms &&
      !model &&
      sent.values.reward.mission !== null && { questionnaire: withCardQuestions(forms.questionnaire) };
    return createCall(actionContextOf(visit), { owner, ...forms, ...abroad }, sent);
  },
  refusals,
  next: (slug, _, { owner }) => callPath({ owner, slug }),
});

/** /places/:slug/edition */
export const editCallForm: ActScreens = fieldScreens({
  load: async (visit) => {
    const call = await managedCall(visit);
    return { call, prizes: await offeredPrizes(visit, call.owner, call) };
  },
  fields: (visit, { prizes, call }) => callFields(visit, prizes, call),
  page: ({ lang }, { call }) => ({
    title: callWords.edit[lang],
    ...(call.state === 'published' && { lead: callWords.editLead[lang] }),
    crumbs: callCrumbs(lang, call),
    saved: { ...call, reward: call },
    values: { tell: true },
    button: callWords.save[lang],
  }),
  mails: (visit, { call }) =>
    call.state === 'published' && !call.resultsAt
      ? toApplicantsIn(
          visit,
          call,
          ['draft', 'filed'],
          call.mission ? callWords.ifClosingOrPrize : mailConditions.closingChanged,
        )
      : null,
  act: (visit, { call }, sent) => editCall(actionContextOf(visit), call, sent, sent.values.tell),
  refusals,
});

const editing: EditorOwner<Editing & { readonly call: PlaceCall }> = {
  refusals: callRefusals,
  load: async (visit) => {
    const call = await managedCall(visit);
    return {
      call,
      path: `${callPath(call)}/questionnaire`,
      name: call.title[visit.lang],
      crumbs: callCrumbs(visit.lang, call),
      intro: callWords.alreadyAsked[visit.lang],
      questionnaire: call.workingCopy,
      ...(call.state !== 'draft' && { published: questionsOf(call) }),
      ownFields,
      hasJury: true,
      hasCompanies: true,
    };
  },
  save: (visit, { call }, sent, edit) =>
    editQuestions(actionContextOf(visit), call, keyWithContent(sent), edit),
  sources: async ({ ctx, lang }, { call }) =>
    (await copySources(ctx, call)).map(({ call: { id, title, owner }, questionnaire }) => ({
      id,
      name: owner.id === call.owner.id ? title[lang] : `${title[lang]} (${owner.name})`,
      questionnaire,
    })),
  lookUp: siretFacts,
};

const draftEditor = questionnaireEditor(editing);
const liveEditor = questionnaireEditor({
  ...editing,
  publication: {
    form: (visit, { call }) => ({
      intro: callWords.versionLead[visit.lang],
      mails: () => toApplicantsIn(visit, call, ['draft']),
    }),
    act: (visit, { call }, sent, finish) =>
      publishQuestions(actionContextOf(visit), call, keyWithContent(sent), finish),
    next: ({ call }) => callPath(call),
  },
});

function byState(method: 'show' | 'post'): Screen {
  return async (visit) =>
    ((await managedCall(visit)).state === 'draft' ? draftEditor : liveEditor)[method](visit);
}

/** /places/:slug/questionnaire. A draft's questions are published with the call; later changes make a new version. */
export const questionnaireScreens: ActScreens = {
  upload: false,
  show: byState('show'),
  post: byState('post'),
};
