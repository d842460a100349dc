import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { Socket } from 'node:net';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { mock, test } from 'node:test';
import jsQR from 'jsqr';
import { createApp } from '#app/app.ts';
import { type BundleCall, verifyBundle } from '#cli/commands/verify-bundle.ts';
import { changeKey } from '#journal/checkpoints/keys.actions.ts';
import { keyRingOf, withNewKey } from '#journal/checkpoints/keys.rules.ts';
import { keyRing } from '#journal/public.ts';
import { present } from '#kit/base/result.ts';
import { renderPdf } from '#kit/pdf/pdf.ts';
import { canCheck } from '../../../test/current-test.ts';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { companyWithManager } from '../../../test/harness/company-steps.ts';
import { bringToAdvice, decided, handOn } from '../../../test/harness/decision-steps.ts';
import { filesFolder } from '../../../test/harness/files-folder.ts';
import { memoryKeyFile } from '../../../test/harness/key-file.ts';
import { sampleLetterhead } from '../../../test/harness/letterhead.ts';
import { addLabelled, stepOn } from '../../../test/harness/life-steps.ts';
import { addCandidature, addTerritory, sqlOn } from '../../../test/harness/other-file.ts';
import { otherVerdict } from '../../../test/harness/other-verifier.ts';
import { runTask } from '../../../test/harness/scheduler.ts';
import { storedMail } from '../../../test/harness/stored.ts';
import { addCohort } from '../../../test/harness/stored-cohort.ts';
import { SeenPage, Visitor } from '../../../test/harness/visitor.ts';
import { story, type World } from '../../../test/harness/world.ts';
import { type LinkedDocument, withProof } from '../format/data-integrity.rules.ts';
import { encodeList } from '../format/status-list.rules.ts';
import type { Report } from '../verifier/report.rules.ts';
import { issueCredentials } from './actions.ts';
import { championWords } from './champion.messages.ts';
import { issuerAt, signerAt } from './content.rules.ts';

const origin = 'https://label.example';
const lyon = '/attestations/label_lyon';

const siteAt = (world: World, publicUrl = origin, keyFile = world.parts.keyFile): Visitor =>
  new Visitor(createApp({ ...world.parts, publicUrl, keyFile }));
const textOf = async (site: Visitor, path: string): Promise<string> => (await site.raw(path)).text();
const jsonOf = async (site: Visitor, path: string) => JSON.parse(await textOf(site, path));

/** Lyon is labelled on 23 November 2026 for a year. */
async function labelled(world: World): Promise<Visitor> {
  await addLabelled(world, 'lyon');
  await runTask(world, 'credentials', { publicUrl: origin });
  return siteAt(world);
}

async function check(
  site: Visitor,
  text: string,
  files: Record<string, string | Uint8Array> = {},
): Promise<SeenPage> {
  const body = new FormData();
  body.append('text', text);
  for (const [name, bytes] of Object.entries(files))
    body.append(name, new File([Buffer.from(bytes)], 'file'));
  const answer = await site.raw('/en/attestations', { method: 'POST', body });
  return new SeenPage(answer.status, '', await answer.text(), answer.headers);
}

async function command(world: World, files: Partial<Record<keyof BundleCall, string>>, json = false) {
  const call: Record<keyof BundleCall, string | null> = {
    bundle: null,
    issuer: null,
    act: null,
    dossier: null,
  };
  for (const name of Object.keys(files) as (keyof BundleCall)[]) {
    const path = join(filesFolder(), `${randomUUID()}.json`);
    await writeFile(path, files[name] ?? '');
    call[name] = path;
  }
  const lines: string[] = [];
  const out = (line: string): void => void lines.push(line);
  const io = { lang: 'en', json, out, err: out, write: out, input: Readable.from([]) } as const;
  return { code: await verifyBundle(io, call, world.ctx.now()), text: lines.join('\n') };
}

