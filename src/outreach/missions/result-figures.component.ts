import { measuresOf } from '#funding/public.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { LargeFigure } from '#register/parts.tsx';
import { sectorsOf, sumShort } from '#register/public.ts';
import {
  delegatesOf,
  delegationOf,
  type Mission,
  type MissionMeasure,
  type MissionResult,
} from '../core/model.rules.ts';
import { missionMeasures, resultSaid } from '../core/outcome.rules.ts';
import { delegationWords } from './delegation.messages.ts';

export const resultMeasures: readonly MissionMeasure[] = [...measuresOf.event_abroad, 'contracts'];

/** Null unless it is a total of the delegates' answers whose source was not corrected since. */
export function coverageOf(
  { answered, delegates, source }: Partial<MissionResult>,
  lang: Lang,
): string | null {
  const { coverage } = delegationWords;
  if (!answered || !delegates || source?.name !== coverage.fr(answered, delegates)) return null;
  return coverage[lang](answered, delegates);
}

/** The known results and the amount spent. `href` leads to their sources. */
export function resultFigures(results: readonly MissionResult[], lang: Lang, href: string): LargeFigure[] {
  const shown = [...resultMeasures, 'spent'].flatMap((name) => results.filter((one) => one.measure === name));
  return shown.map((one) => ({
    value: missionMeasures[one.measure].unit
      ? resultSaid(one.measure, one.value, lang)
      : sumShort(String(one.value), 'money', lang),
    label: missionMeasures[one.measure].name[lang],
    note: coverageOf(one, lang) ?? formatPartialDate(one.asOf, lang),
    href,
  }));
}

/** A mission's results. Until it has any: its companies, and all their sectors. */
export function missionFigures(mission: Mission, day: string, lang: Lang, href: string): LargeFigure[] {
  const results = resultFigures(mission.results, lang, `${href}#sources`);
  if (results.length > 0) return results;
  const sectors = new Set(
    delegationOf(mission).flatMap((actor) => sectorsOf(actor).map((one) => one.name.fr)),
  );
  const counts = [
    { label: delegationWords.delegates[lang], count: delegatesOf(mission).length },
    { label: delegationWords.sectors[lang], count: sectors.size },
  ];
  return counts
    .filter(({ count }) => count > 0)
    .map(({ label, count }) => ({
      label,
      value: formatNumber(count, lang),
      note: formatPartialDate(day, lang),
      href: `${href}#delegation`,
    }));
}
