import assert from 'node:assert/strict';
import { threadWords } from '#intake/parts.tsx';
import { listRequests } from '#intake/public.ts';
import { requestWrites } from '#intake/writes.ts';
import { record } from '#journal/record.ts';
import { ok } from '#kit/base/result.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { ownProgramme } from '../../../test/harness/own-programme.ts';
import { applyFor, openPlaceCall } from '../../../test/harness/place-steps.ts';
import { storedRow, storedRows } from '../../../test/harness/stored.ts';
import { openTasks } from '../../../test/harness/task-pages.ts';
import { onEmpty } from '../../../test/harness/world.ts';
import { placeRequests } from '../applications/rules.ts';
import { taskWords } from './messages.ts';

onEmpty(
  'a request of the earlier tables is answered and closed there, and the next one is in the shared pair',
  async (world) => {
    const team = await (await ownProgramme(world)).person('Tom', ['territory_lead', 'armor']);
    const {
      visitor: company,
      page,
      id,
    } = await applyFor(world, await openPlaceCall(team, '/places', { prize: 'list', places: '1' }), 1);
    const mandate = await storedRow(world, 'people.mandate', { role: 'territory_lead' });
    const viewer = { personId: mandate['person_id'], acting: { id: mandate['id'] } } as Viewer;
    const ask = (store: typeof placeRequests, said: string) =>
      record(world.ctx, { event: 'request.asked', subject: `outreach/application/${id}` }, async (tx) => {
        const request = {
          reason: 'question',
          item: null,
          about: null,
          said,
          due: null,
          clock: null,
        } as const;
        return ok(await requestWrites(store).storeRequests(tx, world.ctx.now(), viewer, id, [request]));
      });
    await ask(placeRequests.earlier ?? assert.fail(), 'Vos pays ?');
    await company.send((await company.get(page.path)).form(threadWords.answer), { said: 'Le Portugal.' });
    (await team.get('/mon-espace')).shows(taskWords.readAnswers);
    assert.ok(
      (await openTasks(team, await team.get('/mon-espace'))).some((one) =>
        one.has('button', threadWords.close),
      ),
    );
    await team.send((await team.get(page.path)).form(threadWords.close));
    await ask(placeRequests, 'Votre effectif ?');
    await company.send((await company.get(page.path)).form(threadWords.answer), { said: 'Douze.' });

    (await team.get(page.path)).shows('Le Portugal.', 'Douze.');
    assert.deepEqual(
      (await listRequests(world.ctx, placeRequests, id)).map(({ number, state, turns }) => [
        number,
        state,
        turns.length,
      ]),
      [
        [2, 'answered', 2],
        [1, 'resolved', 3],
      ],
    );
    assert.equal((await storedRows(world, 'outreach.request_turn')).length, 3);
    await storedRow(world, 'intake.request', { number: 2 });
    assert.equal((await team.get('/journal/verification?format=json')).status, 200);
  },
);
