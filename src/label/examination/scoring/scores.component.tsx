import type { VNode } from 'preact';
import { shortened } from '#champions/public.ts';
import { ScoreRange, scoreText } from '#jury/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { isOffered } from '#kit/context/areas.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Card, type CardRow, CardRows } from '#kit/ui/record/card.tsx';
import type { SessionResult } from './ranks.queries.ts';
import { juryResultsWords } from './results.messages.ts';

const nameMax = 56;

/** Each criterion's mean, within the range of the scores given. It names no expert. */
export function ScoresCard({ visit, scores }: { visit: Visit; scores: SessionResult | null }): VNode {
  const { lang } = visit;
  const w = inLang(juryResultsWords, lang);
  if (!scores || scores.mean === null)
    return (
      <Card title={w.expertScores}>
        <p class="muted">{w.noScoreYet}</p>
      </Card>
    );
  const rows = scores.grid.map(({ key, name }): CardRow => {
    const { mean = null, lowest = null, highest = null } = scores.criteria.get(key) ?? {};
    const range = w.scoreRange(scoreText(lowest, lang), scoreText(highest, lang));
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
            <ScoreRange label={range} scale={scores.scale} points={[lowest ?? mean, mean, highest ?? mean]} />
          )}
        </>
      ),
    };
  });
  const path = `/jury/${scores.session}/resultats`;
  const title = w.meanOf(scoreText(scores.mean, lang), scoreText(scores.scale.max, lang));
  return (
    <Card
      title={title}
      link={isOffered(visit.ctx, { path }) && { href: visit.href(path), label: w.toReviews(scores.scored) }}
    >
      {scores.filed && (
        <p class={scores.filed.isLast ? 'field-hint' : 'lead'}>{w.ofVersion(scores.filed.version)}</p>
      )}
      <CardRows rows={rows} />
    </Card>
  );
}
