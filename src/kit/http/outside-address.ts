// Where a request to an address that a user gave may go. Without this, a user could make Totem call the services of the operator's own network.
import { isIP } from 'node:net';
import ipaddr from 'ipaddr.js';
import proxyAddress from 'proxy-addr';

/** Outside this range, IPv6 addresses are local, reserved, or stand for an IPv4 address. */
const globalUnicast = ipaddr.IPv6.parseCIDR('2000::/3');

/** False for every special-purpose range, and for the IPv6 forms that lead to an IPv4 address (mapped, NAT64, 6to4, Teredo). */
export function isPublicAddress(text: string): boolean {
  if (isIP(text) === 0 || !ipaddr.isValid(text)) return false;
  const address = ipaddr.parse(text);
  return address.range() === 'unicast' && (!('parts' in address) || address.match(globalUnicast));
}

/** `allowed` has the operator's addresses and ranges. */
export function isListed(address: string, allowed: readonly string[]): boolean {
  return proxyAddress.compile([...allowed])(address, 0);
}

/** The IP address that a URL has in place of a name. `URL` has already turned forms such as `0x7f.1` into the usual one. */
export function literalAddress(url: URL): string | null {
  const host = url.hostname.replace(/^\[|\]$/g, '');
  return isIP(host) === 0 ? null : host;
}

export type UrlFault = 'URL_INVALID' | 'URL_CREDENTIALS' | 'URL_NOT_ALLOWED';

/** What can be told without resolving the name. The addresses of a name are checked at each connection. */
export function urlFault(text: string, allowed: readonly string[]): UrlFault | null {
  if (!/^https?:\/\/\S+$/i.test(text) || !URL.canParse(text)) return 'URL_INVALID';
  const url = new URL(text);
  if (url.port === '0') return 'URL_INVALID';
  if (url.username !== '' || url.password !== '') return 'URL_CREDENTIALS';
  const address = /(^|\.)localhost\.?$/.test(url.hostname) ? '127.0.0.1' : literalAddress(url);
  return address === null || isListed(address, allowed) ? null : 'URL_NOT_ALLOWED';
}
