import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import type { S3Place } from '#kit/files/s3-place.ts';

export interface MockBucket {
  readonly s3: S3Place;
  readonly objects: Map<string, Buffer>;
  /** Permissions that the key lacks, such as `PutObject`; or `region`, `down` and `damaged`. */
  readonly faults: Set<string>;
  /** So many of the next connections are reset. */
  resets: number;
  close(): void;
}

const needed: Record<string, string> = { GET: 'GetObject', PUT: 'PutObject', DELETE: 'DeleteObject' };
const wrongRegion =
  '<Error><Code>AuthorizationHeaderMalformed</Code><Message>expecting &apos;fr-par&apos;</Message><AWSAccessKeyId>key-id</AWSAccessKeyId></Error>';

function answer(
  { objects, faults }: MockBucket,
  method: string,
  url: string,
  body: Buffer,
): [number, (string | Buffer)?] {
  if (faults.has('down')) return [503];
  if (faults.has('region')) return [400, wrongRegion];
  const isList = url.includes('list-type=2');
  if (faults.has(isList ? 'ListBucket' : (needed[method] ?? ''))) return [403];
  if (isList) return [200, [...objects.keys()].map((key) => `<Key>${key}</Key>`).join('')];
  const key = url.replace(/^\/[^/]+\//, '');
  if (method === 'PUT') objects.set(key, faults.has('damaged') ? body.subarray(0, -9) : body);
  if (method === 'DELETE') objects.delete(key);
  if (method !== 'GET') return [200];
  return objects.has(key) ? [200, objects.get(key)] : [faults.has('ListBucket') ? 403 : 404];
}

/** A bucket on loopback that answers as Amazon S3 does. */
export async function mockBucket(...faults: string[]): Promise<MockBucket> {
  const server = createServer(async (request, response) => {
    if (bucket.resets > 0) {
      bucket.resets -= 1;
      return request.socket.resetAndDestroy();
    }
    const [status, body] = answer(bucket, request.method ?? '', request.url ?? '', await buffer(request));
    return response.writeHead(status, { connection: 'close' }).end(body);
  });
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  const endpoint = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const bucket: MockBucket = {
    s3: { endpoint, bucket: 'totem', region: 'eu-west-3', accessKeyId: 'key', secretAccessKey: 'Zqsecret' },
    objects: new Map(),
    faults: new Set(faults),
    resets: 0,
    close: () => void server.close(),
  };
  return bucket;
}
