// A plan's page and the saving of one cell, with 5 actions and with 200, on the embedded database.
import assert from 'node:assert/strict';
import { backgroundHeader } from '#kit/http/background-header.ts';
import { cellHash } from '#label/candidature/plan/cells.rules.ts';
import { readPlan } from '#label/candidature/plan/queries.ts';
import { inThousands, sampleAction, samplePlan } from '../test/harness/sample-plan.ts';
import { storePlan } from '../test/harness/store-plan.ts';
import { openInThread } from '../test/harness/test-database.ts';
import { exampleArchive, type World, worldOn } from '../test/harness/world.ts';

const slug = 'digital-grenoble-repetition';
const path = `/candidatures/${slug}/dossier/plan`;
const rounds = 30;

async function medianMs(work: (round: number) => Promise<void>): Promise<number> {
  const times: number[] = [];
  for (let round = 0; round < rounds; round += 1) {
    const start = process.cpuUsage();
    await work(round);
    const { user, system } = process.cpuUsage(start);
    times.push((user + system) / 1000);
  }
  return times.toSorted((a, b) => a - b)[rounds / 2] ?? 0;
}

/** Each action has a lead, dates, three years of costs and a target. */
async function measure(world: World, count: number): Promise<Record<string, number>> {
  const given = { lead: 'La Ville', start: '2027', end: '2029', cost: inThousands(10, 20, 30) };
  const actions = Array.from({ length: count }, (_, rank) => sampleAction(`Action ${rank}`, given));
  const targets = actions.map(({ id }) => ({
    id: `${id}/target`,
    actionId: id,
    wording: 'emplois',
    startValue: 1,
    value: 9,
    due: null,
  }));
  const id = await storePlan(world.ctx, slug, { ...samplePlan, actions, targets });
  const plan = await readPlan(world.ctx, id);
  const team = await world.enter('mandate/territory-lead');
  const saveIn = (row: string | undefined, first: string) => async (round: number) => {
    const name = `${row}.2027`;
    const seen = `${name}:${cellHash(round === 0 ? first : String(round))}`;
    const body = new URLSearchParams({ [name]: String(round + 1), _seen: seen });
    const answer = await team.raw(path, { method: 'POST', body, headers: { [backgroundHeader]: 'yes' } });
    assert.equal(answer.status, 200, await answer.text());
  };
  return {
    'the page': await medianMs(async () => assert.match(await (await team.raw(path)).text(), /Action 4/)),
    'an action’s cell': await medianMs(saveIn(plan.actions[0]?.id, '10 000')),
    'a funder’s cell': await medianMs(saveIn(plan.funding.at(-2)?.id, '60 000')),
  };
}

export async function benchPlan(say: (line: string) => void): Promise<void> {
  const source = await openInThread(await exampleArchive());
  try {
    const world = worldOn(source, { example: true, sandbox: false });
    // The first run only warms the program up.
    await measure(world, 5);
    const few = await measure(world, 5);
    const many = await measure(world, 200);
    say(`plan, embedded, with 5 actions then 200: processor time, median of ${rounds}`);
    for (const [name, small] of Object.entries(few)) {
      const large = many[name] ?? 0;
      say(
        `  ${name}: ${small.toFixed(0)} ms, then ${large.toFixed(0)}, or ${(large / small).toFixed(2)} times (target: 2)`,
      );
    }
  } finally {
    await source.close();
  }
}
