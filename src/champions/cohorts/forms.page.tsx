import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { cohortPath } from '../core/cohort.rules.ts';
import { ownerOf, toolCrumb } from '../core/layout.page.tsx';
import { refusals } from '../core/messages.ts';
import { ruleSetPath } from '../core/paths.rules.ts';
import { loadRuleSet, ruleSetCrumbs } from '../rule-sets/forms.page.ts';
import { DecisionTable, SameSirenNotice } from '../selection/decisions.component.tsx';
import { runFor } from '../selection/queries.ts';
import { withVerdict } from '../selection/run.rules.ts';
import { SharedSirenNotice } from '../selection/shared-sirens.component.tsx';
import { publishCohort, withdrawCohort } from './actions.ts';
import { loadCohort } from './cohort.page.tsx';
import { likelyDuplicates } from './duplicates.queries.ts';
import { cohortWords } from './messages.ts';
import { resultKey } from './snapshot.rules.ts';

export const publicationForm: ActScreens = fieldScreens({
  load: async (visit) => {
    const ruleSet = await loadRuleSet(visit);
    const run = await runFor(visit, ruleSet);
    const ids = withVerdict(run, 'in').map(({ company }) => company.id);
    return { ruleSet, run, duplicates: await likelyDuplicates(visit.ctx, ruleSet.owner, ids) };
  },
  fields: (_, { ruleSet: { version, content }, run }) =>
    ask
      .group({ title: ask.said(cohortWords.title, { max: 120 }), result: ask.hidden() })
      .check(({ result }) => {
        if (withVerdict(run, 'in').length === 0) return 'NOBODY_SELECTED';
        return result !== resultKey(version, run) && 'RESULT_CHANGED';
      })
      .check((_, { today }) => content.asOf > today && { code: 'DATE_TO_COME', day: content.asOf }),
  page: (visit, { ruleSet, run, duplicates }) => {
    const { lang } = visit;
    const w = inLang(cohortWords, lang);
    const [rows, undecided] = [withVerdict(run, 'in'), withVerdict(run, 'undecided').length];
    const { title } = ruleSet.content;
    return {
      kicker: title[lang],
      title: w.publish,
      lead: w.publishLead,
      crumbs: ruleSetCrumbs(ruleSet, lang),
      before: (
        <>
          <SharedSirenNotice visit={visit} shared={run.sharedSirens} path={ruleSetPath(ruleSet)} />
          <SameSirenNotice run={run} lang={lang} />
          {duplicates.length > 0 && (
            <Notice kind="warning" text={w.likelyDuplicates(duplicates.join(', '))} />
          )}
          <DecisionTable
            {...{ visit, run, rows }}
            id="page"
            caption={w.members + w.colon + formatNumber(rows.length, lang)}
          />
          {undecided > 0 && <p>{`${w.undecidedLeftOut}${formatNumber(undecided, lang)}.`}</p>}
        </>
      ),
      closed: rows.length === 0 ? refusals.NOBODY_SELECTED[lang] : null,
      values: { title },
      hidden: { result: resultKey(ruleSet.version, run) },
    };
  },
  act: (visit, selection, sent) => publishCohort(visit.ctx, selection, sent),
  next: cohortPath,
  refusals,
});

export const withdrawalForm: ActScreens = fieldScreens({
  load: async (visit) => {
    const [owner, cohort] = [ownerOf(visit), await loadCohort(visit)];
    return found(cohort.owner.id === owner.id ? cohort : null);
  },
  fields: { reason: ask.long(cohortWords.reason, { max: 500 }) },
  page: ({ lang }, cohort) => {
    const w = inLang(cohortWords, lang);
    return {
      kicker: cohort.title[lang],
      title: w.withdrawCohort,
      lead: w.withdrawLead,
      crumbs: [toolCrumb(cohort.owner, lang), { path: cohortPath(cohort), label: cohort.title[lang] }],
      closed: cohort.withdrawn === null ? null : refusals.ALREADY_WITHDRAWN[lang],
    };
  },
  act: (visit, cohort, sent) => withdrawCohort(visit.ctx, cohort, sent),
  refusals,
});
