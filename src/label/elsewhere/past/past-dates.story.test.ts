import assert from 'node:assert/strict';
import { story } from '../../../../test/harness/world.ts';
import { candidatureHistory } from '../../candidature/candidatures/history.queries.ts';
import { findCandidature } from '../../candidature/candidatures/queries.ts';
import { labelTasks } from '../../overview/label-tasks.page.ts';

const label = {
  titleFr: 'Label fictif 2021',
  call: 'french-tech-2019',
  event: 'labelled',
  basisFr: 'Label accordé.',
  'source-1-name': 'Communiqué fictif',
  'source-1-mark': 'S',
};

story('a past label takes its dates as people type them', async ({ enter, ctx, at }) => {
  const office = await enter('mandate/programme-office');
  const refused = await office.post('/labels/anterieurs', { ...label, date: '31/02/2021' });
  assert.equal(refused.status, 422);
  assert.match(refused.text, /par exemple 31\/03\/2021/);
  await office.post('/labels/anterieurs', { ...label, date: '03/04/2021', until: '31/12/2026' });
  const past = await findCandidature(ctx, 'label-fictif-2021');
  assert.ok(past);
  const steps = (await candidatureHistory(ctx, past.id)).flatMap((one) =>
    one.kind === 'known' ? [one.step] : [],
  );
  assert.deepEqual(
    steps.map((one) => [one.knownDate, one.details.until]),
    [['2021-04-03', '2026-12-31']],
  );
  for (const [day, due] of [['2026-05-01'], ['2026-08-01', '2026-12-31'], ['2027-01-02']]) {
    at(`${day}T09:00:00Z`);
    const tasks = await labelTasks(ctx, 'programme_office', []);
    assert.equal(tasks.find((one) => one.file.slug === past.slug)?.due, due);
  }
});
