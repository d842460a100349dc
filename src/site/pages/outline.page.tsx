// The editor: a page's sections beside its preview. Each form of the editor is drawn in it.
import type { ComponentChildren, VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { isOffered } from '#kit/context/areas.ts';
import type { ActPage } from '#kit/forms/act-screens.tsx';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Icon, type IconName } from '#kit/ui/icons/icon.tsx';
import { page } from '#kit/ui/page.tsx';
import type { PageAction } from '#kit/ui/page-head.tsx';
import { editorWords, pageNames, sectionNames } from '../core/editor.messages.ts';
import { headingId, pages, placeOf, type Section, sectionAreas } from '../core/page.rules.ts';
import { SitePreview } from '../core/preview.component.tsx';
import { ownPageWords, pageStateNames } from '../own-pages/messages.ts';
import { addPagePath, pageFormPath } from '../own-pages/paths.rules.ts';
import { siteWords } from '../posts/messages.ts';
import type { Post } from '../posts/queries.ts';
import { axesWords } from './axes.messages.ts';
import { draftForm, moveForm } from './draft.page.tsx';
import { type EditedPage, loadPage } from './editing.page.ts';
import { kindLooks } from './kinds.rules.ts';

/** What is open in the editor: in the row of the heading or of a section, or else in place of the list. */
interface Panel {
  readonly title: string;
  readonly body: ComponentChildren;
  readonly row?: string | undefined;
}

interface Props {
  readonly visit: Visit;
  readonly edited: EditedPage;
  readonly panel?: Panel | undefined;
}

export const showEditor: Screen = async (visit) => editorPage({ visit, edited: await loadPage(visit) });

/** What the editor's forms share. `row` is the part that the form is about. */
export function formPage(
  visit: Visit,
  edited: EditedPage,
  row: string | undefined = visit.params['section'],
): Pick<ActPage, 'button' | 'crumbs' | 'hidden' | 'beside' | 'draw'> {
  const w = inLang(editorWords, visit.lang);
  const { editor } = placeOf(edited);
  return {
    button: w.save,
    crumbs: [{ path: editor, label: labelOf(edited, visit) }],
    hidden: { version: String(edited.number) },
    beside: <a href={visit.href(editor)}>{w.cancel}</a>,
    draw: ({ title, heading, body }) => {
      const lead = heading?.lead && <p class="field-hint">{heading.lead}</p>;
      return editorPage({ visit, edited, panel: { title, row, body: [lead, body] } });
    },
  };
}

function labelOf({ name, content }: EditedPage, { lang }: Visit): string {
  return (name === 'added' ? content.heading.title : pageNames[name])?.[lang] ?? '';
}

export function editorPage(props: Props): Response {
  const { visit, edited, panel } = props;
  const { menu } = visit.site;
  const label = labelOf(edited, visit);
  const isInRow = panel?.row === headingId || edited.content.sections.some((one) => one.id === panel?.row);
  // Every address of the editor keeps the row of tabs.
  const isListed = menu?.tabs.some((one) => one.current) ?? false;
  return page(
    { ...visit, site: { ...visit.site, menu: menu && { ...menu, isListed } } },
    {
      title: panel ? `${panel.title} · ${label}` : label,
      heading: { text: label, state: <State visit={visit} post={edited.post} hasDraft={edited.draft} /> },
      actions: actionsOf(props),
      body: (
        <div class="site-editor">
          <div class="site-editor-panel">
            <PageChooser {...props} />
            {panel && !isInRow ? (
              <div class="outline-form">
                <h2>{panel.title}</h2>
                {panel.body}
              </div>
            ) : (
              <Outline {...props} />
            )}
          </div>
          <SitePreview
            visit={visit}
            href={visit.href(`${placeOf(edited).editor}/apercu`)}
            section={panel?.row ?? visit.url.searchParams.get('section') ?? undefined}
          />
        </div>
      ),
    },
  );
}

function State(props: { visit: Visit; post: Post | undefined; hasDraft?: boolean | undefined }): VNode {
  const { visit, post, hasDraft } = props;
  const hidden = post?.withdrawn && pageStateNames[post.draft ? 'draft' : 'unpublished'];
  const waiting = hidden || (hasDraft && editorWords.unpublishedChanges);
  return (
    <span class="badge" data-tone={waiting ? 'warning' : 'success'}>
      {(waiting || pageStateNames.published)[visit.lang]}
    </span>
  );
}

