import { type ComponentChildren, Fragment, h } from 'preact';
import { render } from 'preact-render-to-string';
import { recentResults } from '../base/recent-results.ts';

const recent = recentResults<string>(48);
/** A larger part is drawn each time, so that little memory is held. */
const keyLengthMax = 50_000;

/**
 * An element's children, for `dangerouslySetInnerHTML`, memoized on `inputs` as JSON. It is for a long list that most edits leave as it
 * is. `draw` must depend on nothing else, not even a context; the first input names the part.
 */
export function memoizedMarkup(
  inputs: readonly [string, ...unknown[]],
  draw: () => ComponentChildren,
): { __html: string } {
  const key = JSON.stringify(inputs);
  const markup = (): string => render(h(Fragment, null, draw()));
  return { __html: key.length > keyLengthMax ? markup() : recent(key, markup) };
}
