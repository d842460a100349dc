import assert from 'node:assert/strict';
import { addActors } from '../../../../bench/many-actors.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { story } from '../../../../test/harness/world.ts';
import { caseWords } from '../case/messages.ts';
import { originTasks } from '../inbox/messages.ts';

story(
  'the workspace of a large directory shows its figures and checks in a second request',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const small = (await lead.get('/mon-espace')).lacks(caseWords.showStanding);
    assert.ok(small.root.querySelector('.standing .key-figures'));

    await addActors(world.ctx.writer, 0, 5000);
    await saveForm(lead, '/acteurs/nouveau', { name: 'Kalray', kind: 'sme', distinct: 'yes' });
    const first = (await lead.get('/mon-espace')).lacks(originTasks.doublons);
    assert.equal(first.root.querySelector('.standing'), null);
    const frame = first.root.querySelector('turbo-frame[src]') ?? assert.fail('the card has no frame');
    assert.equal(first.link(caseWords.showStanding), `${frame.getAttribute('src')}#${frame.id}`);

    const second = await lead.follow(first, caseWords.showStanding);
    const filled = second.root.getElementById(frame.id) ?? assert.fail('the answer has no such frame');
    assert.ok(filled.querySelector('.standing .key-figures'));
    assert.ok(filled.querySelector('a[href*="origine=doublons"]'));
    assert.ok(second.root.querySelectorAll('a[href*="origine=doublons"]').length === 1);
  },
);
