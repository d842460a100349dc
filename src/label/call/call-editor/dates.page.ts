import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { textUnder, under } from '../../model/draft-field.rules.ts';
import { dateHint, dateLabels } from '../calls/call-fields.rules.ts';
import { draftCallWords } from '../calls/editor.messages.ts';
import { saveEditionDraft } from './draft.actions.ts';
import { openDraft } from './draft.component.tsx';
import type { EditionDraft } from './queries.ts';

/** Gives a draft its deadline, from its first page. */
export const datesForm: DeclaredForm<EditionDraft> = fieldForm({
  load: openDraft,
  fields: {
    opens: ask.date(dateLabels.opens).optional(),
    closes: ask.date(dateLabels.closes, { hint: dateHint }),
    version: ask.version(),
  },
  form: ({ lang }, { slug, version, file }) => ({
    path: `/appels/brouillons/${slug}`,
    hidden: { act: 'dates', version: String(version) },
    values: { opens: textUnder(file, 'opens') },
    button: draftCallWords.saveDates[lang],
  }),
  act: ({ ctx, viewer }, { slug }, { values: { version, ...dates } }) =>
    saveEditionDraft(ctx, viewer, {
      slug,
      version,
      looksAt: (file) => ({ opens: under(file, 'opens'), closes: under(file, 'closes') }),
      write: (file) => ({ ...file, ...dates, kind: 'dated' }),
    }),
  refusals: { STALE: draftCallWords.STALE },
  statuses: { STALE: 409 },
  back: (_, { slug }) => `/appels/brouillons/${slug}`,
});
