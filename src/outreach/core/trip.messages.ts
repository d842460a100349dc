// Where and when a mission is, for pages and mail.
import type { Lang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { placeSaid } from '#label/public.ts';
import { cityName } from '#register/public.ts';
import { words } from './messages.ts';
import type { MissionPlan } from './model.rules.ts';

type PlaceAndDates = Pick<MissionPlan, 'city' | 'country' | 'startsOn' | 'endsOn'>;

export function whereAndWhen(plan: PlaceAndDates, lang: Lang): string {
  return `${missionPlace(plan, lang)}, ${missionDates(plan, lang)}`;
}

export function missionPlace(plan: PlaceAndDates, lang: Lang): string {
  return placeSaid({ ...plan, city: cityName(plan, lang) }, lang);
}

export function missionDates(plan: PlaceAndDates, lang: Lang): string {
  const [from, to] = [formatPartialDate(plan.startsOn, lang), formatPartialDate(plan.endsOn, lang)];
  const isOneMonth = plan.startsOn.slice(0, 7) === plan.endsOn.slice(0, 7);
  const first = isOneMonth ? from.replace(/\s.*/, '') : from;
  return from === to ? from : words.dates[lang](first, to);
}

export function tripLine(plan: PlaceAndDates & Pick<MissionPlan, 'name'>, lang: Lang): string {
  return `${plan.name[lang]} · ${whereAndWhen(plan, lang)}`;
}
