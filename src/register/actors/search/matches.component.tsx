// How every search shows why something was found.
import type { ComponentChildren, VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { type Need, needLabels } from '../needs/need.rules.ts';
import { hasMatch, markExcerpt, markMatches } from './index/marks.rules.ts';
import { matchWords } from './messages.ts';

interface MarkedProps {
  readonly text: string;
  readonly query: string;
  /** Only a few lines, around the match. */
  readonly isExcerpt?: boolean;
}

export function Marked({ text, query, isExcerpt }: MarkedProps): VNode {
  return (
    <>
      {(isExcerpt ? markExcerpt : markMatches)(text, query).map((part, at) =>
        part.isMarked ? <mark key={at}>{part.text}</mark> : part.text,
      )}
    </>
  );
}

interface NotesProps {
  readonly needs: readonly Need[] | undefined;
  readonly query: string;
  readonly lang: Lang;
}

/** A card shows the note of a need when the search is found in it, and always that for investors, which has the amount sought. */
export function MatchingNotes({ needs = [], query, lang }: NotesProps): VNode {
  return (
    <>
      {needs.map(
        ({ kind, note }) =>
          note &&
          (kind === 'investors' || hasMatch(note, query)) && (
            <p key={kind} class="muted">
              {kind !== 'investors' || needs.length > 1 ? `${needLabels[kind][lang]} · ` : ''}
              <Marked text={note} query={query} />
            </p>
          ),
      )}
    </>
  );
}

export function PartialMatches({ lang, children }: { lang: Lang; children: ComponentChildren }): VNode {
  return (
    <section class="stack partial-matches" aria-labelledby="partial-matches">
      <div>
        <h2 id="partial-matches">{matchWords.partial[lang]}</h2>
        <p class="muted">{matchWords.partialHint[lang]}</p>
      </div>
      {children}
    </section>
  );
}
