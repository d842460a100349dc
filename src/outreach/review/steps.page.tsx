// The buttons that move a call on. They are on its page, and are sent to the address of its form.
import type { ComponentChildren, VNode } from 'preact';
import { inLang, type Said } from '#kit/base/i18n.ts';
import { type ActionContext, actionContextOf } from '#kit/context/action-context.ts';
import { type DeclaredForm, declareForm, type Sent } from '#kit/forms/declare-form.tsx';
import type { FormSpec } from '#kit/forms/form-spec.ts';
import type { Visit } from '#kit/http/visit.ts';
import { kindQuestion } from '../applications/forms.page.ts';
import { managedCall } from '../calls/access.page.ts';
import { type Done, deleteDraftCall, publishCall } from '../calls/actions.ts';
import type { Application } from '../calls/application.rules.ts';
import {
  applicationPath,
  type CallWithQuestions,
  callPath,
  editPath,
  ownerCallsPath,
} from '../calls/call.rules.ts';
import { winnersOf } from '../calls/queries.ts';
import { type AddActor, publishWinners, setCancelled, unpublishWinners } from '../winners/actions.ts';
import { winnerRefusals, winnerWords } from '../winners/messages.ts';
import { incompleteWinners, type Unlinked, unlinkedAmong } from '../winners/queries.ts';

export type { AddActor };

export interface Steered extends Unlinked {
  readonly call: CallWithQuestions;
  readonly chosen: readonly Application[];
  readonly incomplete: readonly { readonly slug: string; readonly name: string }[];
}

export async function steered({ ctx }: Visit, call: CallWithQuestions): Promise<Steered> {
  const chosen = (await winnersOf(ctx, call)).filter((one) => one.state === 'chosen');
  const incomplete = await incompleteWinners(ctx, call, chosen);
  return { call, chosen, incomplete, ...(await unlinkedAmong(ctx, call, chosen)) };
}

function step(
  act: string,
  spec: (visit: Visit, thing: Steered) => Omit<FormSpec, 'path'>,
  run: (hand: ActionContext, thing: Steered, sent: Sent, visit: Visit) => Done,
  back: (call: CallWithQuestions) => string = callPath,
): DeclaredForm<Steered> {
  return declareForm<Steered, string, unknown>({
    refusals: winnerRefusals,
    load: async (visit) => steered(visit, await managedCall(visit)),
    form: (visit, thing) => ({ ...spec(visit, thing), path: editPath(thing.call), hidden: { act } }),
    act: (visit, thing, sent) => run(actionContextOf(visit), thing, sent, visit),
    back: (_, { call }) => back(call),
  });
}

function folded({ lang }: Visit, label: Said, intro?: Said): Omit<FormSpec, 'path'> {
  return { folded: label[lang], intro: intro?.[lang], button: { label: label[lang], kind: 'danger' } };
}

function winnersSpec({ lang }: Visit, { call, chosen }: Steered): Omit<FormSpec, 'path'> {
  const w = inLang(winnerWords, lang);
  const effect = { mission: w.joinsMission, cohort: w.joinsCohort, list: '' }[call.prize];
  return {
    intro: `${w.publishLead(chosen.length)} ${effect}`,
    questions:
      call.owner.kind === 'territory'
        ? [{ ...kindQuestion(lang, w.addAs, w.doNotAdd), hint: w.addHint }]
        : [],
    button: w.publish,
  };
}

export type Steps = Readonly<
  Record<'publish' | 'delete' | 'winners' | 'unpublish' | 'cancel' | 'restore', DeclaredForm<Steered>>
>;

/** By the value of their field `act`. */
export function callSteps(addActor: AddActor): Steps {
  const w = winnerWords;
  return {
    publish: step(
      'publish',
      ({ lang }) => ({ intro: w.publishCallLead[lang], button: w.publishCall[lang] }),
      (hand, { call }, sent, { lang }) => publishCall(hand, call, sent, lang),
    ),
    delete: step(
      'delete',
      (visit) => folded(visit, w.deleteDraft),
      (hand, { call }, sent) => deleteDraftCall(hand, call, sent),
      ownerCallsPath,
    ),
    winners: step('winners', winnersSpec, (hand, { call, absent, doubtful }, sent) =>
      publishWinners(hand, call, { addActor, applications: absent, doubtful }, sent),
    ),
    unpublish: step(
      'unpublish',
      (visit) => folded(visit, w.unpublish, w.unpublishLead),
      (hand, { call }, sent) => unpublishWinners(hand, call, sent),
    ),
    cancel: step(
      'cancel',
      (visit) => ({
        ...folded(visit, w.cancel),
        questions: [
          {
            kind: 'long',
            name: 'reason',
            label: w.cancelReason[visit.lang],
            hint: w.cancelHint[visit.lang],
            maxlength: 1000,
          },
        ],
      }),
      (hand, { call }, sent) => setCancelled(hand, call, true, sent),
    ),
    restore: step(
      'restore',
      ({ lang }) => ({ button: { label: w.restore[lang], kind: 'secondary' } }),
      (hand, { call }, sent) => setCancelled(hand, call, false, sent),
    ),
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
