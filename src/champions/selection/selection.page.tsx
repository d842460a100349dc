import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { listView } from '#kit/lists/list-view.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { toolCrumb } from '../core/layout.page.tsx';
import { editionsPath, ruleSetPath } from '../core/paths.rules.ts';
import { withFieldLabels } from '../rule-sets/field-criteria.rules.ts';
import { loadRuleSet } from '../rule-sets/forms.page.ts';
import { findEdition, testableFields } from '../rule-sets/queries.ts';
import { isIncomplete, type RuleSet } from '../rule-sets/rule-set.rules.ts';
import { RulesSection } from '../rule-sets/rules.component.tsx';
import { companyList, verdicts } from './companies.page.tsx';
import { SameSirenNotice } from './decisions.component.tsx';
import { selectionWords, verdictCounts } from './messages.ts';
import { missingFactsTable } from './missing-facts.component.tsx';
import { currentRun } from './queries.ts';
import { withVerdict } from './run.rules.ts';
import { SharedSirenNotice, SharedSirenTable } from './shared-sirens.component.tsx';

/** GET /champions/selections/:id?resultat=undecided&q=… */
export const showSelection: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(selectionWords, lang);
  const ruleSet = await loadRuleSet(visit);
  const { content } = ruleSet;
  const [path, hasTracks] = [ruleSetPath(ruleSet), content.tracks.length > 0];
  const fields = await testableFields(visit.ctx, ruleSet.owner);
  const edition = await findEdition(content.edition);
  const run = hasTracks ? await currentRun(visit.ctx, ruleSet) : null;
  return page(visit, {
    title: content.title[lang],
    heading: { kicker: ruleSet.owner.name },
    crumbs: [toolCrumb(ruleSet.owner, lang)],
    actions: [
      hasTracks
        ? { path: `${path}/publication`, label: w.publish, main: true }
        : { path: `${path}/voies/nouvelle`, label: w.addTrack, main: true },
      hasTracks && { path: `${path}/simulation`, label: w.whatIf },
      { path: `${path}/modification`, label: w.editHeading },
    ],
    body: (
      <>
        {(!hasTracks || isIncomplete(content)) && (
          <Notice kind="info" text={hasTracks ? w.toComplete : w.noTrack} />
        )}
        {run && <SharedSirenNotice visit={visit} shared={run.sharedSirens} path={path} />}
        {run && <SameSirenNotice run={run} lang={lang} />}
        <dl class="facts">
          {run &&
            verdicts.map((verdict) => (
              <Fact key={verdict} term={verdictCounts[verdict][lang]}>
                <a href={visit.href(`${path}?resultat=${verdict}#resultat`)}>
                  {formatNumber(withVerdict(run, verdict).length, lang)}
                </a>
              </Fact>
            ))}
          <Fact term={w.asOf}>{formatPartialDate(content.asOf, lang)}</Fact>
          <Fact term={w.year}>{content.year}</Fact>
          <Fact term={w.version}>{ruleSet.version}</Fact>
          {edition && (
            <Fact term={w.edition}>
              <a href={visit.href(`${editionsPath}/${edition.id}`)}>{edition.title[lang]}</a>
            </Fact>
          )}
        </dl>
        {run && (await missingFactsTable(visit, ruleSet, run, fields))}
        <RulesSection visit={visit} rules={withFieldLabels(content, fields)} editPath={path} />
        {run && (await results(visit, ruleSet))}
        {run && <SharedSirenTable visit={visit} shared={run.sharedSirens} path={path} />}
      </>
    ),
  });
};

/** The list, where `nom` is the released name of its search. */
async function results(visit: Visit, ruleSet: RuleSet): Promise<VNode> {
  const w = inLang(selectionWords, visit.lang);
  const url = new URL(visit.url);
  const name = url.searchParams.get('nom');
  if (name && !url.searchParams.has('q')) url.searchParams.set('q', name);
  const list = await companyList(visit, ruleSet);
  const { run } = list;
  const nameOf = (id = ''): string | undefined => run.actors.get(id)?.name;
  return (
    <section aria-labelledby="resultat">
      <h2 id="resultat">{w.result}</h2>
      <p class="muted">{w.companiesNote}</p>
      {await listView({ ...visit, url }, list)}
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
    </section>
  );
}
