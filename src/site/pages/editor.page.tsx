import { listIndicators } from '#evidence/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import type { Choice } from '#kit/forms/fields.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { actorSuggestions } from '#register/parts.tsx';
import { actorNames, domains, kinds, layers } from '#register/public.ts';
import { editorWords, sectionNames } from '../core/editor.messages.ts';
import { SiteReader, type SiteRefusal, siteRefusals } from '../core/form-reader.rules.ts';
import {
  actorsNamed,
  illustrations,
  isHighlight,
  itemKinds,
  pages,
  type Section,
  type SectionKind,
  sectionKinds,
  sourceMarks,
  withoutSection,
  withSection,
} from '../core/page.rules.ts';
import { draftQuestions, formPage, loadPage, saveEdit } from './editing.page.ts';
import { actorSlugs, formValues, readHeading, readSection } from './form.rules.ts';
import type { Page } from './queries.ts';

const optional = true;

export function headingQuestions(lang: Lang, { content }: Page): Question[] {
  const w = inLang(editorWords, lang);
  const choices = illustrations.map((value) => ({ value, label: w[value] }));
  return [
    { kind: 'said', name: 'title', label: w.title, hint: w.titleHint, optional },
    { kind: 'said', name: 'lead', label: w.introduction, lines: 4, optional },
    { kind: 'said', name: 'kicker', label: w.kicker, optional },
    // The mountains are the example's: only a page that has them is asked.
    ...when(content.heading.illustration === 'mountains', {
      kind: 'choice',
      name: 'illustration',
      label: w.illustration,
      choices,
      optional,
    }),
    linkRows(lang),
  ];
}

export function sectionQuestions(visit: Visit, kind: SectionKind, indicators: readonly Choice[]): Question[] {
  const { lang } = visit;
  const w = inLang(editorWords, lang);
  const isText = kind === 'text' || kind === 'column';
  const actors: Question = {
    kind: 'text',
    name: 'actors',
    label: w.actors,
    hint: w.actorsHint,
    optional,
    data: actorSuggestions(visit, 'list'),
  };
  const extras: Question[] = [
    { kind: 'text', name: 'address', label: w.address, hint: w.addressHint, optional },
    { kind: 'choice', name: 'indicator', label: w.shownIndicator, choices: indicators, optional },
    { kind: 'choice', name: 'filter', label: w.filter, choices: filterChoices(lang), optional },
    actors,
    { kind: 'tick', name: 'unknown', label: w.unknown },
  ];
  return [
    { kind: 'said', name: 'title', label: w.title, optional: kind === 'text' || isHighlight(kind) },
    {
      kind: 'said',
      name: 'text',
      label: w.text,
      hint: w.textHint,
      lines: isText ? 10 : 3,
      markdown: true,
      optional: !isText,
    },
    ...when(isText, actors),
    ...when(
      itemKinds.some((one) => one === kind),
      {
        kind: 'rows',
        name: 'items',
        label: w.item,
        hint: w.rowHint,
        more: w.addItem,
        questions: [
          { kind: 'said', name: 'title', label: w.title },
          { kind: 'said', name: 'text', label: w.text, lines: 2, optional },
          { kind: 'group', name: 'more', label: w.itemMore, folded: true, questions: extras },
        ],
      },
    ),
    ...when(kind === 'figures', {
      kind: 'rows',
      name: 'indicators',
      label: w.indicator,
      more: w.addIndicator,
      optional,
      questions: [{ kind: 'choice', name: 'slug', label: w.shownIndicator, choices: indicators, optional }],
    }),
    linkRows(lang),
    sourceRows(lang),
    { kind: 'number', name: 'position', label: w.position },
  ];
}

/** The categories of the register whose actors an item can count. */
export function filterChoices(lang: Lang): Choice[] {
  return Object.entries({ kind: kinds, layer: layers, domain: domains }).flatMap(([facet, names]) =>
    Object.entries(names).map(([value, name]) => ({ value: `${facet}=${value}`, label: name[lang] })),
  );
}

function when(asked: boolean, question: Question): Question[] {
  return asked ? [question] : [];
}

function linkRows(lang: Lang): Question {
  const w = inLang(editorWords, lang);
  const questions: Question[] = [
    { kind: 'said', name: 'label', label: w.label },
    { kind: 'text', name: 'address', label: w.address, hint: w.addressHint },
  ];
  return {
    kind: 'rows',
    name: 'links',
    label: w.link,
    hint: w.rowHint,
    more: w.addLink,
    optional,
    questions,
  };
}

