import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { ok } from '#kit/base/result.ts';
import { formatDay, formatHour, formatInstant } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { jobWords } from '#kit/jobs/messages.ts';
import { type JobOnRecord, jobOn, redirectProgramsTo } from '#kit/jobs/progress.ts';
import { ProgressBar } from '#kit/jobs/progress-page.tsx';
import { type Column, DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { askedPage, PageLinks } from '#kit/ui/paged.tsx';
import { type ReferenceStanding, referenceStanding } from '#sirene/public.ts';
import { whoText } from '../core/author.component.ts';
import { type WhoDecided, whoDecided } from '../core/author.queries.ts';
import { directoryCrumbs } from '../core/crumbs.page.ts';
import { broadKindName } from '../core/unknown-size.rules.ts';
import { codesOf } from '../core/vocabulary.rules.ts';
import { type MatchState, matchStates } from '../model/match-state.rules.ts';
import { matchActors, matchingWork } from './automatic.actions.ts';
import { scoreText } from './candidates.component.tsx';
import { afterAnswer } from './decisions.page.tsx';
import { listAsked, matchingPath, stateAsked } from './layout.page.tsx';
import { matchingRefusals, matchingWords, rankWords } from './messages.ts';
import { questionWords } from './question.messages.ts';
import {
  type LastMatching,
  lastMatching,
  type MatchTotals,
  matchQueue,
  matchTotals,
  nextQuestion,
  type QueuedActor,
} from './queue.queries.ts';
import { selectionWords } from './selection.messages.ts';
import { ProposalTick, SelectionNotice, selectionForm } from './selection.page.tsx';
import { openProposals } from './selection.queries.ts';

type StatesProps = { visit: Visit; path: string; totals: MatchTotals; chosen: MatchState };

/** How many actors are in each state, each leading to them: together they are all those listed. */
export function StateLinks({ visit, path, totals, chosen }: StatesProps) {
  const { lang } = visit;
  const said = (state: MatchState) =>
    `${matchStates[state][lang]} (${formatNumber(totals.states[state] ?? 0, lang)})`;
  return (
    <ul class="row">
      {codesOf(matchStates).map((state) => (
        <li key={state}>
          {state === chosen ? (
            <strong aria-current="true">{said(state)}</strong>
          ) : (
            <a href={visit.href(`${path}?etat=${state}#liste`)}>{said(state)}</a>
          )}
        </li>
      ))}
    </ul>
  );
}

type QueueProps = {
  visit: Visit;
  path: string;
  state: MatchState;
  queue: readonly QueuedActor[];
  who: ReadonlyMap<string, WhoDecided>;
  /** The column of ticks, in the list to review. */
  ticks?: Column<QueuedActor>;
};

/** Actors in one state, with why each stands where it does. */
export function QueueTable({ visit, path, state, queue, who, ticks }: QueueProps) {
  const { lang } = visit;
  const w = inLang(matchingWords, lang);
  return (
    <DataTable
      id="file"
      caption={matchStates[state][lang]}
      note={state === 'to_review' || state === 'no_unit' ? w.order : null}
      dense
      rows={queue}
      columns={[
        {
          head: w.colActor,
          cell: (one) => (
            <>
              {/* Hovering a link must not take the question. */}
              <a data-turbo-prefetch="false" href={visit.href(`${path}/${one.slug}?liste=${state}`)}>
                <bdi>{one.name}</bdi>
              </a>
              <br />
              <small class="muted">
                {[broadKindName(one.kind)[lang], one.commune].filter(Boolean).join(', ')}
              </small>
            </>
          ),
        },
        ...(ticks ? [ticks] : []),
        { head: w.colWhy, cell: (one) => <Why one={one} visit={visit} /> },
        { head: w.colCandidates, cell: (one) => w.candidates(one.candidates, scoreText(one.score, lang)) },
        { head: w.colWho, cell: (one) => <HeldBy one={one} visit={visit} who={who} /> },
      ]}
    />
  );
}

/** The table, inside the form that answers its ticked rows when it has proposals. */
async function queueWithTicks(props: QueueProps): Promise<VNode> {
  const { visit, state, queue } = props;
  const slugs = queue.map((one) => one.slug);
  const proposals = state === 'to_review' ? await openProposals(visit.ctx, 'slug', slugs) : [];
  if (proposals.length === 0) return <QueueTable {...props} />;
  const form = visit.request.method === 'POST' ? await visit.form() : null;
  const posted = form?.text('answer') ? form.all('take') : null;
  const w = inLang(selectionWords, visit.lang);
  const cell = (actor: QueuedActor): VNode | undefined => {
    const proposal = proposals.find((one) => one.slug === actor.slug);
    return proposal && <ProposalTick visit={visit} actor={actor} proposal={proposal} posted={posted} />;
  };
  const intro = (
    <>
      <p>{w.hint}</p>
      <QueueTable {...props} ticks={{ head: w.column, cell }} />
    </>
  );
  return <selectionForm.Form visit={visit} thing={null} intro={intro} />;
}

function Why({ one, visit }: { one: QueuedActor; visit: Visit }) {
  const { lang } = visit;
  const w = inLang(matchingWords, lang);
  const counts = { SIREN_WANTED: one.wantedBy, RELATIONS: one.relations };
  const said = one.reasons.map((reason) =>
    rankWords[reason][lang](reason === 'SIREN_WANTED' || reason === 'RELATIONS' ? counts[reason] : 0),
  );
  return (
    <>
      {w.points(one.points)}
      {said.length > 0 && (
        <>
          {lang === 'fr' ? ' : ' : ': '}
          {said.join(', ')}
        </>
      )}
      {one.deferredAt !== null && (
        <>
          {' '}
          <span class="badge" data-tone="blank">
            {w.deferred(formatDay(one.deferredAt, lang))}
          </span>
        </>
      )}
    </>
  );
}

function HeldBy({ one, visit, who }: Pick<QueueProps, 'visit' | 'who'> & { one: QueuedActor }) {
  const { lang } = visit;
  const w = inLang(matchingWords, lang);
  if (one.heldBy === null) return <span class="muted">{w.nobody}</span>;
  const own = one.heldBy.mandateId === visit.viewer.acting?.id;
  return (
    <>
      {w.since(
        own ? w.you : whoText(who.get(one.heldBy.mandateId), lang),
        formatHour(one.heldBy.since, lang),
      )}
    </>
  );
}

const pageSize = 50;

/** Runs the matcher on every actor that waits for it. */
const runForm = declareForm({
  load: () => null,
  form: ({ lang }) => ({ path: matchingPath, button: matchingWords.run[lang] }),
  act: async (visit, _, { once }) => {
    redirectProgramsTo(visit, matchingPath);
    const done = await matchActors(visit.ctx, visit.viewer, once);
    return done.ok ? ok(done.value.asked === 0 ? `${matchingPath}?fait=rien` : matchingPath) : done;
  },
  refusals: matchingRefusals,
  next: (path: string) => path,
  back: () => matchingPath,
});

/** Opens the first question that nobody else is looking at. */
export const nextForm = declareForm({
  load: async (visit) => {
    const form = await visit.form();
    return { list: listAsked(form.text('liste')), except: form.text('sauf') };
  },
  form: ({ lang }, { list, except }) => ({
    path: `${matchingPath}/suivante`,
    hidden: { liste: list, sauf: except },
    button: { label: questionWords.next[lang], kind: 'secondary' },
  }),
  act: async ({ ctx, viewer }, { list, except }) =>
    ok(await nextQuestion(ctx, list, viewer.acting?.id ?? '', except || null)),
  refusals: {},
  next: (slug, _, { list }) => (slug === null ? matchingPath : `${matchingPath}/${slug}?liste=${list}`),
  back: () => matchingPath,
});

export const postMatching: Screen = runForm.postOn(showMatching);
export const postNextQuestion: Screen = nextForm.postOn(showMatching);

/** GET /acteurs/rapprochements?etat=&page=: the actors by state, and the questions by priority. */
export async function showMatching(visit: Visit): Promise<Response> {
  const { lang, ctx, url } = visit;
  const w = inLang(matchingWords, lang);
  const job = jobOn(ctx, matchingWork(ctx));
  const asked = stateAsked(url.searchParams.get('etat'));
  const reference = await referenceStanding(ctx);
  const totals = await matchTotals(ctx);
  const queue = await matchQueue(ctx, asked);
  const pages = Math.max(1, Math.ceil(queue.length / pageSize));
  const number = Math.min(askedPage(visit), pages);
  const shown = queue.slice((number - 1) * pageSize, number * pageSize);
  const holders = shown.flatMap((one) => (one.heldBy === null ? [] : [one.heldBy.mandateId]));
  const who = await whoDecided(ctx, holders, visit.viewer.acting?.organisationId ?? '');
  return page(visit, {
    title: w.title,
    heading: { lead: w.lead, details: reference !== null && <p class="muted">{w.runHint}</p> },
    crumbs: directoryCrumbs(visit.lang),
    actions: [reference !== null && <Actions key="actions" visit={visit} totals={totals} />],
    body: (
      <>
        <SearchUnderWay visit={visit} job={job} />
        <Done visit={visit} last={await lastMatching(ctx)} />
        {await afterAnswer(visit)}
        <SelectionNotice visit={visit} />
        <Reference visit={visit} reference={reference} />
        <section class="stack" aria-labelledby="etats">
          <h2 id="etats">{w.counts}</h2>
          <p>
            {w.totals(
              formatNumber(totals.actors, lang),
              formatNumber(totals.linkedActors, lang),
              formatNumber(totals.linkedUnits, lang),
            )}{' '}
            {w.totalsWhy}
          </p>
          <StateLinks visit={visit} path={matchingPath} totals={totals} chosen={asked} />
          <p>
            <a href={visit.href(`${matchingPath}/decisions`)}>{w.decisions}</a>
          </p>
        </section>
        <div id="liste" class="stack">
          <span id="lignes" />
          {shown.length === 0 ? (
            <Empty visit={visit} asked={asked} />
          ) : (
            await queueWithTicks({ visit, path: matchingPath, state: asked, queue: shown, who })
          )}
          <PageLinks
            visit={visit}
            label={w.title}
            address={(to) => `${matchingPath}?etat=${asked}&page=${to}#lignes`}
            page={number}
            pages={pages}
          />
        </div>
      </>
    ),
  });
}

function Actions({ visit, totals }: { visit: Visit; totals: MatchTotals }) {
  const w = inLang(matchingWords, visit.lang);
  const waiting = totals.states.to_review ?? 0;
  return (
    <>
      {waiting > 0 && (
        <nextForm.Form
          visit={visit}
          thing={{ list: 'to_review', except: '' }}
          button={{ label: w.start(formatNumber(waiting, visit.lang)), kind: 'secondary' }}
        />
      )}
      <runForm.Form
        visit={visit}
        thing={null}
        button={{ label: w.run, kind: waiting > 0 ? 'secondary' : undefined }}
      />
    </>
  );
}

function SearchUnderWay({ visit, job }: { visit: Visit; job: JobOnRecord | null }): VNode | null {
  const { lang } = visit;
  const w = inLang(matchingWords, lang);
  if (job?.state === 'failed') return <Notice kind="error" role="status" text={w.failed} />;
  if (job?.state !== 'running') return null;
  return (
    <Notice kind="info">
      <ProgressBar lang={lang} progress={job.progress} label={w.working} />
      <p>
        <a href={visit.href(matchingPath)}>{jobWords.refresh[lang]}</a>
      </p>
    </Notice>
  );
}

/** What came of the last matching; a press of the button that had nothing to ask says so. */
function Done({ visit, last }: { visit: Visit; last: LastMatching | null }) {
  const { lang } = visit;
  const w = inLang(matchingWords, lang);
  if (visit.url.searchParams.get('fait') === 'rien')
    return <Notice kind="info" role="status" text={w.nothingToAsk} />;
  if (last === null) return null;
  const [asked = '', match = '', review = '', none = ''] = [
    last.asked,
    last.match,
    last.review,
    last.none,
  ].map((count) => formatNumber(count, lang));
  return <p>{w.done(formatInstant(last.at, lang), asked, match, review, none)}</p>;
}

function Reference({ visit, reference }: { visit: Visit; reference: ReferenceStanding | null }) {
  const { lang } = visit;
  const w = inLang(matchingWords, lang);
  if (reference !== null)
    return (
      <p class="muted">
        {w.reference(reference.edition.title, formatPartialDate(reference.edition.publishedOn, lang))}
      </p>
    );
  return (
    <div class="empty">
      <h2>{w.noReferenceTitle}</h2>
      <p>{w.noReferenceWhy}</p>
      <pre class="code-block">
        <code>{w.noReferenceCommand}</code>
      </pre>
    </div>
  );
}

function Empty({ visit, asked }: { visit: Visit; asked: MatchState }) {
  const w = inLang(matchingWords, visit.lang);
  return (
    <div class="empty">
      <h2>{w.empty}</h2>
      <p>{asked === 'to_review' ? w.emptyReview : w.emptyOther}</p>
    </div>
  );
}
