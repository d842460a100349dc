import { type Piece, pieceStream, piecesOf } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { documentSlots, filesIn } from '#kit/questionnaire/files.ts';
import { juryFiles } from '#kit/questionnaire/reading/for-jury.ts';
import { withoutHiddenFiles } from '../applications/filling.component.ts';
import type { Application } from '../model/application.rules.ts';
import { applicationSubject } from '../model/paths.rules.ts';
import { questionnaireOf, questionnaireVersions } from '../model/questionnaire.rules.ts';

/** The documents that came with the application: nothing of its agreement, its payments or its reports. */
export async function filedDocuments(ctx: Pick<Ctx, 'db'>, application: Application): Promise<Piece[]> {
  const { id, call } = application;
  const all = (await piecesOf(ctx, applicationSubject(id))).filter((one) => !one.withdrawal);
  const shown = juryFiles(questionnaireVersions(call), withoutHiddenFiles(application, all));
  return documentSlots(questionnaireOf(call.rules), shown).flatMap(({ slot }) => filesIn(shown, slot));
}

export async function filedDocument(
  ctx: Ctx,
  application: Application,
  pieceId: string,
): Promise<Response | null> {
  const piece = (await filedDocuments(ctx, application)).find((one) => one.id === pieceId);
  return piece ? pieceStream(ctx, piece) : null;
}
