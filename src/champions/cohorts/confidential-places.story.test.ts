import assert from 'node:assert/strict';
import { criteriaFields, publishCohort, writeRules } from '../../../test/harness/champions-steps.ts';
import { addFact } from '../../../test/harness/fact-steps.ts';
import { applied, leadInGrenoble, previewed } from '../../../test/harness/list-versions.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { factText } from '../metrics/messages.ts';
import { checkWords } from './checks.messages.ts';
import { cohortWords } from './messages.ts';

onPeople('the team is told which places depend on a confidential figure, and can publish', async (world) => {
  const lead = await leadInGrenoble(world);
  const rows = ['Hylde', 'Gravix', 'Ubrac'].map((name) => `${name};PME;Meylan`);
  await applied(lead, await previewed(lead, ['Nom;Type;Ville', ...rows].join('\n'), 'liste.csv'));
  await addFact(lead, 'hylde', 'round', { date: '2025', value: '9,7 M€', confidential: 'yes' });
  await addFact(lead, 'gravix', 'round', { date: '2025', value: '8,1 M€' });
  await addFact(lead, 'gravix', 'headcount', { date: '2025', value: '12', confidential: 'yes' });
  await addFact(lead, 'ubrac', 'round', { date: '2025', value: '2 M€', confidential: 'yes' });
  const ranking = { ...criteriaFields('raised >= 1 M€'), 'rank-fact': 'raised', places: '2' };
  const cases = [
    [ranking, 'Hylde', 'raised'],
    [criteriaFields('headcount >= 10'), 'Gravix', 'headcount'],
  ] as const;
  for (const [track, name, fact] of cases) {
    const rules = await writeRules(lead, name, track);
    const review = (await lead.get(`${rules.path}/publication`)).shows(
      filled(cohortWords.confidentialPlaces, 1),
    );
    assert.deepEqual(
      review.root.querySelectorAll('main .notice a').map((one) => one.text),
      [name],
    );
    review.shows((lang) => checkWords.confidential[lang](factText(fact, lang)));
    assert.doesNotMatch(review.text, /9,7|9\s700/);
    await publishCohort(lead, rules);
  }
});
