import { type ClientOptions, guardedRequest } from '#kit/http/guarded-client.ts';
import { failedWith, type PostWebhook, timeoutMs } from './delivery.rules.ts';

/** The connection is closed after the answer's headers, so its body is never read. */
export function webhookPoster(
  options: Omit<ClientOptions, 'timeoutMs'> & { readonly timeoutMs?: number },
): PostWebhook {
  return async (request) => {
    const answer = await guardedRequest({ timeoutMs, ...options }, { ...request, method: 'POST' });
    if (answer === null) return null;
    if (typeof answer === 'string') return failedWith(answer);
    return { status: answer.status, failure: null, retryAfter: answer.headers['retry-after'] ?? null };
  };
}
