import { readFile } from 'node:fs/promises';
import { closingHourFault } from '#intake/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { parseHour } from '#kit/dates/parse-hour.ts';
import { type ActScreens, actScreens, type Sent } from '#kit/forms/act-screens.tsx';
import type { FormRefusal } from '#kit/forms/faults.ts';
import { type FieldRefusal, FormReader } from '#kit/forms/form-reader.ts';
import { asTexts } from '#kit/forms/form-spec.ts';
import { versionField, versionOf } from '#kit/forms/form-version.ts';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import { keyWithContent } from '#kit/forms/submission-keys.ts';
import type { Form } from '#kit/http/form.ts';
import type { Visit } from '#kit/http/visit.ts';
import {
  type FollowRefusal,
  followQuestion,
  followRefusals,
  type Rewording,
  withProposedAnswers,
} from '#kit/questionnaire/follow-question.ts';
import { wholeText } from '#kit/tables/decode-text.ts';
import { sentEncoding } from '#kit/tables/encoding.ts';
import { callTemplates } from '../../call/call-editor/queries.ts';
import type { ReadEdition } from '../../call/calls/call-file.rules.ts';
import { publishCallWords } from '../../call/calls/editor.messages.ts';
import { dossierFrame, externalCallsPath } from '../../candidature/candidatures/navigation.component.tsx';
import {
  type BlankForm,
  type BlankLabel,
  readBlankLabels,
} from '../../candidature/dossier/word/blank-form.rules.ts';
import { emptyCall } from '../../model/no-call.rules.ts';
import { type CallDetails, editExternalCall, startExternal } from './call.actions.ts';
import { readCallText, templateContent } from './call-file.rules.ts';
import { readItemHistory } from './items.queries.ts';
import { callFileRefusals, externalRefusals, externalWords } from './messages.ts';
import { loadExternal } from './outcome.page.tsx';
import { outlineOf, replacedLines, withOutline } from './outline.rules.ts';
import { wordFormOffer } from './word-form.component.tsx';
import { proposedOutline, withWordForm } from './word-form.rules.ts';

type Refusal = FormRefusal<keyof typeof externalRefusals | FieldRefusal>;
type Templates = Awaited<ReturnType<typeof callTemplates>>;

/** The blank Word form that a request has uploaded. Its answer is one of these pages, with the form's questions. */
export const readForms = new WeakMap<Request, BlankForm>();

const labelsField: Question = { kind: 'hidden', name: 'wordForm', label: '', optional: true };

function readLabels(form: Form): Result<BlankLabel[] | null, Refusal> {
  if (form.text(labelsField.name) === '') return ok(null);
  const labels = readBlankLabels(form.text(labelsField.name));
  return labels ? ok(labels) : refuse({ field: 'questions', code: 'WORD_FORM_LOST' });
}

function detailQuestions(lang: Lang): Question[] {
  const w = inLang(externalWords, lang);
  return [
    { kind: 'text', name: 'title', label: w.dossierTitle, maxlength: 200 },
    { kind: 'text', name: 'carrier', label: w.carrier, maxlength: 200 },
    { kind: 'text', name: 'callName', label: w.callName, maxlength: 200 },
    { kind: 'text', name: 'organiser', label: w.organiser, maxlength: 200, optional: true },
    { kind: 'day', name: 'closes', label: w.closes, optional: true },
    { kind: 'hour', name: 'closesAt', label: w.closesAt, hint: w.closesAtHint, optional: true },
  ];
}

function outlineQuestion(lang: Lang, lines: number): Question {
  const w = inLang(externalWords, lang);
  return { kind: 'long', name: 'questions', label: w.questions, hint: w.questionsHint, lines };
}

