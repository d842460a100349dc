import { pieceStream } from '#evidence/public.ts';
import { type Documents, documentForms, documentWords, missingDocuments } from '#intake/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { openFilling } from '#kit/questionnaire/filling.ts';
import { page } from '#kit/ui/page.tsx';
import { callCrumbs } from '../calls/call.component.tsx';
import { fundingRefusals as refusals } from '../core/refusals.messages.ts';
import { readCalls } from '../ledger/envelopes.queries.ts';
import type { Call } from '../model/call.rules.ts';
import { applicationsPath, applyPath, draftPath } from '../model/paths.rules.ts';
import { questionnaireOf } from '../model/questionnaire.rules.ts';
import { attachToDraft, deleteDraft, removeDocument } from './drafts.actions.ts';
import { DraftAnswers } from './drafts.component.tsx';
import { draftWords } from './drafts.messages.ts';
import { attachedFiles, type Draft, deadlineFor, draftsOf } from './drafts.queries.ts';
import { draftSetup, fillingSetup } from './filling.component.ts';

interface OwnDraft extends Documents {
  readonly call: Call;
  readonly draft: Draft;
}

async function load({ ctx, viewer, params }: Visit): Promise<OwnDraft> {
  const drafts = await draftsOf(ctx, viewer.acting ? [viewer.acting.organisationId] : []);
  const draft = found(drafts.find((one) => one.id === params['id']));
  const call = found((await readCalls(ctx)).find((one) => one.id === draft.callId));
  const path = draftPath(draft.id);
  return {
    draft,
    call,
    questionnaire: questionnaireOf(call.rules),
    files: await attachedFiles(ctx, draft.id),
    paths: {
      page: path,
      upload: `${path}/pieces`,
      removal: `${path}/retrait`,
      file: ({ id }) => `${path}/pieces/${id}`,
    },
  };
}

const documents = documentForms({
  load,
  refusals,
  attach: (visit, { draft }, sent) => attachToDraft(actionContextOf(visit), draft, sent),
  remove: (visit, { draft }, sent) => removeDocument(actionContextOf(visit), draft, sent),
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
  const { call, draft, files } = own;
  const filling = await openFilling(visit, {
    ...fillingSetup(visit, call, files),
    ...draftSetup(call, draft),
  });
  const isOpen = (await deadlineFor(actionContextOf(visit), call, draft.organisationId)) !== false;
  const done = visit.url.searchParams.get('fait');
  return page(visit, {
    title: w.documents,
    heading: { kicker: w.draft, lead: isOpen ? w.documentsLead : refusals.CALL_NOT_OPEN[lang] },
    crumbs: callCrumbs(lang, call),
    notice: done
      ? { kind: 'success', text: documentWords[done === 'retrait' ? 'removed' : 'attached'][lang] }
      : null,
    actions: isOpen
      ? [
          {
            path: applyPath(call, draft.organisationId),
            label: w.backToForm,
            main: missingDocuments(filling).length === 0,
          },
        ]
      : [],
    body: (
      <>
        <documents.View visit={visit} thing={own} filling={filling} />
        {!isOpen && (
          <DraftAnswers
            visit={visit}
            filling={filling}
            call={call}
            organisationId={draft.organisationId}
            documentsPath={null}
          />
        )}
        <deletion.Form visit={visit} thing={own} />
      </>
    ),
  });
};

export const postDocuments: Screen = documents.postUpload(showDraft);
export const postDocumentRemoval: Screen = documents.postRemoval(showDraft);

/** GET /financements/brouillons/:id/pieces/:piece */
export const downloadDocument: Screen = async (visit) => {
  const { files } = await load(visit);
  return found(await pieceStream(visit.ctx, found(files.find((one) => one.id === visit.params['piece']))));
};