/** The exit code, the verdict, and each check that did not pass. */
async function offline(world: World, bundle: string | object, issuer?: string): Promise<string> {
  const files = {
    bundle: typeof bundle === 'string' ? bundle : JSON.stringify(bundle),
    ...(issuer && { issuer }),
  };
  const { code, text } = await command(world, files, true);
  const { verdict, checks }: Report = JSON.parse(text);
  const open = checks.filter((one) => one.answer !== 'yes' && one.reason !== 'NOT_CHECKED');
  return [code, verdict, ...open.map((one) => one.reason)].join(' ');
}

story(
  'CRD-01, CRD-06, CRD-07: two verifiers accept a label, and see its suspension and its withdrawal',
  async (world) => {
    const site = await labelled(world);
    const bytes = await textOf(site, `${lyon}/1/attestation.json`);
    const other = (text = bytes) => otherVerdict(site, JSON.parse(text), world.ctx.now());
    assert.match((await check(site, bytes)).text, /Valid credential Label granted: Candidature lyon/);
    assert.deepEqual(await other(), { verified: true, bits: [false, false] });
    const altered = bytes.replace('2027-11-23', '2028-11-23');
    assert.equal((await other(altered)).verified, false);
    assert.match((await check(site, altered)).text, /Invalid credential .*Valid signature no /);
    const before = await textOf(site, `${lyon}/1/lot.json`);

    await stepOn(world, 'lyon', 'suspended');
    assert.deepEqual((await other()).bits, [false, true]);
    assert.match((await check(site, before)).text, /Not suspended no/, 'today’s status, not the bundle’s');
    assert.match(await textOf(site, `${lyon}/badge.svg`), /Attestation suspendue/);
    await stepOn(world, 'lyon', 'suspension_lifted');
    assert.deepEqual((await other()).bits, [false, false]);
    const badge = await site.raw(`/en${lyon}/badge.svg`);
    assert.equal(badge.headers.get('cross-origin-resource-policy'), 'cross-origin');
    assert.match(await badge.text(), /Valid credential/);

    await stepOn(world, 'lyon', 'revoked');
    for (const event of ['suspension_lifted', 'labelled', 'confirmed', 'renewed'] as const)
      await assert.rejects(stepOn(world, 'lyon', event), /NOT_FROM_THIS_STATE/);
    assert.equal(await issueCredentials(world.ctx, origin), 0);
    assert.deepEqual((await other()).bits, [true, false]);
    assert.match((await site.get(lyon)).text, /Attestation retirée Retirée/);
    assert.match(await textOf(site, `${lyon}/badge.svg`), /Attestation retirée/);
    assert.equal(await textOf(site, `${lyon}/1/attestation.json`), bytes);
  },
);

story(
  'CRD-04: one character changed in the act or the dossier fails the check that names it',
  async (world) => {
    const slug = 'digital-grenoble-repetition';
    await sqlOn(world, `update label.candidature set standing = 'real' where slug = $1`, [slug]);
    await bringToAdvice(world);
    await handOn(world, 'labelled');
    const authority = await world.enter('mandate/deciding-authority');
    await authority.submit(await authority.get(decided), 'Signer la décision');
    const site = siteAt(world);
    const link = (await site.get(`/candidatures/${slug}`)).root.querySelector(
      'main a[href^="/attestations/"]',
    );
    const path = present(link?.getAttribute('href'), 'the candidature links to its credential');
    assert.match((await site.get(path)).text, /pas encore signée/);
    const readAct = async () =>
      Buffer.from(await (await authority.raw(`/candidatures/${slug}/decisions/1/acte.pdf`)).arrayBuffer());
    const act = await readAct();
    await issueCredentials(world.ctx, origin);
    assert.ok(act.equals(await readAct()));
    if (canCheck(withoutPoppler)) {
      assert.equal(qrCodeOf(act), `http://localhost:3000${path}`);
      const printed = spawnSync('pdftotext', ['-', '-'], { input: act, encoding: 'utf8' }).stdout;
      assert.match(printed, /totem1 \d+ [0-9a-f]{16}(\s[0-9a-f]{64}){3}/);
    }

    const file = await textOf(site, `${path}/1/lot.json`);
    const dossier = await textOf(authority, `/candidatures/${slug}/depots/1?format=json`);
    assert.match(
      (await check(site, '', { file, act, dossier })).text,
      /Valid credential.*Act matches yes.*Dossier matches yes/,
    );
    const otherAct = await check(site, '', { file, act: Buffer.concat([act, Buffer.from(' ')]), dossier });
    assert.match(otherAct.text, /Invalid credential.*Act matches no.*Dossier matches yes/);
    const otherDossier = await command(world, {
      bundle: file,
      dossier: dossier.replace('J’atteste.', 'J’atteste!'),
    });
    assert.equal(otherDossier.code, 1);
    assert.match(otherDossier.text, /Dossier matches: no/);
    assert.doesNotMatch(file, /Décideur|@exemple/);
  },
);

