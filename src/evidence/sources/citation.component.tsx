import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { scopeKindOfMandate } from '#kit/context/scope.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type Mark as MarkLetter, marks, type Source } from '../core/figure.rules.ts';
import { evidenceWords } from '../core/messages.ts';

/** How well a statement is established, in a word. Its full meaning is shown on hover. */
export function Mark({ visit, mark, of }: { visit: Pick<Visit, 'lang'>; mark: MarkLetter; of?: string }) {
  const meaning = inLang(evidenceWords, visit.lang)[mark];
  return (
    <abbr class="mark" data-mark={mark} title={meaning}>
      {of && `${of} `}
      {evidenceWords.badges[visit.lang][mark]}
    </abbr>
  );
}

/**
 * The legend of the four marks: on every page that shows one. In a team's workspace it is folded, and the page's marks with it,
 * unless the page `isProof`.
 */
export function MarksKey({ visit, isProof = false }: { visit: Visit; isProof?: boolean }): VNode {
  const w = inLang(evidenceWords, visit.lang);
  const { acting } = visit.viewer;
  const legend = (
    <ul class="marks-key">
      {marks.map((mark) => (
        <li key={mark}>
          <span class="mark" data-mark={mark}>
            {w.badges[mark]}
          </span>{' '}
          {(mark === 'P' || mark === 'I') && w[mark]}
        </li>
      ))}
    </ul>
  );
  const isTeamWork = visit.site.menu && acting && scopeKindOfMandate(acting) === 'territory';
  if (isProof || !isTeamWork) return <section aria-label={w.marksKey}>{legend}</section>;
  return (
    <details class="marks-toggle">
      <summary>{w.showMarks}</summary>
      {legend}
    </details>
  );
}

/** Who said it, where, when: a link to the page when it was recorded, and the plain fact when it was not. */
export function SourceLine({ visit, source }: { visit: Pick<Visit, 'lang'>; source: Source | null }) {
  const w = inLang(evidenceWords, visit.lang);
  if (source === null) return <span class="unknown">{w.noSource}</span>;
  const title = source.title[visit.lang];
  return (
    <span class="source-line">
      {source.url ? (
        <a href={source.url} rel="external">
          {source.publisher}
        </a>
      ) : (
        source.publisher
      )}
      , {title}
      {source.published && <>, {formatPartialDate(source.published, visit.lang)}</>}
      {source.url === null && (
        <> ({source.internal ? w.internal : <span class="unknown">{w.noPage}</span>})</>
      )}
    </span>
  );
}
