// The team's own activity: members, events, the cohort, goals and commitments.
import { type CohortMember, memberName } from '#champions/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { both, type Measure } from '../core/rules.ts';
import { countChart, figure, measuresFrom } from './measure.component.ts';
import { measureNames, measureWords as w } from './messages.ts';
import type { YearData } from './queries.ts';

export function memberMeasures({ members, today }: YearData): Measure[] {
  if (!members) return [];
  const measure = measuresFrom('members', {
    perimeter: w.allMembers,
    source: w.memberList,
    coverage: w.allRecorded,
    day: today,
  });
  const categories = members.byCategory.flatMap(({ category, count }) =>
    category === null ? [] : { label: both(() => category), value: count },
  );
  const withCategory = categories.reduce((sum, one) => sum + one.value, 0);
  const { count, unpaid } = members;
  return [
    {
      ...measure('members', figure(count)),
      basis: both((lang) => w.paidAndUnpaid[lang](count - unpaid, unpaid)),
    },
    ...(unpaid > 0
      ? [measure('paidMembers', figure(count - unpaid)), measure('unpaidMembers', figure(unpaid))]
      : []),
    ...(['joined', 'notRenewed'] as const)
      .filter((key) => members[key] !== null)
      .map((key) => measure(key, figure(members[key]))),
    ...(categories.length === 1 && withCategory === count
      ? []
      : [
          {
            ...measure('categories', countChart(categories)),
            basis:
              withCategory < count
                ? both((lang) => w.categoryShare[lang](w.outOf[lang](withCategory, count)))
                : undefined,
          },
        ]),
  ];
}

export function eventMeasures({ events, today }: YearData): Measure[] {
  if (!events) return [];
  const { count, registered, attended, withAttendance } = events;
  const measure = measuresFrom('events', {
    perimeter: both((lang) => w.allEvents[lang](events.inOwnBuilding)),
    source: w.agenda,
    coverage: w.allRecorded,
    day: today,
  });
  const checkedIn = both((lang) => w.checkedIn[lang](w.outOf[lang](withAttendance, count)));
  return [
    measure('events', figure(count)),
    // With none at all, they were probably taken elsewhere.
    measure('registered', figure(registered || null)),
    {
      ...measure('attended', figure(attended), checkedIn),
      basis: attended === null ? undefined : both((lang) => w.events[lang](withAttendance)),
    },
  ];
}

export function cohortMeasures({ cohort, earlierCohort: earlier, today }: YearData): Measure[] {
  if (!cohort) return [];
  const measure = measuresFrom('cohort', {
    perimeter: both((lang) => w.examined[lang](cohort.examined, formatPartialDate(cohort.asOf, lang))),
    source: both((lang) => [cohort, earlier].flatMap((one) => one?.title[lang] ?? []).join(', ')),
    coverage: both((lang) =>
      [w.undecided[lang](cohort.undecided), cohort.handPicked > 0 && w.handPicked[lang](cohort.handPicked)]
        .filter(Boolean)
        .join(' '),
    ),
    day: today,
  });
  const without = (all: readonly CohortMember[], others: readonly CohortMember[]): CohortMember[] =>
    all.filter((one) => !others.some((other) => other.actorId === one.actorId));
  const entered = without(cohort.members, earlier?.members ?? []);
  const left = without(earlier?.members ?? [], cohort.members);
  const name = (key: keyof typeof measureNames): Said => both((lang) => measureNames[key][lang][0]);
  const groups: [Said, CohortMember[]][] = [
    [name('entered'), entered],
    [name('left'), left],
    [w.stayed, without(cohort.members, entered)],
  ];
  const rows = groups
    .filter(([, members]) => members.length > 0)
    .map(([label, members]) => [
      label,
      both((lang) => members.map((one) => memberName(one, lang)).join(', ')),
    ]);
  return [
    measure('cohort', figure(cohort.selected)),
    ...(earlier ? [measure('entered', figure(entered.length)), measure('left', figure(left.length))] : []),
    measure('cohortNames', { kind: 'table', head: [w.group, name('companies')], rows }),
  ];
}

export function goalMeasures({ goals, cohort, year, today }: YearData): Measure[] {
  return goals.flatMap(({ goal, steps }): Measure[] => {
    const step = steps.find((one) => one.cohort.id === cohort?.id);
    if (!step && (year < goal.startYear || year > goal.endYear)) return [];
    const note = {
      definition: both((lang) => w.goalDefinition[lang](goal.startYear)),
      perimeter: w.goalPerimeter,
      source: both((lang) => [goal.source, step?.cohort.title[lang]].filter(Boolean).join(', ')),
      coverage: step ? both((lang) => w.goalUnknown[lang](step.unknown)) : w.noCohort,
      day: today,
    };
    const label = both((lang) => `${goal.title[lang]} (${w.goal[lang](goal.target, goal.endYear)})`);
    const isKnown = step && (step.unknown === 0 || step.unknown < step.cohort.selected);
    const basis = isKnown && step.unknown > 0 ? note.coverage : undefined;
    const display = figure(isKnown ? step.reached : null);
    return [{ key: goal.id, section: 'goals', label, display, basis, note }];
  });
}

export function commitmentMeasures(data: YearData, withExternal: boolean): Measure[] {
  const commitments = data.commitments.filter((one) => one.isPublic || withExternal);
  if (commitments.length === 0) return [];
  const measure = measuresFrom('goals', {
    perimeter: both((lang) => `${[...new Set(commitments.map((one) => one.application[lang]))].join(', ')}.`),
    source: w.followUp,
    coverage: both((lang) => w.statusOn[lang](formatPartialDate(data.until, lang))),
    day: data.today,
  });
  const kept = commitments.filter((one) => one.standing === 'kept').length;
  const standing = commitments.filter((one) => one.standing !== 'void').length;
  return [
    ...(standing === 0
      ? []
      : [measure('kept', { kind: 'figure', text: both((lang) => w.outOf[lang](kept, standing)) })]),
    measure('commitments', {
      kind: 'table',
      head: w.commitmentHead.fr.map((_, rank) => both((lang) => w.commitmentHead[lang][rank] ?? '')),
      rows: commitments.map((one) => [
        both((lang) => one.wording[lang] ?? one.wording.fr),
        both((lang) => (one.amountCents === null ? '' : formatAmount(one.amountCents, lang))),
        both((lang) => (one.due === null ? '' : formatPartialDate(one.due, lang))),
        both((lang) => w.standings[lang][one.standing]),
      ]),
    }),
  ];
}
