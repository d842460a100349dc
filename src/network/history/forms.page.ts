import type { Said } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import {
  type Doubts,
  historyPath,
  type LastingTerritory,
  readTerritories,
  type Territories,
  territoryDoubts,
} from '#label/public.ts';
import { oneLine } from '../model/summary.rules.ts';
import {
  linkTerritory,
  mergeTerritory,
  removeSuccessor,
  renameTerritory,
  separateTerritory,
} from './actions.ts';
import { historyRefusals as refusals, historyWords as w } from './messages.ts';

export interface OpenedTerritory {
  readonly territory: LastingTerritory;
  readonly territories: Territories;
  readonly doubts: Doubts | undefined;
}

export function territoryPath({ slug }: Pick<LastingTerritory, 'slug'>): string {
  return `${historyPath}/${slug}`;
}

export async function openTerritory({ ctx, params }: Visit): Promise<OpenedTerritory> {
  const territories = await readTerritories(ctx);
  const territory = found(
    territories.all.find((one) => [one, ...one.merged].some(({ slug }) => slug === params['slug'])),
  );
  return { territory, territories, doubts: territoryDoubts(territories).get(territory.id) };
}

async function openWithOther(visit: Visit): Promise<OpenedTerritory & { readonly otherId: string }> {
  return { ...(await openTerritory(visit)), otherId: await hiddenField(visit, 'other') };
}

const back = (_: Visit, { territory }: OpenedTerritory): string => territoryPath(territory);

function otherField(label: Said, { territory, territories }: OpenedTerritory): FormField<LastingTerritory> {
  const others = territories.all.filter((one) => one !== territory);
  return ask.one(label, others, ({ slug, name }) => ({ value: slug, label: name }), { kind: 'picker' });
}

export const namesForm = fieldForm({
  load: openTerritory,
  fields: {
    name: ask.text(w.name, { max: 150 }),
    others: ask.long(w.otherNames, { hint: w.namesHint, max: 2000 }).or(''),
  },
  form: ({ lang }, { territory }) => ({
    path: territoryPath(territory),
    hidden: { act: 'names' },
    folded: w.rename[lang],
    saved: {
      name: territory.name,
      others: territory.confirmedNames.filter((one) => one !== territory.name).join('\n'),
    },
    button: { label: w.saveNames[lang], kind: 'secondary' },
  }),
  act: ({ ctx }, { territory }, { values: { name, others }, key }) =>
    renameTerritory(
      ctx,
      territory.id,
      { name, others: others.split('\n').flatMap((line) => oneLine(line, 300) || []) },
      key,
    ),
  refusals,
  back,
});

export const mergeForm = fieldForm({
  load: openTerritory,
  fields: (_, opened) => ({ duplicate: otherField(w.duplicate, opened) }),
  form: ({ lang }, { territory, doubts }) => ({
    path: territoryPath(territory),
    hidden: { act: 'merge' },
    folded: doubts?.duplicates.length ? undefined : w.mergeTitle[lang],
    intro: w.mergeHint[lang](territory.name),
    values: { duplicate: doubts?.duplicates[0] },
    button: { label: w.merge[lang], kind: 'secondary' },
  }),
  act: ({ ctx }, { territory }, { values, key }) =>
    mergeTerritory(ctx, territory.id, values.duplicate.id, key),
  refusals,
  back,
});

export const successorsForm = fieldForm({
  load: openTerritory,
  fields: (_, { territory, territories }) => ({
    successors: ask.several(
      w.successors,
      territories.all.filter((one) => one !== territory),
      ({ slug, name }) => ({ value: slug, label: name }),
    ),
    since: ask.day(w.since),
  }),
  form: ({ lang }, { territory, doubts }) => ({
    path: territoryPath(territory),
    hidden: { act: 'succeed' },
    folded: doubts?.succession ? undefined : w.succeedTitle[lang],
    intro: w.succeedHint[lang],
    values: {
      successors: doubts?.succession?.successors,
      since: doubts?.succession?.since ?? territory.successors[0]?.since,
    },
    button: { label: w.succeed[lang], kind: 'secondary' },
  }),
  act: ({ ctx }, { territory }, { values: { successors, since }, key }) =>
    linkTerritory(ctx, territory.id, { otherIds: successors.map((one) => one.id), since }, key),
  refusals,
  back,
});

export const unrelatedForm = fieldForm({
  load: openTerritory,
  form: ({ lang }, { territory }) => ({
    path: territoryPath(territory),
    hidden: { act: 'unrelated' },
    button: { label: w.unrelated[lang], kind: 'quiet' },
  }),
  act: ({ ctx }, { territory, doubts }, { key }) => {
    const others = [...(doubts?.duplicates ?? []), ...(doubts?.succession?.successors ?? [])];
    return linkTerritory(ctx, territory.id, { otherIds: others.map((one) => one.id), since: null }, key);
  },
  refusals,
  back,
});

export const separationForm = fieldForm({
  load: openWithOther,
  form: ({ lang }, { territory, otherId }) => ({
    path: territoryPath(territory),
    hidden: { act: 'separate', other: otherId },
    button: { label: w.separate[lang], kind: 'quiet' },
  }),
  act: ({ ctx }, { territory, otherId }, { key }) => separateTerritory(ctx, territory.id, otherId, key),
  refusals,
  back: (_, { territory }) => territoryPath(territory),
});

export const successorRemovalForm = fieldForm({
  load: openWithOther,
  form: ({ lang }, { territory, otherId }) => ({
    path: territoryPath(territory),
    hidden: { act: 'remove', other: otherId },
    button: { label: w.remove[lang], kind: 'quiet' },
  }),
  act: ({ ctx }, { territory, otherId }, { key }) => removeSuccessor(ctx, territory.id, otherId, key),
  refusals,
  back: (_, { territory }) => territoryPath(territory),
});
