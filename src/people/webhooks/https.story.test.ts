// Requests go to this file's own loopback servers only. Keys and certificates are made for each run, and deleted after it.
import assert from 'node:assert/strict';
import { execFile, execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, mock, test } from 'node:test';
import tls, { type SecureContext } from 'node:tls';
import { promisify } from 'node:util';
import { beforeScript, builtUrl } from '../../../test/harness/built.ts';
import { addEndpoint, startReceiver, verified } from '../../../test/harness/webhook-receiver.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { deliverWebhooks } from './delivery.actions.ts';
import { type Failure, failedWith, type PostWebhook } from './delivery.rules.ts';
import { failureWords, webhookWords } from './messages.ts';
import { webhookPoster } from './post.gateway.ts';
import { dueEndpoints, endpointsInForce } from './queries.ts';
import { deliveriesPath } from './rules.ts';

const host = 'hooks.example';

function poster(allowed = ['127.0.0.1']): PostWebhook {
  const resolve = async () => [{ address: '127.0.0.1', family: 4 }];
  return webhookPoster({ allowed, stopped: new AbortController().signal, resolve });
}

/** An authority, and the certificates that a receiver may present. */
function makeCertificates(folder: string) {
  const openssl = (line: string) => execFileSync('openssl', line.split(' '), { cwd: folder, stdio: 'pipe' });
  const read = (name: string) => readFileSync(join(folder, name), 'utf8');
  for (const name of ['trusted', 'unknown', 'receiver'])
    openssl(`ecparam -name prime256v1 -genkey -noout -out ${name}.key`);
  for (const name of ['trusted', 'unknown'])
    openssl(`req -x509 -key ${name}.key -subj /CN=${name} -days 2 -out ${name}.pem`);
  const issue = (name: string, authority: string | null, days = 1) => {
    writeFileSync(join(folder, 'names'), `subjectAltName=DNS:${name}\n`);
    openssl(`req -new -key receiver.key -subj /CN=${name} -out request.pem`);
    const signer = authority ? `-CA ${authority}.pem -CAkey ${authority}.key` : '-signkey receiver.key';
    openssl(`x509 -req -in request.pem ${signer} -set_serial 2 -days ${days} -extfile names -out issued.pem`);
    return tls.createSecureContext({ key: read('receiver.key'), cert: read('issued.pem') });
  };
  return {
    authority: read('trusted.pem'),
    valid: issue(host, 'trusted'),
    unknownAuthority: issue(host, 'unknown'),
    selfSigned: issue(host, null),
    otherName: issue('other.example', 'trusted'),
    // It expires at the second when it is made.
    expired: issue(host, 'trusted', 0),
  };
}

const lacking =
  (spawnSync('openssl', ['version']).status !== 0 && 'openssl is not installed') ||
  (!tls.setDefaultCACertificates && 'this Node has no tls.setDefaultCACertificates');

