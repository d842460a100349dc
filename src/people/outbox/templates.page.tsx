// Using, saving, changing and deleting a template, from the form of a message to a selection.
import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { tidyValue } from '#kit/base/text.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import type { Button } from '#kit/forms/form-spec.ts';
import type { Gate } from '#kit/http/route.ts';
import type { Visit } from '#kit/http/visit.ts';
import { newsTemplate } from '#kit/lists/list.ts';
import type { MailedList } from '#kit/lists/routes.ts';
import { withSelection } from '#kit/lists/rows.ts';
import type { DraftValues } from './draft.component.tsx';
import { mailingRefusals, templateWords } from './mailing.messages.ts';
import { formAddress } from './mailing.rules.ts';
import { draftOf } from './merge.rules.ts';
import {
  type MessageTemplate,
  type TemplateRefusal,
  type TemplateStore,
  templateParameter,
  templateVersion,
} from './templates.rules.ts';

export interface Templates {
  readonly all: readonly MessageTemplate[];
  /** The one that the form started from. */
  readonly open: MessageTemplate | null;
  /** The selection's query. */
  readonly query: string;
}

export async function readTemplates(selection: Visit, store: TemplateStore): Promise<Templates> {
  const all = await store.read(selection);
  const id = selection.url.searchParams.get(templateParameter);
  return { all, open: all.find((one) => one.id === id) ?? null, query: selection.url.search };
}

export function TemplateLinks({
  visit,
  all,
  open,
  query,
  hasNews,
}: Templates & { visit: Visit; hasNews: boolean }): VNode | null {
  const links = [...(hasNews ? [{ id: newsTemplate, title: templateWords.news[visit.lang] }] : []), ...all];
  if (links.length === 0) return null;
  const openId = open?.id ?? new URLSearchParams(query).get(templateParameter);
  return (
    <nav class="mail-templates" aria-labelledby="templates">
      <h2 id="templates">{templateWords.startFrom[visit.lang]}</h2>
      <ul>
        {links.map(({ id, title }) => (
          <li key={id}>
            <a
              href={visit.href(formAddress(visit.path, query, templateParameter, id))}
              aria-current={id === openId ? 'true' : undefined}
            >
              {title}
            </a>
          </li>
        ))}
      </ul>
    </nav>
  );
}

export function isTemplateAct(act: string): boolean {
  return act === 'saveTemplate' || act === 'updateTemplate';
}

export function templateButtons({ lang }: Visit, { open }: Templates): Button[] {
  const w = inLang(templateWords, lang);
  const update: Button[] = open
    ? [{ label: w.update, kind: 'quiet', name: 'act', value: 'updateTemplate' }]
    : [];
  return [...update, { label: w.save, kind: 'quiet', name: 'act', value: 'saveTemplate' }];
}

/** Answers the address of the form, opened on that template. */
export async function saveTemplate(
  visit: Visit,
  { store, allowed, open, query }: Templates & { readonly store: TemplateStore; readonly allowed: Gate },
  { values, key }: Submitted<DraftValues>,
): Promise<Result<string, TemplateRefusal | 'TEMPLATE_GONE' | 'TEMPLATE_CHANGED'>> {
  const isUpdate = values.act === 'updateTemplate';
  if (isUpdate && !open) return refuse('TEMPLATE_GONE');
  const { lang, main, other } = draftOf(values, visit.lang);
  const title = values.templateTitle ?? tidyValue(main.subject).slice(0, 100).toWellFormed();
  const template = { id: isUpdate && open ? open.id : newId(visit.ctx.now()), title, lang, main, other };
  if (isUpdate && open && ![values.templateSeen, templateVersion(template)].includes(templateVersion(open)))
    return refuse('TEMPLATE_CHANGED');
  const saved = await store.save(visit, template, { allowed, once: key });
  return saved.ok ? ok(formAddress(visit.path, query, templateParameter, template.id)) : saved;
}

/** Sent to the address of the message's form. */
export function templateDeletion(list: MailedList, store: TemplateStore): DeclaredForm<Templates> {
  return fieldForm({
    load: async (visit): Promise<Templates> => {
      const selection = await withSelection(visit);
      // Refuses a mandate that may not write to this list.
      await list.audience(selection);
      return readTemplates(selection, store);
    },
    form: ({ lang, path }, { open, query }) => ({
      path,
      hidden: { act: 'deleteTemplate', list: query },
      folded: templateWords.remove[lang],
      intro: templateWords.removeLead[lang](open?.title ?? ''),
      button: { label: templateWords.confirmRemoval[lang], kind: 'danger' },
    }),
    act: async (visit, { open }, { once }) =>
      open ? store.remove(visit, open.id, { allowed: list.writers, once }) : refuse('ALREADY_DONE' as const),
    refusals: mailingRefusals,
    back: ({ path }, { query }) => formAddress(path, query, templateParameter, null),
  });
}
