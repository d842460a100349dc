import { z } from 'zod';
import { outsideFetch } from '../base/outside-fetch.ts';
import { wallClock } from '../dates/clock.ts';
import { boundedJsonText } from '../formats/bounded-json.ts';

/** How to get the access token that replaces the mail server's password (SASL XOAUTH2). */
export interface MailOAuth {
  /** The mailbox to sign in as. */
  readonly user: string;
  readonly tokenUrl: string;
  readonly clientId: string;
  readonly clientSecret: string;
  readonly scope: string | null;
  /** With null, the client credentials flow is used. */
  readonly refreshToken: string | null;
}

export interface AccessToken {
  readonly value: string;
  /** When to ask for another, in milliseconds since 1970. */
  readonly renewAt: number;
}

/** The token service gave no token. `isOutage`: it did not answer, or failed, as opposed to refusing the client. */
export class TokenError extends Error {
  readonly isOutage: boolean;
  constructor(message: string, isOutage: boolean) {
    super(`OAuth2 token service: ${message}`);
    this.isOutage = isOutage;
  }
}

const timeoutMs = 10_000;
const renewEarlySeconds = 60;

const answerSchema = z
  .object({
    access_token: z.string(),
    refresh_token: z.string(),
    expires_in: z.coerce.number(),
    error: z.string(),
    error_description: z.string(),
  })
  .partial();

/**
 * Answers a function that asks for a new access token (RFC 6749 §4.4 and §6). Nodemailer has no client credentials flow, and its
 * own refresh drops the replacement refresh token that a service may send.
 */
export function tokenSource(settings: MailOAuth): () => Promise<AccessToken> {
  let { refreshToken } = settings;
  return async () => {
    const body = new URLSearchParams({
      grant_type: refreshToken === null ? 'client_credentials' : 'refresh_token',
      client_id: settings.clientId,
      client_secret: settings.clientSecret,
    });
    if (refreshToken !== null) body.set('refresh_token', refreshToken);
    if (settings.scope !== null) body.set('scope', settings.scope);
    // A redirection is not followed: it would take the secret to another address.
    const response = await outsideFetch(settings.tokenUrl, {
      method: 'POST',
      body,
      redirect: 'manual',
      signal: AbortSignal.timeout(timeoutMs),
    }).catch(() => {
      throw new TokenError(`no answer from ${new URL(settings.tokenUrl).origin}`, true);
    });
    const json: unknown = await boundedJsonText(response)
      .then(JSON.parse)
      .catch(() => null);
    const answer = answerSchema.safeParse(json).data ?? {};
    if (!response.ok || !answer.access_token) {
      const why = [`status ${response.status}`, answer.error ?? 'no token', answer.error_description];
      throw new TokenError(why.filter(Boolean).join(', '), response.status >= 500 || response.status === 429);
    }
    if (refreshToken !== null) refreshToken = answer.refresh_token ?? refreshToken;
    const seconds = (answer.expires_in ?? 0) - renewEarlySeconds;
    return { value: answer.access_token, renewAt: wallClock().getTime() + seconds * 1000 };
  };
}
