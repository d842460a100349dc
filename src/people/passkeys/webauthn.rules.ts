// Builds WebAuthn options and checks an authenticator's answers. The library is loaded on first use.
import type { AuthenticationResponseJSON, RegistrationResponseJSON } from '@simplewebauthn/server';
import { parseBoundedJson } from '#kit/formats/bounded-json.ts';
import { challengeMs } from './rules.ts';

export interface Options {
  readonly challenge: string;
}

export interface Credential {
  readonly credential_id: string;
  readonly public_key: string;
  readonly counter: bigint;
}

export interface Holder {
  readonly id: string;
  readonly email: string;
  readonly name: string;
}

/** A well-signed answer. Its challenge has still to be looked up. */
export type Verified<T> = T & { readonly challenge: string };

/** EdDSA, ES256 and RS256. The library's default depends on Node's version, and a passkey must outlive a move to another. */
const supportedAlgorithmIDs = [-8, -7, -257];

const idsOf = (credentials: readonly Credential[]): { id: string }[] =>
  credentials.map((one) => ({ id: one.credential_id }));

export async function registrationOptions(
  site: { readonly publicUrl: string; readonly name: string },
  holder: Holder,
  existing: readonly Credential[],
): Promise<Options> {
  const { generateRegistrationOptions } = await import('@simplewebauthn/server');
  return generateRegistrationOptions({
    rpID: new URL(site.publicUrl).hostname,
    rpName: site.name,
    userID: new TextEncoder().encode(holder.id),
    userName: holder.email,
    userDisplayName: holder.name,
    supportedAlgorithmIDs,
    excludeCredentials: idsOf(existing),
    // A discoverable key signs in without an address, so the sign-in page tells nobody who has an account.
    authenticatorSelection: { residentKey: 'required', userVerification: 'required' },
    timeout: challengeMs,
  });
}

export async function authenticationOptions(
  publicUrl: string,
  allowed: readonly Credential[],
): Promise<Options> {
  const { generateAuthenticationOptions } = await import('@simplewebauthn/server');
  return generateAuthenticationOptions({
    rpID: new URL(publicUrl).hostname,
    allowCredentials: idsOf(allowed),
    userVerification: 'required',
    timeout: challengeMs,
  });
}

/** The credential that an answer names; null when the text is no answer. */
export function credentialIdOf(answer: string): string | null {
  try {
    const { id } = parseBoundedJson(answer) as { id?: unknown };
    return typeof id === 'string' && isCredentialId(id) ? id : null;
  } catch {
    return null;
  }
}

/** Base64url of 1,023 bytes at most (WebAuthn, 7.1). */
function isCredentialId(text: string): boolean {
  return /^[\w-]{1,1364}$/.test(text);
}

export async function verifyRegistration(
  publicUrl: string,
  answer: string,
): Promise<Verified<Credential> | null> {
  const { verifyRegistrationResponse } = await import('@simplewebauthn/server');
  const { decodeAttestationObject, decodeClientDataJSON } = await import('@simplewebauthn/server/helpers');
  // The library throws on every malformed or wrong answer.
  try {
    const response = parseBoundedJson(answer) as RegistrationResponseJSON;
    const attestation = decodeAttestationObject(
      new Uint8Array(Buffer.from(response.response.attestationObject, 'base64url')),
    );
    // No certificate is asked for. Checking one would fetch the revocation lists that it names.
    if (!['none', 'packed'].includes(attestation.get('fmt')) || attestation.get('attStmt').get('x5c'))
      return null;
    const { challenge } = decodeClientDataJSON(response.response.clientDataJSON);
    const { registrationInfo } = await verifyRegistrationResponse({
      response,
      supportedAlgorithmIDs,
      ...expected(publicUrl, challenge),
    });
    if (!registrationInfo || !isCredentialId(registrationInfo.credential.id)) return null;
    const { id, publicKey, counter } = registrationInfo.credential;
    const public_key = Buffer.from(publicKey).toString('base64url');
    return { challenge, credential_id: id, public_key, counter: BigInt(counter) };
  } catch {
    return null;
  }
}

export async function verifyAuthentication(
  publicUrl: string,
  answer: string,
  stored: Credential,
): Promise<Verified<Pick<Credential, 'counter'>> | null> {
  const { verifyAuthenticationResponse } = await import('@simplewebauthn/server');
  const { decodeClientDataJSON } = await import('@simplewebauthn/server/helpers');
  const credential = {
    id: stored.credential_id,
    publicKey: new Uint8Array(Buffer.from(stored.public_key, 'base64url')),
    counter: Number(stored.counter),
  };
  try {
    const response = parseBoundedJson(answer) as AuthenticationResponseJSON;
    const { challenge } = decodeClientDataJSON(response.response.clientDataJSON);
    const checked = await verifyAuthenticationResponse({
      response,
      credential,
      ...expected(publicUrl, challenge),
    });
    return checked.verified ? { challenge, counter: BigInt(checked.authenticationInfo.newCounter) } : null;
  } catch {
    return null;
  }
}

interface Expected {
  readonly expectedChallenge: string;
  readonly expectedOrigin: string;
  readonly expectedRPID: string;
  readonly requireUserVerification: true;
}

function expected(publicUrl: string, challenge: unknown): Expected {
  const { origin, hostname } = new URL(publicUrl);
  return {
    expectedChallenge: String(challenge),
    expectedOrigin: origin,
    expectedRPID: hostname,
    requireUserVerification: true,
  };
}
