import assert from 'node:assert/strict';
import { Stage } from '#funding/example/example.ts';
import { submitted } from '#kit/fields/submitted.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { ownProgramme } from '../../../test/harness/own-programme.ts';
import { lastEntry, storedRow, storedRows } from '../../../test/harness/stored.ts';
import type { SeenPage } from '../../../test/harness/visitor.ts';
import { filled, type Wording } from '../../../test/harness/wording.ts';
import { onEmpty, story } from '../../../test/harness/world.ts';
import { refusals, words } from '../core/messages.ts';
import { recordHubCount, recordHubStatus } from './actions.ts';
import { hubWords, statusNames } from './messages.ts';
import { readHubActs, readHubCounts } from './queries.ts';

story('a hub has one status on any day; a project may not use the logo', async (world) => {
  const office = await world.enter('mandate/programme-office');
  const on = (day: string): Promise<SeenPage> => office.get(`/international/hubs?au=${day}`);
  const hasStatus = async (city: string, day: string, status: Wording, logo: Wording): Promise<void> => {
    const row = (await on(day)).row(filled(hubWords.on, { day }), city);
    row.cell(hubWords.status).is(status);
    row.cell(hubWords.logo).is(logo);
  };
  (await on('2015-05-31')).shows(hubWords.none);
  await hasStatus('New York', '2015-06-10', statusNames.perhaps, words.unknown);
  await hasStatus('New York', '2016-03-01', statusNames.held, hubWords.yes);
  await hasStatus('New York', '2018-01-01', statusNames.past_term, words.unknown);

  const record = (status: string, since: string, place = 'Berlin, Allemagne'): Promise<SeenPage> =>
    office.post('/international/hubs/statut', { place, status, since, source: 'Acte' });
  assert.deepEqual((await record('reported', '2030-01-01', 'Lyon, France')).refusals(refusals), {
    place: 'PLACE_INVALID',
    status: 'NOT_OFFERED',
    since: 'DAY_TO_COME',
  });
  (await record('ended', '2014-01-01')).shows(filled(refusals.NOT_A_PROJECT, { day: '2014-01-01' }));
  assert.deepEqual(await storedRows(world, 'outreach.hub_act', { country: 'DE' }), []);

  await record('project', '2014-01-01');
  await record('ended', '2015-01-01', 'berlin, DE');
  await hasStatus('Berlin', '2014-12-31', statusNames.project, hubWords.no);
  await hasStatus('berlin', '2015-01-01', statusNames.ended, hubWords.no);
  await sqlOn(
    world,
    `update label.candidature set city = 'Berlin', country = 'DE' where slug = 'bordeaux-2014'`,
  );
  await hasStatus('Berlin', '2014-12-31', statusNames.held, hubWords.yes);
});

onEmpty(
  'the office records earlier labels and counts of hubs, whichever mandate it signed in with',
  async (world) => {
    const office = await (await ownProgramme(world)).person(
      'Bruno',
      ['fund_manager', 'fund'],
      ['programme_office', 'office'],
    );
    const hubs = await office.get('/international/hubs');
    const send = async (title: Wording, answers: Record<string, string>): Promise<SeenPage> =>
      office.send((await office.follow(hubs, title)).form(title), answers);

    const label = { place: 'Cork, Irlande', since: '2020-06', until: '2023', source: 'Bilan' };
    const early = await send(hubWords.report, { ...label, until: '2019' });
    assert.equal(early.status, 422);
    assert.deepEqual(early.refusals(refusals), { until: 'TOO_EARLY' });
    const listed = await office.send(early.form(hubWords.report), { until: label.until });
    listed.row(hubWords.on, 'Cork').cell(hubWords.status).is(statusNames.past_term);
    const stored = await storedRow(world, 'outreach.hub_act', { city: 'Cork' });
    assert.partialDeepStrictEqual(stored, { status: 'reported', since: '2020-06', until: '2023' });

    const count = { asOf: '2026-11-01', source: 'Bilan', whatFr: 'Relais ouverts', value: '4' };
    (await send(hubWords.count, count)).row(hubWords.counts, 'Relais ouverts').cell(words.number).is('4');
    const entry = { event: 'hub.counted', author: 'Bruno', role: 'programme_office' };
    assert.partialDeepStrictEqual(await lastEntry(world), entry);
    const again = await send(hubWords.count, count);
    assert.equal(again.status, 422);
    assert.deepEqual(again.refusals(refusals), { whatFr: 'COUNT_KNOWN' });
  },
);

story('each action refuses somebody without the permission, even when no route checks it', async (world) => {
  const stage = new Stage(world.ctx);
  const requestBy = async (mandate: string) => {
    const context = await stage.hand(mandate);
    return { ...context.ctx, requester: context.viewer };
  };
  const manager = await requestBy('fund-manager');
  const office = await requestBy('programme-office');
  const rows = async () => (await readHubActs(world.ctx)).length + (await readHubCounts(world.ctx)).length;
  const source = { name: 'Bilan', url: null };
  const place = { city: 'Cork', country: 'IE' };
  for (const [action, values] of [
    [recordHubCount, { what: { fr: 'Relais', en: 'Relays' }, value: 4, as_of: '2020', source }],
    [recordHubStatus, { place, status: 'project', since: '2020-01-01', until: null, source }],
  ] as const) {
    const sent = submitted(values, 'hubs-test');
    const before = await rows();
    await assert.rejects(action(manager, sent), { reason: 'FORBIDDEN' });
    assert.equal(await rows(), before);
    assert.ok((await action(office, sent)).ok);
    assert.equal(await rows(), before + 1);
  }
});
