// The editor's pages, all at one address: `?question=`, `?ajout=`, `?regle=` and `?vue=` choose among them.
import type { ComponentChildren, VNode } from 'preact';
import { inLang, type Lang, type Said } from '../../base/i18n.ts';
import { byField } from '../../forms/declare-form.tsx';
import { formWords } from '../../forms/messages.ts';
import { hasRefusedForm } from '../../forms/page-forms.tsx';
import { worded } from '../../http/objection.ts';
import type { ActScreens } from '../../http/route-line.ts';
import type { Visit } from '../../http/visit.ts';
import { DataTable } from '../../ui/data-table.tsx';
import { Notice, type NoticeProps } from '../../ui/notice.tsx';
import { page } from '../../ui/page.tsx';
import { TypedText } from '../../ui/typed-text.tsx';
import { fillingWords } from '../messages.ts';
import { type Difference, questionnaireDifferences } from '../summary.ts';
import { locate, publishable, siblingsIn } from './edits.ts';
import {
  copyForm,
  discardForm,
  itemForm,
  type Keyed,
  kindNamed,
  pasteForm,
  previewForm,
  publishForm,
  rowActs,
  rowForm,
  ruleForm,
  type Targeted,
  type Tried,
  withFilling,
  withSources,
} from './forms.ts';
import type { ItemTarget } from './item-form.ts';
import { editorRefusals, editorWords } from './messages.ts';
import { Outline, type OutlineProps, RemovedItems, Rules } from './outline.tsx';
import type { Editing, EditorOwner } from './owner.ts';

/** The GET and the POST of a questionnaire's editor, for `form(path, gate, screens)`. */
export function questionnaireEditor<Thing extends Editing>(owner: EditorOwner<Thing>): ActScreens {
  const [item, rule, row] = [itemForm(owner), ruleForm(owner), rowForm(owner)];
  const [paste, copy, discard] = [pasteForm(owner), copyForm(owner), discardForm(owner)];
  const publish = owner.publication && publishForm(owner, owner.publication);
  const preview = previewForm(owner, (visit, thing): Response => drawPreview(visit, thing, true));
  const drawOutline = async (visit: Visit, thing: Thing): Promise<Response> => {
    const buttons: OutlineProps['buttons'] = (key, about, button) => (
      <row.Form visit={visit} thing={{ ...thing, key }} about={about} button={button} />
    );
    const copying = await withSources(owner, visit, thing);
    return tabPage(visit, thing, '', null, [
      <Problems key="problems" lang={visit.lang} thing={thing} />,
      <Outline key="items" visit={visit} thing={thing} buttons={buttons} />,
      <paste.Form key="paste" visit={visit} thing={thing} />,
      copying.sources.length > 0 && <copy.Form key="copy" visit={visit} thing={copying} />,
      thing.settings,
      <Rules key="rules" visit={visit} thing={thing} buttons={buttons} />,
      <RemovedItems key="removed" visit={visit} thing={thing} buttons={buttons} />,
    ]);
  };
  const drawItem = (visit: Visit, thing: Targeted<Thing>): Response | Promise<Response> => {
    const title = itemTitle(thing, visit.lang);
    if (title === null) return drawOutline(visit, thing);
    return formPage(
      visit,
      thing,
      title,
      <item.Form visit={visit} thing={thing} beside={backLink(visit, thing)} />,
    );
  };
  const drawRule = (visit: Visit, thing: Keyed<Thing>): Response | Promise<Response> => {
    if (thing.key && !thing.questionnaire.rules.some(({ key }) => key === thing.key))
      return drawOutline(visit, thing);
    const form = <rule.Form visit={visit} thing={thing} beside={backLink(visit, thing)} />;
    return formPage(visit, thing, editorWords[thing.key ? 'editRule' : 'addRule'][visit.lang], form);
  };
  const drawPreview = (visit: Visit, thing: Tried<Thing>, hasPassed = false): Response => {
    const text = editorWords[hasPassed ? 'passed' : 'previewLead'][visit.lang];
    return tabPage(
      visit,
      thing,
      'apercu',
      { kind: hasPassed ? 'success' : 'info', text },
      <preview.Form visit={visit} thing={thing} />,
    );
  };
  const drawPublication = (visit: Visit, thing: Thing): Response =>
    tabPage(
      visit,
      thing,
      'publication',
      null,
      <Publication lang={visit.lang} thing={thing}>
        {publish && <publish.Form visit={visit} thing={thing} />}
        <discard.Form visit={visit} thing={thing} />
      </Publication>,
    );
  return {
    upload: false,
    show: async (visit) => {
      const [thing, query] = [await owner.load(visit), visit.url.searchParams];
      const target = targetOf(thing, query);
      if (target) return drawItem(visit, { ...thing, target });
      if (query.has('regle')) return drawRule(visit, { ...thing, key: query.get('regle') ?? '' });
      if (query.get('vue') === 'apercu') return drawPreview(visit, await withFilling(owner, visit, thing));
      return query.get('vue') === 'publication' && publish
        ? drawPublication(visit, thing)
        : drawOutline(visit, thing);
    },
    post: byField('act', {
      ...Object.fromEntries(Object.keys(rowActs).map((act) => [act, row.postOn(drawOutline)])),
      item: item.postOn(drawItem),
      rule: rule.postOn(drawRule),
      paste: paste.postOn(drawOutline),
      copy: copy.postOn(drawOutline),
      try: preview.postOn(drawPreview),
      ...(publish && { publish: publish.postOn(drawPublication), discard: discard.postOn(drawPublication) }),
    }),
  };
}

