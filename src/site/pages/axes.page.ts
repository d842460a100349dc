import { listFactSheets } from '#funding/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { type AxesWording, type AxisWording, defaultAxes, type ProgrammeAxis } from '../core/axes.rules.ts';
import { plainSaid } from '../core/fields.component.ts';
import { siteRefusals } from '../core/refusals.messages.ts';
import { axesWords as w } from './axes.messages.ts';
import { loadPage, saveEdit, savingFields } from './editing.page.ts';
import { formPage } from './outline.page.tsx';

/** A blank text goes back to the default. One that is rewritten in French only loses the default English. */
function wordingField(label: Said, initial: Said, max: number): FormField<Said> {
  return plainSaid(label, { max })
    .map<Said>(
      (said) => (said.en === initial.en && said.fr !== initial.fr ? { ...said, en: said.fr } : said),
      (said) => said,
    )
    .or(initial);
}

function axisFields(axis: ProgrammeAxis, sheets: Readonly<Record<string, Said>>): FormField<AxisWording> {
  const fields = {
    name: wordingField(w.name, defaultAxes[axis].name, 60).named(`${axis}Name`),
    aim: wordingField(w.aim, defaultAxes[axis].aim, 200).named(`${axis}Aim`),
    sheet: ask
      .choice(w.sheet, sheets, { hint: w.sheetHint })
      .or(null)
      .named(`${axis}Sheet`)
      .askedIf(Object.keys(sheets).length > 0),
  };
  return ask.group<AxisWording>(ask.section(w[axis], fields, { kind: 'group' }));
}

/** /site/pages/programme/axes. The wording is part of the page, so it has the page's versions and draft. */
export const axesScreens: ActScreens = fieldScreens({
  load: async (visit) => {
    const edited = await loadPage(visit);
    const sheets = (await listFactSheets(visit.ctx)).filter((one) => one.kind === 'envelope');
    return { ...edited, sheets: Object.fromEntries(sheets.map(({ slug, name }) => [slug, name])) };
  },
  checksVersion: true,
  fields: (_, edited) => ({
    axes: ask.group<AxesWording>({
      communities: axisFields('communities', edited.sheets),
      acceleration: axisFields('acceleration', edited.sheets),
      attractiveness: axisFields('attractiveness', edited.sheets),
    }),
    saving: savingFields(edited),
  }),
  page: (visit, edited) => ({
    ...formPage(visit, edited),
    title: w.edit[visit.lang],
    saved: { axes: edited.content.axes ?? defaultAxes },
  }),
  act: (visit, edited, sent) => saveEdit(visit, edited, { ...edited.content, axes: sent.values.axes }, sent),
  refusals: siteRefusals,
  next: (path) => path,
});
