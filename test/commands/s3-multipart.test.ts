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

const internalError = [200, ' <Error><Code>InternalError</Code></Error>'];

/** A store that gives each step its faults in turn, then succeeds. A status of 0 drops the connection. */
async function faultyStore(t, faults) {
  const steps: string[] = [];
  const parts: Buffer[] = [];
  const server = createServer(async (request, response) => {
    const bytes = await buffer(request);
    const part = /partNumber=(\d)/.exec(request.url ?? '')?.[1];
    const step =
      part ??
      (steps.length === 0 ? 'begin' : { POST: 'join', HEAD: 'look', DELETE: 'abort' }[request.method]);
    steps.push(step);
    const usual = { begin: '<UploadId>1</UploadId>', join: '<CompleteMultipartUploadResult/>' }[step];
    const [status, body, headers] = faults[step]?.shift() ?? [200, usual];
    if (part) parts[Number(part) - 1] = bytes;
    if (status === 0) response.destroy();
    else response.writeHead(status, { connection: 'close', ...headers }).end(body);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => server.close());
  const endpoint = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const place = { endpoint, bucket: 'b', region: 'r', accessKeyId: 'k', secretAccessKey: 's' };
  return { place, steps, parts };
}

test('a failed part is sent again alone, and so is a join that fails inside a 200', async (t) => {
  const { place, steps, parts } = await faultyStore(t, {
    2: [[503], [0], [400, '<Code>RequestTimeout</Code>']],
    join: [internalError],
  });
  await new S3Bucket(place, { partBytes }).put('large', upload);
  assert.equal(steps.join(' '), 'begin 1 2 2 2 2 3 join join');
  assert.equal(sha256(Buffer.concat(parts)), upload.sha256);
});

test('an error that lasts fails the upload, which is aborted', async (t) => {
  const { place, steps } = await faultyStore(t, { join: [internalError, internalError] });
  const bucket = new S3Bucket(place, { partBytes, uploadPausesMs: [1] });
  await assert.rejects(bucket.put('large', upload), /InternalError/);
  assert.equal(steps.join(' '), 'begin 1 2 3 join join look abort');
});

test('a join whose answer is lost succeeds if the whole object is there', async (t) => {
  const lost = () => [[504], [404, '<Code>NoSuchUpload</Code>']];
  const options = { partBytes, uploadPausesMs: [1] };
  const whole = await faultyStore(t, {
    join: lost(),
    look: [[200, '', { 'content-length': content.length }]],
  });
  await new S3Bucket(whole.place, options).put('large', upload);
  assert.equal(whole.steps.join(' '), 'begin 1 2 3 join join look');
  for (const look of [[404], [200, '', { 'content-length': 7 }]]) {
    const { place } = await faultyStore(t, { join: lost(), look: [look] });
    await assert.rejects(new S3Bucket(place, options).put('large', upload), /NoSuchUpload/);
  }
});

test('a refused part is not sent again', async (t) => {
  const { place, steps } = await faultyStore(t, { 1: [[403]] });
  await assert.rejects(new S3Bucket(place, { partBytes }).put('large', upload), /answered 403/);
  assert.equal(steps.join(' '), 'begin 1 abort');
});
