import type { LookupFunction } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { AwsV4Signer } from 'aws4fetch';
import { sha256 } from '../base/ids.ts';
import { outsideFetch } from '../base/outside-fetch.ts';
import type { S3Place } from './s3-place.ts';
import { type FileBytes, hashOf, partOf, piecesOf } from './temporary-file.ts';

/** Never read as « no such file »: every file would seem lost. */
export class MissingBucket extends Error {}

/** The store answered 403: the key is wrong, or lacks a permission. */
export class AccessDenied extends Error {
  readonly explanation: string;

  constructor(message: string, explanation: string) {
    super(message);
    this.explanation = explanation;
  }
}

/** The store's own words, such as the region that it expects. The rest of its answer may repeat the signed request. */
function explanationIn(xml: string): string {
  const [code, message] = ['Code', 'Message'].map((tag) => new RegExp(`<${tag}>([^<]*)<`).exec(xml)?.[1]);
  const text = [code, message].filter(Boolean).join(': ');
  return text
    .replace(/&(apos|quot|#39|#34);/g, "'")
    .replace(/\s+/g, ' ')
    .slice(0, 300);
}

function refusal(status: number, xml: string, request: string, permission: string): Error {
  const explanation = explanationIn(xml);
  const message = `the object store answered ${status}${explanation && ` (${explanation})`} to a ${request}`;
  return status === 403
    ? new AccessDenied(`${message}: check the key and its permission ${permission}`, explanation)
    : new Error(message);
}

export interface BucketOptions {
  /** Replaces the limit of five minutes for each request. */
  readonly signal?: AbortSignal | undefined;
  /** For an endpoint that a user gave: see `checkedLookup`. */
  readonly lookup?: LookupFunction | undefined;
  /** A larger file is sent in parts of this size, which is 5 MiB at least. */
  readonly partBytes?: number;
  /** The pauses between the attempts at each step of an upload. */
  readonly uploadPausesMs?: readonly number[];
}

interface Upload {
  readonly bytes: Uint8Array | FileBytes;
  readonly type: string;
  /** It is signed, so the store refuses bytes altered on the way. */
  readonly sha256: string;
}

const requestMaxMs = 300_000;
const retryPausesMs = [50, 250];
/** Somebody may be waiting for one small file, whereas a failed part would waste all those before it. */
const filePausesMs = [50, 250, 1000, 3000];
const partPausesMs = [...filePausesMs, 10_000, 30_000];
const xmlBytesMax = 5_000_000;
const usualPartBytes = 128 * 2 ** 20;
/** Amazon S3 takes 10,000, and some other stores fewer. */
const partsMax = 1000;

function textUpload(text: string, type: string): Upload {
  return { bytes: Buffer.from(text), type, sha256: sha256(text) };
}

async function xmlOf({ body }: Response): Promise<string> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of body ?? []) {
    size += chunk.length;
    if (size > xmlBytesMax) throw new Error('the object store’s answer is too large');
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString();
}

interface Written {
  readonly status: number;
  readonly xml: string;
  readonly etag: string;
}

/** Amazon answers a stalled upload with a 400, and may report its own fault inside a 200. */
function isTemporary({ status, xml }: Written): boolean {
  return (
    status >= 500 ||
    status === 429 ||
    status === 408 ||
    /<Code>(InternalError|SlowDown|ServiceUnavailable|RequestTimeout)</.test(xml)
  );
}

/**
 * Objects by key in an S3-compatible store (Signature Version 4,
 * https://docs.aws.amazon.com/AmazonS3/latest/API/sig-v4-authenticating-requests.html).
 * A request is tried again after a lost connection, a server fault or « slow down »; other answers reject with their status.
 */
export class S3Bucket {
  readonly #place: S3Place;
  readonly #options: BucketOptions;
  readonly #signingKeys = new Map<string, ArrayBuffer>();

  constructor(place: S3Place, options: BucketOptions = {}) {
    this.#place = place;
    this.#options = options;
  }

  async put(key: string, upload: Upload): Promise<void> {
    const { bytes, type } = upload;
    const { partBytes = usualPartBytes } = this.#options;
    if (bytes instanceof Uint8Array || bytes.size <= partBytes)
      await this.#write('PUT', `/${key}`, upload, filePausesMs);
    else await this.#putParts(key, bytes, type, Math.max(partBytes, Math.ceil(bytes.size / partsMax)));
  }

  /** https://docs.aws.amazon.com/AmazonS3/latest/userguide/mpuoverview.html */
  async #putParts(key: string, file: FileBytes, type: string, partBytes: number): Promise<void> {
    const begun = await this.#write('POST', `/${key}?uploads`, textUpload('', type), filePausesMs);
    const id = /<UploadId>([^<]+)</.exec(begun.xml)?.[1];
    if (!id) throw new Error('the object store gave no id to a multipart upload');
    const path = `/${key}?uploadId=${encodeURIComponent(id.replaceAll('&amp;', '&'))}`;
    try {
      let parts = '';
      for (let number = 1; (number - 1) * partBytes < file.size; number += 1) {
        const bytes = partOf(file, (number - 1) * partBytes, partBytes);
        const part = { bytes, type, sha256: await hashOf(bytes) };
        const { etag } = await this.#write('PUT', `${path}&partNumber=${number}`, part, partPausesMs);
        parts += `<Part><PartNumber>${number}</PartNumber><ETag>${etag}</ETag></Part>`;
      }
      const list = `<CompleteMultipartUpload xmlns="http://s3.amazonaws.com/doc/2006-03-01/">${parts}</CompleteMultipartUpload>`;
      await this.#join(path, list).catch(async (error: unknown) => {
        // The store may have joined the parts although its answer was lost. It then no longer knows the upload.
        if (!(await this.#holds(key, file.size).catch(() => false))) throw error;
      });
    } catch (error) {
      // The parts are billed until the upload is aborted. The caller's signal may be what stopped it.
      await this.#send('DELETE', path, AbortSignal.timeout(10_000))
        .then(xmlOf)
        .catch(() => {});
      throw error;
    }
  }

  async #join(path: string, list: string): Promise<void> {
    const { xml } = await this.#write('POST', path, textUpload(list, 'application/xml'), partPausesMs);
    // The status is sent before the parts are joined, so a failure may come with a 200.
    if (!xml.includes('<CompleteMultipartUploadResult')) throw refusal(200, xml, 'deposit', 's3:PutObject');
  }

  async #holds(key: string, size: number): Promise<boolean> {
    const answer = await this.#send('HEAD', `/${key}`, this.#deadline());
    await answer.body?.cancel();
    return answer.ok && answer.headers.get('content-length') === String(size);
  }

  async #write(method: string, path: string, upload: Upload, pausesMs: readonly number[]): Promise<Written> {
    const written = await this.#writeWithRetries(method, path, upload, pausesMs);
    const { status, xml } = written;
    if (status === 404 && !xml.includes('<Code>NoSuchUpload<')) throw this.#missing();
    if (status >= 300 || isTemporary(written)) throw refusal(status, xml, 'deposit', 's3:PutObject');
    return written;
  }

  async #writeWithRetries(
    method: string,
    path: string,
    upload: Upload,
    pausesMs: readonly number[],
  ): Promise<Written> {
    const signal = this.#deadline();
    const attempt = async (): Promise<Written> => {
      const answer = await this.#sendOnce(method, path, signal, upload);
      return { status: answer.status, xml: await xmlOf(answer), etag: answer.headers.get('etag') ?? '' };
    };
    for (const pause of this.#options.uploadPausesMs ?? pausesMs) {
      const written = await attempt().catch(() => null);
      if (written && !isTemporary(written)) return written;
      await sleep(pause, null, { signal }).catch(() => signal.throwIfAborted());
    }
    return attempt();
  }

  /** Null when there is no such object. */
  async get(key: string): Promise<ReadableStream<Uint8Array> | null> {
    const answer = await this.#send('GET', `/${key}`, this.#options.signal ?? null);
    if (answer.ok) return answer.body ?? new Blob([]).stream();
    const xml = await xmlOf(answer);
    if (xml.includes('<Code>NoSuchBucket<')) throw this.#missing();
    if (answer.status === 404) return null;
    throw refusal(
      answer.status,
      xml,
      'reading',
      's3:GetObject, and s3:ListBucket if the file may be missing',
    );
  }

  /** https://docs.aws.amazon.com/AmazonS3/latest/API/API_ListObjectsV2.html */
  async *keys(prefix = ''): AsyncGenerator<string> {
    const query = `?list-type=2${prefix && `&prefix=${encodeURIComponent(prefix)}`}`;
    for (let next = ''; ;) {
      const answer = await this.#send('GET', query + next, this.#deadline());
      const xml = await xmlOf(answer);
      if (answer.status === 404) throw this.#missing();
      if (!answer.ok) throw refusal(answer.status, xml, 'listing', 's3:ListBucket');
      for (const [, key = ''] of xml.matchAll(/<Key>([^<]+)<\/Key>/g)) yield key;
      const token = /<NextContinuationToken>([^<]+)</.exec(xml)?.[1];
      if (!token || !/<IsTruncated>true</.test(xml)) return;
      next = `&continuation-token=${encodeURIComponent(token.replaceAll('&amp;', '&'))}`;
    }
  }

  async remove(key: string): Promise<void> {
    const answer = await this.#send('DELETE', `/${key}`, this.#deadline());
    const xml = await xmlOf(answer);
    // Deleting an absent object succeeds, so a 404 means that the bucket is missing.
    if (!answer.ok) throw refusal(answer.status, xml, 'deletion', 's3:DeleteObject');
  }

  #deadline(): AbortSignal {
    return this.#options.signal ?? AbortSignal.timeout(requestMaxMs);
  }

  #missing(): Error {
    return new MissingBucket(`the object store has no bucket « ${this.#place.bucket} »`);
  }

  async #send(method: string, path: string, signal: AbortSignal | null): Promise<Response> {
    for (const pause of retryPausesMs) {
      const answer = await this.#sendOnce(method, path, signal).catch(() => null);
      if (answer && answer.status < 500 && answer.status !== 429) return answer;
      await answer?.body?.cancel().catch(() => {});
      signal?.throwIfAborted();
      await sleep(pause);
    }
    return this.#sendOnce(method, path, signal);
  }

  async #sendOnce(
    method: string,
    path: string,
    signal: AbortSignal | null,
    upload?: Upload,
  ): Promise<Response> {
    const { endpoint, bucket, region, accessKeyId, secretAccessKey } = this.#place;
    const { url, headers } = await new AwsV4Signer({
      method,
      url: `${endpoint.replace(/\/+$/, '')}/${encodeURIComponent(bucket)}${path}`,
      headers: upload ? { 'content-type': upload.type, 'x-amz-content-sha256': upload.sha256 } : {},
      service: 's3',
      region,
      accessKeyId,
      secretAccessKey,
      cache: this.#signingKeys,
    }).sign();
    headers.set('accept-encoding', 'identity');
    const request = { method, headers, signal, lookup: this.#options.lookup };
    const bytes = upload?.bytes;
    if (!bytes || bytes instanceof Uint8Array) return outsideFetch(url, { ...request, body: bytes });
    headers.set('content-length', String(bytes.size));
    return outsideFetch(url, { ...request, body: piecesOf(bytes) });
  }
}
