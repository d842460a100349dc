// The sentence that heads a block. There is none where its values support none.
import { isSingular } from '#kit/base/grammar.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';

export interface ClaimedValue {
  readonly label: string;
  readonly text: string;
  readonly value: number | null;
  readonly isPartial?: boolean;
}

const nouns = {
  organisations: { fr: ['organisation', 'organisations'], en: ['organisation', 'organisations'] },
  companies: { fr: ['entreprise', 'entreprises'], en: ['company', 'companies'] },
} as const;

function countText(count: number, noun: keyof typeof nouns, lang: Lang): string {
  return `${formatNumber(count, lang)}\u00a0${nouns[noun][lang][isSingular(count, lang) ? 0 : 1]}`;
}

/** The largest of several groups, unless it is tied. */
export function leaderClaim(
  values: readonly ClaimedValue[],
  noun: keyof typeof nouns,
  lang: Lang,
): string | undefined {
  const [first, next] = values
    .filter((one) => !one.isPartial)
    .sort((a, b) => (b.value ?? 0) - (a.value ?? 0));
  if (!first?.value || !next || first.value === next.value) return undefined;
  const count = countText(first.value, noun, lang);
  return lang === 'fr'
    ? `En tête\u00a0: ${first.label}, avec ${count}`
    : `${first.label} leads, with ${count}`;
}

/** The latest whole year. Years are not compared, since each covers other companies. */
export function latestYearClaim(
  name: string,
  values: readonly ClaimedValue[],
  lang: Lang,
): string | undefined {
  const last = values.findLast((one) => one.value !== null && !one.isPartial);
  if (!last) return undefined;
  return lang === 'fr'
    ? `${name}\u00a0: ${last.text} en ${last.label}`
    : `${name}: ${last.text} in ${last.label}`;
}

export function foundedClaim(values: readonly ClaimedValue[], lang: Lang): string | undefined {
  const years = values.filter((one) => one.value !== null);
  const total = years.reduce((sum, one) => sum + (one.value ?? 0), 0);
  if (!years[0] || total < 2) return undefined;
  const count = countText(total, 'organisations', lang);
  return lang === 'fr'
    ? `${count} créées depuis ${years[0].label}`
    : `${count} founded since ${years[0].label}`;
}
