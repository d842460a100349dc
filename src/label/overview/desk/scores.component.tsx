import type { VNode } from 'preact';
import { shortened } from '#champions/public.ts';
import { scoreText } from '#jury/parts.tsx';
import type { ScoreScale } from '#jury/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { isOffered } from '#kit/context/areas.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Card, type CardRow, CardRows } from '#kit/ui/record/card.tsx';
import type { SessionResult } from '../ranks.queries.ts';
import { overviewWords } from './messages.ts';

const nameMax = 56;

/** Each criterion's mean, within the range of the scores given. It names no expert. */
export function ScoresCard({ visit, scores }: { visit: Visit; scores: SessionResult | null }): VNode {
  const { lang } = visit;
  const w = inLang(overviewWords, lang);
  if (!scores || scores.mean === null)
    return (
      <Card title={w.scores}>
        <p class="muted">{w.noScore}</p>
      </Card>
    );
  const rows = scores.grid.map(({ key, name }): CardRow => {
    const { mean = null, lowest = null, highest = null } = scores.criteria.get(key) ?? {};
    const range = w.range(scoreText(lowest, lang), scoreText(highest, lang));
    return {
      text: (
        <small title={name[lang]}>
          {key}. {shortened(name[lang], nameMax)}
        </small>
      ),
      end: (
        <>
          <b>{scoreText(mean, lang)}</b>
          {mean !== null && (
            <Range label={range} scale={scores.scale} points={[lowest ?? mean, mean, highest ?? mean]} />
          )}
        </>
      ),
    };
  });
  const path = `/jury/${scores.session}/resultats`;
  const title = w.mean(scoreText(scores.mean, lang), scoreText(scores.scale.max, lang));
  return (
    <Card
      title={title}
      link={isOffered(visit.ctx, { path }) && { href: visit.href(path), label: w.toReviews(scores.scored) }}
    >
      <CardRows rows={rows} />
    </Card>
  );
}

interface RangeProps {
  readonly label: string;
  readonly scale: ScoreScale;
  /** The lowest score, the mean and the highest. */
  readonly points: readonly [number, number, number];
}

function Range({ label, scale: { min, max }, points }: RangeProps): VNode {
  const [low = 0, mean = 0, high = 0] = points.map((score) =>
    Math.round(6 + (70 * (score - min)) / (max - min)),
  );
  return (
    <svg class="parts" width="82" height="12" role="img">
      <title>{label}</title>
      <rect data-tone="rest" x="4" y="4" width="74" height="4" rx="2" />
      <rect data-tone="light" x={low - 4} y="2" width={high - low + 8} height="8" rx="4" />
      <circle data-tone="dark" cx={mean} cy="6" r="6" />
    </svg>
  );
}