story('CRD-12, CRD-13: a credential ends with its period, and the next one links to it', async (world) => {
  const site = await labelled(world);
  world.at('2027-11-23T22:59:59.900Z');
  assert.match((await site.get(lyon)).text, /Attestation valide/);
  world.at('2027-11-23T23:00:00Z');
  assert.match((await site.get(lyon)).text, /Attestation expirée A expiré le 23 novembre 2027 à 23:59/);
  assert.match(await textOf(site, `${lyon}/badge.svg`), /Attestation expirée/);
  await stepOn(world, 'lyon', 'audit_opened');
  await stepOn(world, 'lyon', 'confirmed');
  assert.equal(await issueCredentials(world.ctx, origin), 1);
  await stepOn(world, 'lyon', 'put_back_in_play', { until: '2031-03-01' });
  await stepOn(world, 'lyon', 'renewed', { until: '2034-01-01' });
  assert.equal(await issueCredentials(world.ctx, origin), 2);
  const { text } = await site.get(`/en${lyon}`);
  assert.match(text, /Valid credential Label renewed.*Earlier credentials intact yes/);
  assert.match(
    text,
    /no\. 2 Label confirmed .* Credential no\. 1 .*no\. 3 Label extended .* Credential no\. 2/,
  );
  const bundle = await jsonOf(site, `${lyon}/4/lot.json`);
  assert.equal(await offline(world, bundle), '0 consistent ISSUER_BUNDLED');
  assert.equal((await otherVerdict(site, bundle.credential, world.ctx.now())).verified, true);
  bundle.earlier[2].credentialSubject.carrier = 'Another';
  assert.equal(await offline(world, bundle), '1 invalid ISSUER_BUNDLED LINK_ALTERED');
});

story(
  'CRD-10, CRD-11: a retired key still verifies; a compromised one only what the journal held before',
  async (world) => {
    const site = await labelled(world);
    const { proof, ...unsigned } = await jsonOf(site, `${lyon}/1/attestation.json`);
    const genuine = JSON.stringify({ ...unsigned, proof });
    const stolen = present((await keyRing(world.ctx)).signer, 'a key');
    const longer = { ...unsigned, validUntil: '2040-01-01T00:00:00Z' };
    const backdated = JSON.stringify(await withProof(longer, signerAt(origin, stolen), world.ctx.now()));
    world.at('2026-12-10T09:00:00Z');
    await changeKey(world.ctx, { kind: 'rotate' });
    assert.equal(await issueCredentials(world.ctx, origin), 0);
    assert.match((await check(site, genuine)).text, /Valid credential/);
    assert.equal((await otherVerdict(site, JSON.parse(genuine), world.ctx.now())).verified, true);

    const compromise = (since: string) =>
      changeKey(world.ctx, { kind: 'compromise', keyId: stolen.key.id, since: new Date(since) });
    await compromise('2026-12-01');
    assert.match(
      (await check(site, genuine)).text,
      /Valid credential.*the journal recorded this credential earlier/,
    );
    assert.match((await check(site, backdated)).text, /Invalid credential The key has been compromised/);
    assert.equal((await otherVerdict(site, JSON.parse(backdated), world.ctx.now())).verified, false);
    assert.equal(
      await offline(world, await textOf(site, `${lyon}/1/lot.json`)),
      '1 unverifiable KEY_COMPROMISED_NO_JOURNAL',
    );
    await compromise('2026-11-01');
    assert.match((await check(site, genuine)).text, /Invalid credential/);
    await issueCredentials(world.ctx, origin);
    assert.match((await site.get(lyon)).text, /Attestation n° 2 .*Attestation valide/);
  },
);

