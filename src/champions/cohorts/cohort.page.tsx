import type { VNode } from 'preact';
import { figureAddress } from '#evidence/parts.tsx';
import { findFigures } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { download } from '#kit/http/answers.ts';
import { longJson } from '#kit/http/long-json.ts';
import { found } from '#kit/http/stop.ts';
import { streamOf } from '#kit/http/stream-of.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { Fingerprint } from '#kit/ui/fingerprint.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { type Cohort, cohortPath, isTeamChoice } from '../core/cohort.rules.ts';
import { toolCrumb } from '../core/layout.page.tsx';
import { cohortsPath, ruleSetPath, tabParameter } from '../core/paths.rules.ts';
import { championsPermissions } from '../core/permissions.ts';
import { publicRules } from '../rule-sets/queries.ts';
import { RulesSection } from '../rule-sets/rules.component.tsx';
import { verdictCounts } from '../selection/messages.ts';
import { cohortsCsv, cohortsJson } from './export.rules.ts';
import { cohortJobs } from './jobs.component.ts';
import { ChangesSection, CohortOrigin, HandPick, MemberLink } from './members.component.tsx';
import { cohortWords } from './messages.ts';
import { nextSteps } from './next-steps.component.tsx';
import { cohortChanges, findCohortEvenWithdrawn, listCohorts, membersOf, withSirens } from './queries.ts';
import { CohortState, cohortResult } from './result.component.tsx';
import { recompute } from './snapshot.queries.ts';

export async function loadCohort({ ctx, params }: Visit): Promise<Cohort> {
  return found(await findCohortEvenWithdrawn(ctx, params['slug'] ?? ''));
}

/** GET /champions/cohortes/:slug: public, except that its owner first sees the ranking. */
export const showCohort: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(cohortWords, lang);
  const cohort = await loadCohort(visit);
  const head = {
    heading: { kicker: cohort.owner.name },
    title: cohort.title[lang],
    crumbs: [{ path: cohortsPath, label: w.cohorts }],
  };
  if (cohort.withdrawn !== null)
    return page(visit, {
      ...head,
      heading: { ...head.heading, lead: w.withdrawn + w.colon + cohort.withdrawn },
      body: null,
    });
  const byRules = !cohort.callPath && !isTeamChoice(cohort);
  const isOwn = mayWithAny(visit.viewer, championsPermissions, 'champions.select', cohort.owner.id);
  const path = cohortPath(cohort);
  const recomputation = { path: `${path}/verification`, label: w.recompute };
  const otherActions = [
    { path: `/attestations/cohortes/${cohort.slug}`, label: w.credentials },
    isOwn && { path: `${path}/retrait`, label: w.withdrawCohort, destroys: true },
  ];
  if (!isOwn || cohort.callPath)
    return page(visit, {
      ...head,
      actions: [byRules && { ...recomputation, main: true }, ...otherActions],
      body: (
        <>
          {isOwn && (await nextSteps(visit, cohort))}
          {await publicContent(visit, cohort, isOwn)}
        </>
      ),
    });
  const isPublicTab = visit.url.searchParams.get(tabParameter) === 'regles';
  return page(visit, {
    ...head,
    heading: { state: <CohortState lang={lang} cohort={cohort} /> },
    crumbs: [toolCrumb(cohort.owner, lang)],
    actions: [
      { path: `/champions?cohort=${cohort.slug}`, label: w.onSite },
      { path: ruleSetPath({ id: cohort.ruleSetId }), label: w.openSelection },
      byRules && recomputation,
      ...otherActions,
    ],
    tabs: [
      { path, label: w.result, current: !isPublicTab },
      { path: `${path}?${tabParameter}=regles`, label: w.publicPage, current: isPublicTab },
    ],
    body: isPublicTab ? (
      await publicContent(visit, cohort, isOwn)
    ) : (
      <>
        {await nextSteps(visit, cohort)}
        {await cohortResult(visit, cohort)}
        {await cohortJobs(visit, cohort, await membersOf(visit.ctx, cohort))}
      </>
    ),
  });
};

