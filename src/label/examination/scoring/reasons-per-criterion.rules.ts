import { meanOf, type ScoreScale, shareOf } from '#jury/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { typedNumber } from '#kit/base/numbers.ts';
import { withoutNames } from '../../model/expert-names.rules.ts';

/** What one expert said of one criterion, in an opinion given and counted. In points; null: does not pronounce. */
export interface CriterionOpinion {
  readonly criterion: string;
  readonly score: number | null;
  readonly reason: string;
}

/** Why, or why not, on one criterion: what a candidate is told, without a word of who said it. */
export interface CriterionReasons {
  readonly criterion: string;
  readonly name: Said;
  /** `divided`: the experts are two fifths of the scale apart or more. `unknown`: none of them scored it. */
  readonly verdict: 'strong' | 'fair' | 'weak' | 'divided' | 'unknown';
  /** In points, to one decimal. */
  readonly mean: number | null;
  readonly said: Said;
  /** The reasons as they were written, in the language they were written in. */
  readonly remarks: readonly string[];
}

/** Shares of the scale: ours, as the calls give no threshold (F1.9). */
const [strongFrom, weakUnder, dividedFrom] = [0.7, 0.5, 0.4];

const verdicts = {
  strong: { fr: 'point fort', en: 'a strength' },
  fair: { fr: 'point à consolider', en: 'needs strengthening' },
  weak: { fr: 'point insuffisant', en: 'insufficient' },
  divided: { fr: 'avis partagés', en: 'opinions are divided' },
} as const;

/**
 * « Pourquoi », « pourquoi non »: the reasons per criterion from the record (J17.12, JRY-20). `names` are those of the experts, taken out
 * of what they wrote. Remarks are in alphabetical order on each criterion: their order never tells which are of one person.
 */
export function reasonsPerCriterion(of: {
  readonly criteria: readonly { readonly key: string; readonly name: Said }[];
  readonly scale: ScoreScale;
  readonly opinions: readonly CriterionOpinion[];
  readonly names: readonly string[];
}): CriterionReasons[] {
  return of.criteria.map(({ key, name }) => {
    const own = of.opinions.filter((one) => one.criterion === key);
    const scores = own.flatMap((one) => one.score ?? []);
    const exact = meanOf(scores);
    const mean = exact === null ? null : Math.round(exact * 10) / 10;
    const verdict = verdictOf(scores, exact, of.scale);
    const remarks = own.map((one) => withoutNames(one.reason.trim(), of.names)).filter((one) => one !== '');
    return {
      ...{ criterion: key, name, verdict, mean, remarks: [...new Set(remarks)].sort() },
      said: sentence({ key, name, verdict, mean, max: of.scale.max, count: scores.length }),
    };
  });
}

function verdictOf(
  scores: readonly number[],
  mean: number | null,
  scale: ScoreScale,
): CriterionReasons['verdict'] {
  if (mean === null) return 'unknown';
  const share = shareOf(mean, scale);
  const apart = shareOf(Math.max(...scores), scale) - shareOf(Math.min(...scores), scale);
  if (apart >= dividedFrom - 1e-9) return 'divided';
  if (share >= strongFrom - 1e-9) return 'strong';
  return share < weakUnder - 1e-9 ? 'weak' : 'fair';
}

function sentence(of: {
  readonly key: string;
  readonly name: Said;
  readonly verdict: CriterionReasons['verdict'];
  readonly mean: number | null;
  readonly max: number;
  readonly count: number;
}): Said {
  const { key, name, verdict, mean, max, count } = of;
  if (verdict === 'unknown' || mean === null)
    return {
      fr: `${key}. ${name.fr}\u00a0: aucun expert ne s’est prononcé.`,
      en: `${key}. ${name.en}: no expert scored this criterion.`,
    };
  const { fr, en } = verdicts[verdict];
  const given = { fr: typedNumber(String(mean), 'fr'), en: String(mean) };
  return {
    fr: `${key}. ${name.fr}\u00a0: ${fr}, ${given.fr} sur ${max} en moyenne (${count} avis).`,
    en: `${key}. ${name.en}: ${en}, ${given.en} out of ${max} on average (${count} ${count === 1 ? 'review' : 'reviews'}).`,
  };
}
