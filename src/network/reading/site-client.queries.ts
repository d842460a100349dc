// Requests to one other site, within limits of time and size.
import type { z } from 'zod';
import { checkDocument, type PublicKey } from '#journal/public.ts';
import { firstIssueOnly, JsonTooLarge, parseBoundedJson } from '#kit/formats/bounded-json.ts';
import { guardedRequest, type RequestFailure } from '#kit/http/guarded-client.ts';
import { literalAddress } from '#kit/http/outside-address.ts';
import { isLoopbackUrl } from '#people/public.ts';
import type { Failure } from '../model/member.rules.ts';
import { summaryFormat } from '../model/summary.rules.ts';

/** What a reading needs to know of this instance. A site's frame and the application's parts both have it. */
export interface Reach {
  readonly publicUrl: string;
  readonly example: boolean;
  readonly networkAllow?: readonly string[] | undefined;
  readonly stopped?: AbortSignal;
  /** For one request, where it is not the default. */
  readonly timeoutMs?: number;
}

const limits = { requestMs: 10_000, readingMs: 120_000, answerBytes: 4_000_000, readingBytes: 100_000_000 };

export class ReadError extends Error {
  readonly failure: Failure;
  /** With `KEY_CHANGED`. */
  readonly offeredKey: string | null;

  constructor(failure: Failure, offeredKey: string | null = null) {
    super(failure);
    this.failure = failure;
    this.offeredKey = offeredKey;
  }
}

/** The reading's result, or why it failed. */
export function attempt<Value>(reading: Promise<Value>): Promise<Value | ReadError> {
  return reading.catch((error: unknown) => {
    if (error instanceof ReadError) return error;
    throw error;
  });
}

function failureOf(failure: RequestFailure | null): Failure {
  if (failure === 'address') return 'NOT_ALLOWED';
  if (failure === 'timeout') return 'TOO_SLOW';
  return failure === 'tls' || failure?.startsWith('certificate') ? 'CERTIFICATE' : 'UNREACHABLE';
}

export interface Fetched {
  readonly body: Buffer;
  readonly etag: string | null;
}

/** Every address is made here, from the site's own origin: nothing that the site sends can lead to another host. */
export class SiteClient {
  /** With the territory's prefix, if it has one. */
  readonly url: string;
  readonly prefix: string;
  readonly #origin: string;
  readonly #reach: Reach;
  readonly #deadline = performance.now() + limits.readingMs;
  #bytesLeft = limits.readingBytes;

  constructor(url: string, reach: Reach) {
    this.url = url;
    this.#origin = new URL(url).origin;
    this.prefix = url.slice(this.#origin.length);
    this.#reach = reach;
  }

  /** Null when there is nothing at this path. */
  async get(path: string): Promise<Fetched | null> {
    const answer = await this.getChanged(path, null);
    if (answer === 'unchanged') throw new ReadError('HTTP_ERROR');
    return answer;
  }

  async getChanged(path: string, etag: string | null): Promise<Fetched | null | 'unchanged'> {
    const { networkAllow = [], stopped, timeoutMs = limits.requestMs } = this.#reach;
    const timeLeft = this.#deadline - performance.now();
    if (timeLeft <= 0) throw new ReadError('TOO_SLOW');
    const answer = await guardedRequest(
      { allowed: networkAllow, stopped, timeoutMs: Math.min(timeoutMs, timeLeft) },
      {
        method: 'GET',
        url: this.#origin + path,
        headers: { 'user-agent': 'Totem', ...(etag !== null && { 'if-none-match': etag }) },
        bytesMax: Math.min(limits.answerBytes, this.#bytesLeft),
      },
    );
    if (answer === null || typeof answer === 'string') throw new ReadError(failureOf(answer));
    const { status, headers, body } = answer;
    if (status === 304 && etag !== null) return 'unchanged';
    if (status === 404) return null;
    if (status !== 200) throw new ReadError(status >= 300 && status < 400 ? 'REDIRECT' : 'HTTP_ERROR');
    if (body === null) throw new ReadError('TOO_LARGE');
    this.#bytesLeft -= body.length;
    return { body, etag: /^[!-~]{1,200}$/.exec(headers.etag ?? '')?.[0] ?? null };
  }
}

function jsonOf(body: Buffer): unknown {
  try {
    return parseBoundedJson(body.toString());
  } catch (error) {
    throw new ReadError(error instanceof JsonTooLarge ? 'TOO_LARGE' : 'INVALID');
  }
}

function validated<Shape extends z.ZodType>(value: unknown, shape: Shape): z.output<Shape> {
  const parsed = shape.safeParse(value, firstIssueOnly);
  if (!parsed.success) throw new ReadError('INVALID');
  return parsed.data;
}

export function parsed<Shape extends z.ZodType>(body: Buffer, shape: Shape): z.output<Shape> {
  return validated(jsonOf(body), shape);
}

export interface Verified<Document> {
  readonly document: Document;
  /** The key to pin from now on. */
  readonly publicKey: string;
  readonly keys: readonly PublicKey[];
}

/** A document signed by the pinned key, or by one that it was rotated to. */
export function verified<Shape extends z.ZodType>(
  body: Buffer,
  shape: Shape,
  pinned: string | null,
): Verified<z.output<Shape>> {
  const value = jsonOf(body);
  const format = value !== null && typeof value === 'object' && 'format' in value ? value.format : null;
  if (typeof format !== 'number') throw new ReadError('INVALID');
  if (format > summaryFormat) throw new ReadError('NEWER_FORMAT');
  const check = checkDocument(value, pinned);
  if (!check) throw new ReadError('BAD_SIGNATURE');
  if (!check.isTrusted) throw new ReadError('KEY_CHANGED', check.key.publicKey);
  return { document: validated(value, shape), publicKey: check.key.publicKey, keys: check.keys };
}

/**
 * Refuses the example, and a signed document that another site has copied. A site that is read at a local address or an IP address,
 * which the operator had to allow, may have another public one.
 */
export function checkClaims(url: string, claimed: { url: string; example: boolean }, reach: Reach): void {
  if (claimed.example && !reach.example) throw new ReadError('EXAMPLE');
  const isInternal = isLoopbackUrl(url) || literalAddress(new URL(url)) !== null;
  const isClaimed = new URL(claimed.url).origin === new URL(url).origin;
  if (!isInternal && !isClaimed) throw new ReadError('WRONG_ADDRESS');
}
