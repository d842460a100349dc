// The buttons that move a call on. They are on its page, and are sent to the address of its form.

import type { ComponentChildren, VNode } from 'preact';
import { inLang, type Said } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import type { FormLook, FormSpec } from '#kit/forms/form-spec.ts';
import type { Mailed } from '#kit/forms/mailed.ts';
import type { Visit } from '#kit/http/visit.ts';
import { kindField } from '../applications/forms.page.ts';
import { managedCall } from '../calls/access.page.ts';
import { deleteDraftCall, publishCall } from '../calls/actions.ts';
import type { Application } from '../calls/application.rules.ts';
import {
  applicationPath,
  type CallWithQuestions,
  callPath,
  editPath,
  manages,
  ownerListPath,
} from '../calls/call.rules.ts';
import { toApplicantsIn, withVisitors } from '../calls/mailed.component.ts';
import { winnersOf } from '../calls/queries.ts';
import { mailedToConcerned, tellCompaniesField, tellField } from '../missions/news.component.ts';
import { newsWords } from '../missions/news.messages.ts';
import { type AddActor, publishWinners, setCancelled, unpublishWinners } from '../winners/actions.ts';
import { winnerRefusals, winnerWords } from '../winners/messages.ts';
import { ProfilesNotice } from '../winners/profiles.component.tsx';
import { profilesPath, winnerOffers } from '../winners/profiles.queries.ts';
import { incompleteWinners, type Unlinked, unlinkedAmong } from '../winners/queries.ts';

export type { AddActor };

export interface Steered extends Unlinked {
  readonly call: CallWithQuestions;
  /** Some winner's application would add to its profile. */
  readonly hasOffers: boolean;
  readonly chosen: readonly Application[];
  readonly incomplete: readonly { readonly slug: string; readonly name: string }[];
}

export async function steered(visit: Visit, call: CallWithQuestions): Promise<Steered> {
  const { ctx } = visit;
  const chosen = (await winnersOf(ctx, call)).filter((one) => one.state === 'chosen');
  const incomplete = await incompleteWinners(ctx, call, chosen);
  const hasOffers = manages(visit.viewer, call) && (await winnerOffers(visit, call, chosen, 1)).length > 0;
  return { call, chosen, incomplete, hasOffers, ...(await unlinkedAmong(ctx, call, chosen)) };
}

const shared = {
  refusals: winnerRefusals as Readonly<Record<string, Said>>,
  load: async (visit: Visit): Promise<Steered> => steered(visit, await managedCall(visit)),
  back: (_: Visit, { call }: Steered): string => callPath(call),
};

function step(act: string, { call }: Steered, look: FormLook): FormLook & Pick<FormSpec, 'path' | 'hidden'> {
  return { ...look, path: editPath(call), hidden: { act } };
}

const ticked = { values: { tell: true } } as const;

function tellVisitorsField(visit: Visit, { call }: Steered): FormField<boolean> {
  return tellField(visit, newsWords.tellVisitors, call.mission !== null && call.resultsAt !== null);
}

function mailedOnCancelling(visit: Visit, { call, chosen }: Steered): Promise<Mailed> {
  return withVisitors(visit, call, chosen, toApplicantsIn(visit, call, ['draft', 'filed', 'chosen']));
}

function folded({ lang }: Visit, label: Said, intro?: Said): FormLook {
  return { folded: label[lang], intro: intro?.[lang], button: { label: label[lang], kind: 'danger' } };
}

function winnersLook({ lang }: Visit, { call, chosen, absent }: Steered): FormLook {
  const w = inLang(winnerWords, lang);
  const effect = { mission: w.joinsMission, cohort: w.joinsCohort, list: '' }[call.prize];
  const founders = absent
    .filter((one) => call.prize === 'mission' && one.siret === null)
    .map((one) => one.name);
  const texts = [
    w.publishLead(chosen.length),
    effect,
    founders.length > 0 && w.noSeatYet(founders.join(', ')),
  ];
  return { intro: texts.filter(Boolean).join(' '), button: w.publish };
}

export type Steps = Readonly<
  Record<'publish' | 'delete' | 'winners' | 'unpublish' | 'cancel' | 'restore', DeclaredForm<Steered>>
>;

const draftSteps: Pick<Steps, 'publish' | 'delete'> = {
  publish: fieldForm({
    ...shared,
    form: ({ lang }, loaded) =>
      step('publish', loaded, {
        intro: winnerWords.publishCallLead[lang],
        button: winnerWords.publishCall[lang],
      }),
    act: (visit, { call }, { key }) => publishCall(actionContextOf(visit), call, key, visit.lang),
  }),
  delete: fieldForm({
    ...shared,
    form: (visit, loaded) => step('delete', loaded, folded(visit, winnerWords.deleteDraft)),
    act: (visit, { call }, { key }) => deleteDraftCall(actionContextOf(visit), call, key),
    back: (_, { call }) => ownerListPath(call),
  }),
};

