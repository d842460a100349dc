import type { Said } from '#kit/base/i18n.ts';
import type { FileLimits } from '#kit/files/incoming-file.ts';
import { svgFault } from '#kit/files/svg-check.ts';
import type { MenuChoices } from './menu-choices.rules.ts';

export interface Logo {
  readonly sha256: string;
  readonly mediaType: string;
}

/** What a site shows of itself around every page. */
export interface Identity {
  readonly name: string;
  readonly signature?: Said | undefined;
  readonly colour?: string | undefined;
  readonly logo?: Logo | undefined;
  /** The logo holds the name, which the header then leaves out. */
  readonly hidesName?: boolean | undefined;
  /** The postal address in the footer. */
  readonly address?: string | undefined;
  readonly menus?: MenuChoices | undefined;
  /** What the menu calls the home page. */
  readonly homeLabel?: Said | undefined;
  /** The addresses of its pages on social networks. */
  readonly links?: readonly string[] | undefined;
}

const networks: ReadonlyMap<string, string> = new Map([
  ['bsky.app', 'Bluesky'],
  ['discord.com', 'Discord'],
  ['discord.gg', 'Discord'],
  ['facebook.com', 'Facebook'],
  ['github.com', 'GitHub'],
  ['instagram.com', 'Instagram'],
  ['linkedin.com', 'LinkedIn'],
  ['lu.ma', 'Luma'],
  ['luma.com', 'Luma'],
  ['meetup.com', 'Meetup'],
  ['slack.com', 'Slack'],
  ['t.me', 'Telegram'],
  ['tiktok.com', 'TikTok'],
  ['twitter.com', 'X'],
  ['whatsapp.com', 'WhatsApp'],
  ['x.com', 'X'],
  ['youtube.com', 'YouTube'],
]);

/** Each link under its network's name, or else its host. Two of one network also give the end of their address. */
export function socialLinks(urls: readonly string[] = []): { label: string; url: string }[] {
  const named = urls.map((url) => {
    const { hostname, pathname } = new URL(url);
    const name = networks.get(hostname.split('.').slice(-2).join('.')) ?? hostname.replace(/^www\./, '');
    return { url, name, end: pathname.split('/').findLast(Boolean) };
  });
  return named.map(({ url, name, end }) => ({
    url,
    label: end && named.some((one) => one.name === name && one.url !== url) ? `${name} (${end})` : name,
  }));
}

export const logoLimits: FileLimits = { maxBytes: 500_000, allowed: ['png', 'jpeg', 'svg'] };
const sideMax = 5000;

export type LogoRefusal = 'LOGO_SCRIPT' | 'LOGO_EXTERNAL' | 'LOGO_UNREADABLE' | 'LOGO_DIMENSIONS';

/** Why this image cannot be a logo; null when it can. */
export async function logoFault(type: string, bytes: Buffer): Promise<LogoRefusal | null> {
  if (type === 'svg') return svgFault(bytes);
  if (/<script[\s>]/i.test(bytes.toString('latin1'))) return 'LOGO_SCRIPT';
  if (type !== 'png') return null;
  if (bytes.length < 24 || bytes.toString('latin1', 12, 16) !== 'IHDR') return 'LOGO_UNREADABLE';
  // A small PNG can unpack to gigabytes in each visitor's browser.
  return Math.max(bytes.readUInt32BE(16), bytes.readUInt32BE(20)) > sideMax ? 'LOGO_DIMENSIONS' : null;
}
