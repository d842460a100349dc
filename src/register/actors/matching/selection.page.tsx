import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import { found, Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { askedPage } from '#kit/ui/paged.tsx';
import { formatSiren } from '#sirene/public.ts';
import { type DecisionBatch, readBatch } from '../core/decision-batch.queries.ts';
import { matchingPath } from './layout.page.tsx';
import { matchingRefusals, matchingWords } from './messages.ts';
import type { QueuedActor } from './queue.queries.ts';
import { answerSelection, undoSelection } from './selection.actions.ts';
import { selectionRefusals, selectionWords } from './selection.messages.ts';
import type { OpenProposal } from './selection.queries.ts';

/** Accepts or refuses the ticked rows of the queue. */
export const selectionForm: DeclaredForm<null> = declareForm({
  load: () => null,
  form: (visit) => ({
    path: `${matchingPath}/decisions?page=${askedPage(visit)}`,
    button: [
      { label: selectionWords.accept[visit.lang], name: 'answer', value: 'accepted' },
      { label: selectionWords.refuse[visit.lang], name: 'answer', value: 'refused', kind: 'secondary' },
    ],
  }),
  act: async ({ ctx, viewer }, _, { form, once }) => {
    const answer = form.text('answer');
    if (answer !== 'accepted' && answer !== 'refused') throw new Stop('BODY_UNREADABLE');
    const done = await answerSelection(ctx, viewer, { answer, questionIds: form.all('take'), once });
    if (!done.ok) return done;
    const { lastId, count } = done.value.batch;
    return ok(`${matchingPath}?fait=${answer}&n=${count}&lot=${lastId}`);
  },
  refusals: selectionRefusals,
  statuses: { SELECTION_CHANGED: 409 },
  next: (path: string) => path,
  back: () => matchingPath,
});

export const selectionUndo: DeclaredForm<DecisionBatch> = declareForm({
  load: async (visit: Visit) => {
    const form = await visit.form();
    const batch = found(readBatch(form.text('lot'), form.text('n')));
    return batch;
  },
  form: ({ lang }, { lastId, count }) => ({
    path: `${matchingPath}/decisions/annulation`,
    hidden: { lot: lastId, n: String(count) },
    button: { label: matchingWords.undo[lang], kind: 'quiet' },
  }),
  act: ({ ctx, viewer }, batch, { once }) => undoSelection(ctx, viewer, batch, once),
  refusals: matchingRefusals,
  statuses: { ALREADY_UNDONE: 409 },
  back: () => `${matchingPath}?fait=undone`,
});

/** What was just done to the ticked rows, with the button that undoes it. */
export function SelectionNotice({ visit }: { visit: Visit }): VNode | null {
  const w = inLang(selectionWords, visit.lang);
  const { searchParams } = visit.url;
  const done = searchParams.get('fait');
  if (done === 'undone') return <Notice kind="success" text={w.undone} />;
  const batch = readBatch(searchParams.get('lot'), searchParams.get('n'));
  if (batch === null || (done !== 'accepted' && done !== 'refused')) return null;
  return (
    <Notice kind="success" text={w[done](batch.count)}>
      <selectionUndo.Form visit={visit} thing={batch} />
    </Notice>
  );
}

interface Props {
  readonly visit: Visit;
  readonly actor: QueuedActor;
  readonly proposal: OpenProposal;
  /** The ticks of a form that was just refused. */
  readonly posted: readonly string[] | null;
}

/** The best candidate and its tick. */
export function ProposalTick({ visit, actor, proposal, posted }: Props): VNode {
  const w = inLang(selectionWords, visit.lang);
  const { questionId, unit } = proposal;
  const name = unit.legalName ?? formatSiren(unit.siren);
  const details = [`SIREN ${formatSiren(unit.siren)}`, unit.commune, unit.state === 'ceased' && w.ceased];
  return (
    <div class="choice">
      <input
        id={`take-${questionId}`}
        type="checkbox"
        name="take"
        value={questionId}
        checked={posted?.includes(questionId) ?? isPreselected(visit, actor, proposal)}
      />
      <label for={`take-${questionId}`}>
        <bdi>{name}</bdi>
        <span class="visually-hidden">{w.forActor(actor.name)}</span>
        <br />
        <small class="muted">{details.filter(Boolean).join(', ')}</small>
      </label>
    </div>
  );
}

/** Not where there is no single best candidate, nor where somebody has postponed or opened the question. */
function isPreselected(
  { viewer }: Visit,
  { deferredAt, heldBy }: QueuedActor,
  { isTied }: OpenProposal,
): boolean {
  return !isTied && deferredAt === null && (heldBy === null || heldBy.mandateId === viewer.acting?.id);
}
