import { Fragment, type VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { listView } from '#kit/lists/list-view.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { page } from '#kit/ui/page.tsx';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { cohortWords } from '../cohorts/messages.ts';
import { cohortsOfOwner } from '../cohorts/queries.ts';
import { PublishedBadge } from '../cohorts/result.component.tsx';
import { type Cohort, cohortPath } from '../core/cohort.rules.ts';
import { toolCrumb } from '../core/layout.page.tsx';
import { companiesPath, editionsPath, ruleSetPath, tabParameter } from '../core/paths.rules.ts';
import { withFieldLabels } from '../rule-sets/field-criteria.rules.ts';
import { loadRuleSet } from '../rule-sets/forms.page.ts';
import { findEdition, testableFields } from '../rule-sets/queries.ts';
import { isIncomplete, type RuleSet } from '../rule-sets/rule-set.rules.ts';
import { RulesSection } from '../rule-sets/rules.component.tsx';
import { companyList, verdicts } from '../selection/companies.page.tsx';
import { SameSirenNotice } from '../selection/decisions.component.tsx';
import { verdictCounts } from '../selection/messages.ts';
import { missingFactsTable } from '../selection/missing-facts.component.tsx';
import { type CurrentRun, runFor } from '../selection/queries.ts';
import { resultPageParameter, resultTables, type ShownCompany } from '../selection/result.component.tsx';
import { withVerdict } from '../selection/run.rules.ts';
import { SharedSirenNotice, SharedSirenTable } from '../selection/shared-sirens.component.tsx';

type TabName = 'result' | 'companies' | 'rules';

/** A search, a filter or a saved view opens the list of companies, as it did before the page had tabs. */
function askedTab({ url: { searchParams } }: Visit): TabName {
  if (searchParams.get(tabParameter) === 'regles') return 'rules';
  const isOfResult = (name: string): boolean =>
    resultPageParameter.test(name) || name === 'regions' || name === 'siren';
  return [...searchParams.keys()].every(isOfResult) ? 'result' : 'companies';
}

/** GET /champions/selections/:id, with `?voir=entreprises` or `?voir=regles`. Without a track or picks, it has only its rules. */
export const showSelection: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(cohortWords, lang);
  const ruleSet = await loadRuleSet(visit);
  const { content, owner } = ruleSet;
  const path = ruleSetPath(ruleSet);
  const run = content.tracks.length > 0 || content.isPicked ? await runFor(visit, ruleSet) : null;
  const tab = run ? askedTab(visit) : 'rules';
  const [cohort] = (await cohortsOfOwner(ctx, owner))
    .filter((one) => one.ruleSetId === ruleSet.id && one.withdrawn === null)
    .sort((a, b) => b.ruleVersion - a.ruleVersion);
  const isPublished = cohort?.ruleVersion === ruleSet.version;
  const body = (): Promise<VNode | null> => {
    if (!run || tab === 'rules') return rulesTab(visit, ruleSet);
    return tab === 'result' ? resultTab(visit, ruleSet, run) : companiesTab(visit, ruleSet);
  };
  return page(visit, {
    title: content.title[lang],
    heading: {
      kicker: visit.viewer.mandates.length > 1 && owner.name,
      state: <SelectionState visit={visit} ruleSet={ruleSet} run={run} cohort={cohort} />,
    },
    crumbs: [toolCrumb(owner, lang)],
    actions: [
      cohort && { path: cohortPath(cohort), label: w.openCohort, main: isPublished },
      run && { path: `${path}/publication`, label: w.publish, main: true },
      content.tracks.length > 0 && { path: `${path}/simulation`, label: w.whatIf },
      { path: `${path}/voies/nouvelle`, label: w.addTrack, main: true },
      { path: `${path}/modification`, label: w.editHeading },
    ],
    tabs: run
      ? [
          { path, label: w.result, current: tab === 'result' },
          { path: companiesPath(ruleSet), label: w.companies, current: tab === 'companies' },
          { path: `${path}?${tabParameter}=regles`, label: w.rules, current: tab === 'rules' },
        ]
      : [],
    notice: (!run || isIncomplete(content)) && { kind: 'info', text: run ? w.toComplete : w.noTrack },
    body: await body(),
  });
};

