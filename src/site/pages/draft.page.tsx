// The forms of the editor that are only buttons.
import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { editorWords } from '../core/editor.messages.ts';
import { versionField } from '../core/fields.component.ts';
import { placeOf, type Section, withSection } from '../core/page.rules.ts';
import { siteRefusals } from '../core/refusals.messages.ts';
import { savePage } from './actions.ts';
import { loadPage, saveEdit } from './editing.page.ts';
import { findAddedPage, findPage, type Page } from './queries.ts';

interface Row extends Page {
  readonly section: Section;
}

/** Moves a section one place up or down, or to the `position` where it was dropped. */
export const moveForm: DeclaredForm<Row> = fieldForm({
  load: async (visit): Promise<Row> => {
    const edited = await loadPage(visit);
    const section = found(edited.content.sections.find((one) => one.id === visit.params['section']));
    return { ...edited, section };
  },
  fields: (_, row) => ({
    position: ask.integer(editorWords.position, { min: 1, max: 999 }).optional().askedIf(false),
    way: ask
      .hidden()
      .check((way) => way !== 'up' && way !== 'down' && 'REQUIRED')
      .onlyWith('position', ['']),
    saving: ask.fixed(row.number),
  }),
  form: ({ lang }, row) => {
    const { section, content } = row;
    const ways = (['up', 'down'] as const).filter(
      (way) => section !== content.sections.at(way === 'up' ? 0 : -1),
    );
    return {
      path: `${placeOf(row).editor}/sections/${section.id}/ordre`,
      button: ways.map((value) => ({ label: editorWords[value][lang], kind: 'quiet', name: 'way', value })),
    };
  },
  act: (visit, row, sent) => {
    const { way, position } = sent.values;
    const next = row.content.sections.indexOf(row.section) + (way === 'up' ? 0 : 2);
    return saveEdit(visit, row, withSection(row.content, row.section, position ?? Math.max(1, next)), sent);
  },
  refusals: siteRefusals,
  next: (_, __, row) => `${placeOf(row).editor}?section=${row.section.id}`,
  back: (_, row) => placeOf(row).editor,
});

/** Publishes the draft, or with `discard` goes back to the published page. Either adds a version. */
export const draftForm: DeclaredForm<Page> = fieldForm({
  load: (visit): Promise<Page> => loadPage(visit),
  fields: (_, { number }) => ({ version: versionField(number), discard: ask.hidden() }),
  form: ({ lang }, edited) => ({
    path: `${placeOf(edited).editor}/brouillon`,
    hidden: { version: String(edited.number) },
    button: editorWords.publish[lang],
  }),
  act: async ({ ctx, viewer }, edited, { values: { version, discard }, once }) => {
    const { name, post } = edited;
    const reveals = discard === '' && post?.withdrawn === true;
    if (!edited.draft && !reveals) return refuse({ field: null, code: 'ALREADY_DONE' } as const);
    const published = (): Promise<Page> =>
      name === 'added' ? findAddedPage(ctx, found(post)) : findPage(ctx, name);
    const { content } = discard === '' ? edited : await published();
    return savePage(ctx, viewer, { ...edited, number: version, draft: false, reveals }, content, once);
  },
  refusals: { ...siteRefusals, CHANGED_MEANWHILE: editorWords.draftChanged },
  back: (_, edited) => placeOf(edited).editor,
});

/** Above a draft that is read at the page's own address. */
export function DraftNotice({ visit, edited }: { readonly visit: Visit; readonly edited: Page }): VNode {
  const w = inLang(editorWords, visit.lang);
  return (
    <Notice kind="warning" title={w.draft} text={w.draftNotice}>
      <draftForm.Form visit={visit} thing={edited} />
    </Notice>
  );
}
