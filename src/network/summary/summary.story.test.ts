import assert from 'node:assert/strict';
import { changeKey } from '#journal/checkpoints/keys.actions.ts';
import { checkDocument } from '#journal/public.ts';
import { issueCredentials } from '#proof/credentials/actions.ts';
import { everyActor, latestTotals, totalledIndicators } from '#register/public.ts';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { addFact } from '../../../test/harness/fact-steps.ts';
import { addLabelled } from '../../../test/harness/life-steps.ts';
import { allowLoopback, filesOf, networkJson, order, startSite } from '../../../test/harness/network-site.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { addProspect } from '../../../test/harness/prospect.ts';
import { storedRow } from '../../../test/harness/stored.ts';
import { story } from '../../../test/harness/world.ts';
import { summaryPath, summaryShape } from '../model/summary.rules.ts';
import { companyWords } from '../national/messages.ts';

const text = async (world, path = summaryPath) => (await world.visitor().raw(path)).text();
const summaryOf = async (world) => JSON.parse(await text(world));

story(
  'the summary has the dashboard’s totals, and nothing team-only, confidential or fictitious',
  async (world) => {
    const summary = summaryShape.parse(await summaryOf(world));
    const [indicators, totals] = [
      await totalledIndicators(world.ctx),
      await latestTotals(world.ctx, everyActor, 2025),
    ];
    for (const [measure, type] of [
      ['jobs', 'headcount'],
      ['raised', 'round'],
    ]) {
      const { sum, known } = totals.get(indicators.find((one) => one.type === type).code);
      assert.partialDeepStrictEqual(summary.totals, [{ measure, year: 2025, value: Number(sum), known }]);
    }
    for (const { path } of summary.totals.filter((one) => (one.year ?? 2025) === 2025))
      assert.equal((await world.visitor().raw(path)).status, 200, path);

    const first = await world.visitor().raw(summaryPath);
    const lead = await world.enter('mandate/territory-lead');
    await addProspect(world, lead);
    const added = await addFact(lead, 'kalray', 'headcount', {
      date: '2026',
      value: '4321',
      confidential: 'yes',
    });
    assert.equal(added.status, 200);
    world.at('2026-11-24T09:00:00Z');
    const headers = { 'if-none-match': first.headers.get('etag') };
    assert.equal((await world.visitor().raw(summaryPath, { headers })).status, 304);
    assert.deepEqual(JSON.parse(await (await lead.raw(summaryPath)).text()), await first.json());

    assert.match(await text(world, `${summaryPath}?page=1`), /\(fictive\)/);
    allowLoopback(world, false);
    assert.doesNotMatch(await text(world, `${summaryPath}?page=1&real`), /\(ficti/);
  },
);

story('a rotation is signed by the old key, and a compromise is not', async (world) => {
  const pinned = checkDocument(await summaryOf(world), null).key;
  const isTrusted = async () => checkDocument(await summaryOf(world), pinned.publicKey).isTrusted;
  await changeKey(world.ctx, { kind: 'rotate' });
  assert.equal(await isTrusted(), true);
  await changeKey(world.ctx, { kind: 'compromise', keyId: pinned.id, since: world.ctx.now() });
  assert.equal(await isTrusted(), false);
});

story(
  'a champion’s credential is checked with the pinned key, and another company’s is not',
  async (world) => {
    allowLoopback(world, true);
    await issueCredentials(world.ctx, world.parts.publicUrl);
    const { champions, cohorts } = await summaryOf(world);
    const [own, other] = champions.map(
      ({ slug }) => `/attestations/cohorte_${cohorts[0].slug}_${slug}/1/lot.json`,
    );
    const files = await filesOf(world, [summaryPath, `${summaryPath}?page=1`, own]);
    files.set(other, files.get(own));
    await order(world, 'add', (await startSite(() => files)).url);
    const cards = (await world.visitor().get('/reseau/champions')).root.querySelectorAll('.champion .badge');
    const checked = cards
      .filter((one) => one.text === companyWords.checked.fr)
      .map((one) => one.getAttribute('href'));
    assert.deepEqual([checked.length, cards.length], [1, champions.length]);
    assert.ok(checked[0].endsWith(own.replace('/1/lot.json', '')));
  },
);

story(
  'a labelled territory of this site joins without an address, and loses a hidden company',
  async (world) => {
    const { id } = await addLabelled(world, 'essai');
    await sqlOn(
      world,
      'update label.candidature set organisation_id = register.main_territory() where id = $1',
      [id],
    );
    await order(world, 'refresh');
    const { total } = JSON.parse(await text(world, '/acteurs.json'));
    const [hosted] = (await networkJson(world)).territories;
    assert.partialDeepStrictEqual(hosted, {
      source: 'hosted',
      organisations: total,
      label: { slug: 'essai' },
    });
    assert.equal(
      JSON.parse(await text(world, new URL(hosted.url).pathname + summaryPath)).territory.name,
      hosted.name,
    );
    for (const q of ['kalray', 'companies+that+make+processors'])
      assert.match(await text(world, `/reseau?q=${q}`), /acteurs\/kalray/);

    await saveForm(await world.enter('mandate/territory-lead'), '/acteurs/kalray/modifier', {
      visibility: 'team',
    });
    await order(world, 'refresh');
    assert.equal((await networkJson(world)).territories[0].organisations, total - 1);
    assert.doesNotMatch(await text(world, '/reseau?q=kalray'), /acteurs\/kalray/);
    await order(world, 'remove', hosted.url);
    await order(world, 'refresh');
    assert.equal((await storedRow(world, 'network.member', { kind: 'hosted' })).state, 'removed');
  },
);
