// What the forms of the page editor share.

import { inLang } from '#kit/base/i18n.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { ActPage, Sent } from '#kit/forms/act-screens.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { requireEditor, type SaveRefusal } from '../core/editor.actions.ts';
import { editorWords, pageNames } from '../core/editor.messages.ts';
import { versionSeen } from '../core/form-reader.rules.ts';
import { type PageContent, type PageName, pages, previewPath } from '../core/page.rules.ts';
import { pageVerbs } from '../core/permissions.ts';
import { siteWords } from '../posts/messages.ts';
import { savePage } from './actions.ts';
import { findPage, type Page } from './queries.ts';

/** The page that the address names, in its draft if it has one. */
export async function loadPage({ ctx, viewer, path }: Visit): Promise<Page> {
  const name = found(
    (Object.keys(pages) as PageName[]).find((one) => `${path}/`.startsWith(`${pages[one].editor}/`)),
  );
  await requireEditor(ctx, viewer, pageVerbs[name]);
  return findPage(ctx, name, 'latest');
}

export function formPage({ lang }: Visit, edited: Page): Omit<ActPage, 'title' | 'questions'> {
  const w = inLang(editorWords, lang);
  return {
    kicker: edited.draft ? w.draft : pageNames[edited.name][lang],
    lead: w.formLead,
    button: w.save,
    crumbs: [{ path: pages[edited.name].editor, label: pageNames[edited.name][lang] }],
    hidden: { version: String(edited.number) },
  };
}

/** Once a page has a draft, every change goes to it and there is nothing to ask. */
export function draftQuestions({ lang }: Visit, { draft }: Page): Question[] {
  if (draft) return [];
  return [
    { kind: 'tick', name: 'draft', label: siteWords.keepAsDraft[lang], hint: editorWords.draftHint[lang] },
  ];
}

/** Saves on top of the version that the form was drawn from. Answers where to see the result. */
export async function saveEdit<Refusal>(
  { ctx, viewer }: Visit,
  edited: Page,
  content: Result<PageContent, Refusal>,
  { form, once }: Sent,
): Promise<Result<string, Refusal | SaveRefusal>> {
  if (!content.ok) return content;
  const draft = edited.draft === true || form.text('draft') !== '';
  const seen = { name: edited.name, number: versionSeen(form, edited.number), draft };
  const saved = await savePage(ctx, viewer, seen, content.value, once);
  return saved.ok && draft ? ok(previewPath(edited.name)) : saved;
}
