import assert from 'node:assert/strict';
import { sha256 } from '#kit/base/ids.ts';
import { letterheadWords } from '#people/letterhead/messages.ts';
import { sqlOn } from './other-file.ts';
import { whileReworded } from './reworded.ts';
import type { Visitor } from './visitor.ts';
import type { World } from './world.ts';

interface Issued {
  readonly path: string;
  /** The tables of the pages that say the same things. */
  readonly pageWords: object;
  readonly meanwhile?: () => Promise<unknown>;
}

/** A PDF that is rendered a minute late has the same bytes, when its issuer has a new letterhead and the pages are reworded. */
export async function assertStaysAsIssued(
  world: World,
  issuer: Visitor,
  { path, pageWords, meanwhile }: Issued,
): Promise<void> {
  const checksum = async (): Promise<string> => {
    const answer = await issuer.raw(path);
    assert.equal(answer.headers.get('content-type'), 'application/pdf');
    return sha256(Buffer.from(await answer.arrayBuffer()));
  };
  const issued = await checksum();
  world.at(new Date(world.ctx.now().getTime() + 60_000).toISOString());
  const link = (await issuer.get('/reglages')).root.querySelector('a[href*="/reglages/en-tete/"]');
  const form = (await issuer.get(link?.getAttribute('href') ?? '')).form(letterheadWords.save);
  assert.equal((await issuer.send(form, { above: 'Nouvel en-tête' })).status, 200);
  await meanwhile?.();
  await sqlOn(world, 'delete from people.issued_document');
  await whileReworded([pageWords], async () => assert.equal(await checksum(), issued, path));
}