if (lacking) test('webhooks over HTTPS', { skip: lacking }, () => {});
else {
  const folder = mkdtempSync(join(tmpdir(), 'totem-certificates-'));
  const certificates = makeCertificates(folder);
  let presented = certificates.valid;
  /** The server name (SNI) of each handshake. */
  const names: string[] = [];
  const receiver = await startReceiver({
    SNICallback: (name, done) => {
      names.push(name);
      done(null, presented);
    },
  });
  const plain = await startReceiver();
  const url = `https://${host}:${receiver.port}/totem`;
  after(() => {
    receiver.close();
    plain.close();
    rmSync(folder, { recursive: true, force: true });
  });

  const trusting = async (work: () => Promise<void>): Promise<void> => {
    const before = tls.getCACertificates();
    tls.setDefaultCACertificates([certificates.authority]);
    await work().finally(() => tls.setDefaultCACertificates(before));
  };

  onPeople('HTTPS delivers to a trusted certificate only, and the log names each cause', (world) =>
    trusting(async () => {
      const { ctx, parts } = world;
      const lead = await world.enter('mandate/territory-lead');
      const { path, secret } = await addEndpoint(lead, url, ['actor']);
      let seconds = 0;
      const deliver = async (certificate: SecureContext, post = poster()) => {
        presented = certificate;
        // After a failure, the endpoint waits five seconds.
        seconds += 10;
        world.at(new Date(Date.parse('2026-11-23T09:00:00Z') + seconds * 1000).toISOString());
        await lead.submit(await lead.get(path), webhookWords.test.fr);
        for (const endpoint of await dueEndpoints(ctx, await endpointsInForce(ctx, true)))
          await deliverWebhooks(ctx, endpoint, { post, publicUrl: parts.publicUrl, log: () => {} });
        return { requests: receiver.requests.splice(0), names: names.splice(0) };
      };

      const sent = await deliver(certificates.valid);
      const request = sent.requests[0] ?? assert.fail('nothing was received');
      assert.deepEqual([sent.names, request.headers['host']], [[host], `${host}:${receiver.port}`]);
      const clock = mock.method(Date, 'now', () => ctx.now().getTime());
      try {
        assert.equal(verified(secret, request).type, 'webhook.test');
      } finally {
        clock.mock.restore();
      }

      const assertLogged = async (failure: Failure) => {
        for (const lang of ['fr', 'en'] as const) {
          const { text } = await lead.get(`${lang === 'en' ? '/en' : ''}${deliveriesPath}`);
          assert.ok(text.replace(/\s/g, ' ').includes(failureWords[failure][lang]), text);
        }
      };
      for (const [certificate, failure] of [
        [certificates.unknownAuthority, 'certificate_untrusted'],
        [certificates.otherName, 'certificate_name'],
      ] as const) {
        assert.deepEqual(await deliver(certificate), { requests: [], names: [host] });
        await assertLogged(failure);
      }
      assert.deepEqual(await deliver(certificates.valid, poster([])), { requests: [], names: [] });
      await assertLogged('address');
    }),
  );

  test('a self-signed or expired certificate, a port without HTTPS and an unlisted IP address get nothing', () =>
    trusting(async () => {
      const post = (to: string, allowed?: string[]) => poster(allowed)({ url: to, headers: {}, body: '{}' });
      presented = certificates.selfSigned;
      assert.deepEqual(await post(url), failedWith('certificate_untrusted'));
      presented = certificates.expired;
      assert.deepEqual(await post(url), failedWith('certificate_dates'));
      assert.deepEqual(await post(`https://${host}:${plain.port}/`), failedWith('tls'));
      assert.deepEqual(await post(receiver.url, []), failedWith('address'));
      assert.deepEqual([receiver.requests, plain.requests, names.splice(0)], [[], [], [host, host]]);
    }));

  test('an authority is trusted once NODE_EXTRA_CA_CERTS names it', async () => {
    presented = certificates.valid;
    assert.deepEqual(await poster()({ url, headers: {}, body: '{}' }), failedWith('certificate_untrusted'));
    const script = `
      const { webhookPoster } = await import(${JSON.stringify(await builtUrl(new URL('./post.gateway.ts', import.meta.url)))});
      const resolve = async () => [{ address: '127.0.0.1', family: 4 }];
      const post = webhookPoster({ allowed: ['127.0.0.1'], stopped: new AbortController().signal, resolve });
      console.log(JSON.stringify(await post({ url: '${url}', headers: {}, body: '{}' })));`;
    const env = { NODE_EXTRA_CA_CERTS: join(folder, 'trusted.pem') };
    const { stdout } = await promisify(execFile)(
      process.execPath,
      [...beforeScript, '--input-type=module', '-e', script],
      {
        env,
      },
    );
    assert.equal(JSON.parse(stdout).status, 204);
    assert.deepEqual([receiver.requests.splice(0).length, names.splice(0)], [1, [host, host]]);
  });
}
