import { inLang } from '#kit/base/i18n.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import { download } from '#kit/http/answers.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { renderDocx } from '#kit/pdf/docx.ts';
import type { PdfDocument } from '#kit/pdf/pdf-document.ts';
import { letterCrumbs, openLink, supportedCandidature } from '../access.page.ts';
import { supporterHead } from '../copies/document.messages.ts';
import { letterParagraphs } from '../letter.rules.ts';
import { privateHeaders } from '../paths.rules.ts';
import { saveModel } from './actions.ts';
import { modelField } from './fields.component.ts';
import { modelRefusals, modelWords } from './messages.ts';
import { readModel } from './queries.ts';
import { type LetterModel, textIn, withOrganisation } from './rules.ts';

export const modelForm: ActScreens = fieldScreens({
  load: async (visit) => {
    const candidature = await supportedCandidature(visit);
    return { candidature, model: await readModel(visit.ctx, candidature) };
  },
  fields: modelField,
  page: (visit, { candidature, model }) => {
    const w = inLang(modelWords, visit.lang);
    return {
      title: w.title,
      lead: w.lead,
      crumbs: letterCrumbs(visit, candidature),
      saved: model,
      button: w.save,
    };
  },
  act: ({ ctx }, { candidature }, { values }) => saveModel(ctx, candidature.id, values),
  refusals: modelRefusals,
});

async function modelFile({ ctx, lang }: Visit, model: LetterModel, organisation: string): Promise<Response> {
  const w = inLang(modelWords, lang);
  const body = letterParagraphs(withOrganisation(textIn(model.body, lang), organisation));
  const document: PdfDocument = {
    standard: 'ua-1',
    lang,
    title: w.documentTitle,
    meta: [],
    blocks: [w.placeAndDate, ...body, w.consent, w.signature].map((text) => ({ kind: 'paragraph', text })),
    footer: '',
    at: ctx.now(),
  };
  const bytes = await renderDocx(document, supporterHead(organisation));
  const response = download(bytes, 'lettre-de-soutien.docx', mediaTypes.docx);
  response.headers.set('cache-control', privateHeaders['cache-control']);
  return response;
}

export const downloadModel: Screen = async (visit) =>
  modelFile(
    visit,
    await readModel(visit.ctx, await supportedCandidature(visit)),
    modelWords.organisation[visit.lang],
  );

export const downloadOwnModel: Screen = async (visit) => {
  const { model, invitation } = await openLink(visit);
  return modelFile(visit, model, invitation.structureName);
};
