import { inLang, type Lang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { type ActPage, type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { declareForm } from '#kit/forms/declare-form.tsx';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { page } from '#kit/ui/page.tsx';
import { answerPlaceholders } from '../agreements/answer-fields.rules.ts';
import { documentNames } from '../agreements/documents.messages.ts';
import { savedTemplates } from '../agreements/queries.ts';
import {
  type LetterKind,
  type LetterTemplate,
  letterKinds,
  placeholders,
  standardTemplates,
} from '../agreements/template.rules.ts';
import { publishedCalls } from '../ledger/envelopes.queries.ts';
import type { Call } from '../model/call.rules.ts';
import { templatesPath } from '../model/paths.rules.ts';
import { manages } from '../model/rights.rules.ts';
import { languageNames, templateRefusals, templateWords } from './messages.ts';
import { kindSlugs, letterMax } from './rules.ts';
import { deleteTemplate, saveTemplate } from './templates.actions.ts';

/** GET /financements/modeles */
export const showTemplates: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(templateWords, lang);
  const done = visit.url.searchParams.get('fait');
  return page(visit, {
    title: w.templates,
    heading: { lead: w.lead },
    notice: done === 'saved' || done === 'deleted' ? { kind: 'success', text: w[done] } : null,
    actions: letterKinds.map((kind, rank) => ({
      path: `${templatesPath}/${kindSlugs[kind]}`,
      label: w[kind],
      main: rank === 0,
    })),
    body: (
      <DataTable
        caption={w.templates}
        hideCaption
        empty={w.none}
        rows={await savedTemplates(visit.ctx, visit)}
        columns={[
          {
            head: w.title,
            cell: (one) => <a href={visit.href(`${templatesPath}/${one.id}`)}>{one.title}</a>,
          },
          { head: w.kind, cell: (one) => documentNames[`${one.kind}_letter`][lang] },
          { head: w.lang, cell: (one) => languageNames[one.lang] },
        ]}
      />
    ),
  });
};

/** The calls whose answers a template may quote. */
async function managedCalls(visit: Visit): Promise<Call[]> {
  const hand = actionContextOf(visit);
  return (await publishedCalls(visit.ctx)).filter((one) => manages(hand, one.envelope));
}

function answerFieldsNote(calls: readonly Call[], lang: Lang): Question[] {
  const w = inLang(templateWords, lang);
  const asked = calls
    .map((call) => ({ call, names: answerPlaceholders(call, lang) }))
    .filter(({ names }) => names.length > 0);
  const content = (
    <details class="question-more">
      <summary>{w.answerFields}</summary>
      <p>{w.answerFieldsHint}</p>
      <dl class="facts">
        {asked.map(({ call, names }) => (
          <Fact key={call.id} term={call.title[lang]}>
            {names.flatMap((name) => [<code key={name}>{name}</code>, ' '])}
          </Fact>
        ))}
      </dl>
    </details>
  );
  return asked.length === 0 ? [] : [{ kind: 'note', name: 'answers', label: w.answerFields, content }];
}

function templatePage(kind: LetterKind, calls: readonly Call[], lang: Lang): Omit<ActPage, 'title'> {
  const w = inLang(templateWords, lang);
  const hint = w.bodyHint(placeholders(kind, lang).join(', '));
  return {
    lead: w.formLead,
    crumbs: [{ path: templatesPath, label: w.templates }],
    button: w.save,
    questions: [
      { kind: 'text', name: 'title', label: w.title, maxlength: 100 },
      { kind: 'choice', name: 'lang', label: w.lang, choices: choicesOf(languageNames), prompt: false },
      ...answerFieldsNote(calls, lang),
      { kind: 'long', name: 'body', label: w.body, hint, lines: 14, maxlength: letterMax },
    ],
  };
}

export function newTemplateForm(kind: LetterKind): ActScreens {
  return actScreens({
    refusals: templateRefusals,
    load: managedCalls,
    page: ({ lang }, calls) => ({
      ...templatePage(kind, calls, lang),
      title: templateWords[kind][lang],
      values: { lang, body: standardTemplates.find((one) => one.kind === kind && one.lang === lang)?.body },
    }),
    act: (visit, calls, sent) => saveTemplate(actionContextOf(visit), kind, null, calls, sent),
    next: () => `${templatesPath}?fait=saved`,
  });
}

async function ownTemplate(visit: Visit): Promise<LetterTemplate> {
  return found((await savedTemplates(visit.ctx, visit)).find((one) => one.id === visit.params['id']));
}

export const deletion = declareForm({
  refusals: templateRefusals,
  load: ownTemplate,
  form: ({ lang }, { id }) => ({
    path: `${templatesPath}/${id}/suppression`,
    folded: templateWords.delete[lang],
    button: { label: templateWords.confirmDelete[lang], kind: 'danger' },
  }),
  act: (visit, { id }, sent) => deleteTemplate(actionContextOf(visit), id, sent),
  back: () => `${templatesPath}?fait=deleted`,
});

export const templateForm: ActScreens = actScreens({
  refusals: templateRefusals,
  load: async (visit) => ({ ...(await ownTemplate(visit)), calls: await managedCalls(visit) }),
  page: (visit, template) => ({
    ...templatePage(template.kind, template.calls, visit.lang),
    title: templateWords.edit[visit.lang],
    kicker: documentNames[`${template.kind}_letter`][visit.lang],
    saved: { title: template.title, lang: template.lang, body: template.body },
    after: <deletion.Form visit={visit} thing={template} />,
  }),
  act: (visit, { kind, id, calls }, sent) => saveTemplate(actionContextOf(visit), kind, id, calls, sent),
  next: () => `${templatesPath}?fait=saved`,
});
