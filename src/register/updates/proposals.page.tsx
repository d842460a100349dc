import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { ok } from '#kit/base/result.ts';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import { found, Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { type DecisionBatch, readBatch } from '../core/decision-batch.queries.ts';
import type { Answer } from '../model/updates.rules.ts';
import { decideProposals, type GivenDecision, readReference, undoDecisions } from './proposals.actions.ts';
import { proposalRefusals, proposalWords } from './proposals.messages.ts';
import { keptProposals } from './proposals.queries.ts';

export const proposalsPath = '/acteurs/propositions';

/** Accepts, refuses or puts off the one pressed, those ticked, or every change of nomenclature. */
export const proposalsForm: DeclaredForm<null> = declareForm({
  load: () => null,
  form: () => ({ path: proposalsPath, button: [] }),
  act: async ({ ctx, viewer }, _, { form, once }) => {
    const asked = askedBy(form.values['one'], form.text('answer'), form.all('take'), form.text('recoded'));
    const shown = form.text('show') === 'chosen' ? 'chosen' : 'by rule';
    const done = await decideProposals(ctx, viewer, { ...asked, shown, once });
    if (!done.ok) return done;
    const { lastId, count } = done.value.batch;
    return ok(`fait=${asked.answer}&n=${count}&lot=${lastId}`);
  },
  refusals: proposalRefusals,
  next: (query: string) => `${proposalsPath}?${query}`,
  back: () => proposalsPath,
});

/** Stores what the reference says today of units never read. Having nothing to read is no error. */
export const readingForm: DeclaredForm<null> = declareForm({
  load: () => null,
  form: ({ lang }) => ({
    path: `${proposalsPath}/releve`,
    button: { label: proposalWords.read[lang], kind: 'secondary' },
  }),
  act: async ({ ctx, viewer }, _, { once }) => ok(await readReference(ctx, viewer, once)),
  refusals: {},
  next: (done) => (done.ok ? `${proposalsPath}?fait=read&n=${done.value}` : proposalsPath),
  back: () => proposalsPath,
});

/** Undoes one answer or, with `n`, the answers saved with it. One that was already undone is no error. */
export const decisionUndo: DeclaredForm<DecisionBatch> = declareForm({
  load: async (visit: Visit) => {
    const batch = found(readBatch(visit.params['id'] ?? '', (await visit.form()).text('n') || '1'));
    return batch;
  },
  form: (_, { lastId }) => ({ path: `${proposalsPath}/${lastId}/annulation`, button: [] }),
  act: async ({ ctx, viewer }, batch, { once }) => ok(await undoDecisions(ctx, viewer, batch, once)),
  refusals: {},
  next: (done) => (done.ok ? `${proposalsPath}?fait=undone&n=${done.value.length}` : proposalsPath),
  back: () => proposalsPath,
});

function askedBy(
  one: string | undefined,
  answer: string,
  ticked: readonly string[],
  recodedSeen: string,
): Pick<GivenDecision, 'answer' | 'which'> {
  const pressed = /^(accepted|refused|later) (.+)$/su.exec(one ?? '');
  if (pressed) return { answer: pressed[1] as Answer, which: { keys: [pressed[2] ?? ''] } };
  if (answer === 'recoded') return { answer: 'accepted', which: { recodedSeen } };
  if (answer !== 'accepted' && answer !== 'refused' && answer !== 'later') throw new Stop('BODY_UNREADABLE');
  return { answer, which: { keys: ticked } };
}

/** What there is to compare with Sirene, and the units whose data is still to be recorded a first time. */
export async function referenceStatus(visit: Visit): Promise<VNode> {
  const { ctx, lang, url } = visit;
  const w = inLang(proposalWords, lang);
  const { carried, unread } = await keptProposals(ctx);
  const read = url.searchParams.get('fait') === 'read' && /^\d{1,6}$/.exec(url.searchParams.get('n') ?? '');
  return (
    <>
      {read && <Notice kind="success" text={w.taken(Number(read[0]), formatNumber(Number(read[0]), lang))} />}
      {carried === 0 && <Notice kind="info" title={w.emptyNoUnit} text={w.emptyNoUnitHow} />}
      {unread > 0 && (
        <Notice kind="info" title={w.unreadTitle(unread, formatNumber(unread, lang))} text={w.unreadWhy}>
          <readingForm.Form visit={visit} thing={null} />
        </Notice>
      )}
    </>
  );
}
