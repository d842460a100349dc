// The errors of the operations outside /api/v1.
import type { Said } from '#kit/base/i18n.ts';
import type { ApiAnswer, ApiOperation } from '#opendata/public.ts';
import { refusalShape } from '#register/observatory/reconciliation/protocol.rules.ts';

export function jsonError(status: number, said: Said): ApiAnswer {
  return { status, said, type: 'application/json', shape: refusalShape };
}

export const notFound: ApiAnswer = jsonError(404, { fr: 'Introuvable', en: 'Not found' });

const headers = ['Retry-After'];
const tooManyRequests = { ...jsonError(429, { fr: 'Trop de requêtes', en: 'Too many requests' }), headers };
const failed = jsonError(500, { fr: 'Erreur du serveur', en: 'Server error' });
const unavailable = {
  ...jsonError(503, { fr: 'Service indisponible', en: 'Service unavailable' }),
  headers,
};

/**
 * Adds the errors that any address may answer. One that people also open in a browser, such as a CSV file, answers them as a page;
 * its 503 is in JSON for a request that accepts only JSON.
 */
export function withCommonErrors(operation: ApiOperation): ApiOperation {
  const errors = [tooManyRequests, failed, unavailable];
  const common = /^\/api\/|\.json$|^\/oembed$/.test(operation.path)
    ? errors
    : [...errors.map((one) => ({ ...one, type: 'text/html', shape: null })), unavailable];
  return { ...operation, answers: [...operation.answers, ...common].sort((a, b) => a.status - b.status) };
}
