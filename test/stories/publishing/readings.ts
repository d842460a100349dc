// Compares what each reader finds with what the model allows, both ways.
import assert from 'node:assert/strict';
import { ownResultsPath, programmePath } from '#results/core/period.rules.ts';
import { mailAllContacts } from '../../harness/person-steps.ts';
import { ownFigures, ownNeeds, ownPage } from '../../harness/publishing-steps.ts';
import type { Visitor } from '../../harness/visitor.ts';
import { type Marker, type Profile, surveyYear } from './model.ts';
import type { Life } from './moves.ts';

interface Reading {
  readonly reader: 'public' | 'team' | Profile;
  readonly path: string;
  /** Of the markers that stand and that this reader may read, those that must be there. */
  expects(marker: Marker): boolean;
}

const isFigure = ({ kind }: Marker): boolean =>
  ['turnover', 'headcount', 'valuation', 'round'].includes(kind);
const isNeed = ({ kind }: Marker): boolean => kind === 'need';

/** A marker is a whole word of six digits, alone or after letters. No part of an id, a hash or a decimal is one. */
async function markersAt(visitor: Visitor, path: string): Promise<Set<string>> {
  const response = await visitor.raw(path);
  assert.equal(response.status, 200, path);
  const text = (await response.text())
    .replace(/(?<=\b731)\s(?=\d{3}\b)/g, '')
    .replace(/(cents":\s?"?731\d{3})00\b/gi, '$1');
  return new Set(text.match(/zq[a-z]+731\d{3}|(?<![\w.#/+-])731\d{3}(?![\w/+-])/g));
}

function readingsOf({ model, companies }: Life, acting: Profile): Reading[] {
  const profiles: Profile[] = model.isMerged ? ['a'] : ['a', 'b'];
  const isPitch = (one: Marker): boolean => one.kind === 'pitch' && profiles.includes(one.profile);
  const isText = (one: Marker): boolean => isPitch(one) || isNeed(one);
  const isOwn = (one: Marker): boolean => model.family(acting).includes(one.profile);
  const isOnlyHeadcount = (one: Marker): boolean =>
    one.kind === 'headcount' &&
    model.current(one.profile, one.kind, one.year).every((other) => other === one || other.hider !== null);
  const page = `/acteurs/${companies[acting].slug}`;
  return [
    { reader: 'public', path: '/acteurs/faits-entreprises.csv', expects: isFigure },
    { reader: 'public', path: '/acteurs.csv', expects: isPitch },
    { reader: 'public', path: '/acteurs.atom', expects: (one) => isNeed(one) || one.kind === 'round' },
    { reader: 'public', path: '/api/v1/facts', expects: isFigure },
    { reader: 'public', path: '/api/v1/actors', expects: isText },
    { reader: 'public', path: '/.well-known/totem.json?page=1', expects: isOnlyHeadcount },
    { reader: 'public', path: ownResultsPath, expects: () => false },
    { reader: 'public', path: `${programmePath}.csv`, expects: () => false },
    { reader: 'public', path: page, expects: (one) => isOwn(one) && isText(one) },
    { reader: 'public', path: `${page}/faits`, expects: (one) => isOwn(one) && isFigure(one) },
    { reader: 'team', path: `${page}/faits/gestion`, expects: (one) => isOwn(one) && isFigure(one) },
    { reader: acting, path: ownPage, expects: (one) => isFigure(one) && one.hider !== null },
    { reader: acting, path: ownFigures, expects: (one) => isOwn(one) && isFigure(one) && one.hider === null },
    { reader: acting, path: ownNeeds, expects: (one) => isOwn(one) && isNeed(one) },
  ];
}

/** Writes to all contacts, if the model's list has changed. */
async function wrongRecipients(life: Life): Promise<string[]> {
  const { world, team } = life.companies.a;
  const expected = [...life.model.mayBeMailed];
  if (life.mailed === expected.join()) return [];
  life.mailed = expected.join();
  const mailed = await mailAllContacts(world, team, `Lettre ${world.ctx.now().toISOString()}`);
  return expected
    .filter(([email, may]) => may !== mailed.includes(email))
    .map(([email, may]) => `${email} is ${may ? 'not mailed' : 'mailed'}`);
}

/** By disagreement, the addresses where it shows. `everPublic` grows: a published report may keep those markers. */
export async function disagreements(
  life: Life,
  profile: Profile,
  everPublic: Set<string>,
): Promise<Map<string, string[]>> {
  const { model, companies } = life;
  const { world, team } = companies.a;
  const visitors = { public: world.visitor(), team, a: companies.a.manager, b: companies.b.manager };
  const found = new Map<string, string[]>();
  const note = (problem: string, path: string): unknown =>
    found.set(problem, [...(found.get(problem) ?? []), path]);
  for (const { reader, path, expects } of readingsOf(life, model.isMerged ? 'a' : profile)) {
    const seen = await markersAt(visitors[reader], path);
    for (const marker of model.markers) {
      const mayRead = model.mayRead(reader, marker);
      const name = `${marker.kind} ${marker.text} of ${marker.profile}${marker.hider ? `, hidden by ${marker.hider}` : ''}`;
      if (reader === 'public' && mayRead) everPublic.add(marker.text);
      if (seen.has(marker.text) && !mayRead) note(`${reader} reads ${name}`, path);
      if (!seen.has(marker.text) && mayRead && marker.stands && expects(marker))
        note(`${reader} misses ${name}`, path);
    }
  }
  const report = `/rapports-annuels/${surveyYear}`;
  for (const text of life.hasReport ? await markersAt(visitors.public, report) : [])
    if (!everPublic.has(text)) note(`public reads ${text}`, report);
  for (const [stranger, who] of life.strangers)
    if ((await stranger.raw(ownNeeds)).status === 200) note(`${who} has access`, ownNeeds);
  for (const problem of await wrongRecipients(life)) note(problem, '/territoire/contacts');
  return found;
}
