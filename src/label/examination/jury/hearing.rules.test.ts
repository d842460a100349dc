import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type AgendaPlace, hearingOf, mayBePlaced } from './hearing.rules.ts';

const wording = { fr: 'Adopté', en: 'Adopted' };
const short = { required: 4, present: 3, reached: 'not_reached' } as const;
const enough = { required: 4, present: 5, reached: 'reached' } as const;
const at = (state: string, sitting = 'opened', quorum: AgendaPlace['quorum'] = null): AgendaPlace => ({
  state,
  quorum,
  sitting: { state: sitting },
});

test('each place on an agenda, and whether the dossier may go on another', () => {
  const table = [
    [null, null, 'not_on_agenda', true],
    [at('scheduled', 'cancelled'), null, 'not_on_agenda', true],
    [at('scheduled', 'drafted'), null, 'to_come', false],
    [at('scheduled', 'opened', short), null, 'to_come', false],
    [at('voting'), null, 'to_come', false],
    [at('withdrawn'), null, 'withdrawn', true],
    [at('postponed', 'opened', enough), null, 'postponed', true],
    [at('postponed', 'opened', short), null, 'no_quorum', true],
    [at('scheduled', 'closed', short), null, 'no_quorum', true],
    [at('scheduled', 'closed'), null, 'postponed', true],
    [at('voted', 'opened', enough), { outcome: 'rejected', wording }, 'voted', false],
    [at('noted', 'closed', enough), { outcome: 'noted', wording }, 'consensus', false],
  ] as const;
  for (const [place, deliberation, kind, again] of table) {
    const hearing = hearingOf(place, deliberation);
    assert.equal(hearing.kind, kind, JSON.stringify(place));
    assert.equal(mayBePlaced(hearing), again, JSON.stringify(place));
  }
});

test('the vote is read as it went, and the missing quorum with its count', () => {
  const adopted = hearingOf(at('voted'), { outcome: 'adopted', wording });
  assert.deepEqual(adopted, { kind: 'voted', carried: 'yes', wording });
  assert.deepEqual(hearingOf(at('postponed', 'opened', short), null), {
    kind: 'no_quorum',
    quorum: { required: 4, present: 3 },
  });
});