function readDetails({ form }: Sent): Result<CallDetails, Refusal> {
  const read = new FormReader(form);
  const closesAt = parseHour(form.text('closesAt'));
  if (read.has('closesAt') && closesAt === null) read.object('closesAt', 'HOUR_INVALID');
  const details = read.result({
    title: read.text('title', 200),
    carrier: read.text('carrier', 200),
    callName: read.text('callName', 200),
    organiser: read.has('organiser') ? read.text('organiser', 200) : '',
    closes: read.optional('day', 'closes'),
    ...('closesAt' in form.values && { closesAt }),
  });
  const code = details.ok && closingHourFault({ ...details.value, closesOn: details.value.closes });
  return code ? refuse({ field: 'closesAt', code }) : details;
}

async function readContent(
  { form, files: [file] }: Sent,
  templates: Templates,
  lang: Lang,
): Promise<Result<Pick<ReadEdition, 'content'> & Partial<ReadEdition>, Refusal>> {
  const source = form.text('source');
  if (source === 'typed') {
    const read = withOutline(emptyCall, form.text('questions'), lang);
    if (!read.ok) return refuse(...read.refusals.map((one) => ({ ...one, field: 'questions' })));
    const labels = readLabels(form);
    if (!labels.ok) return labels;
    return ok({ content: labels.value ? withWordForm(read.value, labels.value, lang) : read.value });
  }
  if (source === 'template') {
    const template = templates.find((one) => one.key === form.text('template'));
    return template
      ? ok({ content: templateContent(template.file) })
      : refuse({ field: 'template', code: 'NOT_OFFERED' });
  }
  if (source !== 'file') return refuse({ field: 'source', code: 'NOT_OFFERED' });
  if (!file) return refuse({ field: 'files', code: 'FILE_MISSING' });
  const read = readCallText((await wholeText(await readFile(file.path), sentEncoding(form))) ?? '');
  if (read.ok) return read;
  const w = inLang(publishCallWords, lang);
  return refuse(
    ...read.refusals.slice(0, 5).map(({ code, at }) => ({ field: 'files', code, sentence: w[code](at) })),
  );
}

/** /candidatures/externes/nouveau */
export const newExternalForm: ActScreens = actScreens({
  load: callTemplates,
  files: { maxBytes: 2_000_000, allowed: ['json'] },
  page: (visit, templates) => {
    const { lang, viewer } = visit;
    const read = readForms.get(visit.request);
    const w = inLang(externalWords, lang);
    const when = (source: string): NonNullable<Question['when']> => ({ name: 'source', is: [source] });
    const sources = choicesOf({ typed: w.typed, template: w.template, file: w.file });
    const choices = templates.map(({ key, label }) => ({ value: key, label: label[lang] }));
    // The menu lists this page only until a team that came for its application has created it.
    const isFirst = visit.site.menu?.isListed ?? false;
    const carrier = viewer.acting?.organisationName ?? '';
    const later = isFirst ? ['carrier', 'organiser', 'closesAt'] : [];
    return {
      path: `${externalCallsPath}/nouveau`,
      title: isFirst ? w.startFirst : w.start,
      ...(isFirst && { hidden: { carrier } }),
      lead: w.private,
      crumbs: [{ path: externalCallsPath, label: w.title }],
      before: wordFormOffer(visit, `${externalCallsPath}/formulaire`, read),
      values: {
        carrier,
        source: 'typed',
        ...(isFirst && { title: carrier, source: 'template', template: 'template:ecosystems' }),
        ...(read && { questions: proposedOutline(read.items, lang), wordForm: JSON.stringify(read.labels) }),
      },
      questions: [
        ...detailQuestions(lang).filter(({ name }) => !later.includes(name)),
        { kind: 'radio', name: 'source', label: w.source, hint: w.sourceHint, choices: sources },
        { ...outlineQuestion(lang, read ? 24 : 10), when: when('typed') },
        labelsField,
        { kind: 'choice', name: 'template', label: w.templateName, choices, when: when('template') },
        {
          kind: 'files',
          name: 'files',
          label: w.fileName,
          hint: w.fileHint,
          accept: '.json',
          when: when('file'),
        },
      ],
      button: w.create,
    };
  },
  act: async (
    { ctx, viewer, lang },
    templates,
    sent,
  ): Promise<Result<string, Refusal | { code: 'ALREADY_DONE' }>> => {
    const [details, content] = [readDetails(sent), await readContent(sent, templates, lang)];
    if (!details.ok || !content.ok)
      return refuse(...(details.ok ? [] : details.refusals), ...(content.ok ? [] : content.refusals));
    const { slug = null, version = null, closes = null } = content.value;
    return startExternal(ctx, viewer, {
      details: {
        ...details.value,
        closes: details.value.closes ?? closes,
        closesAt: details.value.closesAt ?? undefined,
      },
      content: content.value.content,
      origin: { call_slug: slug, call_version: version },
      once: keyWithContent(sent),
    });
  },
  refusals: callFileRefusals,
  next: (slug) => `/candidatures/${slug}/dossier`,
});

