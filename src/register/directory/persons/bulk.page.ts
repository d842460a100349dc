// What the team does to a selection of people.
import { ask } from '#kit/fields/ask.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { bulkFieldForm } from '#kit/lists/bulk-form.tsx';
import { contactWords } from '#register/community/contacts/messages.ts';
import { tagsField } from '#register/community/subscribers/fields.component.ts';
import { changeTags, removePeople, type TagChanges } from './edit.actions.ts';
import { editRefusals, editWords as w } from './edit.messages.ts';
import { personList } from './list.page.tsx';
import type { ListedPerson } from './list.rules.ts';
import type { Registrants } from './queries.ts';

function addressesOf(rows: readonly ListedPerson[]): string[] {
  return rows.flatMap((row) => row.email ?? []);
}

/** /territoire/personnes/selection/etiquettes */
export function tagsForm(registrants: Registrants): ActScreens {
  return bulkFieldForm<ListedPerson, TagChanges>({
    refusals: editRefusals,
    load: async (visit) => ({
      list: await personList(visit, registrants),
      fields: ask
        .group<TagChanges>({
          added: tagsField(w.addedTags, w.tagsHint).or([]),
          removed: tagsField(w.removedTags).or([]),
        })
        .check(
          ({ added, removed }) => added.length + removed.length === 0 && { field: 'added', code: 'NO_TAGS' },
        ),
      applies: (row) => row.email !== null,
      page: { title: w.changeTags[visit.lang], button: contactWords.save[visit.lang] },
      act: ({ ctx }, rows, { values, key }) => changeTags(ctx, addressesOf(rows), values, key),
    }),
  });
}

/** /territoire/personnes/selection/retrait */
export function removalForm(registrants: Registrants): ActScreens {
  return bulkFieldForm<ListedPerson, null>({
    refusals: editRefusals,
    load: async (visit) => ({
      list: await personList(visit, registrants),
      fields: ask.fixed(null),
      applies: (row) => row.kinds.includes('subscriber'),
      page: {
        title: w.remove[visit.lang],
        lead: w.removeLead[visit.lang],
        button: { label: w.remove[visit.lang], kind: 'danger' },
      },
      act: ({ ctx }, rows, { key }) => removePeople(ctx, addressesOf(rows), key),
    }),
  });
}
