import { type Piece, pieceStream, piecesOf } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { documentSlots, filesIn } from '#kit/questionnaire/files.ts';
import type { Application } from '../model/application.rules.ts';
import { applicationSubject } from '../model/paths.rules.ts';
import { questionnaireOf } from '../model/questionnaire.rules.ts';
import { namesBankDetails } from './rules.ts';

/** The documents that came with the application: nothing of its agreement, its payments or its reports. */
export async function filedDocuments(ctx: Pick<Ctx, 'db'>, { id, call }: Application): Promise<Piece[]> {
  const all = await piecesOf(ctx, applicationSubject(id));
  const shown = all.filter((one) => !one.withdrawal && !namesBankDetails(one.filename));
  return documentSlots(questionnaireOf(call.rules), shown)
    .filter(({ text }) => !namesBankDetails(text.fr, text.en))
    .flatMap(({ slot }) => filesIn(shown, slot));
}

export async function filedDocument(
  ctx: Ctx,
  application: Application,
  pieceId: string,
): Promise<Response | null> {
  const piece = (await filedDocuments(ctx, application)).find((one) => one.id === pieceId);
  return piece ? pieceStream(ctx, piece) : null;
}