function targetOf({ questionnaire }: Editing, query: URLSearchParams): ItemTarget | null {
  const held = locate(questionnaire, query.get('question') ?? '');
  if (held) return { kind: held.item.kind, key: held.item.key, parent: held.parent };
  const [kind, parent] = [kindNamed(query.get('ajout')), query.get('tableau')];
  return kind ? { kind: parent ? 'question' : kind, key: '', parent } : null;
}

/** Null if the item, or its table, was removed. */
function itemTitle({ questionnaire, target }: Targeted<Editing>, lang: Lang): string | null {
  const w = inLang(editorWords, lang);
  const { kind, key, parent } = target;
  if (!siblingsIn(questionnaire, parent) || (key && !locate(questionnaire, key))) return null;
  if (parent) return w.columnOf(locate(questionnaire, parent)?.item.label[lang] ?? '', key === '');
  return key ? w.edit(kind) : w.add(kind);
}

function backLink(visit: Visit, { path }: Editing): VNode {
  return <a href={visit.href(path)}>{formWords.back[visit.lang]}</a>;
}

function addedNotice({ url, lang }: Visit): NoticeProps | null {
  return url.searchParams.get('fait') === 'ajout'
    ? { kind: 'success', text: editorWords.addedNotice[lang] }
    : null;
}

function formPage(visit: Visit, { name, crumbs, path }: Editing, title: string, body: VNode): Response {
  return page(visit, {
    title,
    heading: { kicker: name },
    crumbs: [...crumbs, { path, label: fillingWords.questionnaire[visit.lang] }],
    notice: addedNotice(visit),
    body,
  });
}

function changesOf({ published, questionnaire, ownFields }: Editing): Difference[] {
  return published ? questionnaireDifferences(published, questionnaire, ownFields) : [];
}

function tabPage(
  visit: Visit,
  thing: Editing,
  view: string,
  notice: NoticeProps | null,
  body: ComponentChildren,
): Response {
  const w = inLang(editorWords, visit.lang);
  const count = changesOf(thing).length;
  const tabs = [
    { view: '', label: w.questions },
    { view: 'apercu', label: w.preview },
    ...(thing.published ? [{ view: 'publication', label: w.publication, count }] : []),
  ];
  const title = fillingWords.questionnaire[visit.lang];
  return page(visit, {
    title: view ? `${title} – ${tabs.find((one) => one.view === view)?.label}` : title,
    heading: {
      kicker: thing.name,
      text: title,
      lead: thing.published && (count > 0 ? w.unpublished : w.lead),
    },
    crumbs: thing.crumbs,
    actions: thing.actions,
    tabs: tabs.map((one) => ({
      ...one,
      path: one.view ? `${thing.path}?vue=${one.view}` : thing.path,
      current: one.view === view,
    })),
    notice: hasRefusedForm(visit) ? null : (notice ?? addedNotice(visit)),
    body,
  });
}

function Problems({ lang, thing }: { readonly lang: Lang; readonly thing: Editing }): VNode | null {
  const result = publishable(thing.questionnaire, thing.ownFields, lang);
  if (result.ok) return null;
  const sentences: Readonly<Record<string, Said>> = editorRefusals;
  return (
    <Notice kind="warning" title={editorWords.toFix[lang]}>
      <ul>
        {result.refusals.map((one) => (
          <li key={`${one.code} ${one.text}`}>
            {worded(sentences[one.code] ?? editorWords.toFix, one, lang)}
          </li>
        ))}
      </ul>
    </Notice>
  );
}

function Publication({
  lang,
  thing,
  children,
}: {
  lang: Lang;
  thing: Editing;
  children: ComponentChildren;
}): VNode {
  const w = inLang(editorWords, lang);
  const changes = changesOf(thing);
  if (changes.length === 0) return <p>{w.nothingToPublish}</p>;
  const side = (text: Said | null): VNode => (text ? <TypedText text={text[lang]} /> : <em>{w.absent}</em>);
  return (
    <>
      <Problems lang={lang} thing={thing} />
      {children}
      <DataTable
        caption={w.changes}
        rows={changes}
        columns={[
          { head: w.item, cell: (one) => one.where[lang] },
          { head: w.published, text: true, cell: (one) => side(one.was) },
          { head: w.toPublish, text: true, cell: (one) => side(one.now) },
        ]}
      />
    </>
  );
}
