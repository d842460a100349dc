import type { ComponentChildren, VNode } from 'preact';
import { cohortPath } from '#champions/public.ts';
import {
  type CallHead,
  callFrame,
  callPageWords,
  closedDraftWords,
  nextStepLink,
  signUpApproval,
} from '#intake/parts.tsx';
import { type CallLink, type CallTabPaths, closingText, nextStepOf } from '#intake/public.ts';
import { JuryCards, publicGridSections, StageCounts } from '#jury/parts.tsx';
import { decisionPath, juryOverviewFor, juryPath, scoringProgress } from '#jury/public.ts';
import { inLang, untranslated } from '#kit/base/i18n.ts';
import { isOffered } from '#kit/context/areas.ts';
import { eachMandate, isCompanyRole, may } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { firstParagraph, markdownHtml } from '#kit/formats/markdown.ts';
import { worded } from '#kit/http/objection.ts';
import type { Visit } from '#kit/http/visit.ts';
import { QuestionsView } from '#kit/questionnaire/reading/questions-view.tsx';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { page } from '#kit/ui/page.tsx';
import { ClosedTag } from '#register/parts.tsx';
import { juryCallOf, openRequests } from '../applications/queries.ts';
import { examines } from '../applications/rules.ts';
import { decideSignUp, signUpCallOf } from '../applications/sign-up.actions.ts';
import { managedCall, mayManage, visibleCall } from '../calls/access.page.ts';
import { filedStates, inState, presentName, sirenOf } from '../calls/application.rules.ts';
import {
  applicationPath,
  applicationsPath,
  applyPath,
  callCopyPath,
  callPath,
  callSubject,
  callTabPaths,
  editPath,
  hasPublicWinners,
  type PlaceCall,
  phaseOf,
  questionsOf,
} from '../calls/call.rules.ts';
import { listedCall, placeListing } from '../calls/listing.queries.ts';
import { callWords, stateNames } from '../calls/messages.ts';
import { filedApplications, stateCounts, teamDrafts, winnersOf } from '../calls/queries.ts';
import { seatLink } from '../calls/trip.component.tsx';
import { outreachPermissions } from '../core/access.rules.ts';
import { winnerWords } from '../winners/messages.ts';
import { cohortOfCall } from '../winners/queries.ts';
import { ownApplications, ownPath } from './call-kind.page.tsx';
import { reviewWords } from './messages.ts';
import { BackSteps, NextStep, type Steered, type Steps, steered } from './steps.page.tsx';

const all = { ...callWords, ...reviewWords };

export const approval: ReturnType<typeof signUpApproval> = signUpApproval({
  load: async (visit) => signUpCallOf(await managedCall(visit), visit.ctx.now()),
  answer: decideSignUp,
  next: (call) => call.path,
  back: (call) => call.path,
});

export function managerTabPaths(call: PlaceCall): CallTabPaths {
  const jury = juryCallOf(call);
  return {
    ...callTabPaths(call),
    ...(call.state !== 'draft' && { jury: juryPath(jury), decision: decisionPath(jury) }),
  };
}

/** The dark button is the next step, unless that step is a form in the page. */
async function managerHead({ ctx, lang }: Visit, { call, chosen }: Steered): Promise<Omit<CallHead, 'call'>> {
  const tabs = managerTabPaths(call);
  const edit = { path: editPath(call), label: callWords.edit[lang] };
  const others = [edit, { path: callCopyPath(call), label: callPageWords.copy[lang] }];
  if (call.state === 'draft') return { tabs, main: null, others: [edit] };
  if (call.state === 'cancelled' || (!call.resultsAt && chosen.length > 0))
    return { tabs, main: null, others };
  const undecided = inState(await filedApplications(ctx, call), 'filed').map((one) => one.id);
  const step =
    undecided.length > 0 &&
    nextStepOf(listedCall(call, ctx.now()), await scoringProgress(ctx, callSubject(call), undecided));
  return { tabs, main: (step && nextStepLink(lang, tabs, step)) || edit, others };
}

