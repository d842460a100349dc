import type { VNode } from 'preact';
import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { fieldQuestion } from '#kit/fields/form.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import type { Choice } from '#kit/forms/fields.tsx';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import type { Form } from '#kit/http/form.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import type { OwnKind } from '#register/actors/actors/own-kinds.queries.ts';
import { domains, kinds } from '#register/actors/core/vocabulary.rules.ts';
import { noParent } from '#register/actors/model/subdomain.rules.ts';
import { sectorListWords, taxonomyWords, termRefusals } from './taxonomy.messages.ts';
import { addKind, mergeTerm, moveSectors, renameTerm } from './terms.actions.ts';
import { findTerm, type Term } from './terms.queries.ts';

export const taxonomyPath = '/territoire/taxonomie';

const faultFields = {
  NAME_REQUIRED: 'nameFr',
  TEXT_TOO_LONG: 'nameFr',
  NAME_TAKEN: 'nameFr',
  PARENT_UNKNOWN: 'kind',
};

function nameQuestions({ lang }: Visit): Question[] {
  return [
    { kind: 'text', name: 'nameFr', label: taxonomyWords.nameFr[lang], maxlength: 100 },
    { kind: 'text', name: 'nameEn', label: taxonomyWords.nameEn[lang], optional: true, maxlength: 100 },
  ];
}

function typedName(form: Form): Said {
  return { fr: form.text('nameFr'), en: form.text('nameEn') };
}

async function loadTerm({ ctx, params }: Visit): Promise<Term> {
  return found(await findTerm(ctx, params['id'] ?? ''));
}

export const newKindForm: ActScreens = actScreens({
  load: () => null,
  page: (visit) => {
    const w = inLang(taxonomyWords, visit.lang);
    return {
      title: w.addKind,
      crumbs: [{ path: taxonomyPath, label: w.title }],
      questions: [
        ...nameQuestions(visit),
        { kind: 'choice', name: 'kind', label: w.parentKind, choices: choicesOf(inLang(kinds, visit.lang)) },
      ],
      button: w.saveName,
    };
  },
  act: ({ ctx, viewer }, _, { form, once }) =>
    addKind({ ctx, viewer, once }, form.text('kind'), typedName(form)),
  refusals: termRefusals,
  faultFields,
});

/** Removing a sector or a kind is merging it into the shipped one that it belongs to, which the form suggests. */
export const mergeForm: DeclaredForm<Term | null> = declareForm({
  // Null when the form is sent twice, which the action answers.
  load: ({ ctx, params }) => findTerm(ctx, params['id'] ?? ''),
  form: ({ lang, params }, term) => {
    const w = inLang(taxonomyWords, lang);
    const others = term && {
      ...term.field,
      choices: term.field.choices.filter(({ code }) => code !== term.code),
    };
    return {
      path: `${taxonomyPath}/${params['id']}/fusion`,
      intro: (term?.field.key === 'domains' ? sectorListWords : taxonomyWords).mergeLead[lang](
        term?.actors.length ?? 0,
      ),
      questions: others
        ? [
            fieldQuestion(
              { ...others, key: 'into', type: 'choice', label: taxonomyWords.mergeInto, required: true },
              lang,
            ),
          ]
        : [],
      values: { into: term?.parent },
      button: { label: w.mergeButton, kind: 'danger' },
    };
  },
  act: ({ ctx, viewer, params }, _, { form, once }) =>
    mergeTerm({ ctx, viewer, once }, params['id'] ?? '', form.text('into')),
  refusals: termRefusals,
  faultFields: { PARENT_UNKNOWN: 'into' },
  back: () => taxonomyPath,
});

export function parentChoices(lang: Lang): Choice[] {
  const shipped = choicesOf(inLang(domains, lang)).sort((a, b) => a.label.localeCompare(b.label, lang));
  return [{ value: noParent, label: sectorListWords.noParent[lang] }, ...shipped];
}

export const refileForm: DeclaredForm<Term | null> = declareForm({
  load: ({ ctx, params }) => findTerm(ctx, params['id'] ?? ''),
  form: ({ lang, params }, term) => ({
    path: `${taxonomyPath}/${params['id']}/fusion`,
    hidden: { act: 'refile' },
    questions: [
      {
        kind: 'choice',
        name: 'parent',
        label: sectorListWords.parent[lang],
        choices: parentChoices(lang),
        prompt: false,
      },
    ],
    saved: { parent: term?.parent },
    button: { label: sectorListWords.refileButton[lang], kind: 'secondary' },
  }),
  act: ({ ctx, viewer, params }, _, { form, once }) =>
    moveSectors({ ctx, viewer, once }, [params['id'] ?? ''], `refile:${form.text('parent')}`),
  refusals: termRefusals,
  faultFields: { PARENT_UNKNOWN: 'parent', NOTHING_TO_CHANGE: 'parent' },
  back: () => taxonomyPath,
});

/** /territoire/taxonomie/:id: renames an own sector or kind, or merges it into another. */
export const termForm: ActScreens = actScreens({
  load: loadTerm,
  page: (visit, term) => {
    const w = inLang(taxonomyWords, visit.lang);
    const { label } = term;
    return {
      title: label[visit.lang],
      crumbs: [{ path: taxonomyPath, label: w.title }],
      questions: nameQuestions(visit),
      saved: { nameFr: label.fr, nameEn: label.en === label.fr ? '' : label.en },
      button: w.saveName,
      after: (
        <>
          {term.field.key === 'domains' && (
            <section class="stack">
              <h2>{sectorListWords.refileButton[visit.lang]}</h2>
              <refileForm.Form visit={visit} thing={term} />
            </section>
          )}
          <section class="stack" aria-labelledby="merge">
            <h2 id="merge">{w.merge}</h2>
            <mergeForm.Form visit={visit} thing={term} />
          </section>
        </>
      ),
    };
  },
  act: ({ ctx, viewer }, { id }, { form, once }) => renameTerm({ ctx, viewer, once }, id, typedName(form)),
  refusals: termRefusals,
  faultFields,
});

/** The territory's own kinds; nothing for a visitor while there is none. */
export function KindTable({
  visit,
  own,
  keeps,
}: {
  visit: Visit;
  own: readonly OwnKind[];
  keeps: boolean;
}): VNode | null {
  const { lang } = visit;
  const w = inLang(taxonomyWords, lang);
  if (own.length === 0 && !keeps) return null;
  return (
    <section class="stack">
      <h2 id="kinds">{w.kinds}</h2>
      <DataTable
        caption={w.kinds}
        hideCaption
        rows={own}
        empty={w.noKind}
        columns={[
          {
            head: w.name,
            cell: ({ id, label }) =>
              keeps ? <a href={visit.href(`${taxonomyPath}/${id}`)}>{label[lang]}</a> : label[lang],
          },
          { head: w.parentKind, cell: ({ parent }) => kinds[parent][lang] },
        ]}
      />
      {keeps && (
        <p>
          <a class="button" data-kind="secondary" href={visit.href(`${taxonomyPath}/types/nouveau`)}>
            {w.addKind}
          </a>
        </p>
      )}
    </section>
  );
}
