import assert from 'node:assert/strict';
import { sha256 } from '#kit/base/ids.ts';
import { bringToAdvice, decided, handOn } from '../../../../test/harness/decision-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { pdfText } from '../../../../test/harness/pdf-text.ts';
import { story, type World } from '../../../../test/harness/world.ts';
import { findCandidature } from '../../candidature/candidatures/queries.ts';
import { callAtSubmission } from './record.queries.ts';

const act = '/candidatures/digital-grenoble-repetition/decisions/1/acte.pdf';

async function addVersion(world: World, version: number) {
  await sqlOn(
    world,
    `insert into label.edition (id, slug, version, name_fr, name_en, kind, opens, closes, numerus_clausus, content, added_at)
     select gen_random_uuid(), slug, $1, name_fr, name_en, kind, opens, closes, numerus_clausus, content, $2
     from label.edition where slug = 'french-tech-2014' and version = 1`,
    [version, world.ctx.now()],
  );
}

async function sign(world: World) {
  await handOn(world, 'labelled');
  const authority = await world.enter('mandate/deciding-authority');
  await authority.submit(await authority.get(decided), 'Signer la décision');
  return async (path: string) => new Uint8Array(await (await authority.raw(path)).arrayBuffer());
}

story('a decision also cites the version of the call in force at the first submission', async (world) => {
  await addVersion(world, 2);
  await bringToAdvice(world);
  world.at('2026-11-24T09:00:00Z');
  await addVersion(world, 3);
  const download = await sign(world);
  await addVersion(world, 4);
  const [fr, en] = [await download(act), await download(`/en${act}`)];
  assert.deepEqual(
    await sqlOn(world, `select data -> 'sha256' as hashes from journal.entry where event = 'decision.taken'`),
    [{ hashes: { fr: sha256(fr), en: sha256(en) } }],
  );
  assert.match(pdfText(fr), /version 1 ;.*version 2, en vigueur lors du premier dépôt, le 23 novembre 2026/);
  assert.match(pdfText(en), /version 1;.*version 2, in force when .* on 23 November 2026/);
  assert.doesNotMatch(pdfText(fr), /version [34]/);
});

story('a version published after the submission is not cited', async (world) => {
  await bringToAdvice(world);
  world.at('2026-11-24T09:00:00Z');
  await addVersion(world, 2);
  const candidature = await findCandidature(world.ctx, 'digital-grenoble-repetition');
  assert.ok(candidature);
  assert.equal(await callAtSubmission(world.ctx, candidature), null);
});
