import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { exampleId } from '#kit/base/ids.ts';
import { sampleLogo } from '../../../test/harness/letterhead.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { onPeople, story } from '../../../test/harness/world.ts';
import { letterheadRefusals, letterheadWords } from './messages.ts';
import { readLetterhead } from './queries.ts';

const path = '/reglages/en-tete/mission-french-tech';
const office = exampleId('organisation/mission-french-tech');

async function save(visitor: Visitor, fields: Record<string, string>, logo?: Buffer): Promise<Response> {
  const body = new FormData();
  const shown = (await visitor.get(path)).form(letterheadWords.save.fr).fields;
  for (const [name, value] of Object.entries({ ...shown, ...fields }))
    if (name !== 'files') body.set(name, value);
  if (logo) body.set('files', new Blob([new Uint8Array(logo)]), 'logo.png');
  return visitor.raw(path, { method: 'POST', body });
}

onPeople('an organisation edits its own letterhead, and nobody else does', async (world) => {
  const editor = await world.enter('mandate/programme-office');
  assert.ok((await editor.get('/reglages')).root.querySelector(`a[href="${path}"]`));
  assert.equal((await readLetterhead(world.ctx, office)).name, 'Mission French Tech');
  assert.equal(
    (await save(editor, { above: 'République française\r\n\r\n<Isère>' }, sampleLogo)).status,
    303,
  );
  assert.equal((await save(editor, { footer: 'SIRET fictif' })).status, 303);
  const shown = await editor.get(path);
  assert.match(shown.text, /République française <Isère> ?Mission French Tech/);
  assert.ok(shown.root.querySelector('.letterhead img'), 'the logo stays without a new file');
  assert.equal((await editor.raw(`${path}/essai.pdf`)).headers.get('content-type'), 'application/pdf');
  const refused = await save(editor, { address: 'Rue gardée' }, Buffer.from('not an image'));
  const page = await refused.text();
  assert.ok(page.includes(letterheadRefusals.IMAGE_FORMAT.fr) && page.includes('Rue gardée'));
  assert.equal((await save(editor, { address: '1\n2\n3\n4\n5' })).status, 422);
  await save(editor, { removeLogo: 'yes' });
  assert.equal((await readLetterhead(world.ctx, office)).logo, null);
  for (const [mandate, status] of [
    ['territory-lead', 404],
    ['administrator', 404],
    ['expert', 403],
  ] as const)
    assert.equal((await (await world.enter(`mandate/${mandate}`)).raw(path)).status, status, mandate);
});

story('a new letterhead or name changes later documents, not those already issued', async (world) => {
  const bytes = async (address: string) => {
    const answer = await world.visitor().raw(address);
    assert.equal(answer.status, 200, address);
    return Buffer.from(await answer.arrayBuffer());
  };
  const { rows } = await sql<{ slug: string }>`select slug from label.edition order by slug`.execute(
    world.ctx.db,
  );
  const call = `/appels/${rows[0]?.slug}/edition.pdf`;
  const issued = await bytes(call);
  const before = world.ctx.now();
  world.at(new Date(before.getTime() + 60_000).toISOString());
  const administrator = await world.enter('mandate/administrator');
  await administrator.post('/mandats/organisation/nom', {
    organisation: office,
    name: 'Mission renommée',
    once: 'rename',
  });
  await save(await world.enter('mandate/programme-office'), { above: 'République française' }, sampleLogo);
  assert.deepEqual(await bytes(call), issued);
  assert.equal((await readLetterhead(world.ctx, office, before)).name, 'Mission French Tech');
  assert.equal((await readLetterhead(world.ctx, office, world.ctx.now())).name, 'Mission renommée');
  assert.ok((await bytes('/financements/rapport.pdf')).includes('/Subtype /Image'));
});
