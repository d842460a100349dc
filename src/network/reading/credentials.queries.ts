import { type Bundle, checkBundle, filePath, issuerAt, readSubmission } from '#proof/public.ts';
import type { Issuer } from '../model/member.rules.ts';
import type { SiteClient } from './site-client.queries.ts';

/** A credential with its status lists; null when the site has none that can be read. */
export async function fetchBundle(
  client: SiteClient,
  holder: string,
  number: number,
): Promise<Bundle | null> {
  const answer = await client.get(filePath(holder, number, 'lot'));
  const read = answer && readSubmission(answer.body);
  return read?.ok ? read.value : null;
}

/**
 * Whether this is a credential in force, of this holder, signed by one of the pinned keys. The keys that came with the bundle are
 * not used.
 */
export async function isValidCredential(
  bundle: Bundle | null,
  holder: string,
  issuer: Issuer,
  now: Date,
): Promise<boolean> {
  if (!bundle?.credential.id.startsWith(`${issuer.origin}/attestations/${holder}/`)) return false;
  const pinned = { ...bundle, issuer: issuerAt(issuer.origin, issuer) };
  // A proof that cannot even be decoded is no valid one.
  const report = await checkBundle(pinned, { now, trust: 'ISSUER_NETWORK' }).catch(() => null);
  return report?.verdict === 'valid';
}