story(
  'CRD-14, CRD-15: earlier labels get a credential, what is no label gets none, and none names a person',
  async (world) => {
    await addTerritory(world, 'network');
    await addCandidature(world, { slug: 'network', territory: 'network', state: 'advised' });
    await sqlOn(
      world,
      `update label.candidature set standing = 'real', variant = 'reseau-thematique',
       edition_id = (select id from label.edition where content -> 'variants' @> '[{"isLabel": false}]' limit 1)
     where slug = 'network'`,
    );
    await stepOn(world, 'network', 'labelled');
    await bringToAdvice(world);
    await stepOn(world, 'digital-grenoble-repetition', 'labelled');
    const site = await labelled(world);
    for (const slug of ['network', 'digital-grenoble-repetition', 'nowhere'])
      assert.equal((await site.get(`/attestations/label_${slug}`)).status, 404);
    const past = await site.get('/en/attestations/label_digital-grenoble-2014?numero=1');
    assert.match(past.text, /Expired on 12 November 2015.*it recorded it from sources/);

    const all = JSON.stringify([
      await sqlOn(world, 'select document from proof.credential'),
      await sqlOn(world, `select data from journal.entry where event = 'credentials.issued'`),
    ]);
    const people = (await sqlOn(world, 'select name, email from people.person')) as Record<
      string,
      string | null
    >[];
    assert.ok(people.length > 10 && all.includes('label_rennes-2014'));
    assert.deepEqual(
      people.flatMap(Object.values).filter((one) => one && all.includes(one)),
      [],
    );
  },
);

story(
  'CRD-21: without the signing key there is no list, and the status cannot be verified',
  async (world) => {
    await labelled(world);
    await addLabelled(world, 'lille');
    const keyFile = memoryKeyFile(null);
    const site = siteAt(world, origin, keyFile);
    await changeKey(world.ctx, { kind: 'rotate' });
    assert.equal(await issueCredentials({ ...world.ctx, keyFile }, origin), 0);
    const { text } = await site.get(`/en${lyon}`);
    assert.match(
      text,
      /signing key is unavailable.*Valid signature yes.*Not revoked cannot be verified .*-128/,
    );
    assert.equal((await site.raw('/attestations/etats/1/revocation.json')).status, 503);
    await changeKey({ ...world.ctx, keyFile }, { kind: 'replace-lost' });
    assert.equal(await issueCredentials({ ...world.ctx, keyFile }, origin), 1);
    assert.match((await site.get(lyon)).text, /Attestation n° 1 .*Attestation valide/);
  },
);

