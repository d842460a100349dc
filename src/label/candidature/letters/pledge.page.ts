import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import { candidatureFor } from '../../core/permissions.ts';
import { commitmentsPath } from '../commitments/forms.page.ts';
import { commitmentRefusals } from '../commitments/messages.ts';
import { addPledges } from './pledge.actions.ts';
import { pledgeWords as w } from './pledge.messages.ts';
import { uncountedPledges } from './pledge.queries.ts';

export const pledgesForm = fieldForm({
  load: async ({ ctx, viewer, params: { slug = '' } }) => {
    const { id } = await candidatureFor(ctx, viewer, 'commitment.manage', slug);
    return { id, slug, letters: await uncountedPledges(ctx, id) };
  },
  fields: (_, { letters }) => ({
    letters: ask.several(w.which, letters, (one) => ({ value: one.id, label: one.structureName }), {
      hint: w.whichHint,
    }),
  }),
  form: ({ lang }, { slug }) => ({
    path: commitmentsPath(slug),
    hidden: { act: 'pledges' },
    button: { label: w.add[lang], kind: 'secondary' },
  }),
  act: ({ ctx, viewer }, { id }, { values, key }) =>
    addPledges(ctx, viewer, id, { letterIds: values.letters.map((one) => one.id), once: key }),
  refusals: commitmentRefusals,
  back: (_, { slug }) => commitmentsPath(slug),
});
