import assert from 'node:assert/strict';
import { choiceWords, uploadWords } from '#kit/imports/messages.ts';
import { correct } from '../../../../test/harness/corrections.ts';
import { ownProgramme } from '../../../../test/harness/own-programme.ts';
import { onEmpty } from '../../../../test/harness/world.ts';
import { pastRefusals } from '../../core/past.messages.ts';
import { listNetwork } from '../../held/network/labels.queries.ts';
import { importWords, likeWords } from './import.messages.ts';

const csv = `Nom;Année;Ville;Pays
Alpha;2019;Rennes;France
Bravo;2019;Denver;États-Unis
Delta;2019;Saint-Denis;France`;

onEmpty('earlier labels are placed by their city and country, which can be corrected', async (world) => {
  const office = await (await ownProgramme(world)).person('Bruno', ['programme_office', 'office']);
  const places = async (): Promise<string[]> =>
    (await listNetwork(world.ctx, '2025-01-01')).map(({ abroad, departments }) =>
      abroad ? `${abroad.city} ${abroad.country}` : departments.join(),
    );
  const columns = await office.send((await office.get('/labels/imports')).form(uploadWords.next), {
    name: 'Liste fictive',
    file: new File([csv], 'labels.csv'),
  });
  const preview = await office.send(columns.form(choiceWords.check));
  preview.shows('Denver, États-Unis', likeWords.unreadPlaces.fr(['Saint-Denis, France']));
  await office.submit(preview, importWords.apply.fr(3));
  assert.deepEqual(await places(), ['35', 'Denver US', '']);
  assert.ok((await office.get('/reseau')).root.querySelector('#etranger'));

  const path = (name: string): string => `/labels/anterieurs/${name}-2019/correction`;
  const refused = await correct(office, path('delta'), 'save', { place: 'Saint-Denis' });
  assert.deepEqual(refused.refusals(pastRefusals), { place: 'PLACE_UNKNOWN' });
  await correct(office, path('delta'), 'save', { place: 'Cork, Irlande' });
  await correct(office, path('bravo'), 'save', { carrier: 'Bravo Inc.' });
  assert.deepEqual(await places(), ['35', 'Denver US', 'Cork IE']);
  await correct(office, path('bravo'), 'save', { place: 'Nantes' });
  await correct(office, path('delta'), 'save', { place: '' });
  assert.deepEqual(await places(), ['35', '44', '']);
});