story(
  'CRD-03, CRD-09, CRD-22: a bundle is checked with no network, and each fault has its reason',
  async (world) => {
    const site = await labelled(world);
    const [text, issuer] = [
      await textOf(site, `${lyon}/1/lot.json`),
      await textOf(site, '/.well-known/did.json'),
    ];
    const bundle = JSON.parse(text);
    const { credential, statusLists } = bundle;
    const { proof, ...list } = statusLists[0];
    const signer = signerAt(origin, present((await keyRing(world.ctx)).signer, 'a key'));
    // A list is whole bytes: this is the longest one under 131,072 entries.
    const short = {
      ...list,
      credentialSubject: { ...list.credentialSubject, encodedList: encodeList([], 16_383) },
    };
    const shortList = {
      ...bundle,
      statusLists: [await withProof(short, signer, world.ctx.now()), statusLists[1]],
    };
    const { validUntil, ...endless } = credential;
    const cases: [string | object, string][] = [
      [text, '0 valid'],
      [credential, '1 unverifiable LIST_MISSING LIST_MISSING'],
      [`\ufeff${text.replaceAll('\n', '\r\n')}`, '0 valid'],
      [text.slice(0, -40), '1 invalid NOT_JSON'],
      [text + ' '.repeat(500_000), '1 unverifiable TOO_LARGE'],
      ['['.repeat(100_000) + ']'.repeat(100_000), '1 invalid NOT_A_CREDENTIAL'],
      [
        text.replace('https://www.w3.org/ns/credentials/v2', 'https://contexts.invalid/v1'),
        '1 unverifiable UNKNOWN_CONTEXT',
      ],
      [text.replace('credentials#call', 'credentials#cohort'), '1 unverifiable UNKNOWN_CONTEXT'],
      [{ ...endless, 'https://www.w3.org/2018/credentials#validUntil': validUntil }, '1 invalid MALFORMED'],
      [text.replace('Candidature lyon', 'Candidature Lyon'), '1 invalid ALTERED'],
      [text.replaceAll('did:web:label.example', 'did:web:other.invalid'), '1 invalid ISSUER_OTHER'],
      [{ ...bundle, statusLists: [{ ...short, proof }, statusLists[1]] }, '1 unverifiable LIST_NOT_SIGNED'],
      [shortList, '1 unverifiable LIST_TOO_SHORT'],
    ];
    const connect = mock.method(Socket.prototype, 'connect', () => assert.fail('a connection was opened'));
    try {
      for (const [sent, expected] of cases) assert.equal(await offline(world, sent, issuer), expected);
      assert.match((await command(world, { bundle: JSON.stringify(shortList) })).text, /error -130/);
      const alone = await command(world, { bundle: text });
      assert.equal(alone.code, 0);
      assert.match(
        alone.text,
        /issuer is not verified.*anybody can make.*as of 23 November 2026.*--issuer did\.json/s,
      );
      assert.equal((await command(world, { bundle: text, issuer: '{}' })).code, 1);
      assert.equal((await command(world, { issuer })).code, 2);
      const foreign = JSON.stringify(credential).replaceAll('label.example', 'other.invalid');
      assert.match(
        (await check(site, foreign)).text,
        /cannot be verified The key of did:web:other\.invalid is not known/,
      );
      assert.ok((await issueCredentials(world.ctx, 'https://new.example')) > 0);
      assert.equal(connect.mock.callCount(), 0);
    } finally {
      connect.mock.restore();
    }
    assert.match(
      (await check(site, '', { file: ' '.repeat(600_000) })).text,
      /cannot be verified The file is too large/,
    );
    assert.equal((await check(site, '')).status, 422);
    assert.match((await check(site, text, { file: text })).text, /Both text and a file/);
  },
);

story(
  'a bundle made with another key under our name fails here, and against the saved keys',
  async (world) => {
    const site = await labelled(world);
    const issuer = await textOf(site, '/.well-known/did.json');
    const bundle = await jsonOf(site, `${lyon}/1/lot.json`);
    const other = withNewKey([], generateKeyPairSync('ed25519').privateKey, world.ctx.now());
    const forged = keyRingOf(other, []);
    const resign = ({ proof: _, ...document }: LinkedDocument & { proof: object }) =>
      withProof(document, signerAt(origin, present(forged.signer, 'a key')), world.ctx.now());
    const text = JSON.stringify({
      ...{ ...bundle, issuer: issuerAt(origin, forged), credential: await resign(bundle.credential) },
      statusLists: await Promise.all(bundle.statusLists.map(resign)),
    });
    assert.equal(await offline(world, text), '0 consistent ISSUER_BUNDLED');
    assert.equal(await offline(world, text, issuer), '1 unverifiable KEY_UNKNOWN');
    assert.match((await check(site, text)).text, /cannot be verified The key .* is not among the issuer’s/);
  },
);

story('a new address issues again, and the former one keeps verifying with today’s status', async (world) => {
  await addLabelled(world, 'lyon');
  const count = await issueCredentials(world.ctx, 'http://localhost:3000');
  assert.equal(await issueCredentials(world.ctx, 'http://localhost:4000'), 0);
  assert.match((await world.visitor().get(lyon)).text, /émise sans adresse publique.*Attestation valide/);
  assert.equal(await issueCredentials(world.ctx, origin), count);
  assert.equal(await issueCredentials(world.ctx, 'https://new.example'), count);
  const site = siteAt(world, 'https://new.example');
  assert.match((await site.get(lyon)).text, /n° 3 .*Émise par ce site \(did:web:new\.example\)/);
  await stepOn(world, 'lyon', 'suspended');
  const former = await jsonOf(site, `${lyon}/2/attestation.json`);
  assert.deepEqual(await otherVerdict(site, former, world.ctx.now()), {
    verified: true,
    bits: [false, true],
  });
  assert.match((await check(site, JSON.stringify(former))).text, /Issuer recognised yes.*Not suspended no/);
});

