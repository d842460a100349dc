import assert from 'node:assert/strict';
import { test } from 'node:test';
import { copiesRule, maternityRule } from '../law/dated-law.rules.ts';
import { type ProfileName, profileNames } from '../law/profile.rules.ts';
import { declarationInForce, declarationsOffered } from '../model/declarations.rules.ts';
import { noticeWarnings } from './warnings.rules.ts';

test('a draft budget is late under twelve days, by the article of the sitting’s day', () => {
  const late = (sent: string, sitting: string, profile: ProfileName = 'common') =>
    noticeWarnings({
      profile,
      notice: 'first',
      sent,
      sitting,
      items: [{ rank: 1, nature: 'initial_budget' }],
    })
      .map((one) => `${one.lastSending} ${one.rule.article.split(' ')[0]}`)
      .join();
  assert.equal(late('2026-03-01', '2026-03-13'), '');
  assert.equal(late('2026-03-02', '2026-03-13'), '2026-03-01 L1612-26');
  assert.equal(late('2025-12-22', '2026-01-01'), '2025-12-20 L1612-26');
  assert.equal(late('2025-12-22', '2025-12-31'), '2025-12-19 L5217-10-4');
  assert.equal(late('2026-03-02', '2026-03-13', 'association'), '');
});

test('the reform applies from 24 December 2025, and not to an association', () => {
  const on = (day: string, matterCode: string | null, profile: ProfileName = 'common') => {
    const offered = declarationsOffered({ profile, assembly: { openTo: 'everybody' } }, day);
    return declarationInForce('designated_by_law', offered, { matterCode });
  };
  assert.equal(on('2025-12-23', '7.5'), 'designated_by_law');
  assert.equal(on('2025-12-24', '7.5'), 'representative');
  assert.equal(on('2025-12-24', '1.1'), 'procurement');
  assert.equal(on('2025-12-24', null), 'designated_by_law');
  assert.equal(on('2025-12-24', '7.5', 'association'), 'designated_by_law');
  assert.equal(maternityRule('2025-12-23'), null);
  assert.equal(maternityRule('2025-12-24')?.since, '2025-12-24');
});

test('several mandates are no interest since the reform; the bodies of III were exempt before it', () => {
  const accepted = (day: string, profile: ProfileName = 'common') => {
    const offered = declarationsOffered({ profile, assembly: { openTo: 'everybody' } }, day);
    return (['several_mandates', 'exempt_body'] as const).map((kind) =>
      declarationInForce(kind, offered, { matterCode: '1.1' }),
    );
  };
  assert.deepEqual(accepted('2025-12-24'), ['several_mandates', 'exempt_body']);
  assert.deepEqual(accepted('2025-12-23'), [null, 'exempt_body']);
  assert.deepEqual(accepted('2022-02-22'), [null, null]);
  assert.deepEqual(accepted('2025-12-24', 'association'), [null, null]);
});

test('only a body with member communes copies its convocation', () => {
  assert.deepEqual(
    profileNames.filter((profile) => copiesRule(profile, '2026-03-13')),
    ['common', 'community', 'alsace_moselle'],
  );
});
