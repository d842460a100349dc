import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Comparison } from './comparison.rules.ts';
import { type Measure, measureText, shareText, standingOf } from './measures.rules.ts';
import { groupName } from './notes.rules.ts';
import { comparisonWords } from './page.messages.ts';
import { frequentTags } from './specialities.rules.ts';
import { tagName } from './tags.rules.ts';
import { numberText, rankText } from './words.rules.ts';

/** For lists that give no speciality. It names the sector that a reader of their counts would take for one. */
export function noSpecialityText(comparisons: readonly Comparison[], lang: Lang): string {
  const w = inLang(comparisonWords, lang);
  const nearest = comparisons.flatMap(({ list: { counts }, own, country }) =>
    frequentTags(counts.tags, own.tally, country.tally)
      .slice(0, 1)
      .map(({ tag, count, total }) => {
        const [here, all] = [
          shareText(count / own.tally.companies),
          shareText(total / country.tally.companies),
        ];
        return w.nearSpeciality(tagName(tag)[lang], here[lang], all[lang], counts.tags.length);
      }),
  );
  return [w.noSpeciality, ...nearest].join(' ');
}

export function standingText(comparison: Comparison, measure: Measure, lang: Lang): string {
  const { own, group, country } = comparison;
  const w = inLang(comparisonWords, lang);
  if (measure.of(own) === 0) return w.noRank;
  const { rank, tied } = standingOf(own, group, measure.of);
  const [size, among] = [numberText(group.length + 1), groupName(comparison)];
  const scale = measure.isPerInhabitant
    ? w.average(measureText(measure, country)[lang])
    : w.share(
        shareText(measure.of(own) / measure.of(country))[lang],
        shareText(own.population / country.population)[lang],
      );
  return `${w.rank(rankText(rank)[lang], tied > 0, size[lang], among[lang])} ${scale}`;
}
