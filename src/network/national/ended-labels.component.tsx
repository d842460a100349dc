// The line that reconciles the network's totals with the programme's results, where labels have ended.

import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { isOffered } from '#kit/context/areas.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { hasEnded } from '#label/public.ts';
import { asMinimum } from '#register/public.ts';
import { yearOf } from '../model/member.rules.ts';
import { networkProgress } from '../progress/national.queries.ts';
import { nationalLevels } from '../progress/national.rules.ts';
import { nationalWords } from './messages.ts';
import type { Network, Territory } from './network.rules.ts';
import { readNetwork } from './queries.ts';

function endedIn({ territories }: Network): Territory[] {
  return territories.filter(({ label }) => label && hasEnded(label));
}

/** A past year's network includes these territories. Today's leaves them out, and the results do not. */
export async function endedLabelsNote(visit: Visit, network: Network): Promise<VNode | null> {
  const { ctx, lang } = visit;
  const w = inLang(nationalWords, lang);
  const namesOf = (all: readonly Territory[]): string => all.map((one) => one.name[lang]).join(', ');
  if (network.followsResults) {
    const ended = endedIn(network);
    return ended.length > 0 ? <p>{w.includesEnded(ended.length, namesOf(ended))}</p> : null;
  }
  const today = civilDay(ctx.now());
  const year = yearOf(today);
  const isPresent = network.day === today && network.years.latest === year;
  if (!isPresent || !isOffered(visit.site, { path: '/programme' })) return null;
  const listed = new Set(network.territories.map((one) => one.key));
  const leftOut = endedIn(await readNetwork(ctx, { scope: 'results' })).filter(
    (one) => one.figures.jobs && !listed.has(one.key),
  );
  if (leftOut.length === 0) return null;
  const { total } = nationalLevels(await networkProgress(ctx, year), 'jobs');
  if (!total) return null;
  return (
    <p>
      {w.withEnded(namesOf(leftOut), asMinimum(formatNumber(total.value, lang), total, lang))}{' '}
      <a href={visit.href('/programme')}>{w.resultsOf(year)}</a>
    </p>
  );
}
