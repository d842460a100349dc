import { inLang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Screen } from '#kit/http/visit.ts';
import { tab, type WorkspaceSource } from '#kit/http/workspace.ts';
import { page } from '#kit/ui/page.tsx';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { CohortTable } from '../cohorts/cohorts.component.tsx';
import { cohortsOfOwner, listCohorts } from '../cohorts/queries.ts';
import { ownerActing, ownerOf } from '../core/layout.page.tsx';
import { cohortsPath, editionsPath, goalsPath, ruleSetPath, toolPaths } from '../core/paths.rules.ts';
import { GoalSection } from '../goals/goals.component.tsx';
import { followGoals } from '../goals/queries.ts';
import { listRuleSets } from '../rule-sets/queries.ts';
import { Starts } from '../starts/starts.component.tsx';
import { overviewWords } from './messages.ts';

export const workspace: WorkspaceSource = {
  tools: (viewer) => {
    const owner = ownerActing(viewer);
    if (!owner) return [];
    const label = owner.kind === 'territory' ? overviewWords.tool : overviewWords.programmeTool;
    return [tab('champions', toolPaths[owner.kind], label, [toolPaths.territory, editionsPath, cohortsPath])];
  },
  changes: (viewer) => {
    const owner = ownerActing(viewer);
    if (!owner) return [];
    const path = toolPaths[owner.kind];
    return [
      {
        event: 'rule_set.saved',
        path,
        label: { fr: 'Règles de sélection modifiées', en: 'Selection rules edited' },
      },
      { event: 'cohort.published', path, label: { fr: 'Palmarès publié', en: 'Cohort published' } },
    ];
  },
  tasks: async () => [],
};

/** GET /champions/selections and /champions/programme: the acting organisation's rule sets, cohorts and goals. */
export const showTool: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const [w, owner] = [inLang(overviewWords, lang), ownerOf(visit)];
  const isTerritory = owner.kind === 'territory';
  const goals = isTerritory ? await followGoals(ctx) : [];
  const cohorts = await cohortsOfOwner(ctx, owner);
  const published = new Set(cohorts.filter((one) => !one.withdrawn).map((one) => one.ruleSetId));
  const newPath = `${toolPaths[owner.kind]}/nouvelle`;
  return page(visit, {
    title: w.tool,
    heading: { kicker: visit.viewer.mandates.length > 1 && owner.name, lead: w.toolLead },
    actions: [
      { path: newPath, label: w.create },
      { path: editionsPath, label: w.fromEdition },
      isTerritory && { path: `${goalsPath}/nouveau`, label: w.addGoal },
      { path: cohortsPath, label: w.cohorts },
    ],
    body: (
      <>
        <Starts visit={visit} owner={owner} />
        <PagedTable
          visit={visit}
          id="regles"
          caption={w.ruleSets}
          rows={await listRuleSets(ctx, owner)}
          columns={[
            {
              head: w.title,
              cell: (one) => <a href={visit.href(ruleSetPath(one))}>{one.content.title[lang]}</a>,
            },
            {
              head: w.method,
              text: true,
              cell: ({ content: { isPicked, tracks } }) =>
                isPicked && tracks.length === 0
                  ? w.teamChoice
                  : tracks.map((one) => one.title[lang]).join(', '),
            },
            {
              head: w.selectionState,
              cell: ({ id }) => (published.has(id) ? w.isPublished : w.isNotPublished),
            },
            { head: w.asOf, cell: (one) => formatPartialDate(one.content.asOf, lang) },
            { head: w.version, num: true, cell: (one) => one.version },
          ]}
        />
        {cohorts.length > 0 && <CohortTable visit={visit} cohorts={cohorts} />}
        {goals.map((one) => (
          <GoalSection key={one.goal.id} visit={visit} followed={one} />
        ))}
      </>
    ),
  });
};

/** GET /champions/cohortes */
export const showCohorts: Screen = async (visit) => {
  const w = inLang(overviewWords, visit.lang);
  return page(visit, {
    title: w.cohorts,
    heading: { lead: w.publicLead },
    body: (
      <>
        <CohortTable visit={visit} cohorts={await listCohorts(visit.ctx)} />
        {(await followGoals(visit.ctx)).map((one) => (
          <GoalSection key={one.goal.id} visit={visit} followed={one} />
        ))}
        <p>
          {w.download + w.colon}
          <a href={visit.href(`${cohortsPath}.csv`)}>CSV</a>,{' '}
          <a href={visit.href(`${cohortsPath}.json`)}>JSON</a>
        </p>
      </>
    ),
  });
};
