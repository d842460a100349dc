// The files that are part of a filed application. Those of a question that its answers hide stay with its author.
import { type Piece, piecesBySubject } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { filedFiles } from '#kit/questionnaire/files.ts';
import type { Application } from '../calls/application.rules.ts';
import { applicationSubject, type CallWithQuestions } from '../calls/call.rules.ts';
import { ownFields } from '../calls/messages.ts';
import { filesOf } from './queries.ts';
import { filedOf } from './rules.ts';

export async function filedFilesOf(
  ctx: Ctx,
  call: CallWithQuestions,
  application: Application,
): Promise<Piece[]> {
  return filedFiles(filedOf(call, application), ownFields, await filesOf(ctx, application));
}

export async function attachedFiles(
  ctx: Ctx,
  all: readonly Application[],
): Promise<(one: Application & { readonly call: CallWithQuestions }) => readonly Piece[]> {
  const bySubject = await piecesBySubject(
    ctx,
    all.map(({ id }) => applicationSubject(id)),
  );
  return (row) => {
    const files = (bySubject.get(applicationSubject(row.id)) ?? []).filter((one) => !one.withdrawal);
    return filedFiles(filedOf(row.call, row), ownFields, files);
  };
}
