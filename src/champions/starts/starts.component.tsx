import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Owner } from '../core/cohort.rules.ts';
import { rankingPath } from '../core/paths.rules.ts';
import { startWords } from './messages.ts';

/** The ways to begin a selection without writing rules. The programme office has no table. */
export function Starts({ visit, owner }: { visit: Visit; owner: Owner }): VNode {
  const w = inLang(startWords, visit.lang);
  const byHand = { title: w.byHand, text: w.byHandHint, path: '/territoire/acteurs', label: w.openTable };
  const byRanking = {
    title: w.byRanking,
    text: w.byRankingHint,
    path: rankingPath(owner.kind),
    label: w.openRankings,
  };
  return (
    <div class="columns">
      {(owner.kind === 'territory' ? [byHand, byRanking] : [byRanking]).map(
        ({ title, text, path, label }, rank) => (
          <div key={path} class="panel stack" data-gap="small">
            <h2>{title}</h2>
            <p>{text}</p>
            <p>
              <a class="button" data-kind={rank > 0 ? 'secondary' : undefined} href={visit.href(path)}>
                {label}
              </a>
            </p>
          </div>
        ),
      )}
    </div>
  );
}
