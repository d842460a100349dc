import assert from 'node:assert/strict';
import { test } from 'node:test';
import { attendeeLines, attendeesOf, closingRefusals, replyRefusals, stillAhead } from './planning.rules.ts';

test('one role a line, in both languages where a bar says so, and back', () => {
  const attendees = attendeesOf({
    mission: ' directeur | director \n\n|\n',
    team: 'cheffe de projet',
    others: '',
  });
  assert.deepEqual(attendees, [
    { side: 'mission', role: { fr: 'directeur', en: 'director' } },
    { side: 'team', role: { fr: 'cheffe de projet', en: 'cheffe de projet' } },
  ]);
  assert.equal(attendeeLines(attendees, 'mission'), 'directeur | director');
  assert.equal(attendeeLines(attendees, 'team'), 'cheffe de projet');
});

test('a plan changes until the eve; the report opens on the day', () => {
  assert.equal(stillAhead('2026-12-03', '2026-12-02'), true);
  assert.equal(stillAhead('2026-12-03', '2026-12-03'), false);
});

test('a report closes once the team replied, or the day after its last day (JRY-21)', () => {
  const replyUntil = '2026-12-18';
  const cases = [
    ['sent', 'none', '2026-12-18', ['REPLY_AWAITED'], []],
    ['sent', 'none', '2026-12-19', [], ['REPLY_LATE']],
    ['sent', 'given', '2026-12-04', [], ['REPLY_GIVEN']],
    ['closed', 'given', '2026-12-30', ['VISIT_OVER'], ['REPLY_GIVEN']],
    ['closed', 'none', '2026-12-30', ['VISIT_OVER'], ['VISIT_OVER']],
  ] as const;
  for (const [state, reply, today, closing, replying] of cases) {
    const visit = { state, reply, replyUntil, today };
    assert.deepEqual(closingRefusals(visit), closing, `closing ${state} ${reply} ${today}`);
    assert.deepEqual(replyRefusals(visit), replying, `replying ${state} ${reply} ${today}`);
  }
  const planned = { state: 'planned', reply: 'none', replyUntil: null, today: '2026-12-30' } as const;
  assert.deepEqual(closingRefusals(planned), ['NOT_SENT']);
  assert.deepEqual(replyRefusals(planned), ['VISIT_OVER']);
});
