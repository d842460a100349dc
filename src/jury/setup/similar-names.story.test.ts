import assert from 'node:assert/strict';
import { openCall } from '../../../test/harness/applying-steps.ts';
import { apply, jury, promised, setUp } from '../../../test/harness/grant-jury-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { onEmpty } from '../../../test/harness/world.ts';
import { conflictTableWords } from '../conflicts/messages.ts';
import { setupWords } from './messages.ts';

onEmpty(
  'another spelling bars a juror, unless an earlier release closed the jury; a doubt is named',
  async (world) => {
    const { manager } = await openCall(world);
    const id = await apply(world, 123);
    await setUp(manager, { jurors: 'Ana <ana@jury.invalid>; Bob <bob@jury.invalid>' });
    const ana = await promised(world, 'ana@jury.invalid', { organisation: 'Société 1 23' });
    const bob = await promised(world, 'bob@jury.invalid', { organisation: 'Groupe 123' });
    assert.deepEqual([await ana.ids(), await bob.ids()], [[], [id]]);
    (await manager.get(jury))
      .shows((lang) => conflictTableWords.similar[lang](['Bob (Groupe 123) / Société 123']))
      .lacks(setupWords.noConflict);
    await sqlOn(world, 'update jury.panel set closed_at = at, compares_spelling = true');
    (await manager.get(jury)).shows(setupWords.noConflict);
  },
);
