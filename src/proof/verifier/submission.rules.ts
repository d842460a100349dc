import { z } from 'zod';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { firstIssueOnly, JsonTooLarge, parseBoundedJson } from '#kit/formats/bounded-json.ts';
import { unicodeText } from '#kit/tables/encoding.ts';
import {
  type Credential,
  type CredentialType,
  credentialShapes,
  isOwnContext,
} from '../format/credential.rules.ts';
import { credentialsContext } from '../format/data-integrity.rules.ts';
import { type IssuerDocument, issuerShape } from '../format/issuer.rules.ts';
import { type StatusList, statusListShape } from '../format/status-list.rules.ts';
import type { Finding } from './report.rules.ts';

export const bundleFormat = 'totem-credential-bundle-1';
export const submissionBytes = 500_000;

/** A credential with what checks it. A credential sent alone has no issuer document and no list. */
export interface Bundle {
  readonly credential: Credential;
  /** Those it follows from. */
  readonly earlier: readonly Credential[];
  readonly issuer: IssuerDocument | null;
  readonly statusLists: readonly StatusList[];
}

const bundleShape = z.object({
  format: z.literal(bundleFormat),
  credential: z.unknown(),
  earlier: z.array(z.union(Object.values(credentialShapes))).max(100),
  issuer: issuerShape,
  statusLists: z.array(statusListShape).max(2),
});

/** Undefined when the bytes are not JSON, null when it is too large. PowerShell saves a download as UTF-16. */
export function parseJson(bytes: Uint8Array): unknown {
  try {
    return parseBoundedJson(unicodeText(bytes));
  } catch (error) {
    return error instanceof JsonTooLarge ? null : undefined;
  }
}

/** Reads a credential or a bundle. */
export function readSubmission(bytes: Uint8Array): Result<Bundle, Finding> {
  if (bytes.length > submissionBytes) return refuse({ reason: 'TOO_LARGE' });
  const value = parseJson(bytes);
  if (value === undefined) return refuse({ reason: 'NOT_JSON' });
  if (!isObject(value) || !('credential' in value)) {
    const alone = readCredential(value);
    return alone.ok ? ok({ credential: alone.value, earlier: [], issuer: null, statusLists: [] }) : alone;
  }
  const credential = readCredential(value['credential']);
  if (!credential.ok) return credential;
  const bundle = bundleShape.safeParse(value, firstIssueOnly);
  return bundle.success ? ok({ ...bundle.data, credential: credential.value }) : malformed(bundle.error);
}

function readCredential(value: unknown): Result<Credential, Finding> {
  if (!isObject(value)) return refuse({ reason: 'NOT_A_CREDENTIAL' });
  const [contexts, types] = [[value['@context'] ?? []].flat(), [value['type']].flat()];
  if (!types.includes('VerifiableCredential')) return refuse({ reason: 'NOT_A_CREDENTIAL' });
  const unknown = contexts.findIndex((one) => one !== credentialsContext && !isOwnContext(one));
  if (unknown >= 0) {
    const context = contexts[unknown];
    const detail = typeof context === 'string' ? context.slice(0, 200) : `@context.${unknown}`;
    return refuse({ reason: 'UNKNOWN_CONTEXT', detail });
  }
  const type = (Object.keys(credentialShapes) as CredentialType[]).find((one) => types.includes(one));
  if (!type) return refuse({ reason: 'UNKNOWN_TYPE' });
  const parsed = credentialShapes[type].safeParse(value, firstIssueOnly);
  return parsed.success ? ok(parsed.data) : malformed(parsed.error);
}

function malformed({ issues: [first] }: z.ZodError): Result<never, Finding> {
  const extra = first?.code === 'unrecognized_keys' ? first.keys.slice(0, 1) : [];
  return refuse({ reason: 'MALFORMED', detail: [...(first?.path ?? []), ...extra].join('.').slice(0, 200) });
}

export function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}
