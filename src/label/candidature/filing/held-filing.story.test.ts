import assert from 'node:assert/strict';
import { leadOfNewTerritory } from '../../../../test/harness/site-steps.ts';
import { onEmpty } from '../../../../test/harness/world.ts';
import { dossierWords } from '../../core/dossier.messages.ts';
import { externalWords } from '../../elsewhere/external/messages.ts';
import { findCandidature } from '../candidatures/queries.ts';
import { readFiling, readHeldFiling } from './queries.ts';

onEmpty(
  'a filing keeps the counts that were just read, unless the draft has changed since',
  async (world) => {
    const lead = await leadOfNewTerritory(world, 'Armor');
    const form = (await lead.get('/candidatures/externes/nouveau')).form(externalWords.create);
    const page = await lead.send(form, { title: 'Armor', callName: 'Capitales', questions: 'Vos atouts ?' });
    const slug = page.path.split(/[/?]/)[2];
    const candidature = await findCandidature(world.ctx, slug);
    const read = await readFiling(world.ctx, candidature);
    const earlier = { ...read, toFreeze: { ...read.toFreeze, overview: [{ id: 'earlier' }] } };
    assert.deepEqual((await readHeldFiling(world.ctx, candidature, earlier)).toFreeze, earlier.toFreeze);

    const question = await lead.get(`/candidatures/${slug}/dossier/questions/vos-atouts`);
    await lead.send(question.form(dossierWords.save), { text: 'La mer' });
    const { toFreeze } = await readHeldFiling(world.ctx, candidature, earlier);
    assert.deepEqual(toFreeze.overview, read.toFreeze.overview);
    assert.equal(toFreeze.answers[0].text, 'La mer');
  },
);
