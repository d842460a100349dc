// A real S3 server, SeaweedFS, on the loopback address and with its telemetry off.
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, openSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { AwsClient } from 'aws4fetch';
import { condaProgram } from '../programs.ts';
import { freePorts, until } from './local-servers.ts';

export interface S3Server {
  /** Totem's variables for its first bucket. */
  readonly env: Readonly<Record<string, string>>;
  /** Answers its name. */
  addBucket(name: string): Promise<string>;
  stop(): Promise<void>;
}

const host = '127.0.0.1';

export function findSeaweed(): string | null {
  return condaProgram('weed', ['seaweedfs']);
}

/** Its data and its log, `store.log`, go in `folder`. */
export async function startS3Server(weed: string, folder: string): Promise<S3Server> {
  const ports = await freePorts(
    ...['master', 'volume', 'filer', 's3'].flatMap((part) => [`${part}.port`, `${part}.port.grpc`]),
  );
  const keys = { accessKeyId: 'totem', secretAccessKey: randomBytes(16).toString('hex') };
  const credentials = [{ accessKey: keys.accessKeyId, secretKey: keys.secretAccessKey }];
  writeFileSync(
    join(folder, 's3.json'),
    JSON.stringify({ identities: [{ name: 'totem', credentials, actions: ['Admin', 'Read', 'Write'] }] }),
  );
  mkdirSync(join(folder, 'store'));
  const flags = Object.entries({ ...ports, ...storeFlags(folder) }).map(
    ([name, value]) => `-${name}=${value}`,
  );
  const log = openSync(join(folder, 'store.log'), 'a');
  const child = spawn(weed, ['-logtostderr', 'server', ...flags], {
    cwd: folder,
    env: { HOME: folder },
    stdio: ['ignore', log, log],
  });
  const ended = once(child, 'exit');
  const kill = (): boolean => child.kill('SIGKILL');
  process.prependOnceListener('exit', kill);
  const stop = async (): Promise<void> => {
    process.removeListener('exit', kill);
    kill();
    await ended;
  };
  const endpoint = `http://${host}:${ports['s3.port']}`;
  const client = new AwsClient({ ...keys, region: 'us-east-1', service: 's3', retries: 0 });
  const put = async (path: string, body: string): Promise<boolean> =>
    (await client.fetch(`${endpoint}/${path}`, { method: 'PUT', body, signal: AbortSignal.timeout(20_000) }))
      .ok;
  const addBucket = async (name: string): Promise<string> => {
    await until('the bucket', 90, () => put(name, ''));
    await until('a first file in the bucket', 60, () => put(`${name}/first`, 'first'));
    return name;
  };
  try {
    await addBucket('totem');
  } catch (error) {
    await stop();
    throw error;
  }
  const env = {
    S3_ENDPOINT: endpoint,
    S3_BUCKET: 'totem',
    S3_ACCESS_KEY_ID: keys.accessKeyId,
    S3_SECRET_ACCESS_KEY: keys.secretAccessKey,
  };
  return { env, addBucket, stop };
}

function storeFlags(folder: string): Record<string, string | number | boolean> {
  return {
    dir: join(folder, 'store'),
    ip: host,
    'ip.bind': host,
    'master.telemetry': false,
    'master.volumeSizeLimitMB': 64,
    'volume.max': 30,
    s3: true,
    's3.ip.bind': host,
    's3.config': join(folder, 's3.json'),
    's3.port.iceberg': 0,
    's3.localSocket': join(folder, 's3.sock'),
    'filer.localSocket': join(folder, 'filer.sock'),
  };
}
