import { inLang } from '#kit/base/i18n.ts';
import { type Result, refuse } from '#kit/base/result.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { byField, declareForm } from '#kit/forms/declare-form.tsx';
import type { WordedRefusal } from '#kit/forms/faults.ts';
import type { Choice } from '#kit/forms/fields.tsx';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { personName } from '#people/public.ts';
import { assertPreparesCalls } from '../../core/permissions.ts';
import { draftCallWords } from '../calls/editor.messages.ts';
import { listCalls } from '../calls/queries.ts';
import { type DraftAsked, openEditionDraft } from './draft.actions.ts';
import { draftCrumbs, draftName } from './draft.component.tsx';
import { callTemplates, listEditionDrafts } from './queries.ts';

/** What a new draft can start from. */
interface Starts {
  readonly calls: readonly Choice[];
  readonly templates: readonly Choice[];
}

async function loadStarts({ ctx, viewer, lang }: Visit): Promise<Starts> {
  assertPreparesCalls(viewer);
  return {
    calls: (await listCalls(ctx)).map((one) => ({ value: one.slug, label: one.name[lang] })),
    templates: (await callTemplates()).map(({ key, label }) => ({
      value: key,
      label: `${draftCallWords.template[lang]} ${label[lang]}`,
    })),
  };
}

async function open({ ctx, viewer, lang }: Visit, asked: DraftAsked): Promise<Result<string, WordedRefusal>> {
  const opened = await openEditionDraft(ctx, viewer, asked);
  if (opened.ok) return opened;
  return refuse(
    ...opened.refusals.map(({ code }) => ({
      code,
      field: code.startsWith('NAME_') ? 'nameFr' : null,
      sentence: draftCallWords[code][lang],
    })),
  );
}

const path = '/appels/brouillons';
const opening = {
  load: loadStarts,
  refusals: {},
  next: (slug: string) => `${path}/${slug}`,
  back: () => path,
};

const erratum = declareForm({
  ...opening,
  form: ({ lang, url }, { calls }) => {
    const w = inLang(draftCallWords, lang);
    return {
      path,
      intro: w.erratumHint,
      values: { of: url.searchParams.get('corriger') ?? '' },
      questions: [{ kind: 'choice', name: 'of', label: w.of, choices: calls, prompt: false }],
      button: { label: w.openErratum, kind: 'secondary', name: 'act', value: 'erratum' },
    };
  },
  act: (visit, _, { form }) => open(visit, { kind: 'erratum', of: form.text('of') }),
});

const edition = declareForm({
  ...opening,
  form: ({ lang, url }, { calls, templates }) => {
    const w = inLang(draftCallWords, lang);
    return {
      path,
      values: { from: url.searchParams.get('depuis') ?? '' },
      questions: [
        { kind: 'text', name: 'nameFr', label: w.nameFr, maxlength: 200 },
        { kind: 'text', name: 'nameEn', label: w.nameEn, maxlength: 200, optional: true },
        {
          kind: 'choice',
          name: 'from',
          label: w.from,
          hint: w.fromHint,
          prompt: w.blank,
          choices: [...templates, ...calls],
        },
      ],
      button: { label: w.openEdition, name: 'act', value: 'edition' },
    };
  },
  act: (visit, _, { form }) => {
    const name = { fr: form.text('nameFr'), en: form.text('nameEn') };
    return open(visit, { kind: 'edition', name, from: form.text('from') || null });
  },
});

/**
 * GET /appels/brouillons: the editions being prepared, and how to begin one. For the programme office; nobody else finds it.
 * `?depuis=` a template or an edition shows only the form of a new one; `?corriger=` chooses the edition to correct.
 */
export const showDrafts: Screen = async (visit) => {
  const w = inLang(draftCallWords, visit.lang);
  const starts = await loadStarts(visit);
  if (visit.url.searchParams.has('depuis'))
    return page(visit, {
      title: w.edition,
      heading: { lead: w.draftsLead },
      crumbs: draftCrumbs(visit.lang),
      body: <edition.Form visit={visit} thing={starts} />,
    });
  return page(visit, {
    title: w.drafts,
    heading: { lead: w.draftsLead },
    crumbs: draftCrumbs(visit.lang),
    body: (
      <>
        {await openDrafts(visit)}
        {starts.calls.length > 0 && (
          <>
            <h2>{w.erratum}</h2>
            <erratum.Form visit={visit} thing={starts} />
          </>
        )}
        <h2>{w.edition}</h2>
        <edition.Form visit={visit} thing={starts} />
      </>
    ),
  });
};

/** POST of the same: opens a draft, blank or from a published edition. */
export const postDraft: Screen = byField('act', {
  erratum: erratum.postOn(showDrafts),
  '': edition.postOn(showDrafts),
});

async function openDrafts({ ctx, lang, href }: Visit) {
  const w = inLang(draftCallWords, lang);
  const drafts = await listEditionDrafts(ctx);
  if (drafts.length === 0) return <p class="muted">{w.noDraft}</p>;
  const names = await personName(
    ctx,
    drafts.map((one) => one.editedBy),
  );
  return (
    <ul class="tasks">
      {drafts.map((draft) => (
        <li key={draft.id} class="task">
          <a class="task-name" href={href(`/appels/brouillons/${draft.slug}`)}>
            {draftName(draft, lang)}
          </a>
          <p class="task-hint">
            {w.savedBy(formatInstant(draft.editedAt, lang), names.get(draft.editedBy) ?? w.colleague)}
          </p>
        </li>
      ))}
    </ul>
  );
}
