// What `appendices.typ` reads.
import type { Appendix } from './designed-document.ts';
import type { OpenFile } from './pdf-press.ts';

function fileName({ sha256 }: NonNullable<Appendix['pdf']>): string {
  return `${sha256}.pdf`;
}

export function appendicesData(appendices: readonly Appendix[], set: (text: string) => string): object[] {
  return appendices.map(({ chapter, title, pdf, remark }, rank) => ({
    chapter: set(chapter),
    opensChapter: appendices[rank - 1]?.chapter !== chapter,
    title: set(title),
    file: pdf && fileName(pdf),
    pages: pdf?.pages ?? 0,
    remark: set(remark),
  }));
}

export function appendedFiles(appendices: readonly Appendix[] = []): Map<string, OpenFile> {
  return new Map(appendices.flatMap(({ pdf }) => (pdf ? [[fileName(pdf), pdf.open] as const] : [])));
}
