import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ActorLink } from '#register/actors/core/actor.rules.ts';
import type { RelationType } from '#register/actors/core/vocabulary.rules.ts';
import { type Moment, standingOf } from '#register/actors/links/links.rules.ts';
import { savedRequest } from '#register/team-table/saved-views/rules.ts';
import { actorGraph, graphExtra, hubsOf, readGraph } from './graph.rules.ts';
import { shownYears } from './timeline.rules.ts';

const today: Moment = { kind: 'today', day: '2026-11-23' };
const all: Moment = { kind: 'all' };
const inYear = (year: number): Moment => ({ kind: 'year', year });

function link(
  from: string,
  to: string,
  dates: [string | null, string | null],
  type: RelationType = 'member_of',
) {
  const end = (slug: string) => ({
    slug,
    name: slug.toUpperCase(),
    kind: 'sme' as const,
    asked: slug !== 'z',
  });
  const [fromDate, untilDate] = dates;
  return { type, from: end(from), to: end(to), fromDate, untilDate, mark: 'S' } as ActorLink;
}

test('a link outside its dates is hidden today and shown in the year it held', () => {
  const ended = { fromDate: '2005-03', untilDate: '2015-12-31' };
  assert.equal(standingOf(ended, today), 'outside');
  assert.equal(standingOf(ended, inYear(2004)), 'outside');
  assert.equal(standingOf(ended, inYear(2005)), 'held');
  assert.equal(standingOf(ended, inYear(2015)), 'held');
  assert.equal(standingOf(ended, inYear(2016)), 'outside');
  assert.equal(standingOf(ended, all), 'held');
});

test('a date known to the year stands for the whole year, at both ends', () => {
  assert.equal(standingOf({ fromDate: null, untilDate: '2026' }, today), 'undated');
  assert.equal(standingOf({ fromDate: '2026', untilDate: null }, today), 'held');
  assert.equal(standingOf({ fromDate: '2027', untilDate: null }, today), 'outside');
  assert.equal(standingOf({ fromDate: null, untilDate: '2025' }, today), 'outside');
});

test('around an actor: its neighbours, the links between them, nobody further', () => {
  const links = [
    link('a', 'b', ['2010', null]),
    link('a', 'c', [null, null]),
    link('b', 'c', ['2011', null]),
    link('c', 'd', ['2012', null]),
    link('a', 'z', ['2001', '2003']),
  ];
  const graph = actorGraph(links, { types: [], moment: today, around: 'a' });
  assert.deepEqual(graph.nodes.map((one) => one.slug).sort(), ['a', 'b', 'c']);
  assert.equal(graph.edges.length, 3);
  assert.equal(graph.edges.filter((one) => one.undated).length, 1);
  assert.equal(graph.hidden, 1);
  assert.equal(graph.centre?.slug, 'a');
  assert.equal(actorGraph(links, { types: [], moment: today, around: 'z' }).centre, null);
  const past = actorGraph(links, { types: [], moment: inYear(2002), around: 'a' });
  assert.deepEqual(past.nodes.map((one) => one.slug).sort(), ['a', 'c', 'z']);
  assert.equal(past.nodes.find((one) => one.slug === 'z')?.asked, false);
});

test('types narrow, and links are grouped around the centre, then the most linked', () => {
  const links = [
    link('a', 'b', ['2010', null]),
    link('b', 'c', ['2010', null]),
    link('b', 'd', ['2010', null], 'partner_of'),
    link('a', 'e', ['2010', null]),
  ];
  assert.equal(actorGraph(links, { types: ['partner_of'], moment: all, around: null }).edges.length, 1);
  const hubs = (given: readonly ActorLink[], around: string | null) =>
    hubsOf(actorGraph(given, { types: [], moment: all, around })).map(({ slug, spokes }) =>
      [slug, ...spokes.map(({ other }) => other.slug).sort()].join(' '),
    );
  assert.deepEqual(hubs(links, null), ['b a c d', 'a b e']);
  assert.deepEqual(hubs(links.toReversed(), null), ['b a c d', 'a b e']);
  assert.deepEqual(hubs(links, 'e'), ['e a']);
  assert.deepEqual(hubs([], null), []);
});

test('a link between a company and a laboratory is drawn around the laboratory', () => {
  const one = link('a', 'b', [null, null], 'spun_off_from');
  const links = [{ ...one, to: { ...one.to, kind: 'academic' as const } }];
  const hubs = hubsOf(actorGraph(links, { types: [], moment: all, around: null }));
  assert.deepEqual(
    hubs.map(({ slug }) => slug),
    ['b'],
  );
});

test('an address says types, moment and centre once; what it cannot mean is told', () => {
  const params = new URLSearchParams('type=partner_of&type=friend&annee=2014&autour=cea-leti&type=member_of');
  const asked = readGraph(params, '2026-11-23');
  assert.deepEqual(asked.types, ['member_of', 'partner_of']);
  assert.deepEqual(asked.notices, [{ code: 'TYPE_UNKNOWN', value: 'friend' }]);
  assert.equal(
    new URLSearchParams(graphExtra(asked).map(([name, value]) => [name, value])).toString(),
    'type=member_of&type=partner_of&annee=2014&autour=cea-leti',
  );
  const wrong = readGraph(new URLSearchParams('annee=hier&autour=<b>'), '2026-11-23');
  assert.deepEqual([wrong.moment.kind, wrong.around, wrong.notices.length], ['today', null, 1]);
});

test('a view keeps what was understood, written one way', () => {
  const params = new URLSearchParams('page=3&kind=startup&kind=ufo&sort=oldest&annee=2014&type=became');
  assert.equal(savedRequest('list', params, '2026-11-23').query, 'kind=startup&sort=oldest');
  assert.equal(savedRequest('graph', params, '2026-11-23').query, 'kind=startup&type=became&annee=2014');
  assert.equal(savedRequest('map', params, '2026-11-23').query, 'kind=startup');
});

test('a year where nothing happened is drawn; centuries before are gathered and named', () => {
  const year = (at: number) => ({
    year: at,
    begun: { count: 1 },
    ended: { count: 0 },
    linksBegun: 0,
    linksEnded: 0,
  });
  const close = shownYears([year(2001), year(2004)], (at) => `< ${at}`);
  assert.deepEqual(
    close.map((one) => [one.label, one.begun]),
    [
      ['2001', 1],
      ['2002', 0],
      ['2003', 0],
      ['2004', 1],
    ],
  );
  const far = shownYears([year(1339), year(1900), year(2014)], (at) => `< ${at}`);
  assert.deepEqual([far[0]?.label, far[0]?.begun, far.length], ['< 1995', 2, 21]);
  assert.deepEqual(shownYears([], String), []);
});
