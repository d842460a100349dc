import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { type Cohort, cohortPath } from '../core/cohort.rules.ts';
import { cohortWords } from './messages.ts';

export function CohortTable({ visit, cohorts }: { visit: Visit; cohorts: readonly Cohort[] }): VNode {
  const { lang } = visit;
  const w = inLang(cohortWords, lang);
  return (
    <PagedTable
      visit={visit}
      id="promotions"
      caption={w.published}
      empty={w.noCohort}
      rows={cohorts}
      columns={[
        { head: w.cohort, cell: (one) => <a href={visit.href(cohortPath(one))}>{one.title[lang]}</a> },
        { head: w.publisher, cell: (one) => one.owner.name },
        { head: w.asOf, cell: (one) => formatPartialDate(one.asOf, lang) },
        { head: w.version, num: true, cell: (one) => (one.callPath ? '—' : one.ruleVersion) },
        {
          head: w.members,
          num: true,
          cell: (one) => (one.withdrawn === null ? formatNumber(one.selected, lang) : w.withdrawn),
        },
      ]}
    />
  );
}