story('each company of a cohort has a credential, revoked with the cohort', async (world) => {
  const id = await addCohort(world, ['asygn', 'waga-energy']);
  const site = siteAt(world);
  const path = '/attestations/cohorte_essai_asygn';
  assert.ok((await site.get('/attestations/cohortes/essai')).root.querySelector(`a[href="${path}"]`));
  assert.match((await site.get(path)).text, /pas encore signée/);
  assert.equal((await site.get('/attestations/cohorte_essai_minalogic')).status, 404);
  await issueCredentials(world.ctx, origin);
  assert.match((await site.get(`/en${path}`)).text, /Valid credential \S+ is in the cohort “Trial cohort”/);
  const credential = await jsonOf(site, `${path}/1/attestation.json`);
  const other = () => otherVerdict(site, credential, world.ctx.now());
  assert.deepEqual(await other(), { verified: true, bits: [false, false] });

  await sqlOn(
    world,
    `update register.actor set state = 'withdrawn', withdrawn_at = now() where slug = 'waga-energy'`,
  );
  for (const file of ['', '/badge.svg', '/1/attestation.json', '/1/lot.json'])
    assert.equal((await site.raw(`/attestations/cohorte_essai_waga-energy${file}`)).status, 404);
  await sqlOn(world, `insert into champions.cohort_withdrawal values ($1, 'Erreur.', now())`, [id]);
  assert.deepEqual((await other()).bits, [true, false]);
  assert.match((await site.get(path)).text, /Attestation retirée Retirée/);
});

story(
  'a new champion gets its badge and its credential once by mail, and on its first page',
  async (world) => {
    const { slug, name, email, manager, team } = await companyWithManager(world);
    await addCohort(world, [slug]);
    const path = `/attestations/cohorte_essai_${slug}`;
    for (const address of [origin, 'https://ailleurs.example']) await issueCredentials(world.ctx, address);
    await storedMail(world, { to: email, body: `${path}/badge.svg` });
    const home = await manager.get('/mon-entreprise');
    assert.equal(home.link(championWords.open), path);
    assert.ok(home.root.querySelector(`img[src="${path}/badge.svg"]`));

    await saveForm(team, `/acteurs/${slug}/modifier`, { name: 'Maltéo (fictive)' });
    assert.match(await textOf(manager, `${path}/badge.svg`), /Maltéo/);
    assert.ok((await textOf(manager, `${path}/1/attestation.json`)).includes(name));
  },
);

const withoutPoppler = spawnSync('pdftoppm', ['-v']).error ? 'pdftoppm is not installed' : false;

/** The QR code on the first page that has one. */
function qrCodeOf(pdf: Uint8Array): string | undefined {
  for (const page of ['1', '2']) {
    const { stdout } = spawnSync('pdftoppm', ['-gray', '-r', '110', '-f', page, '-l', page], {
      input: pdf,
      maxBuffer: 1e7,
    });
    const [head = '', width, height] = /^P5\s(\d+) (\d+)\s255\s/.exec(stdout.toString('latin1', 0, 30)) ?? [];
    const pixels = new Uint8ClampedArray((stdout.length - head.length) * 4);
    for (const [rank, grey] of stdout.subarray(head.length).entries())
      pixels.fill(grey, rank * 4, rank * 4 + 4);
    const code = head ? jsQR.default(pixels, Number(width), Number(height)) : null;
    if (code) return code.data;
  }
  return undefined;
}

test('a long address stays readable as a QR code', {
  skip: withoutPoppler,
}, async () => {
  const value = `${origin}/en/attestations/label_${'territoire-'.repeat(8)}2026`;
  const blocks = [{ kind: 'hash', label: 'Check', value, qr: true }] as const;
  const head = { standard: 'a-2a', lang: 'en', title: 'Act', footer: '', at: new Date(0) } as const;
  assert.equal(qrCodeOf(await renderPdf({ ...head, meta: [], blocks }, sampleLetterhead)), value);
});
