import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { test } from 'node:test';
import { AwsClient } from 'aws4fetch';
import { readCall } from '#cli/read-call.ts';
import { sha256 } from '#kit/base/ids.ts';
import { S3Bucket } from '#kit/files/s3-bucket.ts';
import { TemporaryFile } from '#kit/files/temporary-file.ts';
import { filesFolder } from '../harness/files-folder.ts';
import { findSeaweed, startS3Server } from '../harness/s3-server.ts';

const partBytes = 5 * 2 ** 20 + 1;
const content = randomBytes(2 * partBytes + 7);
const upload = { bytes: new TemporaryFile(), type: 'application/octet-stream', sha256: sha256(content) };
upload.bytes.write(content);

test('a real S3 server joins the three parts of a large file', async (t) => {
  const weed = findSeaweed();
  if (!weed) return t.skip('no SeaweedFS here');
  const server = await startS3Server(weed, filesFolder());
  t.after(server.stop);
  const { s3 } = readCall(['start'], server.env).settings;
  assert.ok(s3);
  await new S3Bucket(s3, { partBytes }).put('large', upload);
  const stored = await new AwsClient({ ...s3, service: 's3' }).fetch(`${s3.endpoint}/${s3.bucket}/large`);
  assert.equal(sha256(Buffer.from(await stored.arrayBuffer())), upload.sha256);
  assert.match(stored.headers.get('etag') ?? '', /-3"$/);
});

test('an error inside a 200 answer fails the upload, which is aborted', async (t) => {
  const methods: unknown[] = [];
  const server = createServer(async (request, response) => {
    await buffer(request);
    methods.push(request.method);
    const body =
      methods.length === 1 ? '<UploadId>1</UploadId>' : ' <Error><Code>InternalError</Code></Error>';
    response.writeHead(200, { connection: 'close' }).end(request.method === 'POST' ? body : '');
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => server.close());
  const endpoint = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const place = { endpoint, bucket: 'b', region: 'r', accessKeyId: 'k', secretAccessKey: 's' };
  await assert.rejects(new S3Bucket(place, { partBytes }).put('large', upload), /InternalError/);
  assert.deepEqual(methods, ['POST', 'PUT', 'PUT', 'PUT', 'POST', 'DELETE']);
});