async function applicantLinks(visit: Visit, call: PlaceCall): Promise<CallLink[]> {
  const w = inLang(reviewWords, visit.lang);
  const own = (await ownApplications(visit)).filter((one) => one.callId === call.id);
  const draftLabel = phaseOf(call, visit.ctx.now()) === 'open' ? w.resume : closedDraftWords.read[visit.lang];
  const links = own.map((one) => {
    const label = one.state === 'draft' ? draftLabel : w.seeOwn;
    return {
      path: ownPath(call, one),
      label: own.length > 1 ? `${label} (${presentName(one)})` : label,
    };
  });
  if (phaseOf(call, visit.ctx.now()) !== 'open') return links;
  // That address asks a company's people who applies, and leads them to the form.
  const companies = visit.viewer.mandates.filter((one) => isCompanyRole(one.role));
  if (companies.length > own.length)
    return [...links, { path: `${callPath(call)}/inscription`, label: w.signUp }];
  if (own.length > 0) return links;
  const hasAccount = eachMandate(visit.viewer).some(
    (one) => may(one, outreachPermissions, 'call.apply') && one.acting?.organisationId !== call.owner.id,
  );
  return [{ path: hasAccount ? applyPath(call) : `${callPath(call)}/inscription`, label: w.signUp }];
}

async function prizeOf(visit: Visit, call: PlaceCall): Promise<ComponentChildren> {
  const { ctx, lang } = visit;
  const seat = await seatLink(visit, call);
  if (seat) return seat;
  const cohort = await cohortOfCall(ctx, call);
  const path = cohort && cohortPath(cohort);
  const name = callWords[call.prize][lang];
  return path && isOffered(ctx, { path }) ? <a href={visit.href(path)}>{name}</a> : name;
}

/** A winner that has left the directory is not named, as in a delegation. */
async function winnersTable(visit: Visit, call: PlaceCall): Promise<VNode | null> {
  if (!hasPublicWinners(call) || !call.resultsAt) return null;
  const { ctx, lang } = visit;
  const rows = (await winnersOf(ctx, call))
    .filter(({ state, actor }) => state === 'chosen' && actor?.isListed !== false)
    .map(({ name, actor }) => ({ name: actor?.name ?? name, slug: actor?.slug, actor }))
    .sort((a, b) => a.name.localeCompare(b.name, 'fr'));
  return (
    <DataTable
      caption={winnerWords.winners[lang]}
      note={worded(winnerWords.winnersNote, { day: civilDay(call.resultsAt), text: call.owner.name }, lang)}
      empty={winnerWords.noWinner[lang]}
      rows={rows}
      columns={[
        {
          head: callWords.company[lang],
          cell: ({ name, slug, actor }) =>
            slug ? (
              <>
                <a href={visit.href(`/acteurs/${slug}`)}>{name}</a>
                <ClosedTag visit={visit} of={actor} />
              </>
            ) : (
              name
            ),
        },
      ]}
    />
  );
}

async function winnersJobs(visit: Visit, call: PlaceCall): Promise<VNode | null> {
  if (!hasPublicWinners(call) || !call.resultsAt) return null;
  const day = civilDay(call.resultsAt);
  const winners = (await winnersOf(visit.ctx, call))
    .filter(({ state }) => state === 'chosen')
    .map((one) => ({ id: one.id, day, ...(one.actor ? { slug: one.actor.slug } : { siren: sirenOf(one) }) }));
  return (await visit.site.jobsSince?.(visit, 'sinceAward', winners)) ?? null;
}

const stateTones = {
  filed: 'light',
  chosen: 'dark',
  waiting: 'medium',
  refused: 'against',
  withdrawn: 'rest',
  renounced: 'abstention',
} as const;

interface ManagerParts {
  readonly above: VNode;
  readonly below: VNode;
  readonly undecided: number;
}

