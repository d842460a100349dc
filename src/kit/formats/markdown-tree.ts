// Markdown as data, for documents that are not HTML.
import {
  type EarlierReading,
  highestHeading,
  inlineTokens,
  isWebAddress,
  type MarkdownToken,
  markdownTokens,
} from './markdown.ts';

export interface MarkdownRun {
  readonly text: string;
  readonly bold: boolean;
  readonly italic: boolean;
  /** Web addresses only: a file has no site to resolve a path against. */
  readonly link: string | null;
}

export type MarkdownNode =
  | { readonly kind: 'paragraph'; readonly runs: readonly MarkdownRun[] }
  /** Level 1 for the text's highest headings, 2 for the others. */
  | { readonly kind: 'heading'; readonly level: 1 | 2; readonly runs: readonly MarkdownRun[] }
  /** `start` is null for a list of bullets. */
  | { readonly kind: 'list'; readonly start: number | null; readonly items: readonly MarkdownNode[][] };

export interface MarkdownReading extends EarlierReading {
  /** The `highestHeading` of the whole text, where this is only a part of it. */
  readonly highestOfWhole?: string;
}

export function markdownTree(
  text: string,
  { highestOfWhole, ...earlier }: MarkdownReading = {},
): MarkdownNode[] {
  const tokens = markdownTokens(text, earlier);
  const highest = highestOfWhole ?? highestHeading(tokens);
  const root: MarkdownNode[] = [];
  const containers = [root];
  const lists: MarkdownNode[][][] = [];
  for (const [rank, token] of tokens.entries()) {
    const container = containers.at(-1) ?? root;
    if (token.type.endsWith('_list_open')) {
      const items: MarkdownNode[][] = [];
      const start = token.tag === 'ol' ? Number(token.attrGet('start') ?? 1) : null;
      container.push({ kind: 'list', start, items });
      lists.push(items);
    } else if (token.type.endsWith('_list_close')) lists.pop();
    else if (token.type === 'list_item_open') {
      const item: MarkdownNode[] = [];
      lists.at(-1)?.push(item);
      containers.push(item);
    } else if (token.type === 'list_item_close') containers.pop();
    else if (token.type === 'inline') container.push(textNode(token, tokens[rank - 1]?.tag, highest));
  }
  return root;
}

export function inlineRuns(text: string): MarkdownRun[] {
  return inlineTokens(text).flatMap((inline) => textNode(inline).runs);
}

function textNode(inline: MarkdownToken, tag = 'p', highest = ''): Exclude<MarkdownNode, { kind: 'list' }> {
  const runs: MarkdownRun[] = [];
  const depth = { strong: 0, em: 0 };
  let link: string | null = null;
  for (const token of inline.children ?? []) {
    if (token.tag === 'strong' || token.tag === 'em') depth[token.tag] += token.nesting;
    else if (token.tag === 'a') {
      const address = String(token.attrGet('href'));
      link = isWebAddress(address) ? address : null;
    } else {
      const text = token.tag === 'br' ? '\n' : token.content;
      if (text !== '') runs.push({ text, bold: depth.strong > 0, italic: depth.em > 0, link });
    }
  }
  return tag === 'p'
    ? { kind: 'paragraph', runs }
    : { kind: 'heading', level: tag === highest ? 1 : 2, runs };
}
