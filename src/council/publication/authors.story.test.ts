import assert from 'node:assert/strict';
import { clerkCouncil, memberName } from '../../../test/harness/clerk-council.ts';
import { accepted } from '../../../test/harness/own-council.ts';
import { storedRows } from '../../../test/harness/stored.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../test/harness/world.ts';
import { findDeliberation } from '../deliberations/queries.ts';
import { replacementCapacity } from './authors.rules.ts';
import { deadlineWords } from './messages.ts';
import { publicationRefusals as refusals } from './publish.page.tsx';
import { findPublicity } from './queries.ts';
import { preparingWords as w } from './register.messages.ts';

const president = { name: memberName(1), capacity: 'présidente' };
const replacement = { name: memberName(2), capacity: replacementCapacity };

interface Sitting {
  readonly clerk: Visitor;
  readonly base: string;
  readonly slugs: readonly string[];
}

/** Three items. The president withdraws from one, which seat 2 chairs if `isReplaced`. The last is amended from 120 € to 100 €. */
async function heldSitting(world: World, withdrawnFrom: number, isReplaced = true): Promise<Sitting> {
  const { clerk, base } = await clerkCouncil(world, { members: 6, items: 3 });
  const slugs = [1, 2, 3].map((rank) => `${base.split('/').at(-1)}-point-${rank}`);
  const step = (path: string, fields = {}) => accepted(clerk, `${base}/${path}`, fields);
  const adopt = (rank: number) => step(`points/${rank}/vote`, { mode: 'ordinary', proclaim: 'yes' });
  const text = (await clerk.get(`${base}/extraits`)).row(w.extracts, 'Affaire 3').link(w.writeText);
  await accepted(clerk, text, { articles: 'Fixe le tarif à 120 €.' });
  world.at('2026-11-29T17:45:00Z');
  await step('presences', { arrived: 'all' });
  await step('ouverture');
  await step('interets', { rank: `${withdrawnFrom}`, seat: '1', kind: 'personal_interest' });
  if (isReplaced) await step('presidence', { rank: `${withdrawnFrom}`, chair: '2' });
  for (const rank of [1, 2]) {
    await step(`points/${rank}/ouverture`);
    // Without a chair, no result can be proclaimed.
    await (rank === withdrawnFrom && !isReplaced ? step(`points/${rank}/prise-acte`) : adopt(rank));
  }
  await step('points/3/ouverture');
  await step('points/3/amendements', { seat: '3', text: 'Remplacer 120 € par 100 €.' });
  await adopt(3001);
  await adopt(3);
  await step('levee');
  return { clerk, base, slugs };
}

function authors(world: World, { slugs }: Sitting) {
  return Promise.all(
    slugs.map(async (slug) => {
      const act = await findDeliberation(world.ctx, slug);
      return (await findPublicity(world.ctx, act?.id ?? '')).author;
    }),
  );
}

onPeople('each act is published under its own chair, once its amended text is checked', async (world) => {
  const sitting = await heldSitting(world, 2);
  const { clerk, base, slugs } = sitting;
  const page = await clerk.get(`${base}/extraits`);
  const panel = page.find('region', deadlineWords.publishTitle);
  panel.shows('Remplacer 120 € par 100 €.', 'Fixe le tarif à 120 €.', w.notEditedSince);
  const box = page.form(w.publishAll).named(w.matchesAmendments);
  const answers = { capacity: president.capacity, 'author-seat-2': `Mme ${president.name.toUpperCase()}` };
  const refused = await clerk.send(page.form(w.publishAll), answers);
  assert.deepEqual(refused.refusals(refusals), {
    [box]: 'AMENDMENTS_UNCHECKED',
    'author-seat-2': 'AUTHOR_WITHDREW',
  });
  const alone = await clerk.get(`/conseil/deliberations/${slugs[2]}/publicite`);
  const unticked = await clerk.send(alone.form(deadlineWords.publish), { capacity: president.capacity });
  assert.deepEqual(unticked.refusals(refusals), { [box]: 'AMENDMENTS_UNCHECKED' });

  const editor = await clerk.follow(panel, w.editText);
  await clerk.send(editor.form(w.save), { articles: 'Fixe le tarif à 100 €.' });
  const stale = await clerk.send(refused.form(w.publishAll), {
    [box]: true,
    'author-seat-2': replacement.name,
  });
  assert.deepEqual(Object.values(stale.refusals(refusals)), ['AMENDMENTS_UNCHECKED']);
  assert.deepEqual(await storedRows(world, 'council.act_publication'), []);

  const form = stale.form(w.publishAll);
  (await clerk.send(form, { [form.named(w.matchesAmendments)]: true })).shows(w.allPublished);
  assert.deepEqual(await authors(world, sitting), [president, replacement, president]);
  const extract = await world.visitor().get(`/conseil/deliberations/${slugs[2]}/extrait`);
  extract.shows('Fixe le tarif à 100 €.');
});

onPeople('a president who withdrew and was not replaced is neither suggested nor printed', async (world) => {
  const sitting = await heldSitting(world, 1, false);
  const { clerk, base, slugs } = sitting;
  const page = await clerk.get(`${base}/extraits`);
  assert.deepEqual(page.field('author').values, [president.name]);
  assert.deepEqual(page.field('author-item-1').values, ['']);
  const form = page.form(w.publishAll);
  await clerk.send(form, {
    capacity: president.capacity,
    'author-item-1': replacement.name,
    'capacity-item-1': replacement.capacity,
    [form.named(w.matchesAmendments)]: true,
  });
  assert.deepEqual(await authors(world, sitting), [replacement, president, president]);
  const extract = await world.visitor().get(`/conseil/deliberations/${slugs[0]}/extrait`);
  extract.shows('Affaire 1').lacks(`Présidence ${president.name}`, `Présidence de séance ${president.name}`);
});

onPeople('a post that does not say which chair it saw publishes nothing', async (world) => {
  const { clerk, base } = await heldSitting(world, 2);
  const refused = await clerk.post(`${base}/extraits`, { author: 'A. Fictif', capacity: 'directeur' });
  assert.deepEqual(refused.refusals(refusals), { _form: 'CHAIRS_CHANGED' });
});
