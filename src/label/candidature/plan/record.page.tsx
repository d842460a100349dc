// /candidatures/:slug/dossier/plan/:id: the full form of a record, its buttons, and the list of what was removed.
import type { VNode } from 'preact';
import type { Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { byField } from '#kit/forms/declare-form.tsx';
import type { Button } from '#kit/forms/form-spec.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { type Crumb, page } from '#kit/ui/page.tsx';
import { Card, CardRows } from '#kit/ui/record/card.tsx';
import { isWeakness, sentenceOf } from '#register/public.ts';
import { dossierWords } from '../../core/dossier.messages.ts';
import { ownDossier } from '../candidatures/access.page.ts';
import { dossierFrame } from '../candidatures/navigation.component.tsx';
import type { Candidature } from '../candidatures/queries.ts';
import { commitmentsPath } from '../commitments/forms.page.ts';
import { changePlan } from './actions.ts';
import { targetText } from './blocks.rules.ts';
import {
  newAction,
  newFundingLine,
  type PlanChange,
  type PlanDraft,
  type PlanRecordKind,
  withChanges,
  withYears,
} from './draft.rules.ts';
import { planFaultWords } from './faults.messages.ts';
import {
  actionForm,
  type FindingChoice,
  fundingForm,
  headForm,
  newTarget,
  type RecordForm,
  targetForm,
} from './fields.component.ts';
import { planFindings } from './findings.queries.ts';
import { planStage } from './labelled.queries.ts';
import { planWords, recordKindNames, recordWords } from './page.messages.ts';
import { planForms, planPath } from './paths.rules.ts';
import { readPlanDraft } from './queries.ts';
import { type RemovedRecord, readRemoved } from './removed.queries.ts';

const refusals = {
  ...planFaultWords,
  DRAFT_CLOSED: dossierWords.DRAFT_CLOSED,
  REMOVED: recordWords.isRemoved,
};

interface Located {
  readonly candidature: Candidature;
  readonly stage: Awaited<ReturnType<typeof planStage>>;
  /** As in the address. */
  readonly id: string;
  readonly draft: PlanDraft;
  /** Null for the head and for a new record. */
  readonly kind: PlanRecordKind | null;
  readonly removed: RemovedRecord | null;
}

function kindIn({ actions, funding, targets }: PlanDraft, id: string): PlanRecordKind | null {
  if (actions.some((one) => one.id === id)) return 'action';
  if (funding.some((one) => one.id === id)) return 'funding';
  return targets.some((one) => one.id === id) ? 'target' : null;
}

async function locate(visit: Visit): Promise<Located> {
  const { ctx, params } = visit;
  const candidature = await ownDossier(visit);
  const id = params['id'] ?? '';
  const draft = withYears(await readPlanDraft(ctx, candidature.id), civilDay(ctx.now()));
  const stage = await planStage(ctx, candidature);
  const kind = kindIn(draft, id);
  if (kind || Object.values<string>(planForms).includes(id))
    return { candidature, stage, id, draft, kind, removed: null };
  const removed = found((await readRemoved(ctx, candidature.id, draft)).find((one) => one.id === id) ?? null);
  return { candidature, stage, id, draft, kind: removed.kind, removed };
}

async function findingChoices({ ctx }: Visit, candidatureId: string): Promise<FindingChoice[]> {
  return (await planFindings(ctx, candidatureId)).map((finding) => ({
    key: finding.key,
    title: sentenceOf(finding, 'fr'),
    isWeak: isWeakness(finding),
  }));
}

/** A removed record has its form too, so that what was typed in it meanwhile comes back. */
async function formOf(visit: Visit, located: Located): Promise<{ title: Said; form: RecordForm }> {
  const { candidature, id, kind, removed } = located;
  const draft = withChanges(located.draft, removed?.changes ?? []);
  const fresh = (): string => newId(visit.ctx.now());
  if (kind === 'action' || id === planForms.action) {
    const action = draft.actions.find((one) => one.id === id) ?? newAction(fresh(), '');
    const target = draft.targets.find(({ actionId }) => actionId === id) ?? newTarget(fresh(), action.id);
    const form = actionForm(draft, action, target, await findingChoices(visit, candidature.id));
    return { title: kind ? recordWords.action : planWords.addAction, form };
  }
  if (kind === 'funding' || id === planForms.funding) {
    const line = draft.funding.find((one) => one.id === id) ?? newFundingLine(fresh(), '');
    return { title: kind ? recordWords.funding : planWords.addFunding, form: fundingForm(draft, line) };
  }
  if (id === planForms.head) return { title: planWords.editHead, form: headForm(draft) };
  const blank = id === planForms.target ? newTarget(fresh(), visit.url.searchParams.get('action')) : null;
  const target = found(draft.targets.find((one) => one.id === id) ?? blank);
  return { title: kind ? recordWords.target : planWords.addTarget, form: targetForm(draft, target) };
}

function crumbsOf({ lang }: Visit, candidature: Candidature): Crumb[] {
  const plan = { path: planPath(candidature.slug), label: planWords.title[lang] };
  return [...dossierFrame(lang, candidature).crumbs, plan];
}

type Act = 'up' | 'down' | 'remove' | 'restore';

/** Nothing for a button that somebody else's change has made pointless. */
function buttonChanges(draft: PlanDraft, { id, removed }: Located, act: string): readonly PlanChange[] {
  const kind = kindIn(draft, id);
  if (act === 'restore') return kind || !removed ? [] : removed.changes;
  if (!kind) return [];
  if (act === 'remove') return [{ kind: 'remove', of: kind, id }];
  if (kind !== 'action') return [];
  const ids = draft.actions.map((action) => action.id);
  const rank = Math.max(0, ids.indexOf(id) + (act === 'up' ? -1 : 1));
  return [{ kind: 'order', actionIds: ids.filter((one) => one !== id).toSpliced(rank, 0, id) }];
}

function reasonField({ stage }: Located, label: Said): FormField<string | null> {
  return stage === 'labelled'
    ? ask.text(label, { hint: recordWords.reasonHint, max: 1000 })
    : ask.fixed(null);
}

function buttonsOf({ lang }: Visit, { stage, id, draft, removed }: Located): Button[] {
  const rank = stage === 'labelled' ? -1 : draft.actions.findIndex((action) => action.id === id);
  const moves: Act[] = [];
  if (rank > 0) moves.push('up');
  if (rank >= 0 && rank < draft.actions.length - 1) moves.push('down');
  const acts: Act[] = removed ? ['restore'] : [...moves, 'remove'];
  return acts.map((act) => ({
    name: 'act',
    value: act,
    label: recordWords[act][lang],
    kind: act === 'remove' ? 'danger' : 'secondary',
  }));
}

const buttons = fieldForm({
  load: locate,
  fields: (_, located) => ({
    act: ask.hidden(),
    why: reasonField(located, located.removed ? recordWords.reason : recordWords.removalReason),
  }),
  form: (visit, located) => ({
    path: planPath(located.candidature.slug, located.id),
    button: buttonsOf(visit, located),
    about: located.removed?.title,
  }),
  act: ({ ctx, viewer }, located, { values, key }) =>
    changePlan(ctx, viewer, {
      candidatureId: located.candidature.id,
      once: key,
      reason: values.why,
      changes: (draft) => ok(buttonChanges(draft, located, values.act)),
    }),
  refusals,
  back: (_, { candidature }) => planPath(candidature.slug),
});

/** What goes with a stored record, under its form. */
function Related({ visit, located }: { readonly visit: Visit; readonly located: Located }): VNode | null {
  const { candidature, id, draft, kind, removed } = located;
  if (!kind || located.stage === 'closed') return null;
  const { lang } = visit;
  const { slug } = candidature;
  const others = draft.targets.filter(({ actionId }) => actionId === id).slice(1);
  const links =
    kind === 'action'
      ? [
          ...others.map((target) => ({ text: targetText(target, lang), path: planPath(slug, target.id) })),
          { text: planWords.addTarget[lang], path: `${planPath(slug, planForms.target)}?action=${id}` },
        ]
      : [{ text: recordWords.history[lang], path: `${commitmentsPath(slug)}/${id}` }];
  return (
    <>
      {!removed && (
        <Card id="related" title={kind === 'action' && recordWords.otherTargets[lang]}>
          <CardRows rows={links.map(({ text, path }) => ({ text, href: visit.href(path) }))} />
        </Card>
      )}
      <buttons.Form visit={visit} thing={located} />
    </>
  );
}

const recordScreens = fieldScreens({
  load: async (visit) => {
    const located = await locate(visit);
    return { ...located, ...(await formOf(visit, located)) };
  },
  fields: (_, loaded) => ({ changes: loaded.form.field, reason: reasonField(loaded, recordWords.reason) }),
  page: (visit, loaded) => {
    const { lang } = visit;
    const { candidature, id, kind, removed, title, form } = loaded;
    const removal = removed && recordWords.isRemoved[lang];
    const { basis, ...texts } = form.texts(lang);
    // The check's link proposes a finding. An action that has one keeps it.
    const proposed = basis ? null : visit.url.searchParams.get('constat');
    const held = proposed ? texts : form.texts(lang);
    const values = proposed ? { basis: proposed } : undefined;
    return {
      title: title[lang],
      crumbs: crumbsOf(visit, candidature),
      headers: { 'cache-control': 'private, no-store' },
      texts: kind || id === planForms.head ? { saved: held, values } : { values: { ...held, ...values } },
      closed: loaded.stage === 'closed' ? dossierWords.closed[lang] : removal,
      button: planWords.save[lang],
      after: <Related visit={visit} located={loaded} />,
    };
  },
  act: ({ ctx, viewer }, { candidature, id, kind }, { values, key }) =>
    changePlan<'REMOVED'>(ctx, viewer, {
      candidatureId: candidature.id,
      once: key,
      reason: values.reason,
      changes: (draft) => (kind && !kindIn(draft, id) ? refuse('REMOVED') : ok(values.changes)),
    }),
  refusals,
});

async function showRemoved(visit: Visit): Promise<Response> {
  const { ctx, lang } = visit;
  const candidature = await ownDossier(visit);
  const draft = await readPlanDraft(ctx, candidature.id);
  const stage = await planStage(ctx, candidature);
  const rows = (await readRemoved(ctx, candidature.id, draft)).map((removed) => ({
    text: removed.title,
    detail: recordKindNames[removed.kind][lang],
    end: stage !== 'closed' && (
      <buttons.Form
        visit={visit}
        thing={{ candidature, stage, draft, removed, id: removed.id, kind: removed.kind }}
      />
    ),
  }));
  return page(visit, {
    title: planWords.removed[lang],
    heading: {},
    crumbs: crumbsOf(visit, candidature),
    headers: { 'cache-control': 'private, no-store' },
    body: <Card>{rows.length > 0 ? <CardRows rows={rows} /> : <p>{recordWords.noneRemoved[lang]}</p>}</Card>,
  });
}

export const showPlanRecord: Screen = (visit) =>
  visit.params['id'] === planForms.removed ? showRemoved(visit) : recordScreens.show(visit);

const postButton = buttons.postOn(showPlanRecord);

export const postPlanRecord: Screen = byField('act', {
  up: postButton,
  down: postButton,
  remove: postButton,
  restore: postButton,
  '': recordScreens.post,
});
