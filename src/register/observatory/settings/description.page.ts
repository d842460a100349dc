import { listIndicators } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Question } from '#kit/forms/questions.tsx';
import { editWords } from '#register/actors/actors/editing.messages.ts';
import { directoryCrumbs } from '#register/actors/core/crumbs.page.ts';
import { readDescription } from '#register/actors/core/description.queries.ts';
import { settingsWords } from '#register/actors/core/settings.messages.ts';
import { describeRegister } from './actions.ts';

/** /territoire/registre */
export const descriptionForm: ActScreens = actScreens({
  load: async ({ ctx, lang }) => ({
    description: await readDescription(ctx),
    choices: (await listIndicators(ctx, lang)).map(({ slug, name }) => ({ value: slug, label: name })),
  }),
  page: ({ lang }, { description, choices }) => {
    const w = inLang(settingsWords, lang);
    const beside: Question = {
      kind: 'choice',
      name: 'beside',
      label: w.besideCount,
      choices,
      optional: true,
    };
    return {
      title: w.describe,
      lead: w.describeLead,
      crumbs: directoryCrumbs(lang),
      questions: [
        { kind: 'long', name: 'leadFr', label: w.leadFr, optional: true },
        { kind: 'long', name: 'leadEn', label: w.leadEn, optional: true },
        { kind: 'text', name: 'headingFr', label: w.headingFr, optional: true },
        { kind: 'text', name: 'headingEn', label: w.headingEn, optional: true },
        { kind: 'long', name: 'notesFr', lines: 8, label: w.notesFr, hint: w.notesHint, optional: true },
        { kind: 'long', name: 'notesEn', lines: 8, label: w.notesEn, optional: true },
        ...(choices.length > 0 ? [beside] : []),
      ],
      saved: { ...description },
      button: editWords.save[lang],
    };
  },
  act: async ({ ctx }, { choices }, { form }) => {
    const reader = new FormReader(form);
    const text = (field: string, max: number): string => (reader.has(field) ? reader.text(field, max) : '');
    const slugs = choices.map((one) => one.value);
    const read = reader.result({
      leadFr: text('leadFr', 500),
      leadEn: text('leadEn', 500),
      headingFr: text('headingFr', 120),
      headingEn: text('headingEn', 120),
      notesFr: text('notesFr', 5000),
      notesEn: text('notesEn', 5000),
      beside: reader.has('beside') ? reader.choice('beside', slugs) : '',
    });
    return read.ok ? describeRegister(ctx, read.value) : read;
  },
  refusals: {},
});