/** What anybody reads: the counts, the members by name, the rules and the hash. */
async function publicContent(visit: Visit, cohort: Cohort, isOwn: boolean): Promise<VNode> {
  const { ctx, lang } = visit;
  const w = inLang(cohortWords, lang);
  const [cited] = await findFigures(ctx, [cohort.figureId]);
  const members = await membersOf(ctx, cohort);
  const merged = cohort.selected - members.length;
  const byRules = !cohort.callPath && !isTeamChoice(cohort);
  return (
    <>
      <CohortOrigin lang={lang} cohort={cohort} />
      <dl class="facts">
        <Fact term={cohort.callPath ? w.winners : w.members}>{formatNumber(cohort.selected, lang)}</Fact>
        {byRules && (
          <>
            {cohort.handPicked > 0 && (
              <Fact term={w.handPicked}>{formatNumber(cohort.handPicked, lang)}</Fact>
            )}
            {cohort.setAside > 0 && <Fact term={w.setAsideCount}>{formatNumber(cohort.setAside, lang)}</Fact>}
            <Fact term={verdictCounts.undecided[lang]}>{formatNumber(cohort.undecided, lang)}</Fact>
            <Fact term={w.companies}>{formatNumber(cohort.examined, lang)}</Fact>
            <Fact term={w.asOf}>{formatPartialDate(cohort.asOf, lang)}</Fact>
            <Fact term={w.year}>{cohort.year}</Fact>
          </>
        )}
        <Fact term={w.publishedOn}>{formatDay(cohort.publishedAt, lang)}</Fact>
        {byRules && cohort.ruleVersion > 1 && <Fact term={w.version}>{cohort.ruleVersion}</Fact>}
        {cited && (
          <Fact term={w.figure}>
            <a href={visit.href(figureAddress(cited.indicator, cited.figure))}>{w.figureLink}</a>
          </Fact>
        )}
      </dl>
      {isOwn && cohort.owner.kind === 'territory' && (
        <p>
          {w.citeHint} <a href={visit.href('/candidatures')}>{w.candidatures}</a>
        </p>
      )}
      <PagedTable
        visit={visit}
        id="page"
        size={150}
        caption={w.members}
        note={merged > 0 ? `${w.membersNote} ${w.merged(merged)}` : w.membersNote}
        rows={members}
        columns={[
          { head: w.company, cell: (one) => <MemberLink visit={visit} member={one} /> },
          !cohort.callPath && {
            head: byRules ? w.track : w.reason,
            cell: ({ name, track, handPick }) =>
              handPick ? <HandPick lang={lang} name={name} {...handPick} /> : track.title[lang],
          },
        ]}
      />
      {await cohortJobs(visit, cohort, members)}
      <ChangesSection visit={visit} changes={await cohortChanges(ctx, cohort)} />
      {byRules && <RulesSection visit={visit} rules={await publicRules(ctx, cohort)} />}
      {!cohort.callPath && <Fingerprint lang={lang} sha256={cohort.hash} />}
    </>
  );
}

/** GET /champions/cohortes/:slug/verification */
export const showRecomputation: Screen = async (visit) => {
  const w = inLang(cohortWords, visit.lang);
  const cohort = await loadCohort(visit);
  const { sameHash, sameResult, formulaVersion } = await recompute(visit.ctx, cohort);
  return page(visit, {
    title: w.recompute,
    heading: { kicker: cohort.title[visit.lang], lead: w.recomputeLead },
    crumbs: [
      { path: cohortsPath, label: w.cohorts },
      { path: cohortPath(cohort), label: cohort.title[visit.lang] },
    ],
    body: (
      <>
        <Notice kind={sameHash && sameResult ? 'success' : 'error'}>
          <p>{sameResult ? w.sameResult : w.otherResult}</p>
          <p>{sameHash ? w.sameHash : w.otherHash}</p>
        </Notice>
        <dl class="facts">
          <Fact term={w.version}>{cohort.ruleVersion}</Fact>
          <Fact term={w.formulas}>{formulaVersion}</Fact>
        </dl>
        <Fingerprint lang={visit.lang} sha256={cohort.hash} />
      </>
    ),
  });
};

/** GET /champions/cohortes.json */
export const showCohortsJson: Screen = ({ ctx, site }) =>
  longJson(async (newRows) => {
    const cohorts = newRows();
    for (const one of await listCohorts(ctx))
      await cohorts.add(
        cohortsJson([{ ...one, members: await membersOf(ctx, one) }], site.publicUrl).cohorts,
      );
    return { cohorts };
  });

/** GET /champions/cohortes.csv */
export const showCohortsCsv: Screen = async ({ ctx }) => {
  const body = streamOf(cohortsCsv(withSirens(ctx, await listCohorts(ctx))));
  return download(body, 'promotions-champions.csv', 'text/csv; charset=utf-8');
};
