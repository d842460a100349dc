// The form of a call, and the editor of its questionnaire.

import { saidFields } from '#evidence/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { present } from '#kit/base/result.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { hasArea } from '#kit/context/areas.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import type { Choice } from '#kit/forms/fields.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import type { Editing, EditorOwner } from '#kit/questionnaire/editor/owner.ts';
import { questionnaireEditor } from '#kit/questionnaire/editor/screens.tsx';
import { unitFacts } from '#sirene/public.ts';
import { outreachPermissions } from '../core/access.rules.ts';
import { listMissions } from '../missions/queries.ts';
import { callCrumbs, callsCrumb, managedCall } from './access.page.ts';
import { createCall, editCall, editQuestions, prizeKey, publishQuestions } from './actions.ts';
import { type CallWithQuestions, callPath, type PlaceCall, questionsOf } from './call.rules.ts';
import { earlierCalls } from './earlier.component.tsx';
import { callRefusals, callWords, ownFields } from './messages.ts';
import { copySources, findCall, listCalls } from './queries.ts';

/** The owner's own missions that are not over, and whatever the call gives already. */
async function prizeChoices(visit: Visit, owner: PlaceCall['owner'], call?: PlaceCall): Promise<Choice[]> {
  const { ctx, lang } = visit;
  const w = inLang(callWords, lang);
  const { today } = actionContextOf(visit);
  const missions = (await listMissions(ctx)).filter(
    (one) =>
      one.slug === call?.mission ||
      (one.endsOn >= today && (owner.kind === 'territory' ? one.owner?.id === owner.id : !one.owner)),
  );
  const choices = [
    ...missions.map(({ slug, name }) => ({ value: `mission:${slug}`, label: w.seatIn(name[lang]) })),
    ...(hasArea(ctx, 'champions') || call?.prize === 'cohort' ? [{ value: 'cohort', label: w.cohort }] : []),
    { value: 'list', label: w.list },
  ];
  const isLost = call && !choices.some(({ value }) => value === prizeKey(call));
  return isLost ? [{ value: prizeKey(call), label: w.mission }, ...choices] : choices;
}

function callQuestions(lang: Lang, choices: readonly Choice[]): Question[] {
  const w = inLang(callWords, lang);
  return [
    { kind: 'said', name: 'title', label: w.title, maxlength: 120 },
    { kind: 'radio', name: 'prize', label: w.prize, hint: w.prizeHint, choices },
    { kind: 'number', name: 'places', label: w.places },
    { kind: 'day', name: 'opensOn', label: w.opensOn },
    { kind: 'day', name: 'closesOn', label: w.closesOn, hint: w.closesHint },
    { kind: 'said', name: 'text', label: w.text, hint: w.textHint, lines: 8, markdown: true },
  ];
}

interface Offering {
  readonly choices: readonly Choice[];
}

const valuesOf = (choices: readonly Choice[]): string[] => choices.map((one) => one.value);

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

interface Creating extends Offering, Pick<PlaceCall, 'owner'> {
  readonly earlier: readonly PlaceCall[];
  /** The one of them that the new call starts from. */
  readonly model: CallWithQuestions | null;
}

/** Everything but the dates, and a mission that is no longer offered. */
function copiedValues(model: PlaceCall, choices: readonly Choice[]): Record<string, string> {
  return {
    ...saidFields('title', model.title),
    ...saidFields('text', model.text),
    places: String(model.places),
    ...(valuesOf(choices).includes(prizeKey(model)) && { prize: prizeKey(model) }),
  };
}

/** /places/nouveau/edition. `?pour=<organisation>` chooses among a person's mandates, and `copie=<slug>` a call to start from. */
export const newCallForm: ActScreens = actScreens<Creating, string, string>({
  load: async (visit) => {
    const owner = ownerOf(visit, visit.viewer);
    const isPost = visit.request.method === 'POST';
    const asked = isPost ? (await visit.form()).text('owner') : visit.url.searchParams.get('pour');
    // "Not found" makes the request run again under this person's next mandate.
    found(!asked || asked === owner.id ? owner : null);
    const copied = isPost ? (await visit.form()).text('copy') : visit.url.searchParams.get('copie');
    const earlier = (await listCalls(visit.ctx)).filter((one) => one.owner.id === owner.id);
    const model = copied
      ? await findCall(visit.ctx, found(earlier.find((one) => one.slug === copied)).slug)
      : null;
    return { owner, earlier, model, choices: await prizeChoices(visit, owner) };
  },
  page: (visit, { owner, choices, earlier, model }) => ({
    kicker: owner.name,
    title: callWords.create[visit.lang],
    lead: model ? callWords.copyLead[visit.lang](model.title[visit.lang]) : callWords.createLead[visit.lang],
    before: !model && earlierCalls(visit, earlier),
    crumbs: [callsCrumb(visit.lang, { owner })],
    hidden: { act: 'create', owner: owner.id, ...(model && { copy: model.slug }) },
    values: { opensOn: actionContextOf(visit).today, ...(model && copiedValues(model, choices)) },
    questions: callQuestions(visit.lang, choices),
    button: callWords.saveDraft[visit.lang],
  }),
  act: (visit, { owner, choices, model }, sent) =>
    createCall(
      actionContextOf(visit),
      {
        owner,
        offered: valuesOf(choices),
        ...(model && { questionnaire: model.versions.at(-1) ?? model.workingCopy }),
      },
      sent,
    ),
  refusals: callRefusals,
  next: (slug, _, { owner }) => callPath({ owner, slug }),
});

/** /places/:slug/edition */
export const editCallForm: ActScreens = actScreens<Offering & { readonly call: PlaceCall }, string, unknown>({
  load: async (visit) => {
    const call = await managedCall(visit);
    return { call, choices: await prizeChoices(visit, call.owner, call) };
  },
  page: ({ lang }, { call, choices }) => ({
    title: callWords.edit[lang],
    ...(call.state === 'published' && { lead: callWords.editLead[lang] }),
    crumbs: callCrumbs(lang, call),
    questions: callQuestions(lang, choices),
    saved: {
      ...saidFields('title', call.title),
      ...saidFields('text', call.text),
      prize: prizeKey(call),
      places: String(call.places),
      opensOn: call.opensOn,
      closesOn: call.closesOn,
    },
    button: callWords.save[lang],
  }),
  act: (visit, { call, choices }, sent) => editCall(actionContextOf(visit), call, valuesOf(choices), sent),
  refusals: callRefusals,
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
    };
  },
  save: (visit, { call }, sent, edit) => editQuestions(actionContextOf(visit), call, sent, edit),
  sources: async ({ ctx, lang }, { call }) =>
    (await copySources(ctx, call)).map(({ call: { id, title, owner }, questionnaire }) => ({
      id,
      name: owner.id === call.owner.id ? title[lang] : `${title[lang]} (${owner.name})`,
      questionnaire,
    })),
  lookUp: ({ ctx, lang }, siret) => unitFacts(ctx, siret, lang),
};

const draftEditor = questionnaireEditor(editing);
const liveEditor = questionnaireEditor({
  ...editing,
  publication: {
    form: ({ lang }) => ({ intro: callWords.versionLead[lang] }),
    act: (visit, { call }, sent, finish) => publishQuestions(actionContextOf(visit), call, sent, finish),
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