function sourceRows(lang: Lang): Question {
  const w = inLang(editorWords, lang);
  const choices = sourceMarks.map((value) => ({ value, label: `${value} — ${w[value]}` }));
  const questions: Question[] = [
    { kind: 'text', name: 'publisher', label: w.publisher },
    { kind: 'text', name: 'url', label: w.url, optional },
    { kind: 'date', name: 'published', label: w.published, hint: w.dateHint, optional },
    { kind: 'choice', name: 'mark', label: w.mark, choices, optional },
  ];
  return {
    kind: 'rows',
    name: 'sources',
    label: w.source,
    hint: w.rowHint,
    more: w.addSource,
    optional,
    questions,
  };
}

interface PageSection extends Page {
  readonly section: Section;
  /** From 1; 0 for a section being added. */
  readonly position: number;
  readonly indicators: readonly Choice[];
}

export const headingScreens = actScreens<Page, SiteRefusal, string>({
  load: loadPage,
  checksVersion: true,
  page: (visit, edited) => ({
    ...formPage(visit, edited),
    title: editorWords.editHeading[visit.lang],
    questions: [...headingQuestions(visit.lang, edited), ...draftQuestions(visit, edited)],
    saved: formValues(edited.content.heading),
  }),
  act: (visit, edited, sent) => {
    const read = new SiteReader(sent.form);
    const content = read.result({ ...edited.content, heading: readHeading(read, edited.content.heading) });
    return saveEdit(visit, edited, content, sent);
  },
  refusals: siteRefusals,
  next: (path) => path,
});

export const sectionScreens = actScreens<PageSection, SiteRefusal, string>({
  load: loadSection,
  checksVersion: true,
  page: (visit, edited) => ({
    ...formPage(visit, edited),
    title: editorWords[edited.position ? 'editSection' : 'addSection'][visit.lang],
    questions: [
      ...sectionQuestions(visit, edited.section.kind, edited.indicators),
      ...draftQuestions(visit, edited),
    ],
    [edited.position ? 'saved' : 'values']: {
      ...formValues(edited.section),
      position: String(edited.position || edited.content.sections.length + 1),
    },
  }),
  act: async (visit, edited, sent) => {
    const { ctx, lang } = visit;
    const read = new SiteReader(sent.form);
    const typedActors = Object.entries(sent.form.values).flatMap(([field, text]) =>
      field.endsWith('actors') ? actorSlugs(text) : [],
    );
    const section = readSection(read, edited.section, {
      indicators: edited.indicators.map((one) => one.value),
      filters: filterChoices(lang).map((one) => one.value),
      actors: [...actorsNamed(edited.section), ...(await actorNames(ctx, typedActors)).keys()],
    });
    const content = read.result(withSection(edited.content, section, read.count('position', 1, 999)));
    return saveEdit(visit, edited, content, sent);
  },
  refusals: siteRefusals,
  next: (path, _, { name, section, position }) =>
    section.kind === 'partners' && position === 0 ? `${pages[name].editor}/images/${section.id}` : path,
});

export const removalScreens = actScreens<PageSection, SiteRefusal, string>({
  load: loadSection,
  page: (visit, edited) => ({
    crumbs: formPage(visit, edited).crumbs,
    title: editorWords.removeSection[visit.lang],
    lead: (edited.section.title ?? sectionNames[edited.section.kind])[visit.lang],
    questions: draftQuestions(visit, edited),
  }),
  act: (visit, edited, sent) =>
    saveEdit<never>(visit, edited, ok(withoutSection(edited.content, edited.section.id)), sent),
  refusals: siteRefusals,
});

async function loadSection(visit: Visit): Promise<PageSection> {
  const edited = await loadPage(visit);
  const position = edited.content.sections.findIndex((one) => one.id === visit.params['section']) + 1;
  const section = edited.content.sections[position - 1] ?? {
    id: newId(visit.ctx.now()),
    kind: found(sectionKinds.find((kind) => kind === visit.params['kind'])),
  };
  const indicators = (await listIndicators(visit.ctx, visit.lang)).map(({ slug, name }) => ({
    value: slug,
    label: name,
  }));
  return { ...edited, section, position, indicators };
}