/** The requests that wait for an applicant's reply, on the applications that this person examines. */
async function awaitedReplies(
  { ctx, viewer }: Visit,
  call: PlaceCall,
): Promise<{ title: string; path: string; due: string | null }[]> {
  const asked = (await openRequests(ctx, [call.id])).filter((one) => one.state === 'asked');
  const filed = asked.length > 0 ? await filedApplications(ctx, call) : [];
  return asked.flatMap(({ applicationId, due }) =>
    filed
      .filter(
        (one) => one.id === applicationId && eachMandate(viewer).some((who) => examines(who, call, one)),
      )
      .map((one) => ({ title: presentName(one), path: applicationPath(call, one.id), due })),
  );
}

/** What the manager reads above the public text, and below it. */
async function managerParts(visit: Visit, thing: Steered, steps: Steps): Promise<ManagerParts> {
  const { ctx, lang } = visit;
  const { call } = thing;
  const props = { visit, steps, thing };
  const counts = (await stateCounts(ctx, [call])).get(call.id) ?? {};
  const stages = filedStates.map((state) => ({
    label: stateNames[state][lang],
    count: counts[state] ?? 0,
    tone: stateTones[state],
    states: [state],
  }));
  const jury = stages.some((one) => one.count > 0) && (await juryOverviewFor(visit, juryCallOf(call)));
  const above = (
    <div class="stack no-print">
      {call.state !== 'draft' && (
        <StageCounts
          visit={visit}
          stages={stages}
          listPath={applicationsPath(call)}
          expected={await awaitedReplies(visit, call)}
        />
      )}
      {jury && <JuryCards visit={visit} jury={jury} />}
      {await approval.table(visit, signUpCallOf(call, visit.ctx.now()))}
      <DataTable
        caption={reviewWords.teamDrafts[lang]}
        rows={await teamDrafts(ctx, call)}
        columns={[
          {
            head: callWords.company[lang],
            cell: (one) => <a href={visit.href(ownPath(call, one))}>{presentName(one)}</a>,
          },
        ]}
      />
      <NextStep {...props} />
    </div>
  );
  return { above, below: <BackSteps {...props} />, undecided: counts.filed ?? 0 };
}

/** GET /places/:slug: the public page, with the manager's tools around it. */
export async function showCall(visit: Visit, steps: Steps): Promise<Response> {
  const { lang } = visit;
  const w = inLang(all, lang);
  const call = await visibleCall(visit);
  const phase = phaseOf(call, visit.ctx.now());
  const managed = mayManage(visit, call) ? await steered(visit, call) : null;
  const parts = managed && (await managerParts(visit, managed, steps));
  const [main = null, ...others] = managed ? [] : await applicantLinks(visit, call);
  const head = managed ? await managerHead(visit, managed) : { tabs: null, main, others };
  return page(visit, {
    ...callFrame(visit, {
      ...head,
      undecided: parts?.undecided,
      call: { ...listedCall(call, visit.ctx.now()), kind: placeListing },
    }),
    description: firstParagraph(call.text[lang]),
    notice: phase === 'cancelled' && { kind: 'warning', title: w.cancelled, text: call.cancelReason },
    body: (
      <>
        {parts?.above}
        <dl class="facts">
          <Fact term={w.prize}>{await prizeOf(visit, call)}</Fact>
          <Fact term={w.places}>{call.places}</Fact>
          {call.allowsFounders && <Fact term={w.whoMayApply}>{w.foundersToo}</Fact>}
          <Fact term={w.opensOn}>{formatPartialDate(call.opensOn, lang)}</Fact>
          <Fact term={w.closesOn}>{closingText(call, lang)}</Fact>
        </dl>
        {await winnersTable(visit, call)}
        {await winnersJobs(visit, call)}
        <div
          class="prose"
          lang={untranslated(call.text, lang)}
          dangerouslySetInnerHTML={{ __html: markdownHtml(call.text[lang]) }}
        />
        {await publicGridSections(visit, juryCallOf(call))}
        {phase !== 'decided' && (
          <QuestionsView
            lang={lang}
            questionnaire={phase === 'draft' ? call.workingCopy : questionsOf(call)}
            allowsFounders={call.allowsFounders}
          />
        )}
        {parts?.below}
      </>
    ),
  });
}
