import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import type { KnownActor } from './known-actor.rules.ts';
import { ActorIndex } from './name-index.rules.ts';
import { SiteBearers } from './site-bearers.rules.ts';

const clues = fc.record({
  name: fc.constantFrom(
    'Orvalys',
    'ORVALYS SAS',
    'Orvalys Group',
    'Ecliria (ex-Orvalys)',
    'Ecliria',
    'Bastivelle',
    'Bastivele',
    'Dervanne',
  ),
  siren: fc.constantFrom(null, null, '990000010', '990000028'),
  website: fc.constantFrom(
    null,
    null,
    'https://orvalys.example',
    'https://pole.example',
    'https://pole.example/a/b',
  ),
  communeCode: fc.constantFrom(null, '38185', '29019'),
  state: fc.constantFrom<KnownActor['state']>('listed', 'listed', 'withdrawn', 'archived', 'left'),
  rank: fc.nat(99),
});
type Clues = typeof clues extends fc.Arbitrary<infer One> ? One : never;

function actorOf({ name, siren, website, communeCode, state, rank }: Clues, id = `a${rank}`): KnownActor {
  const [sirens, websites] = [siren ? [siren] : [], website ? [website] : []];
  return { id, slug: id, state, name, names: [name], sirens, websites, aliases: [`old-${id}`], communeCode };
}

/** What each row finds. As in an import, the index learns from it. */
function answers(index: ActorIndex, rows: readonly Clues[]): unknown[] {
  const list = { sharedSirens: new Set<string>(), sites: new SiteBearers() };
  return rows.map((row, line) => {
    const sought = { ...row, slug: row.rank % 5 === 0 ? `old-a${row.rank}` : '' };
    const found = index.recognise(sought, list, new Map());
    if (found.as === 'known') index.learn(found.actor, sought);
    if (found.as === 'new') index.add(actorOf(row, `line:${line}`));
    return [found, index.find(row), index.named(row.name), index.withId(`a${row.rank}`)];
  });
}

test('an index over an edited base answers as a whole new one, and leaves the base unchanged', async () => {
  const some = (maxLength: number): fc.Arbitrary<Clues[]> => fc.array(clues, { maxLength, size: 'max' });
  const property = fc.property(fc.oneof(some(12), some(200)), some(12), some(12), (stored, edits, rows) => {
    const actors = new Map<string, KnownActor>();
    const edit = (index: ActorIndex, one: Clues, step: number): void => {
      const actor = actorOf(one);
      // A merged actor leaves the index.
      const isMerged = step % 7 === 3;
      index.replace([actor.id], isMerged ? [] : [actor]);
      if (isMerged) actors.delete(actor.id);
      else actors.set(actor.id, actor);
    };
    const shared = new ActorIndex([]);
    for (const [step, one] of stored.entries()) edit(shared, one, step);
    const before = [...shared];
    const edited = new ActorIndex([], shared);
    for (const [step, one] of edits.entries()) edit(edited, one, step);
    const whole = new ActorIndex([...actors.values()].sort((a, b) => (a.slug < b.slug ? -1 : 1)));
    const layered = new ActorIndex([], edited);
    assert.deepEqual(answers(layered, rows), answers(whole, rows));
    assert.deepEqual(layered.slugs(), whole.slugs());
    assert.deepEqual([...shared], before);
  });
  await fc.assert(property, { seed: 7, numRuns: 40 });
});
