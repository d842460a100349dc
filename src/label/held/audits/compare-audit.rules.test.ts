import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { AuditCopy, CopiedCommitment } from '../../model/audit-copy.rules.ts';
import type { DepositFigure } from '../../model/deposit-content.rules.ts';
import { compareCommitments } from './audit.rules.ts';
import { changeOf, compareFigures } from './figures.rules.ts';

const figure = (
  id: string,
  value: number | null,
  perimeter = 'Métropole',
  unit = 'emplois',
): DepositFigure => ({
  ...{ id, value, precision: 'exact', text: null, source: null, asOf: '2026', mark: 'S' },
  unit: { fr: unit, en: unit },
  perimeter: { fr: perimeter, en: perimeter },
});
const copy = (
  figures: Record<string, DepositFigure | string>,
  commitments: CopiedCommitment[] = [],
): AuditCopy => ({
  ...{ at: '2026-11-23T09:00:00.000Z', deposit: 1, commitments },
  figures: Object.entries(figures).map(([indicator, one]) => ({
    indicator,
    figure: typeof one === 'string' ? { blank: one } : { given: one },
  })),
});

test('figures: subtracted only when unit and perimeter are the same; blank is unknown, not zero', () => {
  const before = copy({
    jobs: figure('a', 100),
    firms: figure('b', 10),
    funds: 'introuvable',
    events: figure('c', 4),
    area: figure('d', 650, 'Métropole', 'm²'),
    staff: 'introuvable',
  });
  const after = copy({
    jobs: figure('e', 130),
    firms: figure('b', 10),
    funds: figure('f', 3),
    events: 'plus compté',
    area: figure('g', 700, 'Bassin', 'mètres'),
    staff: 'introuvable',
  });
  const changes = compareFigures(before, after).map(({ indicator, change }) => [indicator, change]);
  assert.deepEqual(changes, [
    ['jobs', { kind: 'changed', by: 30 }],
    ['firms', { kind: 'not_measured', since: '2026' }],
    ['funds', { kind: 'given' }],
    ['events', { kind: 'gone' }],
    ['area', { kind: 'apart', why: ['UNIT', 'PERIMETER'] }],
    ['staff', { kind: 'unknown' }],
  ]);
});

test('commitments: what differs is named, one that is new or gone has a side only', () => {
  const promise = (id: string, due: string | null, amountCents: string | null = null): CopiedCommitment => ({
    ...{ id, wording: { fr: id, en: null }, owner: 'x', kind: 'cash', amountCents, due },
    ...{ standing: null, facts: [] },
  });
  const before = copy({}, [promise('a', '2027-01'), promise('b', null)]);
  const after = copy({}, [promise('a', '2027-09', '100'), promise('c', null)]);
  assert.deepEqual(
    compareCommitments(before, after).map((one) => [one.id, one.before?.id, one.after?.id, one.changed]),
    [
      ['a', 'a', 'a', ['amount', 'due']],
      ['c', undefined, 'c', []],
      ['b', 'b', undefined, []],
    ],
  );
  assert.equal(compareCommitments(null, after).length, 2);
});

test('counts are compared by their code, those of an earlier release included', () => {
  const source = {
    name: 'Annuaire, Compté dans l’annuaire le 2 mai 2026',
    url: 'https://a.test/acteurs?kind=sme',
  };
  const filed = (value: number) => ({ ...figure('a', value, 'tout l’annuaire'), source });
  const read = (id: string, value: number) => ({ ...figure(id, value, 'Autres mots'), source, asOf: '2027' });
  assert.deepEqual(changeOf(filed(30), read('network/companies/2027-11-01', 30), 'companies'), {
    kind: 'changed',
    by: 0,
  });
  assert.deepEqual(changeOf(filed(1455), { ...read('b', 1515), definition: 'company_jobs' }, 'jobs'), {
    kind: 'changed',
    by: 60,
  });
  assert.deepEqual(changeOf(filed(1455), read('network/jobs/2027-11-01', 1915), 'jobs', true), {
    kind: 'apart',
    why: ['DEFINITION'],
  });
  assert.equal(changeOf(figure('a', 1, 'x', 'M€'), figure('b', 2, 'x', 'M$'), null).kind, 'apart');
});

test('a floor can reach a target, and can neither miss it nor give a rate', () => {
  const verdict = (value: number, hasBrackets: boolean) => {
    const promise = { target: { indicator: 'jobs', value: 200 }, due: null } as CopiedCommitment;
    const present = { ...figure('b', value), hasBrackets };
    const [{ targets }] = compareFigures(
      copy({ jobs: figure('a', 100) }),
      copy({ jobs: present }, [promise]),
    );
    return [targets[0].isReached, targets[0].progress];
  };
  assert.deepEqual(
    [verdict(150, false), verdict(150, true), verdict(200, true)],
    [
      [false, 0.5],
      [null, null],
      [true, null],
    ],
  );
});