/** By the value of their field `act`. */
export function callSteps(addActor: AddActor): Steps {
  const w = winnerWords;
  return {
    ...draftSteps,
    winners: fieldForm({
      ...shared,
      fields: (visit, { call }) => ({
        kind: kindField(call, w.addAs, { prompt: w.doNotAdd, hint: w.addHint }),
        tell: tellCompaniesField(visit, call.mission !== null),
      }),
      form: (visit, loaded) => ({ ...step('winners', loaded, winnersLook(visit, loaded)), ...ticked }),
      mails: (_, { call }) => mailedToConcerned(call.mission !== null),
      act: (visit, { call, absent, doubtful }, sent) =>
        publishWinners(actionContextOf(visit), call, { addActor, applications: absent, doubtful }, sent),
    }),
    unpublish: fieldForm({
      ...shared,
      fields: (visit, { call }) => ({ tell: tellCompaniesField(visit, call.mission !== null) }),
      form: (visit, loaded) => ({
        ...step('unpublish', loaded, folded(visit, w.unpublish, w.unpublishLead)),
        ...ticked,
      }),
      mails: (_, { call }) => mailedToConcerned(call.mission !== null),
      act: (visit, { call }, { values, key }) =>
        unpublishWinners(actionContextOf(visit), call, key, values.tell),
    }),
    cancel: fieldForm({
      ...shared,
      fields: (visit, loaded) => ({
        reason: ask.long(w.cancelReason, { hint: w.cancelHint, max: 1000 }),
        tell: tellVisitorsField(visit, loaded),
      }),
      form: (visit, loaded) => ({ ...step('cancel', loaded, folded(visit, w.cancel)), ...ticked }),
      mails: mailedOnCancelling,
      act: (visit, { call }, sent) => setCancelled(actionContextOf(visit), call, sent),
    }),
    restore: fieldForm({
      ...shared,
      fields: (visit, loaded) => ({ reason: ask.fixed(null), tell: tellVisitorsField(visit, loaded) }),
      form: ({ lang }, loaded) => ({
        ...step('restore', loaded, { button: { label: w.restore[lang], kind: 'secondary' } }),
        ...ticked,
      }),
      mails: mailedOnCancelling,
      act: (visit, { call }, sent) => setCancelled(actionContextOf(visit), call, sent),
    }),
  };
}

interface Props {
  readonly visit: Visit;
  readonly thing: Steered;
  readonly steps: Steps;
}

interface NamedLink {
  readonly name: string;
  readonly path: string;
}

function Names({
  visit,
  intro,
  links,
}: {
  visit: Visit;
  intro: string;
  links: readonly NamedLink[];
}): VNode | null {
  if (links.length === 0) return null;
  return (
    <p>
      {intro}{' '}
      {links.map(({ path, name }, rank) => (
        <span key={path}>
          {rank > 0 && ', '}
          <a href={visit.href(path)}>{name}</a>
        </span>
      ))}
    </p>
  );
}

/** The step that comes next, with the winners who still need a link to the register. */
export function NextStep({ visit, thing, steps }: Props): ComponentChildren {
  const { call, chosen, doubtful, incomplete } = thing;
  if (call.state === 'draft') return <steps.publish.Form visit={visit} thing={thing} />;
  if (call.state === 'cancelled') return <steps.restore.Form visit={visit} thing={thing} />;
  const w = inLang(winnerWords, visit.lang);
  const linkOf = ({ id, name }: Application): NamedLink => ({ name, path: applicationPath(call, id) });
  const unlinked = chosen.filter((one) => !one.actor && !one.isOutside && !doubtful.includes(one));
  const pages = incomplete.map(({ slug, name }) => ({ name, path: `/acteurs/${slug}` }));
  return (
    <>
      <Names visit={visit} intro={w.doubtful} links={doubtful.map(linkOf)} />
      <Names visit={visit} intro={w.unlinked} links={unlinked.map(linkOf)} />
      <Names
        visit={visit}
        intro={w.teamOnly}
        links={chosen.filter((one) => one.actor?.isTeamOnly).map(linkOf)}
      />
      {thing.hasOffers || (doubtful.length > 0 && call.owner.kind === 'territory') ? (
        <ProfilesNotice visit={visit} path={profilesPath(call)} />
      ) : null}
      <Names visit={visit} intro={w.incomplete} links={pages} />
      {!call.resultsAt && chosen.length > 0 && <steps.winners.Form visit={visit} thing={thing} />}
    </>
  );
}

/** The steps that take something back. */
export function BackSteps({ visit, thing, steps }: Props): VNode {
  const { state, resultsAt } = thing.call;
  return (
    <div class="stack no-print" data-gap="small">
      {state === 'draft' && <steps.delete.Form visit={visit} thing={thing} />}
      {state === 'published' && resultsAt && <steps.unpublish.Form visit={visit} thing={thing} />}
      {state === 'published' && <steps.cancel.Form visit={visit} thing={thing} />}
    </div>
  );
}
