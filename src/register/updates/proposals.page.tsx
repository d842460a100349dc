import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { ok } from '#kit/base/result.ts';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import { found, Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { askedPage } from '#kit/ui/paged.tsx';
import { directoryCrumbs } from '../core/crumbs.page.ts';
import { type DecisionBatch, readBatch } from '../core/decision-batch.queries.ts';
import { type Answer, proposalKinds } from '../model/updates.rules.ts';
import { decideProposals, type GivenDecision, readReference, undoDecisions } from './proposals.actions.ts';
import { ProposalGroups, RecentDecisions } from './proposals.component.tsx';
import { answerWords, proposalRefusals, proposalWords } from './proposals.messages.ts';
import { type ProposalGroup, proposalsPage, recentDecisions } from './proposals.queries.ts';
import { mayAccept } from './proposals.rules.ts';

export const proposalsPath = '/acteurs/propositions';

/** Accepts, refuses or puts off the one pressed, those ticked, or every change of nomenclature. */
export const proposalsForm: DeclaredForm<null> = declareForm({
  load: () => null,
  form: (visit) => {
    const w = inLang(proposalWords, visit.lang);
    return {
      path: groupPath(visit),
      questions: [{ kind: 'tick', name: 'show', value: 'chosen', label: w.show, hint: w.showHint }],
      button: [
        { label: w.acceptTicked, name: 'answer', value: 'accepted' },
        { label: w.refuseTicked, name: 'answer', value: 'refused', kind: 'secondary' },
      ],
      beside: groupAsked(visit) !== null && <a href={visit.href(proposalsPath)}>{w.allGroups}</a>,
    };
  },
  act: async ({ ctx, viewer }, _, { form, once }) => {
    const asked = askedBy(form.values['one'], form.text('answer'), form.all('take'), form.text('recoded'));
    const shown = form.text('show') === 'chosen' ? 'chosen' : 'by rule';
    const done = await decideProposals(ctx, viewer, { ...asked, shown, once });
    if (!done.ok) return done;
    const { lastId, count } = done.value.batch;
    return ok(`fait=${asked.answer}&n=${count}&lot=${lastId}`);
  },
  refusals: proposalRefusals,
  next: (query: string, visit) => `${groupPath(visit)}${groupAsked(visit) === null ? '?' : '&'}${query}`,
  back: groupPath,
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
  form: ({ lang }, { lastId, count }) => ({
    path: `${proposalsPath}/${lastId}/annulation`,
    hidden: { n: String(count) },
    button: { label: proposalWords[count > 1 ? 'undoAll' : 'undo'][lang], kind: 'quiet' },
  }),
  act: async ({ ctx, viewer }, batch, { once }) => ok(await undoDecisions(ctx, viewer, batch, once)),
  refusals: {},
  next: (done) => (done.ok ? `${proposalsPath}?fait=undone&n=${done.value.length}` : proposalsPath),
  back: () => proposalsPath,
});

function groupPath(visit: Visit): string {
  const group = groupAsked(visit);
  return group === null ? proposalsPath : `${proposalsPath}?groupe=${group}`;
}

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

function groupAsked(visit: Visit): ProposalGroup['kind'] | null {
  const asked = visit.url.searchParams.get('groupe');
  return [...proposalKinds, 'later' as const].find((one) => one === asked) ?? null;
}

/** GET /acteurs/propositions?groupe=&page=: what the reference says otherwise than the register, to be answered. */
export async function showProposals(visit: Visit): Promise<Response> {
  const w = inLang(proposalWords, visit.lang);
  const group = groupAsked(visit);
  const now = await proposalsPage(visit.ctx, group, askedPage(visit));
  const form = visit.request.method === 'POST' ? await visit.form() : null;
  const ticked = new Set(
    form?.text('answer') || form?.text('one') ? form.all('take') : preselected(now.groups),
  );
  const recent = await recentDecisions(visit.ctx);
  return page(visit, {
    title: w.title,
    heading: { lead: w.lead },
    crumbs: directoryCrumbs(visit.lang),
    body: (
      <>
        <DoneNotice visit={visit} />
        {now.unread > 0 && <FirstReading visit={visit} unread={now.unread} />}
        {now.groups.length === 0 ? (
          <NoProposal visit={visit} carried={now.carried} />
        ) : (
          <proposalsForm.Form
            visit={visit}
            thing={null}
            intro={<ProposalGroups visit={visit} now={now} group={group} ticked={ticked} />}
          />
        )}
        <RecentDecisions
          visit={visit}
          decisions={recent}
          undo={(one) => (
            <decisionUndo.Form visit={visit} thing={{ lastId: one.id, count: 1 }} about={one.name} />
          )}
        />
      </>
    ),
  });
}

/** Not a postponed proposal, nor a change to partial diffusion, whose undoing does not restore the names. */
function preselected(groups: readonly ProposalGroup[]): string[] {
  return groups
    .flatMap((group) => group.proposals)
    .filter((one) => one.state === 'open' && one.kind !== 'masked' && mayAccept(one))
    .map((one) => one.key);
}

/** What was just done, said from the address: a number and a word, nothing that another address could make it say. */
function DoneNotice({ visit }: { visit: Visit }) {
  const w = inLang(proposalWords, visit.lang);
  const done = visit.url.searchParams.get('fait') ?? '';
  const count = /^\d{1,6}$/.test(visit.url.searchParams.get('n') ?? '')
    ? Number(visit.url.searchParams.get('n'))
    : 1;
  const text = formatNumber(count, visit.lang);
  const said =
    done === 'accepted' || done === 'refused'
      ? w.done(count, text, answerWords[done][visit.lang])
      : done === 'later'
        ? w.donePutOff(count, text)
        : done === 'read'
          ? w.taken(count, text)
          : done === 'undone'
            ? w[count > 1 ? 'undoneAll' : 'undone']
            : null;
  if (said === null) return null;
  // A single answer has its button in the list of recent answers.
  const batch = count > 1 ? readBatch(visit.url.searchParams.get('lot'), String(count)) : null;
  return (
    <Notice kind="success" text={said}>
      {batch && <decisionUndo.Form visit={visit} thing={batch} />}
    </Notice>
  );
}

function FirstReading({ visit, unread }: { visit: Visit; unread: number }) {
  const w = inLang(proposalWords, visit.lang);
  return (
    <Notice kind="info" title={w.unreadTitle(unread, formatNumber(unread, visit.lang))} text={w.unreadWhy}>
      <readingForm.Form visit={visit} thing={null} />
    </Notice>
  );
}

function NoProposal({ visit, carried }: { visit: Visit; carried: number }) {
  const w = inLang(proposalWords, visit.lang);
  return (
    <div class="empty">
      <h2>{carried === 0 ? w.emptyNoUnit : w.emptyTitle}</h2>
      <p>{carried === 0 ? w.emptyNoUnitHow : w.emptyWhy(formatNumber(carried, visit.lang))}</p>
    </div>
  );
}
