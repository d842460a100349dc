import assert from 'node:assert/strict';
import { test } from 'node:test';
import { answersOf, faultsOf } from '../../../test/harness/read-fields.ts';
import type { ProfileName } from '../law/profile.rules.ts';
import { draftKindOf, plannedFor } from './form.rules.ts';
import { itemFields } from './item-fields.component.ts';
import { broadcastFields, planFields } from './sitting-fields.component.ts';

const planForm = planFields(['first', 'urgent'], '');
const plan = {
  titleFr: ' Conseil ',
  day: '2026-12-03',
  hour: '18h30',
  venue: 'hall',
  place: 'Salle 1',
  notice: 'first',
};
const itemForm = itemFields('common', [], { isNew: false });
const item = { titleFr: 'Soutien', object: 'Objet' };
const id = '0190a5b0-0000-7000-8000-000000000001';

test('a plan is read with its hour as people write it', async () => {
  for (const hour of ['18h30', '18:30', '18h 30']) {
    const { schedule, ...answers } = await answersOf(planForm, { ...plan, hour });
    assert.deepEqual(
      { ...answers, ...plannedFor(schedule) },
      {
        titleFr: 'Conseil',
        titleEn: null,
        venue: 'hall',
        place: 'Salle 1',
        notice: 'first',
        urgencyReason: null,
        plannedAt: new Date('2026-12-03T17:30:00Z'),
      },
    );
  }
});

test('every fault of a plan at once, each at its field', async () => {
  assert.deepEqual(await faultsOf(planForm, {}), {
    titleFr: 'TITLE_REQUIRED',
    day: 'DAY_REQUIRED',
    hour: 'HOUR_INVALID',
    venue: 'VENUE_REQUIRED',
    place: 'PLACE_REQUIRED',
    notice: 'NOTICE_REQUIRED',
  });
  assert.deepEqual(await faultsOf(planForm, { ...plan, day: '2026-02-30', hour: '25:00', venue: 'moon' }), {
    day: 'DAY_INVALID',
    hour: 'HOUR_INVALID',
    venue: 'VENUE_REQUIRED',
  });
  assert.deepEqual(await faultsOf(planForm, { ...plan, day: '2027-03-28', hour: '02:30' }), {
    hour: 'HOUR_INVALID',
  });
});

test('an item: what is blank is null, a subject is read from its address', async () => {
  const subject = `https://example.org/sujets/label/candidature/${id}`;
  assert.partialDeepStrictEqual(await answersOf(itemForm, { ...item, subject, matterCode: '9.4' }), {
    titleFr: 'Soutien',
    titleEn: null,
    object: 'Objet',
    rapporteur: null,
    subject: `label/candidature/${id}`,
    matterCode: '9.4',
  });
  assert.deepEqual(await faultsOf(itemForm, { ...item, subject: 'n’importe quoi', matterCode: '99.9' }), {
    subject: 'SUBJECT_INVALID',
    matterCode: 'NOT_OFFERED',
  });
});

test('the agenda form refuses posts that the kind cannot fill', async () => {
  const stored = { kind: 'election_bureau', post: 'Vice-président', posts: 4, nature: null } as const;
  const saved = async (fields: Record<string, string>, profile: ProfileName = 'common') => {
    const done = draftKindOf(
      await answersOf(itemForm, { ...item, post: stored.post, posts: '4', ...fields }),
      stored,
      profile,
    );
    return done.ok ? done.value : done.refusals.map((one) => one.code);
  };
  assert.deepEqual(await saved({}), stored);
  assert.deepEqual(await saved({ kind: 'information', posts: 'x' }), {
    kind: 'information',
    post: null,
    posts: 1,
    nature: null,
  });
  assert.deepEqual(await saved({ posts: '' }), { ...stored, posts: 1 });
  for (const posts of ['0', '100', 'trois', '-1'])
    assert.deepEqual(await saved({ posts }), ['POSTS_INVALID']);
  assert.deepEqual(await saved({ kind: 'election_president' }), ['ONE_PRESIDENT']);
  assert.deepEqual(await saved({}, 'commune'), ['DEPUTIES_BY_LIST']);
  assert.deepEqual(await saved({ nature: 'initial_budget' }), ['DELIBERATION_ONLY']);
  assert.partialDeepStrictEqual(await saved({ kind: 'initial_budget' }), { nature: 'initial_budget' });
});

test('a blank broadcast address is withdrawn, and one that is not sent stays', async () => {
  const fields = broadcastFields('live');
  assert.deepEqual(await answersOf(fields, { live: '' }), { live: null, recording: undefined });
  assert.deepEqual(await faultsOf(fields, { recording: 'à venir' }), { recording: 'ADDRESS_INVALID' });
});
