// The Markdown that people may type: headings, bold, italics, lists and links. Anything else, HTML included, stays as typed.
// The browser's preview uses this file too.
import MarkdownIt from 'markdown-it';

export function isWebAddress(address: string): boolean {
  return /^https?:\/\//i.test(address) && URL.canParse(address);
}

/** A page of this site, a web address, an e-mail address or a telephone number. */
export function isLinkAddress(address: string): boolean {
  return isWebAddress(address) || /^(\/(?![/\\])|mailto:|tel:)\S*$/.test(address);
}

/** The parser reads no list below this level. */
export const listDepthMax = 9;

const parser = new MarkdownIt('zero', { breaks: true, linkify: true });
parser.enable(['heading', 'emphasis', 'list', 'link', 'linkify', 'newline']);
parser.linkify.set({ fuzzyLink: false, fuzzyEmail: false }).add('//', null);
parser.validateLink = isLinkAddress;

// The parser would drop a tenth level of list, and all that follows. Deeper items become paragraphs of the ninth.
parser.block.ruler.before('list', 'deep_item', (state, line) => {
  if (state.level < 2 * listDepthMax || state.env['cutsDeepLists']) return false;
  const content = state.getLines(line, line + 1, state.blkIndent, false).trim();
  if (!/^([-+*]|\d{1,9}[.)])(\s|$)/.test(content)) return false;
  state.line = line + 1;
  state.push('paragraph_open', 'p', 1);
  Object.assign(state.push('inline', '', 0), { content, children: [] });
  state.push('paragraph_close', 'p', -1);
  return true;
});

/**
 * Follows a sign that is to be shown as it is, or precedes an indent that is to be kept. It is invisible (U+034F), so a
 * converted plain text looks as typed in its form. A backslash cannot do this: stored Markdown shows its backslashes.
 */
export const literalMark = '\u034f';

parser.inline.ruler.before('text', 'literal', (state, silent) => {
  const sign = state.src.charAt(state.pos);
  if (state.src[state.pos + 1] !== literalMark || !'*_[]'.includes(sign)) return false;
  if (!silent) state.pending += sign;
  state.pos += 2;
  return true;
});

parser.core.ruler.push('literal', ({ tokens }) => {
  for (const token of tokens.flatMap(({ children }) => children ?? []))
    token.content = token.content
      .replace(/^\u034f[ \t]+/, (indent) => indent.replaceAll('\t', '    ').replaceAll(' ', '\u00a0'))
      .replace(/(?<=^|[!-~])\u034f/g, '');
});

export type MarkdownToken = ReturnType<typeof parser.parse>[number];

export function markdownTokens(text: string, cutsDeepLists = false): MarkdownToken[] {
  return parser.parse(text, { cutsDeepLists });
}

/** One `inline` token: a table's cell has no heading or list. */
export function inlineTokens(text: string): MarkdownToken[] {
  return parser.parseInline(text, {});
}

export function inlineHtml(text: string, href?: MarkdownOptions['href']): string {
  return htmlOf(inlineTokens(text), href);
}

/** The tag of the highest heading, such as `h2`. */
export function highestHeading(tokens: readonly MarkdownToken[]): string | undefined {
  return tokens.flatMap(({ type, tag }) => (type === 'heading_open' ? [tag] : [])).sort()[0];
}

interface MarkdownOptions {
  /** The `highestHeading` of the whole text, where this is only a part of it. */
  readonly highest?: string;
  /** The level of the text's highest heading; the others are one level below. */
  readonly topHeading?: number;
  /** Rewrites the address of each link. */
  readonly href?: (address: string) => string;
}

export function markdownHtml(text: string, options: MarkdownOptions = {}): string {
  const tokens = parser.parse(text, {});
  const { topHeading = 2, href, highest = highestHeading(tokens) } = options;
  const headings = tokens.filter(({ type }) => type.startsWith('heading_'));
  for (const heading of headings) heading.tag = `h${topHeading + Number(heading.tag !== highest)}`;
  return htmlOf(tokens, href);
}

function htmlOf(tokens: MarkdownToken[], href: MarkdownOptions['href']): string {
  for (const link of tokens.flatMap(({ children }) => children ?? []))
    if (href && link.type === 'link_open') link.attrSet('href', href(String(link.attrGet('href'))));
  return parser.renderer.render(tokens, parser.options, {});
}

/** The first paragraph, without its marks and with each link reduced to its text. */
export function firstParagraph(text: string): string {
  const tokens = parser.parse(text, {});
  const first = tokens.find((_, rank) => tokens[rank - 1]?.type === 'paragraph_open');
  return (first?.children ?? [])
    .map(({ type, content }) => (type.endsWith('break') ? '\n' : content))
    .join('');
}
