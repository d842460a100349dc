import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { candidatureTitle } from './label.ts';
import type { Journey, User } from './user.ts';

/** A visitor reads the thread, then saves the label's bundle and a checkpoint, and `totem verify` accepts both. */
export async function checkProofs(journey: Journey, run: (args: string[]) => Promise<string>): Promise<void> {
  const visitor = await journey.user('Visitor');
  await visitor.open('/');
  await visitor.follow('La candidature', candidatureTitle);
  const candidature = visitor.path;
  await visitor.follow(/la candidature en un schéma/i);
  visitor.sees('2 entreprises', /adopté/i, 'Label accordé');

  await visitor.open(candidature);
  await visitor.follow('Vérifier l’attestation du label');
  for (let tries = 0; tries < 100 && visitor.text.includes('pas encore signée'); tries += 1) {
    await setTimeout(300);
    await visitor.open(visitor.path);
  }
  const folder = mkdtempSync(join(tmpdir(), 'totem-proofs-'));
  try {
    const bundle = await download(visitor, 'lot.json', folder);
    const issuer = await download(visitor, 'did.json', folder);
    const report = await run(['verify', '--bundle', bundle, '--issuer', issuer, '--json']);
    assert.equal(JSON.parse(report).verdict, 'valid');

    await visitor.open('/journal');
    await visitor.follow('Points de contrôle');
    const checkpoint = await download(visitor, 'point-de-controle.json', folder);
    await assert.doesNotReject(run(['verify', '--checkpoint', checkpoint]));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

async function download(user: User, name: string, folder: string): Promise<string> {
  const address = user.root.querySelector(`main a[href$="/${name}"]`)?.getAttribute('href');
  assert.ok(address, `no link to ${name} on ${user.path}`);
  writeFileSync(join(folder, name), await (await user.window.fetch(address)).text());
  return join(folder, name);
}
