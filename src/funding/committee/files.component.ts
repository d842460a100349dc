// What jurors and committee members read of an application.

import { type Piece, piecesOf } from '#evidence/public.ts';
import type { Lang } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { PdfBlock } from '#kit/pdf/pdf-document.ts';
import type { Questionnaire } from '#kit/questionnaire/definition.ts';
import { documentSlots, type Filed, filesIn } from '#kit/questionnaire/files.ts';
import {
  juryAnswers,
  juryFiles,
  juryQuestionnaire,
  namesBankDetails,
} from '#kit/questionnaire/reading/for-jury.ts';
import { answerBlocks } from '#kit/questionnaire/reading/shown.ts';
import { draftWords, filingWords } from '../applications/drafts.messages.ts';
import { withoutHiddenFiles } from '../applications/filling.component.ts';
import { requestBlocks } from '../calls/request-blocks.component.ts';
import type { Application } from '../model/application.rules.ts';
import { applicationSubject } from '../model/paths.rules.ts';
import { questionnaireOf, questionnaireVersions } from '../model/questionnaire.rules.ts';
import { missingDocumentRequests } from './members.queries.ts';

/** The documents that came with the application: nothing of its agreement, its payments or its reports. */
export async function filedDocuments(ctx: Pick<Ctx, 'db'>, application: Application): Promise<Piece[]> {
  const { id, call } = application;
  const all = (await piecesOf(ctx, applicationSubject(id))).filter((one) => !one.withdrawal);
  const shown = juryFiles(questionnaireVersions(call), withoutHiddenFiles(application, all));
  return documentSlots(questionnaireOf(call.rules), shown).flatMap(({ slot }) => filesIn(shown, slot));
}

/** What the applicant sent before the decision, when the manager asked for a missing document. */
export async function requestedDocuments(
  ctx: Pick<Ctx, 'db'>,
  { id, decision }: Application,
): Promise<Piece[]> {
  const slots = await missingDocumentRequests(ctx, id);
  const pieces = slots.length > 0 ? await piecesOf(ctx, applicationSubject(id)) : [];
  return pieces.filter(
    (one) =>
      slots.includes(one.slot) &&
      !one.withdrawal &&
      !namesBankDetails(one.filename) &&
      (!decision || civilDay(one.addedAt) <= decision.day),
  );
}

export async function committeeDocuments(ctx: Pick<Ctx, 'db'>, application: Application): Promise<Piece[]> {
  return [...(await filedDocuments(ctx, application)), ...(await requestedDocuments(ctx, application))];
}

export function juryQuestions({ call }: Application): Questionnaire {
  return juryQuestionnaire(questionnaireOf(call.rules), questionnaireVersions(call));
}

type Shown = Pick<Filed, 'questionnaire' | 'answers'>;

/** Without contact or bank details. */
export function juryView(application: Application): Shown {
  const questionnaire = juryQuestions(application);
  return { questionnaire, answers: juryAnswers(questionnaire, application.replies) };
}

/** The statements, these answers, and the names of these documents. */
export function applicationBlocks(
  application: Application,
  shown: Shown,
  documents: readonly Piece[],
  lang: Lang,
): PdfBlock[] {
  const answers = answerBlocks(shown.questionnaire, shown.answers, lang);
  const titled = (text: string, blocks: readonly PdfBlock[]): PdfBlock[] =>
    blocks.length > 0 ? [{ kind: 'heading', level: 1, text }, ...blocks] : [];
  const items = documents.map((one) => one.filename);
  return [
    ...requestBlocks(application.call, application, lang),
    ...titled(filingWords.answers[lang], answers),
    ...titled(draftWords.documents[lang], items.length > 0 ? [{ kind: 'list', items }] : []),
  ];
}