interface EditedCall extends Awaited<ReturnType<typeof loadExternal>> {
  readonly posted: Form | null;
  readonly replaced: readonly Rewording[];
}

async function loadEdited(visit: Visit): Promise<EditedCall> {
  const external = await loadExternal(visit);
  const { candidature } = external;
  const posted = visit.request.method === 'POST' && !readForms.has(visit.request) ? await visit.form() : null;
  if (!posted) return { ...external, posted, replaced: [] };
  const history = await readItemHistory(visit.ctx, candidature);
  const replaced = replacedLines(candidature.call.content, posted.text('questions'), visit.lang, history);
  return { ...external, posted, replaced };
}

/** /candidatures/:slug/externe/appel */
export const editCallForm: ActScreens = actScreens({
  load: loadEdited,
  revise: ({ posted, replaced }) => posted && withProposedAnswers(posted, replaced),
  page: (visit, { candidature, record, posted, replaced }) => {
    const { lang } = visit;
    const read = readForms.get(visit.request);
    const path = `/candidatures/${candidature.slug}/externe/appel`;
    const w = inLang(externalWords, lang);
    const { title, carrier, call } = candidature;
    const labels = read ? JSON.stringify(read.labels) : posted?.text(labelsField.name);
    const saved = {
      title: title[lang],
      carrier,
      callName: call.name[lang],
      organiser: record.organiser,
      closes: call.closes,
      closesAt: call.content.closesAt,
      questions: outlineOf(call.content, lang),
    };
    const questions: Question[] = [
      ...detailQuestions(lang),
      outlineQuestion(lang, 18),
      ...replaced.map((one) =>
        followQuestion(
          one,
          externalWords[one.id.startsWith('section/') ? 'followSectionHint' : 'followHint'],
          lang,
        ),
      ),
      { kind: 'tick', name: 'drop', label: w.dropAnswers, optional: true },
    ];
    const names = questions.map(({ name }) => name);
    return {
      path,
      title: w.editCall,
      lead: w.editLead,
      crumbs: dossierFrame(lang, candidature).crumbs,
      before: wordFormOffer(visit, `${path}/formulaire`, read),
      hidden: labels ? { [labelsField.name]: labels } : {},
      // The proposed questions are an edit of the stored ones.
      values: read && { [versionField]: versionOf(names, asTexts(saved)) },
      saved: read ? { ...saved, questions: proposedOutline(read.items, lang, call.content) } : saved,
      questions,
      button: w.save,
    };
  },
  act: async (
    { ctx, lang },
    { candidature, posted },
    sent,
  ): Promise<Result<null, Refusal | FollowRefusal | { code: 'ALREADY_DONE' }>> => {
    const details = readDetails(sent);
    if (!details.ok) return details;
    const labels = readLabels(sent.form);
    if (!labels.ok) return labels;
    return editExternalCall(ctx, candidature, {
      labels: labels.value,
      details: details.value,
      outline: sent.form.text('questions'),
      lang,
      mayDropAnswers: sent.form.text('drop') !== '',
      posted: posted ?? sent.form,
      sent,
    });
  },
  refusals: { ...externalRefusals, ...followRefusals },
  next: (_done, _visit, { candidature }) => `/candidatures/${candidature.slug}/dossier?enregistre`,
});
