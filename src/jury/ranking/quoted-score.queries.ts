import type { Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { JuryCall, Reader } from '../model/call.rules.ts';
import { readJury } from '../panels/queries.ts';
import { finalRanking } from './queries.ts';

const unscored = { fr: 'aucune note attribuée', en: 'no score given' } as const;

export type QuotedScore = (applicationId: string, lang: Lang) => string;

/** Each application's mean as a letter gives it, « 3,5 / 5 », in the last round that it was in. Checks no right. */
export async function quotedScores(ctx: Reader, call: JuryCall): Promise<QuotedScore> {
  const first = await readJury(ctx, call);
  const ranking = first && (await finalRanking(ctx, first));
  const last = ranking?.round.firstRound ? await readJury(ctx, ranking.round) : first;
  const rows = new Map(ranking?.applications.map((row) => [row.application.id, row]));
  return (applicationId, lang) => {
    const row = rows.get(applicationId);
    const mean = (row?.leftOut ?? row)?.mean ?? null;
    const jury = row?.leftOut ? first : last;
    if (mean === null || !jury) return unscored[lang];
    return `${formatNumber(mean, lang)} / ${formatNumber(jury.panel.grid.scale.max, lang)}`;
  };
}
