// The HTML part of a mail, made from its text. It loads nothing from the network. Mail programs need tables and inline styles.
import MarkdownIt from 'markdown-it';
import { type ComponentChildren, h, type VNode } from 'preact';
import { renderToString } from 'preact-render-to-string';
import type { Lang, Said } from '../base/i18n.ts';
import { cardsAndTexts, type MailCard } from '../formats/mail-cards.ts';
import { type MailFormat, mailTokens, splitSignature } from '../formats/mail-markdown.ts';
import { isWebAddress, type MarkdownToken } from '../formats/markdown.ts';
import { documentColours } from '../pdf/document-colours.ts';
import { Card, type MailImage } from './mail-card.tsx';

export interface MailPage {
  readonly subject: string;
  readonly text: string;
  readonly format?: MailFormat | null;
  readonly lang: Lang;
  readonly sender: string;
  /** `#rrggbb`. Totem's own without one. */
  readonly colour: string | null;
  readonly logo: MailImage | null;
  /** The sender's name is then the logo's text alternative. */
  readonly hidesName?: boolean;
  readonly unsubscribeUrl: string | null;
  readonly cards?: readonly MailCard[];
  /** The cards' pictures, by their hash. */
  readonly images?: ReadonlyMap<string, MailImage>;
  /** The lines above the link to unsubscribe. */
  readonly footer?: readonly string[];
}

const words = {
  open: { fr: 'Ouvrir le lien', en: 'Open the link' },
  unsubscribe: { fr: 'Se désabonner de ces envois groupés', en: 'Unsubscribe from these mailings' },
} as const satisfies Record<string, Said>;

const ink = '#12232b';
const softInk = '#41545d';
const font = "-apple-system,'Segoe UI',Roboto,Helvetica,Arial,sans-serif";
const centred = { align: 'center', width: '100%', cellpadding: '0', cellspacing: '0' };
const wrapping = 'overflow-wrap:anywhere;word-break:break-word';

const { linkify } = new MarkdownIt();
linkify.set({ fuzzyLink: false, fuzzyEmail: true }).add('//', null).add('ftp:', null);

/** A link always shows its own address. */
function linked(line: string, colour: string): ComponentChildren[] {
  const parts: ComponentChildren[] = [];
  let end = 0;
  for (const { index, lastIndex, url, raw } of linkify.match(line) ?? []) {
    parts.push(
      line.slice(end, index),
      <a href={url} style={`color:${colour}`}>
        {raw}
      </a>,
    );
    end = lastIndex;
  }
  return [...parts, line.slice(end)];
}

/** A line that is only a personal link, which is what the mail asks its reader to open. */
function isPersonalLink(line: string): boolean {
  return /^\S+\/[\w-]{43}$/.test(line) && isWebAddress(line);
}

interface BlockProps {
  readonly text: string;
  readonly lang: Lang;
  readonly deep: string;
}

function LinkButton({ text, lang, deep }: BlockProps): VNode {
  const button = `display:inline-block;margin:10px 0 6px;padding:10px 20px;border-radius:6px;background:${deep}`;
  return (
    <>
      <a href={text} style={`${button};color:#ffffff;font-weight:600;text-decoration:none`}>
        {words.open[lang]}
      </a>
      <br />
      <span style={`font-size:12px;color:${softInk}`}>{text}</span>
    </>
  );
}

function Paragraph({ text, lang, deep }: BlockProps): VNode {
  if (text.trim() === '---') return <hr style="margin:24px 0;border:0;border-top:1px solid #cbd6d8" />;
  const isSignature = text.startsWith('-- \n');
  const lines = text.split('\n').slice(isSignature ? 1 : 0);
  const look = isSignature
    ? `padding-top:16px;border-top:1px solid #cbd6d8;font-size:14px;color:${softInk}`
    : '';
  return (
    <p style={`margin:0 0 16px;white-space:pre-wrap;${look}`}>
      {lines.map((line, rank) => (
        <>
          {rank > 0 && <br />}
          {isPersonalLink(line) ? <LinkButton text={line} lang={lang} deep={deep} /> : linked(line, deep)}
        </>
      ))}
    </p>
  );
}

