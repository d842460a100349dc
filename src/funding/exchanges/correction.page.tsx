import type { Piece } from '#evidence/public.ts';
import { documentWords, uploadField } from '#intake/parts.tsx';
import { documentFiles, type Upload } from '#intake/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { answerTexts } from '#kit/questionnaire/answers.ts';
import { type Filling, openFilling } from '#kit/questionnaire/filling.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { filingWords } from '../applications/drafts.messages.ts';
import { attachedFiles } from '../applications/drafts.queries.ts';
import { fillingSetup } from '../applications/filling.component.ts';
import { mayCorrect, statementValues } from '../applications/forms.rules.ts';
import { findApplication } from '../applications/queries.ts';
import { requestField } from '../applications/request-fields.component.ts';
import { callCrumbs } from '../calls/call.component.tsx';
import { toManager } from '../core/mailed.component.ts';
import { type Application, type Request, storedStatements } from '../model/application.rules.ts';
import { applicationPath, exchangesPath } from '../model/paths.rules.ts';
import { questionnaireOf } from '../model/questionnaire.rules.ts';
import { attachLater, correctApplication, stopUnlessSide } from './actions.ts';
import { exchangeWords, exchangeRefusals as refusals } from './messages.ts';

interface OwnApplication {
  readonly application: Application;
  readonly files: readonly Piece[];
}

export async function ownApplication(visit: Visit): Promise<OwnApplication> {
  const hand = actionContextOf(visit);
  const application = found(await findApplication(hand, visit.params['id']));
  stopUnlessSide(hand, application, 'applicant');
  return { application, files: await attachedFiles(visit.ctx, application.id) };
}

const upload = fieldForm<OwnApplication, string, unknown, FormField<Upload>>({
  refusals,
  files: documentFiles,
  load: ownApplication,
  fields: (_, { application, files }) => uploadField(questionnaireOf(application.call.rules), files),
  form: ({ lang }, { application: { id } }) => ({
    path: `${applicationPath(id)}/correction/pieces`,
    folded: documentWords.addDocument[lang],
    intro: exchangeWords.attachFirst[lang],
    button: { label: documentWords.attach[lang], kind: 'secondary' },
  }),
  mails: toManager,
  act: (visit, { application }, sent) => attachLater(actionContextOf(visit), application, sent),
  back: (_, { application: { id } }) => `${applicationPath(id)}/correction?fait=ajout`,
});

interface Correcting extends OwnApplication {
  readonly filling: Filling;
}

async function load(visit: Visit): Promise<Correcting> {
  const { application, files } = await ownApplication(visit);
  const setup = fillingSetup(visit, application.call, files);
  const filling = await openFilling(visit, {
    ...setup,
    stored: {
      ...statementValues(storedStatements(application)),
      ...answerTexts(setup.questionnaire, application.replies, visit.lang),
    },
    isFiled: true,
    filedOn: application.filedOn,
    attachNote: exchangeWords.attachBelow[visit.lang],
    attachments: {
      hint: documentWords.filesHint[visit.lang],
      upload: visit.href(`${applicationPath(application.id)}/correction/pieces`),
    },
  });
  return { application, files, filling };
}

/** /financements/dossiers/:id/correction */
export const correctionForm = fieldScreens<Correcting, string, unknown, FormField<Request>>({
  refusals,
  load,
  revise: ({ filling }) => filling.revision,
  fields: (visit, { application, filling }) => {
    const { today } = actionContextOf(visit);
    const request = requestField(application.call, {
      lang: visit.lang,
      today,
      organisationId: application.organisationId,
      filling,
      filed: application,
    });
    const isOpen = ask
      .fixed(null)
      .check(() => !mayCorrect(application, visit.ctx.now()) && { field: null, code: 'NO_CORRECTION_ASKED' });
    return ask.group({ isOpen, request }).map((values) => values.request);
  },
  page: (visit, { application, files, filling }) => {
    const { lang } = visit;
    const w = inLang(exchangeWords, lang);
    const isOpen = mayCorrect(application, visit.ctx.now());
    return {
      title: filingWords.correct[lang],
      lead: w.correctionLead,
      crumbs: [
        ...callCrumbs(lang, application.call),
        { path: applicationPath(application.id), label: application.title },
      ],
      notice: visit.url.searchParams.has('fait') && { kind: 'success', text: documentWords.attached[lang] },
      before: isOpen && application.proposal && <Notice kind="warning" text={w.termsWouldLapse} />,
      closed: isOpen ? null : refusals.NO_CORRECTION_ASKED[lang],
      texts: { saved: filling.saved },
      button: w.sendCorrection,
      after: isOpen && <upload.Form visit={visit} thing={{ application, files }} />,
    };
  },
  mails: toManager,
  act: (visit, { application }, sent) =>
    correctApplication(actionContextOf(visit), application, sent, visit.lang),
  next: (_, __, { application }) => `${exchangesPath(application.id)}?fait=correction`,
});

/** POST /financements/dossiers/:id/correction/pieces */
export const postLaterDocuments: Screen = upload.postOn(correctionForm.show);
