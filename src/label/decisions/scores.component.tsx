import type { VNode } from 'preact';
import { scoreText } from '#jury/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { AreaLink } from '../core/area-link.component.tsx';
import { juryResultsWords } from '../scoring/results.messages.ts';
import type { DossierScore } from '../scoring/results.queries.ts';

interface Props {
  readonly visit: Visit;
  readonly score: DossierScore;
}

/** A dossier's mean score, with the link to its session's results. */
export function ScoreFact({ visit, score }: Props): VNode {
  const { lang } = visit;
  const w = inLang(juryResultsWords, lang);
  return (
    <Fact term={w.expertScores}>
      {w.meanOf(scoreText(score.mean, lang), scoreText(score.max, lang), score.reviews)}{' '}
      <AreaLink visit={visit} path={`/jury/${score.session}/resultats`}>
        {w.title}
      </AreaLink>
    </Fact>
  );
}
