import { PieceRow } from '#evidence/parts.tsx';
import { pieceStream } from '#evidence/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { answerName } from '#kit/questionnaire/answers.ts';
import { evaluateFilling, openFilling } from '#kit/questionnaire/filling.ts';
import { page } from '#kit/ui/page.tsx';
import { callCrumbs } from '../calls/call.component.tsx';
import { fundingRefusals as refusals } from '../core/refusals.messages.ts';
import { readCalls } from '../ledger/envelopes.queries.ts';
import type { Call } from '../model/call.rules.ts';
import { applicationsPath, applyPath, draftPath } from '../model/paths.rules.ts';
import { documentSlots } from '../model/questionnaire.rules.ts';
import { attachDocuments, deleteDraft, removeDocument } from './drafts.actions.ts';
import { draftWords } from './drafts.messages.ts';
import { attachedFiles, type Draft, deadlineFor, draftsOf } from './drafts.queries.ts';
import { draftSetup, fillingSetup } from './filling.component.ts';

export const documentFiles = {
  maxBytes: 20_000_000,
  maxCount: 10,
  allowed: ['pdf', 'png', 'jpeg', 'docx', 'odt', 'xlsx', 'ods', 'csv'],
} as const;

interface OwnDraft {
  readonly call: Call;
  readonly draft: Draft;
}

async function load({ ctx, viewer, params }: Visit): Promise<OwnDraft> {
  const drafts = await draftsOf(ctx, viewer.acting ? [viewer.acting.organisationId] : []);
  const draft = found(drafts.find((one) => one.id === params['id']));
  return { draft, call: found((await readCalls(ctx)).find((one) => one.id === draft.callId)) };
}

export function documentQuestions(call: Call, lang: Lang): Question[] {
  const w = inLang(draftWords, lang);
  const choices = documentSlots(call).map((one) => ({ value: one.slot, label: one.text[lang] }));
  return [
    { kind: 'choice', name: 'slot', label: w.document, choices },
    { kind: 'files', name: 'files', label: w.files, hint: w.filesHint },
  ];
}

const upload = declareForm({
  load: async (visit): Promise<OwnDraft & { readonly suggested?: string | undefined }> => load(visit),
  refusals,
  files: documentFiles,
  form: ({ lang }, { call, draft, suggested }) => ({
    path: `${draftPath(draft.id)}/pieces`,
    values: { slot: suggested },
    questions: documentQuestions(call, lang),
    button: { label: draftWords.attach[lang], kind: suggested ? undefined : 'secondary' },
  }),
  act: (visit, { call, draft }, sent) => attachDocuments(actionContextOf(visit), call, draft, sent),
  back: (_, { draft }) => `${draftPath(draft.id)}?fait=ajout`,
});

export const removal = declareForm({
  load: async (visit) => ({ ...(await load(visit)), piece: (await visit.form()).text('piece') }),
  refusals,
  form: ({ lang }, { draft, piece }) => ({
    path: `${draftPath(draft.id)}/retrait`,
    hidden: { piece },
    button: { label: draftWords.remove[lang], kind: 'quiet' },
  }),
  act: (visit, { draft }, sent) => removeDocument(actionContextOf(visit), draft, sent),
  back: (_, { draft }) => `${draftPath(draft.id)}?fait=retrait`,
});

export const deletion = declareForm({
  load,
  refusals,
  form: ({ lang }, { draft }) => ({
    path: `${draftPath(draft.id)}/suppression`,
    folded: draftWords.delete[lang],
    intro: draftWords.deleteWarning[lang],
    button: { label: draftWords.deleteNow[lang], kind: 'danger' },
  }),
  act: (visit, { draft }, sent) => deleteDraft(actionContextOf(visit), draft, sent),
  back: () => `${applicationsPath}?fait=suppression`,
});

/** GET /financements/brouillons/:id: the documents of a draft. */
export const showDraft: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(draftWords, lang);
  const own = await load(visit);
  const { call, draft } = own;
  const files = await attachedFiles(visit.ctx, draft.id);
  const filling = await openFilling(visit, {
    ...fillingSetup(visit, call, files),
    ...draftSetup(call, draft),
  });
  const faulty = new Set(evaluateFilling(filling).faults.map((one) => one.field));
  const slots = documentSlots(call, files).map((one) => ({
    ...one,
    isMissing: one.key !== null && faulty.has(answerName(one.key)),
    files: files.filter(({ slot }) => slot === one.slot),
  }));
  const missing = slots.find((one) => one.isMissing);
  const asked = slots.find((one) => one.key !== null && one.key === visit.url.searchParams.get('question'));
  const isOpen = (await deadlineFor(actionContextOf(visit), call, draft.organisationId)) !== false;
  const done = visit.url.searchParams.get('fait');
  return page(visit, {
    title: w.documents,
    heading: { kicker: w.draft, lead: isOpen ? w.documentsLead : refusals.CALL_NOT_OPEN[lang] },
    crumbs: callCrumbs(lang, call),
    notice: done ? { kind: 'success', text: done === 'retrait' ? w.removed : w.attached } : null,
    actions: isOpen
      ? [{ path: applyPath(call, draft.organisationId), label: w.backToForm, main: !missing }]
      : [],
    body: (
      <>
        {slots
          .filter((one) => one.isMissing || one.files.length > 0)
          .map((one) => (
            <section key={one.slot} class="stack" data-gap="small">
              <h2>{one.text[lang]}</h2>
              {one.files.length === 0 && (
                <p>
                  <span class="badge" data-tone="warning">
                    {w.toAttach}
                  </span>
                </p>
              )}
              {one.files.map((piece) => (
                <div key={piece.id}>
                  <ul class="pieces">
                    <PieceRow
                      visit={visit}
                      piece={piece}
                      path={`${draftPath(draft.id)}/pieces/${piece.id}`}
                    />
                  </ul>
                  <removal.Form visit={visit} thing={{ ...own, piece: piece.id }} about={piece.filename} />
                </div>
              ))}
            </section>
          ))}
        <section>
          <h2>{w.addDocument}</h2>
          <upload.Form visit={visit} thing={{ ...own, suggested: (asked ?? missing)?.slot }} />
        </section>
        <deletion.Form visit={visit} thing={own} />
      </>
    ),
  });
};

export const postDocuments: Screen = upload.postOn(showDraft);

/** GET /financements/brouillons/:id/pieces/:piece */
export const downloadDocument: Screen = async (visit) => {
  const files = await attachedFiles(visit.ctx, (await load(visit)).draft.id);
  return found(await pieceStream(visit.ctx, found(files.find((one) => one.id === visit.params['piece']))));
};
