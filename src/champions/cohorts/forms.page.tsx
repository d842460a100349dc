import { inLang } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { toThoseTold } from '#kit/forms/mailed.ts';
import { found } from '#kit/http/stop.ts';
import { Fold } from '#kit/ui/fold.tsx';
import { cohortPath } from '../core/cohort.rules.ts';
import { ownerOf, toolCrumb } from '../core/layout.page.tsx';
import { refusals } from '../core/messages.ts';
import { loadRuleSet, ruleSetCrumbs } from '../rule-sets/forms.page.ts';
import { runFor } from '../selection/queries.ts';
import { withVerdict } from '../selection/run.rules.ts';
import { publishCohort, withdrawCohort } from './actions.ts';
import { loadCohort } from './cohort.page.tsx';
import { messageField } from './message.component.ts';
import { cohortWords } from './messages.ts';
import { publicationReview } from './review.component.tsx';
import { resultKey } from './snapshot.rules.ts';

export const publicationForm: ActScreens = fieldScreens({
  load: async (visit) => {
    const ruleSet = await loadRuleSet(visit);
    const run = await runFor(visit, ruleSet);
    return { ruleSet, run, review: await publicationReview(visit, ruleSet, run) };
  },
  fields: ({ site }, { ruleSet: { version, content }, run }) =>
    ask
      .group({
        title: ask.said(cohortWords.title, { max: 120 }),
        message: messageField.askedIf(site.mail !== 'none'),
        result: ask.hidden(),
      })
      .check(({ result }) => {
        if (withVerdict(run, 'in').length === 0) return 'NOBODY_SELECTED';
        return result !== resultKey(version, run) && 'RESULT_CHANGED';
      })
      .check((_, { today }) => content.asOf > today && { code: 'DATE_TO_COME', day: content.asOf }),
  page: (visit, { ruleSet, run, review }) => {
    const { lang } = visit;
    const w = inLang(cohortWords, lang);
    const rows = withVerdict(run, 'in');
    const { title } = ruleSet.content;
    return {
      kicker: title[lang],
      title: w.publish,
      lead: w.checkLead,
      crumbs: ruleSetCrumbs(ruleSet, lang),
      before: review,
      after: (
        <Fold title={w.whatIsPublic} compact>
          <p>{w.publishLead}</p>
        </Fold>
      ),
      closed: rows.length === 0 ? refusals.NOBODY_SELECTED[lang] : null,
      values: { title },
      hidden: { result: resultKey(ruleSet.version, run) },
    };
  },
  // The recurring task that signs the credentials sends it.
  mails: { to: cohortWords.selectedContacts },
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
  mails: toThoseTold,
  act: (visit, cohort, sent) => withdrawCohort(visit.ctx, cohort, sent),
  refusals,
});
