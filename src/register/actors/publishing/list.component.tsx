import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { linesMax } from './listed.rules.ts';
import { publishingWords } from './messages.ts';

const openLinesMax = 20;

interface ItemList {
  readonly title: string;
  readonly lines: readonly string[];
  /** If there are more than these lines. */
  readonly count?: number;
}

/** What a form would publish, and what it would not. `listed` is posted with the form, to tell the action what was shown. */
export function itemLists(lists: readonly ItemList[], lang: Lang, listed?: string): VNode {
  return (
    <>
      {listed !== undefined && <input type="hidden" name="listed" value={listed} />}
      {lists
        .filter(({ lines }) => lines.length > 0)
        .map(({ title, lines, count = lines.length }) => (
          <details key={title} open={count <= openLinesMax}>
            <summary>{`${title} (${count})`}</summary>
            <ul>
              {lines.slice(0, linesMax).map((line, rank) => (
                <li key={rank}>{line}</li>
              ))}
            </ul>
            {count > linesMax && <p>{publishingWords.more[lang](count - linesMax)}</p>}
          </details>
        ))}
    </>
  );
}
