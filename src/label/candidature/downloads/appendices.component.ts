// The end of the jury's PDF: the dossier's attachments, then the signed letters, then the council resolutions.
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { FileStore } from '#kit/files/file-store.ts';
import { declaredType } from '#kit/files/file-types.ts';
import { type Appendable, planAppended } from '#kit/pdf/appended-pdfs.ts';
import type { Appendix } from '#kit/pdf/designed-document.ts';
import { attachmentKind, attachmentName, attachmentsOf, type NumberedFile } from './attachments.component.ts';
import { appendixWords } from './messages.ts';
import type { PrintedDossier } from './queries.ts';

export interface Appendices {
  readonly appendices: readonly Appendix[];
  /** A stored file is missing, and may come back. */
  readonly isIncomplete: boolean;
}

/** Where the files are too heavy together, the resolutions get the room first, then the letters. */
export async function appendicesOf(
  store: FileStore,
  dossier: PrintedDossier,
  pictureBytes: number,
  lang: Lang,
): Promise<Appendices> {
  const w = inLang(appendixWords, lang);
  const {
    annex = [],
    letter = [],
    resolution = [],
  } = Object.groupBy(attachmentsOf(dossier), (file) => attachmentKind(dossier, file));
  const pdfs = [...resolution, ...letter, ...annex].filter((file) => declaredType(file.filename) === 'pdf');
  const plan = await planAppended(
    store,
    pdfs.map((file) => file.sha256),
    pictureBytes,
  );
  const appendix = (chapter: string, file: NumberedFile): Appendix => {
    const { number, filename, sha256 } = file;
    const title = w.title(number, attachmentName(dossier, file, lang));
    const planned: Appendable | { fault: 'notPdf' } = plan.get(sha256) ?? { fault: 'notPdf' };
    if (!('fault' in planned)) {
      const pdf = { sha256, pages: planned.pages, open: () => store.get(sha256) };
      return { chapter, title, pdf, remark: planned.hasAnnotations ? w.annotations : '' };
    }
    const where = planned.fault === 'missing' ? w.askSite(filename) : w.inArchive(number, filename);
    return { chapter, title, pdf: null, remark: `${w[planned.fault]}\n\n${where}` };
  };
  return {
    appendices: [
      ...annex.map((file) => appendix(w.annexes, file)),
      ...letter.map((file) => appendix(w.letters, file)),
      ...resolution.map((file) => appendix(w.resolutions, file)),
    ],
    isIncomplete: [...plan.values()].some((one) => 'fault' in one && one.fault === 'missing'),
  };
}
