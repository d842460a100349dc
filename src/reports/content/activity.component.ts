// The team's own activity: members, events, goals and commitments.

import { firstDayOf, publicPlace } from '#events/public.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { reservationText } from '#label/parts.tsx';
import { both, type DatedItem, type Measure } from '../core/rules.ts';
import { countChart, figure, measuresFrom, shortDay } from './measure.component.ts';
import { measureWords as w } from './messages.ts';
import type { YearData } from './queries.ts';

export function memberMeasures({ members, today }: YearData): Measure[] {
  if (!members) return [];
  const measure = measuresFrom('members', {
    perimeter: w.allMembers,
    source: w.memberList,
    day: today,
  });
  const categories = members.byCategory.flatMap(({ category, count }) =>
    category === null ? [] : { label: both(() => category), value: count },
  );
  const withCategory = categories.reduce((sum, one) => sum + one.value, 0);
  const { count, unpaid } = members;
  return [
    measure('members', figure(count)),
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

export function subscriberMeasures({ subscribers, today }: YearData): Measure[] {
  if (subscribers === null) return [];
  const measure = measuresFrom('members', { perimeter: w.allPeople, source: w.peopleList, day: today });
  return [
    {
      ...measure('subscribers', figure(subscribers)),
      basis: both((lang) => w.onDay[lang](formatPartialDate(today, lang))),
    },
  ];
}

const eventsListed = 12;

/** The events that drew the most people, by date, then one line for all the others. */
export function eventItems(held: YearData['eventsHeld']): DatedItem[] {
  const audience = ({ attended, registered }: (typeof held)[number]): number => attended ?? registered;
  const largest = new Set(held.toSorted((a, b) => audience(b) - audience(a)).slice(0, eventsListed));
  const listed = held
    .filter((one) => largest.has(one))
    .map((one) => {
      const people = one.attended === null ? w.registrations : w.participants;
      const detail = both((lang) =>
        [publicPlace(one, lang), audience(one) > 0 && people[lang](audience(one))]
          .filter(Boolean)
          .join(' · '),
      );
      return { when: shortDay(firstDayOf(one)), title: both(() => one.title), details: [detail] };
    });
  const others = held.length - listed.length;
  if (others === 0) return listed;
  return [
    ...listed,
    { when: both(() => '…'), title: both((lang) => w.otherEvents[lang](others)), details: [] },
  ];
}

export function eventMeasures({ events, eventsHeld, participants, today }: YearData): Measure[] {
  if (!events) return [];
  const { count, registered, attended, withAttendance } = events;
  const measure = measuresFrom('events', {
    perimeter: both((lang) => w.allEvents[lang](events.inOwnBuilding)),
    source: w.agenda,
    day: today,
  });
  const checkedIn = both((lang) => w.checkedIn[lang](w.outOf[lang](withAttendance, count)));
  return [
    measure('events', figure(count)),
    // With none at all, they were probably taken elsewhere.
    measure('registered', figure(registered || null)),
    {
      ...measure('attended', figure(attended), withAttendance < count ? checkedIn : undefined),
      basis:
        attended === null || withAttendance === count
          ? undefined
          : both((lang) => w.events[lang](withAttendance)),
    },
    {
      ...measure('eventList', { kind: 'timeline', items: eventItems(eventsHeld) }),
      basis: count > eventsListed ? both((lang) => w.largestEvents[lang](eventsListed)) : undefined,
    },
    ...(participants === null ? [] : [measure('distinctParticipants', figure(participants))]),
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

/** `inPlan` are counted, but left to the plan's chapter. */
export function commitmentMeasures(
  data: YearData,
  withExternal: boolean,
  inPlan: readonly string[] = [],
): Measure[] {
  const commitments = data.commitments.filter((one) => one.isPublic || withExternal);
  if (commitments.length === 0) return [];
  const measure = measuresFrom('goals', {
    perimeter: both((lang) => `${[...new Set(commitments.map((one) => one.application[lang]))].join(', ')}.`),
    source: w.followUp,
    coverage: both((lang) => w.statusOn[lang](formatPartialDate(data.until, lang))),
    day: data.today,
  });
  const listed = commitments.filter((one) => !inPlan.includes(one.id));
  const kept = commitments.filter((one) => one.standing === 'kept').length;
  const standing = commitments.filter((one) => one.standing !== 'void').length;
  return [
    ...(standing === 0
      ? []
      : [
          measure('kept', {
            kind: 'figure',
            text: both((lang) => w.outOf[lang](kept, standing)),
            value: kept,
          }),
        ]),
    measure('commitments', {
      kind: 'table',
      head: w.commitmentHead.fr.map((_, rank) => both((lang) => w.commitmentHead[lang][rank] ?? '')),
      rows: listed.map((one) => [
        both((lang) => one.wording[lang] ?? one.wording.fr),
        both((lang) => (one.amountCents === null ? '' : formatAmount(one.amountCents, lang))),
        both((lang) => (one.due === null ? '' : formatPartialDate(one.due, lang))),
        both((lang) =>
          [w.standings[lang][one.standing], one.reservation && reservationText(one.reservation, lang)]
            .filter(Boolean)
            .join('. '),
        ),
      ]),
    }),
  ];
}
