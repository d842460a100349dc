import type { Credential } from '../format/credential.rules.ts';

export type CheckName =
  'format' | 'signature' | 'issuer' | 'dates' | 'revocation' | 'suspension' | 'chain' | 'act' | 'dossier';

export type Answer = 'yes' | 'no' | 'unverifiable';

/** Each reason has one answer. What is missing is `unverifiable`, never `no`. */
export const answers = {
  WELL_FORMED: 'yes',
  TOO_LARGE: 'unverifiable',
  NOT_JSON: 'no',
  NOT_A_CREDENTIAL: 'no',
  MALFORMED: 'no',
  UNKNOWN_CONTEXT: 'unverifiable',
  UNKNOWN_TYPE: 'unverifiable',
  NOT_CHECKED: 'unverifiable',
  SIGNED: 'yes',
  SIGNED_BEFORE_COMPROMISE: 'yes',
  ALTERED: 'no',
  NOT_CANONICAL: 'unverifiable',
  KEY_UNKNOWN: 'unverifiable',
  KEY_COMPROMISED: 'no',
  KEY_COMPROMISED_NO_JOURNAL: 'unverifiable',
  ISSUER_OWN: 'yes',
  ISSUER_PINNED: 'yes',
  ISSUER_NETWORK: 'yes',
  ISSUER_BUNDLED: 'unverifiable',
  ISSUER_UNKNOWN: 'unverifiable',
  ISSUER_OTHER: 'no',
  IN_FORCE: 'yes',
  NO_END: 'yes',
  NOT_YET: 'no',
  EXPIRED: 'no',
  NOT_REVOKED: 'yes',
  REVOKED: 'no',
  NOT_SUSPENDED: 'yes',
  SUSPENDED: 'no',
  LIST_MISSING: 'unverifiable',
  OWN_LIST_MISSING: 'unverifiable',
  LIST_NOT_SIGNED: 'unverifiable',
  LIST_TOO_SHORT: 'unverifiable',
  LIST_UNREADABLE: 'unverifiable',
  LINKED: 'yes',
  LINK_MISSING: 'unverifiable',
  LINK_ALTERED: 'no',
  SAME_DOCUMENT: 'yes',
  OTHER_DOCUMENT: 'no',
  NO_HASH: 'unverifiable',
} as const satisfies Record<string, Answer>;
export type Reason = keyof typeof answers;

export interface Finding {
  readonly reason: Reason;
  /** An address, a field or a key. */
  readonly detail?: string;
  /** The date that the reason speaks of, ISO 8601. */
  readonly date?: string;
  /** A status that comes from the last reading of the issuer's site. */
  readonly isFromReading?: true;
}

export interface Check extends Finding {
  readonly name: CheckName;
  readonly answer: Answer;
}

/** `consistent`: every check passes with the key that the bundle itself carries. */
export type Verdict = 'valid' | 'consistent' | 'invalid' | 'unverifiable';

export interface Report {
  readonly verdict: Verdict;
  readonly checks: readonly Check[];
  /** Null until its signature holds: what it says is not to be shown before. */
  readonly credential: Credential | null;
}

const always = ['format', 'signature', 'issuer', 'dates', 'revocation', 'suspension'] as const;

export function reportOf(
  findings: Partial<Record<CheckName, Finding>>,
  credential: Credential | null = null,
): Report {
  const names = new Set([...always, ...(Object.keys(findings) as CheckName[])]);
  const checks = [...names].map((name): Check => {
    const finding = findings[name] ?? { reason: 'NOT_CHECKED' };
    return { name, answer: answers[finding.reason], ...finding };
  });
  return { verdict: verdictOf(checks), checks, credential };
}

function verdictOf(checks: readonly Check[]): Verdict {
  const open = checks.filter((one) => one.answer !== 'yes');
  if (open.length === 0) return 'valid';
  if (open.some((one) => one.answer === 'no')) return 'invalid';
  return open.every((one) => one.reason === 'ISSUER_BUNDLED') ? 'consistent' : 'unverifiable';
}
