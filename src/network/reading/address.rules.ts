import { ok, type Result, refuse } from '#kit/base/result.ts';
import { urlFault } from '#kit/http/outside-address.ts';
import { siteAddress } from '../model/member.rules.ts';

type AddressRefusal = 'URL_INVALID' | 'URL_CREDENTIALS';

/** The site's address in what was typed. Whether the operator allows it is checked at each request. */
export function readAddress(typed: string): Result<string, AddressRefusal> {
  const text = typed.trim();
  const fault = text.length > 500 ? 'URL_INVALID' : urlFault(text, []);
  return fault === 'URL_INVALID' || fault === 'URL_CREDENTIALS' ? refuse(fault) : ok(siteAddress(text));
}
