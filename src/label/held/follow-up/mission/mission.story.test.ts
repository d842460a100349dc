import assert from 'node:assert/strict';
import { findCommitment } from '#evidence/public.ts';
import { exampleId } from '#kit/base/ids.ts';
import { eraseAddress } from '../../../../../test/harness/community-steps.ts';
import { addLabelled, addPromise } from '../../../../../test/harness/life-steps.ts';
import { sqlOn } from '../../../../../test/harness/other-file.ts';
import { recordResolution } from '../../../../../test/harness/pledge-steps.ts';
import type { Answers } from '../../../../../test/harness/seen-form.ts';
import { storedRow } from '../../../../../test/harness/stored.ts';
import { filled } from '../../../../../test/harness/wording.ts';
import { story } from '../../../../../test/harness/world.ts';
import { resolutionWords } from '../../../candidature/commitments/resolution.messages.ts';
import { teamWords } from '../../../candidature/plan/team/messages.ts';
import { engagementWords, followUpWords } from '../messages.ts';
import { missionWords as w } from './messages.ts';

story('the mission’s page names its leader and the public occupants of its building', async (world) => {
  const page = '/candidatures/digital-grenoble-2014/suivi';
  const dossier = { candidature_id: exampleId('candidature/digital-grenoble-2014') };
  const lead = await world.enter('mandate/territory-lead');
  const team = await lead.follow(await lead.get(page), w.edit);
  const save = async (answers: Answers) => {
    const form = (await lead.get(`${team.path}/${exampleId('post/digital-grenoble-2014/leader')}`)).form(
      teamWords.save,
    );
    (await lead.send(form, answers)).withStatus(200);
    return lead.get(page);
  };
  const person = await storedRow(world, 'people.person', { id: exampleId('person/territory-editor') });
  const leaderName = String(person['name']);
  await save({ name: leaderName, agreed: true, title: 'Directrice', since: '2015' });
  const anybody = world.visitor();
  const resolution = await anybody.get(
    `/sujets/council/deliberation/${exampleId('deliberation/soutien-digital-grenoble-2014')}`,
  );
  const shown = (await anybody.follow(resolution, followUpWords.title))
    .shows(leaderName, resolutionWords.presumed)
    .lacks(w.edit, w.addOccupant);
  (await lead.follow(await lead.get(page), w.addOccupant)).withStatus(200);
  (await lead.follow(team, teamWords.addBuilding)).withStatus(200);
  shown.find('region', w.building).shows('Cowork in Grenoble').lacks('Orange');

  const hide = (slug: string) =>
    sqlOn(world, `update register.actor set visibility = 'team' where slug = $1`, [slug]);
  await hide('cowork-in-grenoble');
  (await save({ since: '2016' })).find('region', w.building).lacks('Cowork');
  await hide('totem-grenoble');
  await lead.send((await lead.get(team.path)).form(teamWords.savePlace), { area: '900' });
  (await save({ since: '2017' })).shows(w.noBuilding);
  await eraseAddress(world, String(person['email']));
  assert.partialDeepStrictEqual(await storedRow(world, 'label.local_team', dossier), {
    holders: [],
    posts: [{ title: 'Directrice' }],
    building_slug: 'totem-grenoble',
  });
});

story('the team links a pledge to its resolution, which others see once it is published', async (world) => {
  const base = '/candidatures/essai';
  const { subject } = await addLabelled(world, 'essai');
  const id = await addPromise(world, subject, { key: 'Payer deux postes', owner: 'Armor', cents: 8_000_000 });
  const lead = await world.enter('mandate/essai-lead');
  await recordResolution(lead, base, { assembly: 'Armor', number: 'D-7' });
  const vote = String((await storedRow(world, 'council.outside_vote'))['id']);
  const save = async (answers: Record<string, string>) =>
    lead.send((await lead.get(`${base}/suivi/votes`)).form(w.save), answers);
  (await save({})).shows(resolutionWords.presumed, followUpWords.unpublished);
  (await save({ [`resolution-${id}`]: 'none' })).lacks('D-7');
  (await save({ [`resolution-${id}`]: vote })).lacks(resolutionWords.presumed);

  const office = await world.enter('mandate/programme-office');
  (await office.get(`${base}/suivi/votes`)).lacks('Payer deux postes');
  (await office.post(`${base}/suivi/votes`, { [`resolution-${id}`]: 'none', once: 'office' })).lacks(
    'Payer deux postes',
  );
  assert.equal((await findCommitment(world.ctx, id))?.resolutionId, vote);
  const neighbour = await world.enter('mandate/territory-lead');
  assert.equal((await neighbour.post(`${base}/suivi/votes`, { [`resolution-${id}`]: 'none' })).status, 404);

  (await world.visitor().get(`${base}/suivi`)).lacks('Payer deux postes');
  await lead.send((await lead.get(`${base}/engagements`)).form(engagementWords.publish), {});
  (await world.visitor().get(`${base}/suivi`)).shows('80 000', filled(resolutionWords.numbered, 'D-7'));
  assert.ok((await lead.get('/candidatures')).root.querySelector(`nav a[href="${base}/suivi"]`));
});

story('a leader keeps their name when a namesake from another territory is erased', async (world) => {
  await addLabelled(world, 'essai');
  const leaderName = 'Camille Kerbrat';
  const namesake = exampleId('person/territory-editor');
  const { person_id } = await storedRow(world, 'people.mandate', { id: exampleId('mandate/essai-lead') });
  const lead = await world.enter('mandate/essai-lead');
  for (const id of [namesake, person_id])
    await sqlOn(world, 'update people.person set name = $1, email = $2 where id = $3', [
      leaderName,
      `${id}@exemple.invalid`,
      id,
    ]);
  const form = (await lead.get('/candidatures/essai/dossier/plan/equipe/nouveau')).form(teamWords.save);
  await lead.send(form, {
    title: 'Direction',
    status: 'filled',
    leads: true,
    name: leaderName,
    agreed: true,
  });
  await eraseAddress(world, `${namesake}@exemple.invalid`);
  assert.equal((await storedRow(world, 'people.person', { id: namesake }))['name'], null);
  (await world.visitor().get('/candidatures/essai/suivi')).shows(leaderName);
});
