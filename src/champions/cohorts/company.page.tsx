import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { redirect } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import {
  actorNames,
  actorOwner,
  companyPath,
  companyVisit,
  findClaim,
  isClaimConfirmed,
} from '#register/public.ts';
import { type Cohort, cohortPath } from '../core/cohort.rules.ts';
import { handDecisionPath } from '../core/paths.rules.ts';
import { ruleSetCrumbs } from '../rule-sets/forms.page.ts';
import { loadExamined } from '../selection/assessment.page.ts';
import { TraceView } from '../selection/trace.component.tsx';
import { traceOf } from '../selection/trace.rules.ts';
import { cohortWords } from './messages.ts';
import { cohortsOfOwner, listCohorts, membersOf } from './queries.ts';
import { frozenTrace } from './snapshot.queries.ts';

/** GET /champions/selections/:id/entreprises/:slug: today's trace, or with `?promotion=…` the one that the company reads. */
export const showCompany: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const [w, slug] = [inLang(cohortWords, lang), visit.params['slug'] ?? ''];
  const { ruleSet, run, decision, name, path, assessed } = await loadExamined(visit);
  const cohorts = (await cohortsOfOwner(ctx, ruleSet.owner)).filter(
    (one) => one.ruleSetId === ruleSet.id && one.withdrawn === null,
  );
  const cohort = cohorts.find((one) => one.slug === visit.url.searchParams.get('promotion'));
  const { url } = run.actors.get(decision.company.id) ?? {};
  const trace = cohort
    ? await frozenTrace(ctx, cohort, slug, url && decision.company.id)
    : traceOf(run, decision);
  return page(visit, {
    title: name,
    heading: { kicker: (cohort ?? ruleSet.content).title[lang], lead: cohort ? w.frozenLead : w.currentLead },
    crumbs: ruleSetCrumbs(ruleSet, lang),
    actions: [
      cohort
        ? { path, label: w.currentResult, main: true }
        : assessed.length > 0 && { path: `${path}/appreciation`, label: w.assess, main: true },
      !cohort && { path: `${handDecisionPath(ruleSet)}?selection=lignes&ligne=${slug}`, label: w.decide },
      { path: url ?? `/acteurs/${slug}`, label: w.profile },
    ],
    body: (
      <>
        {trace ? <TraceView trace={trace} lang={lang} /> : <p>{w.notExamined}</p>}
        {cohorts.length > 0 && <CohortLinks visit={visit} cohorts={cohorts} shown={cohort} />}
      </>
    ),
  });
};

/**
 * GET /acteurs/:slug/correction/:token/selection?promotion=…: a company reads its own trace in a published cohort. A claimant who is
 * not confirmed reads only what the cohort's public page says.
 */
export const showOwnResult: Screen = async (visit) => {
  const { ctx } = visit;
  const { slug = '', token = '' } = visit.params;
  const claim = found(/^[a-z0-9-]+$/.test(slug) ? await findClaim(ctx.db, slug, token, ctx.now()) : null);
  const claimPath = `/acteurs/${slug}/correction/${token}`;
  if (claim.door !== 'open') return redirect(visit, claimPath);
  return resultPage(visit, slug, claimPath, await isClaimConfirmed(ctx.db, claim.id));
};

/** GET /mon-entreprise/selection?promotion=…: the same from the company's account. */
export const showAccountResult: Screen = async (request) => {
  const visit = await companyVisit(request);
  return resultPage(visit, visit.company.slug, companyPath(visit.company, '/page'), true);
};

async function resultPage(
  visit: Visit,
  slug: string,
  backPath: string,
  isConfirmed: boolean,
): Promise<Response> {
  const { ctx, lang } = visit;
  const w = inLang(cohortWords, lang);
  const territory = await actorOwner(ctx, slug);
  const cohorts = (await listCohorts({ db: ctx.db })).filter(
    ({ owner }) => owner.kind === 'programme' || owner.id === territory?.id,
  );
  const cohort = cohorts.find((one) => one.slug === visit.url.searchParams.get('promotion')) ?? cohorts[0];
  const result =
    cohort && (await (isConfirmed && !cohort.callPath ? ownTrace : publicResult)(visit, cohort, slug));
  return page(visit, {
    title: w.yourResult,
    heading: {
      kicker: (await actorNames(ctx, [slug])).get(slug) ?? slug,
      lead: cohort ? w[isConfirmed ? 'yourResultLead' : 'publicResultLead'] : w.noCohort,
    },
    actions: [{ path: backPath, label: w.backToProfile, main: true }],
    headers: { 'cache-control': 'private, no-store', 'x-robots-tag': 'noindex' },
    body: cohort && (
      <>
        <p>
          {w.cohort + w.colon}
          <a href={visit.href(cohortPath(cohort))}>{cohort.title[lang]}</a>
        </p>
        {result}
        {cohorts.length > 1 && <CohortLinks visit={visit} cohorts={cohorts} shown={cohort} />}
      </>
    ),
  });
}

async function ownTrace({ ctx, lang }: Visit, cohort: Cohort, slug: string): Promise<VNode> {
  const trace = await frozenTrace(ctx, cohort, slug);
  return trace ? <TraceView trace={trace} lang={lang} /> : <p>{cohortWords.notExamined[lang]}</p>;
}

async function publicResult({ ctx, lang }: Visit, cohort: Cohort, slug: string): Promise<VNode> {
  const w = inLang(cohortWords, lang);
  const member = (await membersOf(ctx, cohort)).find((one) => one.slug === slug);
  return (
    <>
      <p>{member ? `${w.admittedBy}${member.track.title[lang]}.` : w.notAdmitted}</p>
      {!cohort.callPath && <Notice kind="info" text={w.askConfirmation} />}
    </>
  );
}

function CohortLinks({
  visit,
  cohorts,
  shown,
}: {
  visit: Visit;
  cohorts: readonly Cohort[];
  shown: Cohort | undefined;
}): VNode {
  const query = Object.fromEntries(visit.url.searchParams);
  return (
    <section>
      <h2>{cohortWords.resultIn[visit.lang]}</h2>
      <ul>
        {cohorts.map((one) => (
          <li key={one.id}>
            <a
              href={visit.href(`${visit.path}?${new URLSearchParams({ ...query, promotion: one.slug })}`)}
              aria-current={one === shown ? 'page' : undefined}
            >
              {one.title[visit.lang]}
            </a>
          </li>
        ))}
      </ul>
    </section>
  );
}
