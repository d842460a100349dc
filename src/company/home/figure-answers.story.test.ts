import assert from 'node:assert/strict';
import { signUpWords } from '#intake/parts.tsx';
import { editorRefusals, editorWords } from '#kit/questionnaire/editor/messages.ts';
import { applicationWords } from '#outreach/applications/messages.ts';
import { winnerWords } from '#outreach/winners/messages.ts';
import { readFacts } from '#register/actors/figures/data/figures.queries.ts';
import { addColleague, companyWithManager, followSignInLink } from '../../../test/harness/company-steps.ts';
import { addFact } from '../../../test/harness/fact-steps.ts';
import { draftCall, siretOf } from '../../../test/harness/place-steps.ts';
import { storedRows } from '../../../test/harness/stored.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onPeople } from '../../../test/harness/world.ts';

onPeople('a tied figure is filled in for those who may read it, and a new one is proposed', async (world) => {
  const siret = siretOf(1);
  const { id, slug, name, manager, team } = await companyWithManager(world, {
    fields: { siren: siret.slice(0, 9) },
  });
  await addFact(team, slug, 'headcount', { date: '2025', value: '12' });
  await addFact(team, slug, 'turnover', { date: '2025', value: '765432,10', confidential: 'yes' });
  await addColleague(manager, { name: 'Léo (fictif)', email: 'leo@brassik.invalid' });
  const { visitor: member } = await followSignInLink(world, 'leo@brassik.invalid');

  let { path } = await draftCall(team, '/places', { places: '2', prize: 'list' });
  const add = async (companyField: string, type: string, companyYear: string) =>
    team.send((await team.get(`${path}/questionnaire?ajout=question`)).form(editorWords.save), {
      ...{ labelFr: `${companyField} ${companyYear}`, required: false },
      ...{ companyField, type, companyYear },
    });
  assert.deepEqual((await add('turnover', 'integer', '')).refusals(editorRefusals), {
    companyField: 'COMPANY_FIELD_TYPE',
    companyYear: 'REQUIRED',
  });
  await add('headcount', 'integer', '2025');
  for (const year of ['2025', '2024', '2027']) await add('turnover', 'amount', year);
  await team.send((await team.get(path)).form(winnerWords.publishCall));
  const open = async (who: Visitor) =>
    (await who.send((await who.get(`${path}/inscription`)).form(filled(signUpWords.applyFor, name)))).form(
      applicationWords.submit,
    );

  const form = await open(manager);
  assert.partialDeepStrictEqual(form.fields, { reply2: '12', reply3: '', reply4: '' });
  await manager.send(form, { siret, reply1: 'Exporter', reply2: '14', reply4: '500 000', reply5: '900 000' });
  const requests = await storedRows(world, 'register.company_fact_request');
  assert.partialDeepStrictEqual(
    requests.map((one) => one['proposed']).sort((a, b) => a.type.localeCompare(b.type)),
    [
      { type: 'headcount', date: '2025', number: 14, confidential: false },
      { type: 'turnover', date: '2024', cents: '50000000', confidential: true },
    ],
  );
  assert.equal(requests.length, 2, 'neither the blank figure nor the forecast');
  assert.deepEqual(await storedRows(world, 'register.correction'), []);
  assert.partialDeepStrictEqual((await open(member)).fields, { reply2: '14', reply3: '', reply4: '' });

  for (const request of requests)
    await team.post(`/acteurs/faits-entreprises/demandes/${request['id']}`, { answer: 'accepted' });
  const next = await draftCall(team, '/places', { titleFr: 'Second appel', places: '2', prize: 'list' });
  path = next.path;
  await add('turnover', 'amount', '2024');
  await team.send((await team.get(path)).form(winnerWords.publishCall));
  const second = await manager.get(`${path}/inscription`);
  assert.match(second.form(applicationWords.submit).fields['reply2'] ?? '', /^500000/);
  const shown = async (audience: 'public' | 'team') => {
    const facts = (await readFacts(world.ctx, audience, [id])).get(id);
    return [facts?.headcount.map((one) => one.number), facts?.turnover.length];
  };
  assert.deepEqual(
    [await shown('public'), await shown('team')],
    [
      [[14], 0],
      [[14], 2],
    ],
  );
});
