import { listIndicators } from '#evidence/public.ts';
import { newId } from '#kit/base/ids.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { editorWords, sectionNames } from '../core/editor.messages.ts';
import {
  pages,
  type Section,
  sectionKinds,
  withoutSection,
  withSection,
  withShownPortraits,
} from '../core/page.rules.ts';
import { siteRefusals } from '../core/refusals.messages.ts';
import { formPage, loadPage, saveEdit, savingFields } from './editing.page.ts';
import { headingFields, type IndicatorNames, sectionFields } from './fields.component.ts';
import type { Page } from './queries.ts';

interface PageSection extends Page {
  readonly section: Section;
  /** From 1; 0 for a section being added. */
  readonly position: number;
  readonly indicators: IndicatorNames;
}

export const headingScreens: ActScreens = fieldScreens({
  load: loadPage,
  checksVersion: true,
  fields: (_, edited) => ({ heading: headingFields(edited.content.heading), saving: savingFields(edited) }),
  page: (visit, edited) => ({
    ...formPage(visit, edited),
    title: editorWords.editHeading[visit.lang],
    saved: { heading: edited.content.heading },
  }),
  act: (visit, edited, sent) => {
    const heading = { ...sent.values.heading, images: edited.content.heading.images };
    return saveEdit(visit, edited, { ...edited.content, heading }, sent);
  },
  refusals: siteRefusals,
  next: (path) => path,
});

export const sectionScreens: ActScreens = fieldScreens({
  load: loadSection,
  checksVersion: true,
  fields: (visit, edited) => ({
    section: sectionFields(visit, edited.section, edited.indicators),
    position: ask.integer(editorWords.position, { min: 1, max: 999 }),
    saving: savingFields(edited),
  }),
  page: (visit, edited) => {
    const { section, position, content } = edited;
    return {
      ...formPage(visit, edited),
      title: editorWords[position ? 'editSection' : 'addSection'][visit.lang],
      saved: position ? { section, position } : null,
      values: { position: content.sections.length + 1 },
    };
  },
  act: (visit, edited, sent) => {
    const { id, kind, images } = edited.section;
    const heldImages = new Map(edited.section.items?.map((one) => [one.title.fr, one.image]));
    const items = sent.values.section.items?.map((one) => ({
      ...one,
      image: one.image ?? heldImages.get(one.title.fr),
    }));
    const section = withShownPortraits({ ...sent.values.section, items, id, kind, images });
    return saveEdit(visit, edited, withSection(edited.content, section, sent.values.position), sent);
  },
  refusals: siteRefusals,
  next: (path, _, { name, section, position }) =>
    section.kind === 'partners' && position === 0 ? `${pages[name].editor}/images/${section.id}` : path,
});

export const removalScreens: ActScreens = fieldScreens({
  load: loadSection,
  fields: (_, edited) => ({ saving: savingFields(edited) }),
  page: (visit, edited) => ({
    crumbs: formPage(visit, edited).crumbs,
    title: editorWords.removeSection[visit.lang],
    lead: (edited.section.title ?? sectionNames[edited.section.kind])[visit.lang],
  }),
  act: (visit, edited, sent) =>
    saveEdit(visit, edited, withoutSection(edited.content, edited.section.id), sent),
  refusals: siteRefusals,
});

async function loadSection(visit: Visit): Promise<PageSection> {
  const edited = await loadPage(visit);
  const position = edited.content.sections.findIndex((one) => one.id === visit.params['section']) + 1;
  const section = edited.content.sections[position - 1] ?? {
    id: newId(visit.ctx.now()),
    kind: found(sectionKinds.find((kind) => kind === visit.params['kind'])),
  };
  const listed = await listIndicators(visit.ctx, visit.lang);
  return {
    ...edited,
    section,
    position,
    indicators: Object.fromEntries(listed.map(({ slug, name }) => [slug, name])),
  };
}
