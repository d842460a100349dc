import { civilDay } from '#kit/dates/instant.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import { servedFile } from '#kit/files/served-file.ts';
import { type ZipEntry, zipStream } from '#kit/files/zip-stream.ts';
import { download } from '#kit/http/answers.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { reportProgress } from '#kit/jobs/progress.ts';
import { allRows, exportedRows } from '#kit/lists/rows.ts';
import { page } from '#kit/ui/page.tsx';
import { archiveLimits, uniqueNames } from './archive.rules.ts';
import { deskWords } from './messages.ts';
import type { ArchiveFile, DeskKind } from './rules.ts';

interface Entry {
  readonly path: readonly string[];
  readonly file: ArchiveFile;
}

/** `<list>.zip`: the attachments of what is filtered or selected, in a folder for each application. */
export function downloadAttachments<Row>(kind: DeskKind<Row>): Screen {
  return async (visit) => {
    const list = await kind.list(visit);
    if (!list.downloads?.length) throw new Stop('NOT_FOUND');
    const { desk } = list;
    const rows = (await allRows((await exportedRows(visit, list)).batches)).filter(desk.mayRead);
    const piecesOf = await kind.attachments(visit.ctx, rows);
    const folderName = uniqueNames('folders');
    const entries: Entry[] = [];
    for (const row of rows) {
      const folder = folderName(
        [...new Set([desk.applicant(row), list.name(row)])].filter(Boolean).join(' - '),
      );
      const fileName = uniqueNames('files');
      const pieces = piecesOf(row);
      const files: ArchiveFile[] = [
        ...pieces.map((piece) => ({
          filename: piece.filename,
          bytes: piece.bytes,
          content: () => servedFile(visit.ctx.files, piece),
        })),
        ...((await kind.documents?.(visit, row, pieces)) ?? []),
      ];
      entries.push(...files.map((file) => ({ path: [folder, fileName(file.filename)], file })));
    }
    if (entries.length === 0)
      return page(visit, {
        title: deskWords.attachments[visit.lang],
        heading: { lead: deskWords.noAttachment[visit.lang] },
        actions: [{ path: list.path, label: deskWords.backToList[visit.lang] }],
        body: null,
      });
    const bytes = entries.reduce((sum, one) => sum + (one.file.bytes ?? 0n), 0n);
    if (bytes > archiveLimits.bytes || entries.length > archiveLimits.files)
      throw new Stop('BODY_UNREADABLE', deskWords.archiveTooLarge);
    const name = [list.fileName, deskWords.attachmentsFile[visit.lang], civilDay(visit.ctx.now())].join('-');
    const response = download(zipStream(contentsOf(visit, entries)), `${name}.zip`, mediaTypes.zip);
    response.headers.set('cache-control', 'private, no-store');
    return response;
  };
}

async function* contentsOf({ ctx }: Visit, entries: readonly Entry[]): AsyncGenerator<ZipEntry> {
  for (const [rank, { path, file }] of entries.entries()) {
    reportProgress(ctx, 'exporting', rank, entries.length);
    yield { path, content: await file.content() };
  }
}
