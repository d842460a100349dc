import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { hasTimeLeft } from '#register/public.ts';
import { cohortPath } from '../core/cohort.rules.ts';
import { goalsPath } from '../core/paths.rules.ts';
import { championsPermissions } from '../core/permissions.ts';
import { criterionText } from '../rule-sets/messages.ts';
import { goalWords } from './messages.ts';
import type { FollowedGoal } from './queries.ts';

export function GoalSection({
  visit,
  followed: { goal, steps },
}: {
  visit: Visit;
  followed: FollowedGoal;
}): VNode {
  const { lang, viewer, ctx } = visit;
  const w = inLang(goalWords, lang);
  const { fact, op, value, source } = goal;
  const stateOf = ({ reached, unknown, cohort }: FollowedGoal['steps'][number]): string => {
    if (reached >= goal.target) return cohort.year > goal.endYear ? w.late : w.achieved;
    if (reached + unknown >= goal.target) return w.notShown;
    return hasTimeLeft(String(goal.endYear), civilDay(ctx.now())) ? w.inProgress : w.notAchieved;
  };
  return (
    <section>
      <h2>{w.goal + w.colon + goal.title[lang]}</h2>
      <dl class="facts">
        <Fact term={w.target}>{formatNumber(goal.target, lang)}</Fact>
        <Fact term={w.threshold}>{criterionText({ fact, op, thresholds: [{ value, source }] }, lang)}</Fact>
        <Fact term={w.period}>{`${goal.startYear}–${goal.endYear}`}</Fact>
        <Fact term={w.source}>
          {goal.url ? (
            <a href={goal.url} rel="noreferrer">
              {source}
            </a>
          ) : (
            source
          )}
        </Fact>
      </dl>
      <DataTable
        caption={w.progress + w.colon + goal.title[lang]}
        note={w.progressNote}
        empty={w.noProgress}
        rows={steps}
        columns={[
          {
            head: w.cohort,
            cell: ({ cohort }) => <a href={visit.href(cohortPath(cohort))}>{cohort.title[lang]}</a>,
          },
          { head: w.year, cell: (one) => one.cohort.year },
          { head: w.members, num: true, cell: (one) => formatNumber(one.cohort.selected, lang) },
          { head: w.reached, num: true, cell: (one) => formatNumber(one.reached, lang) },
          { head: w.noFigure, num: true, cell: (one) => formatNumber(one.unknown, lang) },
          { head: w.goal, cell: stateOf },
        ]}
      />
      {mayWithAny(viewer, championsPermissions, 'champions.territory', ctx.territory?.id) && (
        <p>
          <a href={visit.href(`${goalsPath}/${goal.id}/retrait`)}>{w.withdrawGoal}</a>
        </p>
      )}
    </section>
  );
}