function actionsOf({ visit, edited, panel }: Props): PageAction[] {
  const { lang } = visit;
  const w = inLang(editorWords, lang);
  const { post, draft } = edited;
  const { editor, path } = placeOf(edited);
  const button = { label: w.publish, kind: panel && ('secondary' as const) };
  return [
    !post?.withdrawn && { path, label: w.view, icon: 'external' },
    (draft || post?.withdrawn) && <draftForm.Form visit={visit} thing={edited} button={button} />,
    post && { path: `${editor}/adresse`, label: w.addressAndMenu },
    draft && { path: `${editor}/brouillon`, label: w.discardDraft, destroys: true },
    post &&
      !post.withdrawn && {
        path: pageFormPath('unpublish', post),
        label: siteWords.unpublish[lang],
        destroys: true,
      },
    post && { path: pageFormPath('delete', post), label: ownPageWords.delete[lang], destroys: true },
  ];
}

function PageChooser({ visit, edited }: Props): VNode | null {
  const { lang } = visit;
  const { names, added } = edited.others;
  if (!added && names.every((name) => name === edited.name)) return null;
  const link = (editor: string, content: ComponentChildren): VNode => (
    <a
      key={editor}
      href={visit.href(editor)}
      aria-current={editor === placeOf(edited).editor ? 'page' : undefined}
    >
      {content}
    </a>
  );
  return (
    <div class="page-chooser">
      <details class="menu" name="menu">
        <summary>
          <span class="visually-hidden">{editorWords.choosePage[lang]} </span>
          {labelOf(edited, visit)}
          <Icon name="down" />
        </summary>
        <div class="menu-box">
          {names.map((name) => link(pages[name].editor, pageNames[name][lang]))}
          {added?.map((post) =>
            link(placeOf({ name: 'added', post }).editor, [
              `${post.title[lang]} `,
              post.withdrawn && <State visit={visit} post={post} />,
            ]),
          )}
        </div>
      </details>
      {added && (
        <a class="tool" href={visit.href(addPagePath)}>
          <Icon name="plus" />
          {ownPageWords.add[lang]}
        </a>
      )}
    </div>
  );
}

export function sectionTitle({ title, kind }: Section, { lang }: Visit): string {
  return (title ?? sectionNames[kind])[lang];
}

function Outline({ visit, edited, panel }: Props): VNode {
  const w = inLang(editorWords, visit.lang);
  const { sections } = edited.content;
  const href = (part: string): string => visit.href(`${placeOf(edited).editor}/${part}`);
  const name = (id: string, part: string, icon: IconName, label: string): VNode => (
    <a
      class="outline-name"
      href={href(part)}
      aria-current={id === panel?.row ? 'true' : undefined}
      draggable={false}
    >
      <Icon name={icon} />
      <span>{label}</span>
    </a>
  );
  const form = (id: string): VNode | false =>
    id === panel?.row && <div class="outline-form">{panel.body}</div>;
  return (
    <>
      <ol class="outline" aria-label={w.sections}>
        <li>
          <div class="outline-row">{name(headingId, headingId, 'picture', w.banner)}</div>
          {form(headingId)}
        </li>
        {edited.name === 'programme' && (
          <li>
            <div class="outline-row">{name('axes', 'axes', 'columns', axesWords.edit[visit.lang])}</div>
          </li>
        )}
        {sections.map((section, at) => {
          const { id, kind } = section;
          const title = sectionTitle(section, visit);
          return (
            isOffered(visit.ctx, { area: sectionAreas[kind] }) && (
              <li key={id} data-part={id} data-position={at + 1}>
                <div class="outline-row" draggable>
                  <Icon name="grip" />
                  {name(id, `sections/${id}`, kindLooks[kind].icon, title)}
                  <span class="badge" hidden>
                    {w.empty}
                  </span>
                  {sections.length > 1 && (
                    <moveForm.Form visit={visit} thing={{ ...edited, section }} about={title} />
                  )}
                  {!section.documents?.length && (
                    <a class="tool" href={href(`sections/${id}/retrait`)} draggable={false}>
                      <Icon name="trash" />
                      <span class="visually-hidden">{`${w.remove}, ${title}`}</span>
                    </a>
                  )}
                </div>
                {form(id)}
              </li>
            )
          );
        })}
      </ol>
      <a class="button" data-kind="secondary" href={href('ajouter')}>
        <Icon name="plus" />
        {w.addSection}
      </a>
      <p class="field-hint">{w.lead}</p>
    </>
  );
}
