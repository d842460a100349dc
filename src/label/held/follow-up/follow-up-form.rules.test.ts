import assert from 'node:assert/strict';
import { test } from 'node:test';
import { answersOf, faultsOf, today } from '../../../../test/harness/read-fields.ts';
import { followUpFields, newMeetingFields } from './fields.component.ts';
import { isFollowed } from './follow-up-form.rules.ts';

async function follow(answers: Record<string, string>, fileField?: 'file') {
  const codes = Object.values(await faultsOf(followUpFields, answers, fileField)).sort();
  return codes.length > 0 ? codes : (await answersOf(followUpFields, answers, fileField)).followUp;
}
const kept = { what: 'kept', said: 'Ouvert', happened: '2027-06' };

test('kept is shown by a piece or a dated address, never by both nor by nothing', async () => {
  assert.deepEqual(await follow(kept), ['EVIDENCE_REQUIRED']);
  assert.deepEqual(await follow(kept, 'file'), {
    what: 'kept',
    said: 'Ouvert',
    happened: '2027-06',
    address: null,
  });
  const address = { url: 'https://exemple.invalid/', seen_on: today };
  assert.deepEqual(await follow({ ...kept, ...address }, 'file'), ['EVIDENCE_TWICE']);
  assert.deepEqual(await follow({ ...kept, ...address }), {
    what: 'kept',
    said: 'Ouvert',
    happened: '2027-06',
    address: { url: 'https://exemple.invalid/', seenOn: today },
  });
});

test('every fault at once', async () => {
  assert.deepEqual(await follow({}), ['SAID_REQUIRED', 'WHAT_REQUIRED']);
  assert.deepEqual(await follow({ what: 'partly_kept', url: 'ftp://x', seen_on: '2027-06-16' }), [
    'HAPPENED_REQUIRED',
    'SAID_REQUIRED',
    'SEEN_FUTURE',
    'URL_INVALID',
  ]);
  assert.deepEqual(await follow({ ...kept, happened: '2027-07', url: 'javascript:alert(1)', seen_on: 'x' }), [
    'HAPPENED_FUTURE',
    'SEEN_REQUIRED',
    'URL_INVALID',
  ]);
});

test('not kept or void needs a reason and no proof; a new date is today at the earliest', async () => {
  assert.deepEqual(await follow({ what: 'void', said: 'Sans objet', happened: '2027' }), {
    what: 'void',
    said: 'Sans objet',
    happened: '2027',
    address: null,
  });
  const later = { what: 'due_changed', said: 'Travaux', due: '2027-06' };
  assert.deepEqual(await follow(later), { what: 'due_changed', said: 'Travaux', due: '2027-06' });
  assert.deepEqual(await follow({ ...later, due: '2027-05' }), ['DUE_PAST']);
  assert.deepEqual(await follow({ what: 'due_changed', said: 'Travaux' }), ['DUE_REQUIRED']);
});

test('a meeting has a day that has come, who was there, and what was said', async () => {
  const meeting = async (answers) => Object.values(await faultsOf(newMeetingFields, answers));
  assert.deepEqual(await meeting({}), ['HELD_ON_REQUIRED', 'PRESENT_REQUIRED', 'SAID_REQUIRED']);
  assert.deepEqual(await meeting({ held_on: '2027-06-16', present: 'La Mission', said: 'x' }), [
    'HELD_ON_FUTURE',
  ]);
  assert.deepEqual(await answersOf(newMeetingFields, { held_on: today, present: 'La Mission', said: 'x' }), {
    heldOn: today,
    present: 'La Mission',
    said: 'x',
  });
});

test('a follow-up is written while the label lasts, and never of the past', () => {
  assert.equal(isFollowed({ state: 'suspended', standing: 'real' }), true);
  assert.equal(isFollowed({ state: 'confirmed', standing: 'historical' }), false);
  assert.equal(isFollowed({ state: 'advised', standing: 'real' }), false);
  assert.equal(isFollowed({ state: 'expired', standing: 'rehearsal' }), false);
});
