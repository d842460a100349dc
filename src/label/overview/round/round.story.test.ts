import assert from 'node:assert/strict';
import { roundWords } from '#jury/overview/messages.ts';
import { exampleId } from '#kit/base/ids.ts';
import { gridOf } from '../../../../test/harness/jury-rows.ts';
import { enterExpert, expertId, session } from '../../../../test/harness/jury-steps.ts';
import { publishLabelCall } from '../../../../test/harness/label-call-steps.ts';
import { applyFor, sendToExperts, threeLabels } from '../../../../test/harness/label-round.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { rowsOn, stagesOn } from '../../../../test/harness/round-overview.ts';
import { storedRow } from '../../../../test/harness/stored.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { labelRoundWords as w } from './messages.ts';

const call = '/appels/label-2027';

onPeople(
  'a call and its session show stages, delays and scores to those who may open them',
  async (world) => {
    const office = await world.enter('mandate/programme-office');
    await publishLabelCall(office, 1, {}, threeLabels);
    (await office.get(call)).shows(roundWords.none);
    const publicText = async () =>
      (await world.visitor().get(call)).lacks(roundWords.none).root.querySelector('main')?.text;
    const before = await publicText();
    const [lille, douai] = [
      await applyFor(world, 'Lille', 'capitale'),
      await applyFor(world, 'Douai', 'capitale'),
    ];
    await applyFor(world, 'Arras', 'capitale');
    await sendToExperts(world, office, [lille, douai]);
    const { id } = await storedRow(world, 'label.assignment', {
      candidature_id: lille.id,
      expert_id: expertId(2),
    });
    const expert = await enterExpert(world, 2);
    const grid = await expert.get(`/expertise/${id}`);
    (await expert.post(grid.path, gridOf(grid, ['4']))).withStatus(200);

    const page = await office.get(call);
    assert.deepEqual(stagesOn(page), [1, 0, 2, 0, 0, 0]);
    assert.match(
      rowsOn(page).join('|'),
      /^Expert 4.* 0 sur 2\|Expert 2.* 1 sur 2\|1 Lille .* 4,00 de 4 à 4$/,
    );
    (await office.get(page.root.querySelector('.parts-key a')?.getAttribute('href') ?? ''))
      .shows('Arras')
      .lacks('Lille');
    const sitting = await office.get(session);
    assert.deepEqual([stagesOn(sitting), rowsOn(sitting)], [[0, 2, 0, 0], rowsOn(page)]);
    assert.equal(await publicText(), before);
    for (const reader of [expert, lille.lead]) {
      const seen = await reader.get(call);
      assert.deepEqual([stagesOn(seen), rowsOn(seen)], [[], []]);
    }
    const decider = await (await world.enter('mandate/deciding-authority')).get(call);
    assert.deepEqual([stagesOn(decider), rowsOn(decider)], [stagesOn(page), []]);

    await sqlOn(
      world,
      `insert into people.mandate (id, person_id, organisation_id, role, starts_on, granted_by)
     select $1, person_id, $2, 'territory_editor', '2026-01-01', 'test' from people.mandate where id = $3`,
      [exampleId('mandate/conflict'), exampleId('organisation/douai'), exampleId('mandate/programme-office')],
    );
    assert.equal((await office.get(session)).status, 403);
    assert.deepEqual(rowsOn((await office.get(call)).withStatus(200)), []);

    world.at('2027-06-01T10:00:00Z');
    const late = (await (await world.enter('mandate/deciding-authority')).get(call)).shows(w.toLate);
    assert.match(rowsOn(late).join('|'), /^Arras [^|]+$/);
  },
);
