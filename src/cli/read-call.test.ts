import assert from 'node:assert/strict';
import { test } from 'node:test';
import pg from 'pg';
import { urlsOf } from '#kit/db/server-probe.ts';
import { readCall } from './read-call.ts';

type Variables = Record<string, string>;

test('a database on another machine is reached over verified TLS, unless its URL or PGSSLMODE opts out', () => {
  const urlOf = (DATABASE_URL: string, env: Variables = {}): string =>
    readCall([], { DATABASE_URL, ...env }).settings.databaseUrl ?? '';
  // Creating a client connects to nothing.
  const tlsOf = (url: string): unknown[] => urlsOf(url).map((one) => new pg.Client(one).ssl);
  for (const url of [
    'postgres://totem:secret@db.example.org/totem',
    'postgresql://localhost:localhost@192.0.2.1:5432/totem?application_name=totem',
    'postgres://totem@localhost.example.org',
    'postgres://totem@[2001:db8::1]/totem?sslmode=',
    'postgres://totem@localhost/totem?host=db.example.org',
  ])
    assert.deepEqual(tlsOf(urlOf(url, { PGSSLMODE: 'allow' })), [{}], url);
  assert.deepEqual(tlsOf(urlOf('postgres://totem@localhost:5432,db2:5432/totem')), [{}, {}]);
  assert.deepEqual(tlsOf(urlOf('postgres:///totem', { PGHOST: 'db.example.org' })), [{}]);
  const pooled = { DATABASE_URL: 'postgres://localhost/totem', DATABASE_LISTEN_URL: 'postgres://db/totem' };
  assert.deepEqual(tlsOf(readCall([], pooled).settings.databaseListenUrl ?? ''), [{}]);

  for (const url of [
    'postgres://totem:a@b@localhost/totem',
    'postgres://127.0.0.1:5432,[::1]:5433/totem',
    'postgres:///totem',
    'postgres://totem@/totem?host=/run/postgresql',
    'postgres://%2Frun%2Fpostgresql/totem',
    '/run/postgresql totem',
    'postgres://db/totem?sslmode=disable',
    'postgres://db/totem?ssl=no-verify',
  ])
    assert.equal(urlOf(url), url);
  for (const PGSSLMODE of ['disable', 'no-verify'])
    assert.equal(urlOf('postgres://db/totem', { PGSSLMODE }), 'postgres://db/totem');
});

test('the driver reads the TLS parameters that hosts give, and PGSSLMODE=no-verify overrides no explicit check', () => {
  const unchecked = { rejectUnauthorized: false };
  const cases: [query: string, alone: unknown, withNoVerify: unknown][] = [
    ['sslmode=prefer', {}, unchecked],
    ['sslmode=require&application_name=totem', {}, unchecked],
    ['ssl=true', true, unchecked],
    ['ssl=require', true, unchecked],
    ['sslmode=verify-full', {}, {}],
    ['sslmode=verify-full&sslrootcert=system', {}, {}],
    ['sslrootcert=system', true, true],
    ['ssl=false', false, false],
    ['ssl=false&sslmode=verify-full', {}, {}],
  ];
  for (const [query, ...expected] of cases) {
    const DATABASE_URL = `postgres://db.invalid/totem?${query}`;
    const urls = [undefined, 'no-verify'].map(
      (PGSSLMODE) => readCall([], { DATABASE_URL, PGSSLMODE }).settings.databaseUrl ?? '',
    );
    assert.deepEqual(
      urls.map((url) => new pg.Client(url).ssl),
      expected,
      query,
    );
  }
});

test('a first start installs the example only for a local trial, or when asked', () => {
  const server = { DATABASE_URL: 'postgres://localhost/totem' };
  const cases: [string[], Variables, boolean][] = [
    [[], {}, true],
    [[], { PUBLIC_URL: 'http://localhost:8080' }, true],
    [['--empty'], {}, false],
    [[], server, false],
    [[], { PUBLIC_URL: 'https://totem.example.org' }, false],
    [['--host', '0.0.0.0'], {}, false],
    [['--demo', '--host', '0.0.0.0'], server, true],
    [['--demo'], { TOTEM_EMPTY: 'true' }, false],
    [[], { ...server, TOTEM_EMPTY: 'false' }, true],
  ];
  for (const [args, env, expected] of cases)
    assert.equal(readCall(['start', ...args], env).installsExample, expected, JSON.stringify([args, env]));
});

test('the proxies that are trusted follow the listening address, unless TRUSTED_PROXIES names them', () => {
  const trusted = (args: string[], env: Variables = {}): readonly string[] =>
    readCall(['start', ...args], env).settings.trustedProxies;
  const open = ['--host', '0.0.0.0'];
  assert.deepEqual(
    [trusted([]), trusted([], { HOST: '::1' }), trusted(open)],
    [['loopback'], ['loopback'], []],
  );
  assert.deepEqual(trusted([...open, '--behind-proxy']), ['loopback', 'uniquelocal']);
  assert.deepEqual(trusted(['--behind-proxy'], { TRUSTED_PROXIES: '192.0.2.1' }), ['192.0.2.1']);
});

test('a command takes its own options wherever they stand, and refuses those of another', () => {
  const { name, options, faults } = readCall(['--out', 'a.tar.gz', 'backup', '--lang=en'], {});
  assert.deepEqual([name, 'out' in options && options.out, faults], ['backup', 'a.tar.gz', []]);
  const wrong = 'register import --out a.csv --replace=no --published 2026 --department'.split(' ');
  assert.deepEqual(readCall(wrong, {}).faults, ['--out', '--replace', '--department', '--published 2026']);
});
