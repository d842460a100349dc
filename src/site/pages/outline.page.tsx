import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { isOffered } from '#kit/context/areas.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { frameWords } from '#kit/http/messages.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { editorWords, pageNames, sectionNames } from '../core/editor.messages.ts';
import { versionField } from '../core/fields.component.ts';
import {
  headingId,
  pages,
  previewPath,
  type Section,
  sectionAreas,
  sectionKinds,
  takesImages,
  takesPortraits,
  withSection,
} from '../core/page.rules.ts';
import { siteRefusals } from '../core/refusals.messages.ts';
import { savePage } from './actions.ts';
import { axesWords } from './axes.messages.ts';
import { loadPage, saveEdit, savingFields } from './editing.page.ts';
import { findPage, type Page } from './queries.ts';

interface Row extends Page {
  readonly section: Section;
}

/** Moves a section one place up or down. */
export const moveForm: DeclaredForm<Row> = fieldForm({
  load: async (visit) => {
    const edited = await loadPage(visit);
    const section = found(edited.content.sections.find((one) => one.id === visit.params['section']));
    return { ...edited, section };
  },
  fields: (_, row) => ({
    way: ask.hidden().check((way) => way !== 'up' && way !== 'down' && 'REQUIRED'),
    saving: savingFields(row).askedIf(false),
  }),
  form: ({ lang }, { name, content: { sections }, section }) => {
    const ways = (['up', 'down'] as const).filter((way) => section !== sections.at(way === 'up' ? 0 : -1));
    return {
      path: `${pages[name].editor}/sections/${section.id}/ordre`,
      button: ways.map((value) => ({ label: editorWords[value][lang], kind: 'quiet', name: 'way', value })),
    };
  },
  act: (visit, row, sent) => {
    const position = row.content.sections.indexOf(row.section) + (sent.values.way === 'up' ? 0 : 2);
    return saveEdit(visit, row, withSection(row.content, row.section, Math.max(1, position)), sent);
  },
  refusals: siteRefusals,
  back: (_, { name }) => pages[name].editor,
});

/** Publishes the draft, or goes back to the published page. Either adds a version. */
export const draftForm: DeclaredForm<Page> = fieldForm({
  load: loadPage,
  fields: (_, { number }) => ({ version: versionField(number), discard: ask.hidden() }),
  form: ({ lang }, { name, number }) => ({
    path: `${pages[name].editor}/brouillon`,
    hidden: { version: String(number) },
    button: [
      { label: editorWords.publishDraft[lang] },
      { label: editorWords.discardDraft[lang], kind: 'danger', name: 'discard', value: 'yes' },
    ],
  }),
  act: async ({ ctx, viewer }, edited, { values: { version, discard }, once }) => {
    if (!edited.draft) return refuse({ field: null, code: 'ALREADY_DONE' } as const);
    const { content } = discard === '' ? edited : await findPage(ctx, edited.name);
    return savePage(ctx, viewer, { name: edited.name, number: version }, content, once);
  },
  refusals: {
    ...siteRefusals,
    CHANGED_MEANWHILE: editorWords.draftChanged,
  },
  next: (path) => path,
  back: (_, { name }) => pages[name].editor,
});

export function DraftNotice({ visit, edited }: { readonly visit: Visit; readonly edited: Page }): VNode {
  const w = inLang(editorWords, visit.lang);
  return (
    <Notice kind="warning" title={w.draft} text={w.draftNotice}>
      <draftForm.Form visit={visit} thing={edited} />
    </Notice>
  );
}

/** The outline of a page, with a link to edit each part. */
export const showEditor: Screen = async (visit) => {
  const edited = await loadPage(visit);
  const { name, content, draft } = edited;
  const { lang } = visit;
  const w = inLang(editorWords, lang);
  const { editor, path } = pages[name];
  const href = (part: string): string => visit.href(`${editor}/${part}`);
  const titleOf = ({ title, kind }: Section): string =>
    title?.[lang] ?? (kind === 'text' ? w.untitled : sectionNames[kind][lang].replace(/ \(.*/, ''));
  const link = (section: Section, part: string, label: string): VNode => (
    <a href={href(part)} aria-label={`${label} — ${titleOf(section)}`}>
      {label}
    </a>
  );
  const actions = (section: Section): VNode => (
    <div class="row">
      {link(section, `sections/${section.id}`, w.edit)}
      {takesImages(section) &&
        link(
          section,
          `images/${section.id}`,
          section.kind === 'partners' ? w.logos : w[takesPortraits(section) ? 'portraits' : 'images'],
        )}
      {link(section, `sections/${section.id}/retrait`, w.remove)}
    </div>
  );
  const order = (section: Section): VNode | false =>
    content.sections.length > 1 && (
      <moveForm.Form visit={visit} thing={{ ...edited, section }} about={titleOf(section)} />
    );
  return page(visit, {
    title: pageNames[name][lang],
    heading: { lead: w.lead },
    crumbs: [{ path: '/mon-espace', label: frameWords.workspace[lang] }],
    actions: [
      { path: `${editor}/en-tete`, label: w.editHeading, main: !draft },
      ...(name === 'programme' ? [{ path: `${editor}/axes`, label: axesWords.edit[lang] }] : []),
      { path: `${editor}/images/${headingId}`, label: w.photo },
      draft ? { path: previewPath(name), label: w.preview } : { path, label: w.view },
    ],
    body: (
      <>
        {draft && <DraftNotice visit={visit} edited={edited} />}
        <div class="page-outline">
          <DataTable
            caption={w.sections}
            note={w.sectionsNote}
            rows={content.sections.filter(({ kind }) => isOffered(visit.ctx, { area: sectionAreas[kind] }))}
            columns={[
              { head: w.section, cell: titleOf },
              { head: w.kind, cell: (section) => sectionNames[section.kind][lang] },
              { head: w.order, cell: order },
              { head: w.actions, cell: actions },
            ]}
          />
        </div>
        <section aria-labelledby="add">
          <h2 id="add">{w.addSection}</h2>
          <div class="row">
            {sectionKinds
              .filter((kind) => isOffered(visit.ctx, { area: sectionAreas[kind] }))
              .map((kind) => (
                <a key={kind} class="button" data-kind="secondary" href={href(`ajouter/${kind}`)}>
                  {sectionNames[kind][lang]}
                </a>
              ))}
          </div>
        </section>
      </>
    ),
  });
};