const tagStyles: Readonly<Record<string, string>> = {
  p: 'margin:0 0 16px',
  h2: 'margin:24px 0 8px;font-size:19px;line-height:1.3',
  ul: 'margin:0 0 16px;padding-left:24px',
  ol: 'margin:0 0 16px;padding-left:48px',
};

/** Takes tokens until the element that holds them closes. */
function formatted(
  tokens: Iterator<MarkdownToken>,
  look: Omit<BlockProps, 'text'>,
  isInLink = false,
): ComponentChildren[] {
  const nodeOf = (token: MarkdownToken): ComponentChildren => {
    const { type, content, children } = token;
    if (children) return formatted(children.values(), look);
    if (type.endsWith('break')) return <br />;
    if (token.nesting === 0 && isInLink) return content;
    if (token.nesting === 0)
      return isPersonalLink(content) ? <LinkButton {...look} text={content} /> : linked(content, look.deep);
    const tag = type === 'heading_open' ? 'h2' : token.tag;
    const inside = formatted(tokens, look, isInLink || tag === 'a');
    const style = tag === 'a' ? `color:${look.deep}` : tagStyles[tag];
    return token.hidden ? inside : h(tag, { ...Object.fromEntries(token.attrs ?? []), style }, inside);
  };
  const nodes: ComponentChildren[] = [];
  for (let next = tokens.next(); !next.done && next.value.nesting >= 0; next = tokens.next())
    nodes.push(nodeOf(next.value));
  return nodes;
}

function Letter(mail: MailPage): VNode {
  const { text, format, lang, sender, colour, logo, unsubscribeUrl, cards = [], images, footer = [] } = mail;
  // `deep` can be read on white and on `wash`, and white can be read on it.
  const { deep, wash } = documentColours(colour ?? undefined);
  const [markdown, plain] = format === 'markdown' ? splitSignature(text) : ['', text];
  const paragraphs = plain.split(/\n\s*\n/).filter((one) => one.trim() !== '');
  const card = `margin:0 auto;max-width:600px;background:#ffffff;border-top:6px solid ${colour ?? deep};font-family:${font}`;
  return (
    <body style={`margin:0;padding:16px 8px;background:${wash}`}>
      <table role="presentation" {...centred} style={card}>
        <tr>
          <td style={`padding:24px 24px 0;font-size:20px;font-weight:700;color:${deep};${wrapping}`}>
            {logo && (
              <img
                src={`cid:${logo.cid}`}
                alt={mail.hidesName ? sender : ''}
                width={logo.width}
                height={logo.height}
                style="margin-right:12px;border:0;vertical-align:middle"
              />
            )}
            {!(logo && mail.hidesName) && <span style="vertical-align:middle">{sender}</span>}
          </td>
        </tr>
        <tr>
          <td style={`padding:24px 24px 8px;font-size:16px;line-height:1.5;color:${ink};${wrapping}`}>
            {cardsAndTexts(markdown, cards).map((part, rank) =>
              typeof part === 'string' ? (
                formatted(mailTokens(part).values(), { lang, deep })
              ) : (
                <Card
                  key={rank}
                  card={part}
                  image={images?.get(part.picture?.sha256 ?? '')}
                  lang={lang}
                  deep={deep}
                />
              ),
            )}
            {paragraphs.map((one, rank) => (
              <Paragraph key={rank} text={one} lang={lang} deep={deep} />
            ))}
          </td>
        </tr>
      </table>
      {footer.map((line) => (
        <p
          key={line}
          style={`margin:12px auto 0;max-width:560px;text-align:center;font-family:${font};font-size:13px;color:${softInk};${wrapping}`}
        >
          {line}
        </p>
      ))}
      {unsubscribeUrl && (
        <p style={`margin:16px 0;text-align:center;font-family:${font};font-size:13px`}>
          <a href={unsubscribeUrl} style={`color:${deep}`}>
            {words.unsubscribe[lang]}
          </a>
        </p>
      )}
    </body>
  );
}

export function mailHtml(mail: MailPage): string {
  const html = renderToString(
    <html lang={mail.lang}>
      <head>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <meta name="color-scheme" content="light" />
        <title>{mail.subject}</title>
      </head>
      <Letter {...mail} />
    </html>,
  );
  return `<!doctype html>${html}`;
}
