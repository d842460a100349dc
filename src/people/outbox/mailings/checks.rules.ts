// What must not leave unannounced: another tool's merge tags, and links that disappoint their reader.
import { sha256 } from '#kit/base/ids.ts';

const fieldName =
  '(?:pr[ée]nom|nom|(?:first|last|full|sur)[ _]?name|name|e-?mail|civilit[ée]|soci[ée]t[ée]|entreprise|company)';

/** Fields between braces are checked with Totem's own, which stops Brevo's. */
const foreignTagPatterns: readonly RegExp[] = [
  // Mailchimp. An editor may have written its stars as underscores.
  /[*_]\|[^|\n]{1,60}\|[*_]/g,
  // Mailjet, Constant Contact
  /\[\[[^\]\n]{0,60}\p{L}[^\]\n]{0,60}\]\]/gu,
  // MailerLite, and template languages
  /\{\$[^}\n]{1,60}\}|\$\{[^}\n]{1,60}\}/g,
  // Campaign Monitor, Sendy, MailPoet
  /\[(?:[^\]\n]{1,40},\s?fallback=|(?:subscriber|link|user):)[^\]\n]{0,60}\]/gi,
  /<\/?(?:unsubscribe|webversion|preferences|forwardtoafriend)>/gi,
  new RegExp(`\\[(?:${fieldName}|unsubscribe|webversion|mirror)\\](?!\\()`, 'gi'),
  // Word. French quotation marks have spaces inside.
  new RegExp(`«(?:${fieldName}|\\p{L}{1,30}(?:_\\p{L}{1,30}){1,5}|GreetingLine|AddressBlock)»`, 'giu'),
  /<<\p{L}[\p{L}\d_ ]{0,40}>>/gu,
  // ActiveCampaign, Salesforce, Zoho, Dolibarr
  /%%[^%\n]{1,60}%%|%[A-Z][A-Z_]{2,40}%(?![\dA-F]{2})|\$\[[^\]\n]{1,60}\]\$/g,
  new RegExp(`(?<!%)(##?|%)${fieldName}\\1`, 'gi'),
  /__(?:FIRSTNAME|LASTNAME|EMAIL|UNSUBSCRIBE)__/g,
];

export function foreignTags(markdown: string): string[] {
  const text = markdown.replace(/\\([^\p{L}\p{N}\s])/gu, '$1');
  return [...new Set(foreignTagPatterns.flatMap((pattern) => text.match(pattern) ?? []))];
}

/** An address of the site. `unpublished` leads nowhere. */
export interface DoubtfulLink {
  readonly url: string;
  readonly kind: 'unpublished' | 'cancelled' | 'past' | 'membersOnly';
  readonly title: string | null;
}

/** The addresses of this site in a text, alone on their line or not. */
export function linksTo(publicUrl: string, markdown: string): string[] {
  const urls = markdown.replace(/\\([-_.])/g, '$1').match(/https?:\/\/[\w.:/%-]*\w/g) ?? [];
  return [...new Set(urls.filter((url) => url.startsWith(`${publicUrl}/`)))];
}

function linkKey({ url, kind }: DoubtfulLink): string {
  return sha256(`${kind} ${url}`).slice(0, 10);
}

/** For the form's hidden field. */
export function linksSeenOf(links: readonly DoubtfulLink[]): string {
  return links.map(linkKey).join('.');
}

export function unseenLinks(links: readonly DoubtfulLink[], seen: string): DoubtfulLink[] {
  return links.filter((link) => !seen.split('.').includes(linkKey(link)));
}
