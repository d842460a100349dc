import { type MeasureName, measures, measuresOf } from '#funding/public.ts';
import { countryName } from '#kit/base/countries.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { HeldMission } from '#outreach/public.ts';
import { cityName, sumShort } from '#register/public.ts';
import { both, type DatedItem, type Measure, noText } from '../core/rules.ts';
import { figure, measuresFrom, shortDay } from './measure.component.ts';
import { measureWords as w } from './messages.ts';
import type { YearData } from './queries.ts';

/** One kind of result, added up over the missions that recorded it. */
function resultMeasure(name: MeasureName, { missions, today }: YearData): Measure[] {
  const results = missions.flatMap((one) => one.results.filter(({ measure }) => measure === name));
  if (results.length === 0) return [];
  const sum = results.reduce((total, one) => total + one.value, 0n);
  const { name: label, definition, unit } = measures[name];
  const isPartial = results.length < missions.length;
  const share = both((lang) => w.outOf[lang](results.length, missions.length));
  const source = both((lang) => {
    const cited = results.map((one) => `${one.source.name} (${formatPartialDate(one.asOf, lang)})`);
    return [...new Set(cited)].join(', ');
  });
  return [
    {
      key: `mission-${name}`,
      section: 'missions',
      label,
      display: unit
        ? figure(Number(sum))
        : {
            kind: 'figure',
            text: both((lang) => sumShort(String(sum), 'money', lang)),
            value: Number(sum) / 100,
          },
      basis: isPartial ? both((lang) => w.forMissions[lang](results.length)) : undefined,
      note: {
        definition,
        perimeter: w.ownMissions,
        source,
        coverage: isPartial ? both((lang) => w.missionsCounted[lang](share[lang])) : noText,
        day: today,
      },
    },
  ];
}

function missionItem({ name, city, country, startsOn, delegates }: HeldMission): DatedItem {
  const place = both((lang) => `${cityName({ city, country }, lang)}, ${countryName(country, lang)}`);
  const names = both((lang) => w.delegation[lang](delegates.map((one) => one.name).join(', ')));
  return { when: shortDay(startsOn), title: name, details: delegates.length > 0 ? [place, names] : [place] };
}

export function missionMeasures(data: YearData): Measure[] {
  const { missions, today } = data;
  if (missions.length === 0) return [];
  const measure = measuresFrom('missions', {
    perimeter: w.ownMissions,
    source: w.missionPages,
    day: today,
  });
  const delegates = new Set(missions.flatMap((one) => one.delegates.map(({ key }) => key)));
  return [
    measure('missions', figure(missions.length)),
    measure('delegates', figure(delegates.size || null)),
    ...measuresOf.event_abroad.flatMap((name) => resultMeasure(name, data)),
    measure('missionList', { kind: 'timeline', items: missions.map(missionItem) }),
  ];
}