interface StateProps {
  readonly visit: Visit;
  readonly ruleSet: RuleSet;
  readonly run: CurrentRun | null;
  /** The latest one in force that was published from these rules. */
  readonly cohort: Cohort | undefined;
}

function SelectionState({ visit, ruleSet, run, cohort }: StateProps): VNode {
  const { lang } = visit;
  const w = inLang(cohortWords, lang);
  return (
    <p class="row selection-state">
      {cohort?.ruleVersion === ruleSet.version ? (
        <PublishedBadge lang={lang} cohort={cohort} />
      ) : (
        <span class="badge" data-tone={cohort ? 'warning' : 'todo'}>
          {cohort ? w.changedSince : w.notPublished}
        </span>
      )}{' '}
      {run &&
        verdicts.map((verdict) => (
          <Fragment key={verdict}>
            <a href={visit.href(`${companiesPath(ruleSet)}&resultat=${verdict}`)}>
              {verdictCounts[verdict][lang]}{' '}
              <strong>{formatNumber(withVerdict(run, verdict).length, lang)}</strong>
            </a>{' '}
          </Fragment>
        ))}
      <span class="muted">{w.asOf + w.colon + formatPartialDate(ruleSet.content.asOf, lang)}</span>
    </p>
  );
}

async function resultTab(visit: Visit, ruleSet: RuleSet, run: CurrentRun): Promise<VNode> {
  const { ctx, lang } = visit;
  const w = inLang(cohortWords, lang);
  const path = ruleSetPath(ruleSet);
  const nameOf = (id = ''): string | undefined => run.actors.get(id)?.name;
  const companies = async (ids: readonly string[]): Promise<Map<string, ShownCompany>> =>
    new Map(
      ids.flatMap((id) => {
        const actor = run.actors.get(id);
        return actor ? [[id, { name: actor.name, path: `${path}/entreprises/${actor.slug}` }]] : [];
      }),
    );
  return (
    <>
      <SharedSirenNotice visit={visit} shared={run.sharedSirens} path={path} />
      <SameSirenNotice run={run} lang={lang} />
      {await resultTables(visit, ruleSet.owner, run, companies)}
      {await missingFactsTable(visit, ruleSet, run, await testableFields(ctx, ruleSet.owner))}
      <PagedTable
        visit={visit}
        id="regions"
        caption={w.promotions}
        rows={run.decisions.filter((one) => one.standings.at(-1)?.outcome === 'promoted')}
        columns={[
          { head: w.promoted, cell: (one) => nameOf(one.company.id) },
          { head: w.displaced, cell: (one) => nameOf(one.standings.at(-1)?.counterpart) ?? w.emptyPlace },
        ]}
      />
      <SharedSirenTable visit={visit} shared={run.sharedSirens} path={path} />
    </>
  );
}

/** The list, where `nom` is the released name of its search. */
async function companiesTab(visit: Visit, ruleSet: RuleSet): Promise<VNode | null> {
  const url = new URL(visit.url);
  const name = url.searchParams.get('nom');
  if (name && !url.searchParams.has('q')) url.searchParams.set('q', name);
  return listView({ ...visit, url }, await companyList(visit, ruleSet));
}

async function rulesTab(visit: Visit, ruleSet: RuleSet): Promise<VNode> {
  const { ctx, lang } = visit;
  const w = inLang(cohortWords, lang);
  const { content } = ruleSet;
  const rules = withFieldLabels(content, await testableFields(ctx, ruleSet.owner));
  const edition = await findEdition(content.edition);
  return (
    <>
      <RulesSection visit={visit} rules={rules} editPath={ruleSetPath(ruleSet)} />
      <dl class="facts">
        <Fact term={w.companies}>{w.companiesNote}</Fact>
        <Fact term={w.year}>{content.year}</Fact>
        {ruleSet.version > 1 && <Fact term={w.version}>{ruleSet.version}</Fact>}
        {edition && (
          <Fact term={w.edition}>
            <a href={visit.href(`${editionsPath}/${edition.id}`)}>{edition.title[lang]}</a>
          </Fact>
        )}
      </dl>
    </>
  );
}
