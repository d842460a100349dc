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

// Markdown keeps only a list's first number. An item whose number does not follow starts another list, and so keeps its own.
parser.core.ruler.after('block', 'typed_numbers', (state) => {
  if (state.env['renumbersLists']) return;
  const lists = new Map<number, { open: MarkdownToken; next: number }>();
  state.tokens = state.tokens.flatMap((token) => {
    if (token.type.endsWith('_list_open'))
      lists.set(token.level + 1, { open: token, next: Number(token.attrGet('start') ?? 1) });
    const list = token.type === 'list_item_open' && token.info ? lists.get(token.level) : undefined;
    if (!list) return token;
    const number = Number(token.info);
    const follows = number === list.next;
    list.next = number + 1;
    if (follows) return token;
    const { level, markup, map } = list.open;
    const [start = 0, end = 0] = map ?? [];
    const line = token.map?.[0] ?? start;
    const shared = { level, markup, block: true };
    const close = Object.assign(new state.Token('ordered_list_close', 'ol', -1), shared);
    list.open.map = [start, line];
    list.open = Object.assign(new state.Token('ordered_list_open', 'ol', 1), shared);
    list.open.map = [line, end];
    if (number !== 1) list.open.attrSet('start', String(number));
    return [close, list.open, token];
  });
});

export type MarkdownToken = ReturnType<typeof parser.parse>[number];

/** For a document issued before release 0.9. */
export interface EarlierReading {
  /** Its text stopped at a tenth level of list. */
  readonly cutsDeepLists?: boolean;
  /** Its lists counted on from their first number. */
  readonly renumbersLists?: boolean;
}

export function markdownTokens(text: string, reading: EarlierReading = {}): MarkdownToken[] {
  return parser.parse(text, { ...reading });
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
