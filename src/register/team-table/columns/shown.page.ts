// Which of the territory's own columns the team's table opens with.
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import type { Visit } from '#kit/http/visit.ts';
import type { OwnColumn } from '#register/actors/fields/field.rules.ts';
import { ownColumns } from '#register/actors/fields/queries.ts';
import { tablePath } from '../table/change.rules.ts';
import { chooseShownColumns } from './actions.ts';
import { listPath } from './list.page.tsx';
import { columnRefusals, columnWords as w } from './messages.ts';

export const shownColumnsForm: ActScreens = fieldScreens({
  load: async ({ ctx }: Visit) => (await ownColumns(ctx)).filter((one) => !one.removed),
  fields: (_: Visit, columns: readonly OwnColumn[]) => ({
    shown: ask
      .several(w.title, columns, ({ key, label }, lang) => ({ value: key, label: label[lang] }))
      .or([]),
  }),
  page: ({ lang }, columns) => ({
    title: w.shownTitle[lang],
    lead: w.shownLead[lang],
    crumbs: [{ path: listPath, label: w.title[lang] }],
    saved: { shown: columns.filter((one) => !one.hidden) },
    button: w.save[lang],
    ...(columns.length === 0 && { closed: w.none[lang] }),
  }),
  act: ({ ctx, viewer }, _, { values, key }) =>
    chooseShownColumns(
      { ctx, viewer, once: key },
      values.shown.map((one) => one.key),
    ),
  refusals: columnRefusals,
  next: () => tablePath,
});
