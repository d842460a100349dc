// The Markdown of a mail: a post's, except that web addresses and the signature stay exactly as they are written.
import { literalMark, type MarkdownToken, markdownTokens } from './markdown.ts';
import { literalStarts, withoutLiteralMarks } from './plain-text.ts';

export type MailFormat = 'plain' | 'markdown';

const bareAddress = /(?<!\]\(<?)https?:\/\/[^\s*[\]\p{M}]+/giu;

/** A personal link may hold or end with `_` and `-`, which Markdown would take from it. So bare addresses stay text. */
export function mailTokens(text: string): MarkdownToken[] {
  return markdownTokens(text.replace(bareAddress, (address) => address.replace(/[:_]/g, `$&${literalMark}`)));
}

/** A text without any formatting is sent as it was typed. */
export function formatOf(text: string): MailFormat {
  const tokens = mailTokens(text).flatMap((token) => [token, ...(token.children ?? [])]);
  return tokens.some(({ type }) => type.endsWith('_open') && type !== 'paragraph_open')
    ? 'markdown'
    : 'plain';
}

/** For a name or a cell that goes into a formatted text, and must format nothing. */
export function literalValue(value: string): string {
  const signs = /https?:\/\/[^\s*[\]]+|(?<=[\p{L}\d])_(?=[\p{L}\d])|([*_[\]])/giu;
  return literalStarts(value.replace(signs, (found, sign) => (sign ? sign + literalMark : found)));
}

/** A mail has no page for `[text](/agenda)` to start from. */
export function withFullLinks(text: string, publicUrl: string): string {
  return text.replace(/\]\((?=\/(?![/\\]))/g, () => `](${publicUrl}`);
}

/** The formatted text, then its signature and what follows it. */
export function splitSignature(body: string): [text: string, signature: string] {
  const start = body.lastIndexOf('\n\n-- \n');
  return start < 0 ? [body, ''] : [body.slice(0, start), body.slice(start)];
}

function inlineText(tokens: readonly MarkdownToken[]): string {
  let [text, address] = ['', ''];
  for (const token of tokens) {
    if (token.type === 'link_open') address = String(token.attrGet('href')).replace(/^(?:mailto|tel):/, '');
    else if (token.type === 'link_close') text += text.endsWith(address) ? '' : ` (${address})`;
    else text += token.type.endsWith('break') ? '\n' : token.content;
  }
  return text;
}

/** For the text part, and for pages that quote the mail. A link gives its address after its text. */
export function plainMail(body: string, format: MailFormat | null | undefined): string {
  if (format !== 'markdown') return body;
  const [markdown, signature] = splitSignature(body);
  let text = '';
  for (const { type, level, info, markup, children } of mailTokens(markdown)) {
    if (level === 0 && type.endsWith('_open')) text += '\n';
    if (type === 'list_item_open') text += `${' '.repeat(level - 1)}${info ? info + markup : '-'} `;
    if (children) text += `${inlineText(children)}\n`;
  }
  return withoutLiteralMarks(text.trim()) + signature;
}
