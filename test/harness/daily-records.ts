// One private record of each of a team's daily resources, for the tests of the API and of webhooks.
import assert from 'node:assert/strict';
import { apiAs } from './api-client.ts';
import { askAndConfirm, askFor } from './introduction-steps.ts';
import { applyFor, openPlaceCall } from './place-steps.ts';
import { storedRow } from './stored.ts';
import { answerSurvey, createSurvey, downloadLinks, respondent } from './survey-steps.ts';
import type { World } from './world.ts';

/** Answers their ids. */
export async function addDailyRecords(world: World) {
  const [api, lead] = [await apiAs(world, 'territory-lead'), await world.enter('mandate/territory-lead')];
  const add = async (name: string, data: object): Promise<string> =>
    (await api.done('POST', `/${name}`, data)).id;
  const idOf = async (table: string, email = ''): Promise<string> =>
    String((await storedRow(world, table, { email }))['id']);
  const actorId = await add('actors', { name: 'Zircona', kind: 'startup' });
  await askAndConfirm(world, ['zircona'], 'confirmed@fund.invalid');
  await askFor(world, ['zircona'], { email: 'unconfirmed@fund.invalid' });
  await createSurvey(lead, { year: '2026', closesOn: '2027-02-28' });
  const links = await downloadLinks(lead, '/territoire/acteurs/selection/enquete?selection=tout&q=Zircona');
  const sent = await answerSurvey(world.visitor(), links.get('Zircona') ?? '', {
    turnover: '1200',
    confidential: ['turnover'],
  });
  assert.ok(sent.status < 400);
  const call = await openPlaceCall(lead, '/places', { places: '2', prize: 'list', closesOn: '2027-02-28' });
  await add('needs', { actorId, kind: 'hiring', visibility: 'public' });
  return {
    actorId,
    note: await add('notes', { actorId, body: 'Appel' }),
    need: await add('needs', { actorId, kind: 'investors' }),
    post: await add('posts', { title: { fr: 'Brouillon' }, body: { fr: 'Texte' } }),
    introduction: await idOf('register.introduction', 'confirmed@fund.invalid'),
    unconfirmed: await idOf('register.introduction', 'unconfirmed@fund.invalid'),
    answer: await idOf('register.survey_answer', respondent['email']),
    application: (await applyFor(world, call, 1)).id,
  };
}
