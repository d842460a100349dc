// What the forms of the page editor share.

import { inLang } from '#kit/base/i18n.ts';
import { ok, type Result } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { ActPage } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { requireEditor, type SaveRefusal } from '../core/editor.actions.ts';
import { editorWords, pageNames } from '../core/editor.messages.ts';
import { versionField } from '../core/fields.component.ts';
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

export function formPage(
  { lang }: Visit,
  edited: Page,
): Pick<ActPage, 'kicker' | 'lead' | 'button' | 'crumbs' | 'hidden'> {
  const w = inLang(editorWords, lang);
  return {
    kicker: edited.draft ? w.draft : pageNames[edited.name][lang],
    lead: w.formLead,
    button: w.save,
    crumbs: [{ path: pages[edited.name].editor, label: pageNames[edited.name][lang] }],
    hidden: { version: String(edited.number) },
  };
}

/** The version that an edit is saved on top of, and whether it goes to the draft. */
interface Saving {
  readonly number: number;
  readonly draft: boolean;
}

/** Once a page has a draft, every change goes to it and there is nothing to ask. */
export function savingFields({ number, draft }: Page): FormField<Saving> {
  return ask.group<Saving>({
    number: versionField(number).named('version'),
    draft: draft ? ask.fixed(true) : ask.tick(siteWords.keepAsDraft, { hint: editorWords.draftHint }),
  });
}

/** Answers where to see the result. */
export async function saveEdit(
  { ctx, viewer }: Visit,
  { name }: Page,
  content: PageContent,
  { values: { saving }, once }: Submitted<{ readonly saving: Saving }>,
): Promise<Result<string, SaveRefusal>> {
  const saved = await savePage(ctx, viewer, { name, ...saving }, content, once);
  return saved.ok && saving.draft ? ok(previewPath(name)) : saved;
}
