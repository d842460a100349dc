import { type CohortMember, memberName, shortened } from '#champions/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { type Actor, sectorsOf } from '#register/public.ts';
import { both, type Champion, type Measure } from '../core/rules.ts';
import { figure, measuresFrom } from './measure.component.ts';
import { measureWords as w } from './messages.ts';
import type { YearData } from './queries.ts';

const summaryMax = 130;

function without(all: readonly CohortMember[], others: readonly CohortMember[]): CohortMember[] {
  const ids = new Set(others.map((one) => one.actorId));
  return all.filter((one) => !ids.has(one.actorId));
}

function summaryOf({ summary: { fr, en } }: Actor): Said<string | null> {
  const short = (text: string | null): string | null =>
    text && shortened(text.replace(/\s+/g, ' '), summaryMax);
  return { fr: short(fr), en: short(en) };
}

/** A member that left the directory keeps its name alone. */
function championOf(
  { slug, name }: CohortMember,
  isNew: boolean,
  { profiles, logos, ranked }: YearData,
): Champion {
  const actor = profiles.get(slug);
  const [sector] = actor ? sectorsOf(actor) : [];
  return {
    name,
    isNew,
    rank: ranked.includes(slug) ? ranked.indexOf(slug) : ranked.length,
    logo: logos.get(slug)?.sha256 ?? null,
    detail: both((lang) => [sector?.name[lang], actor?.commune].filter(Boolean).join(' · ')),
    summary: actor ? summaryOf(actor) : { fr: null, en: null },
  };
}

export function cohortMeasures(data: YearData): Measure[] {
  const { cohort, earlierCohort: earlier, today } = data;
  if (!cohort) return [];
  const { examined, asOf, undecided, handPicked, members } = cohort;
  const measure = measuresFrom('cohort', {
    perimeter: both((lang) => w.examined[lang](examined, formatPartialDate(asOf, lang))),
    source: both((lang) => [cohort, earlier].flatMap((one) => one?.title[lang] ?? []).join(', ')),
    coverage: both((lang) =>
      [undecided > 0 && w.undecided[lang](undecided), handPicked > 0 && w.handPicked[lang](handPicked)]
        .filter(Boolean)
        .join(' '),
    ),
    day: today,
  });
  const entered = new Set(earlier ? without(members, earlier.members) : []);
  const left = without(earlier?.members ?? [], members);
  const named = members.filter((one) => one.status !== 'unnamed');
  const unnamed = members.length - named.length;
  const champions = named.map((one) => championOf(one, entered.has(one), data));
  return [
    { ...measure('cohort', figure(cohort.selected)), cohortId: cohort.id },
    ...(earlier
      ? [
          measure('entered', figure(entered.size)),
          {
            ...measure('left', figure(left.length)),
            basis:
              left.length > 0
                ? both((lang) => left.map((one) => memberName(one, lang)).join(', '))
                : undefined,
          },
        ]
      : []),
    ...(named.length > 0
      ? [
          {
            ...measure('cohortNames', { kind: 'champions', champions }),
            basis: unnamed > 0 ? both((lang) => w.unnamed[lang](unnamed)) : undefined,
          },
        ]
      : []),
  ];
}
