import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { needAudiences, untilText } from '#register/actors/needs/cells.rules.ts';
import { hasLapsed, type Need, needNames, needText } from '#register/actors/needs/need.rules.ts';
import { needWords } from './messages.ts';

/** The public needs, on a company's page. */
export function PublicNeeds({ needs, lang }: { needs: readonly Need[]; lang: Lang }): VNode | null {
  if (needs.length === 0) return null;
  return (
    <section class="stack" data-gap="small" aria-labelledby="needs">
      <h2 id="needs">{needWords.lookingFor[lang]}</h2>
      <ul class="need-cards">
        {needs.map((need) => (
          <li key={need.kind}>
            <strong>{needText(need, lang)}</strong>
            {need.note && (
              <p>
                <bdi>{need.note}</bdi>
              </p>
            )}
            <p class="muted">{untilText(need, lang)}</p>
          </li>
        ))}
      </ul>
    </section>
  );
}

/** A need with its audience and its end, for the team and the company. */
export function NeedSummary({ need, lang, day }: { need: Need; lang: Lang; day: string }): VNode {
  const isOver = hasLapsed(need, day);
  const state = isOver ? needWords.lapsed : needAudiences[need.isPublic ? 'public' : 'team'];
  return (
    <div class="need-summary">
      <p>
        <strong>{needText(need, lang, needNames)}</strong>{' '}
        <span class="badge" data-tone={need.isPublic && !isOver ? 'success' : undefined}>
          {state[lang]}
        </span>{' '}
        <span class="muted">{untilText(need, lang)}</span>
      </p>
      {need.note && (
        <p>
          <bdi>{need.note}</bdi>
        </p>
      )}
    </div>
  );
}
