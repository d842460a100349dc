import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ok } from '#kit/base/result.ts';
import { findTerritory } from '#register/actors/places/territory-codes.rules.ts';
import type { RecordService } from '#sirene/public.ts';
import {
  clientOf,
  naf2025Codes,
  nafRev2Codes,
  playRegister,
  type SearchService,
  searchedUnits,
  searchReply,
} from '../../../../test/harness/online-register.ts';
import { type Criteria, defaultCriteria, searchesOf } from './criteria.rules.ts';
import { fetchBatch, startProgress } from './steps.rules.ts';

const grenoble = [findTerritory('38185') ?? assert.fail()];
const interest = {
  criteria: defaultCriteria,
  communes: new Set(['38185']),
  sirens: new Set(['123456782']),
  today: '2027-01-04',
};

/** How many companies a whole run finds, or why it stops. `serviceAt` is the service at each call, from 1. */
async function search(
  serviceAt: (call: number) => SearchService,
  criteria: Criteria = defaultCriteria,
): Promise<number | string | undefined> {
  const server = await playRegister((url, call) => searchReply(url.searchParams, serviceAt(call)));
  const client = clientOf(server).services.companies ?? assert.fail();
  const found = new Set<string>();
  let progress = startProgress(new Date(0), searchesOf(grenoble, criteria));
  try {
    for (;;) {
      const batch = await fetchBatch('companies', client, progress, { ...interest, criteria });
      if (!batch.ok) return batch.refusals[0];
      for (const finding of batch.value.findings) found.add(finding.siren);
      progress = batch.value.progress;
      assert.ok(progress.done <= progress.total && !progress.isCapped);
      if (batch.value.isLast) return found.size;
    }
  } finally {
    await server.close();
  }
}

test('every company is found, whether the total is too low, too high or right', async () => {
  for (const count of [75, 80])
    for (const totalError of [-70, -6, 0, 30]) {
      const service = { units: searchedUnits(count, '62.01Z'), accepts: nafRev2Codes, totalError };
      assert.equal(await search(() => service), count, `${count}, off by ${totalError}`);
    }
});

test('the search works in the nomenclature that the service accepts, even if that changes during a run', async () => {
  const before = { units: searchedUnits(60, '62.01Z'), accepts: nafRev2Codes };
  const after = { units: searchedUnits(60, '62.10Y'), accepts: naf2025Codes };
  const mixed = { units: [...before.units.slice(0, 20), ...after.units.slice(20)], accepts: /./ };
  for (const activities of [defaultCriteria.activities, ['62.10Y'], ['62.01Z', '58.29Y', '99.99Z']])
    for (const service of [before, after, mixed])
      assert.equal(await search(() => service, { ...defaultCriteria, activities }), 60, activities.join());
  assert.equal(await search((call) => (call === 1 ? before : after)), 60);
  assert.equal(await search(() => ({ ...after, accepts: /^$/ })), 'REJECTED');
});

test('a nomenclature in which the team wants no code is not searched', () => {
  const criteria = { ...defaultCriteria, activities: ['26.51B'], wider: { '26.51Y': false } };
  assert.deepEqual(
    searchesOf(grenoble, criteria).map((one) => one['activite_principale']),
    [['26.51B']],
  );
});

test('a search of 10,000 results is split, and one that cannot be split is reported', async () => {
  const [paris] = searchesOf([findTerritory('75056') ?? assert.fail()], defaultCriteria);
  assert.ok(paris?.['code_commune']?.includes('75120'));
  const records = Array(25).fill({ siren: '111111118', statut_diffusion: 'P' });
  const next = async (epci: string[], page: number, total: number) => {
    const client = { host: '', pauseLeft: () => 0, records: async () => ok({ records, total }) };
    const progress = { ...startProgress(new Date(0), [{ epci }]), page };
    const batch = await fetchBatch('companies', client, progress, interest);
    return batch.ok ? batch.value : assert.fail();
  };
  for (const { progress } of [await next(['1', '2'], 1, 10_000), await next(['1', '2'], 400, 9_990)])
    assert.deepEqual([progress.searches, progress.page], [[{ epci: ['1'] }, { epci: ['2'] }], 1]);
  const last = await next(['1'], 400, 10_000);
  assert.deepEqual([last.isLast, last.progress.isCapped], [true, true]);
});

test('a dataset is read whole even if its count is wrong', async () => {
  const notices = Array.from({ length: 205 }, (_, rank) => ({
    id: `B2026001${rank}`,
    registre: '123456782',
    dateparution: '2026-06-02',
    familleavis: 'radiation',
  }));
  for (const total of [199, 205, 330]) {
    const client: RecordService = {
      host: '',
      pauseLeft: () => 0,
      records: async ({ offset }) => ok({ records: notices.slice(Number(offset)).slice(0, 100), total }),
    };
    const batch = await fetchBatch('bodacc', client, startProgress(new Date(0), []), interest);
    assert.equal(batch.ok && batch.value.findings.length, 205);
  }
});
