import type { ComponentChildren, VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Icon } from '#kit/ui/icons/icon.tsx';
import { dossierWords } from './dossier.messages.ts';

interface Props {
  readonly visit: Visit;
  /** Below which the files are served. */
  readonly folder: string;
}

/** An outside writer gets no file that holds the signed letters. */
function fileLinks({ visit, folder }: Props): VNode[] {
  const w = inLang(dossierWords, visit.lang);
  const isWriter = visit.viewer.acting?.role === 'territory_writer';
  const files = {
    'dossier.pdf': 'PDF',
    ...(!isWriter && { 'dossier-complet.pdf': w.completePdf }),
    'dossier.docx': 'DOCX',
    ...(!isWriter && { 'dossier.zip': w.withAttachments }),
  };
  return Object.entries(files).map(([file, name]) => (
    <a key={file} href={visit.href(`${folder}/${file}`)} data-turbo="false">
      {name}
    </a>
  ));
}

/** The files of an application, for a side column. */
export function DownloadCard({
  children,
  ...props
}: Props & { readonly children?: ComponentChildren }): VNode {
  return (
    <section class="panel no-print" aria-labelledby="downloads">
      <h2 class="panel-title" id="downloads">
        {dossierWords.download[props.visit.lang]}
      </h2>
      <div class="dossier-files">
        {fileLinks(props)}
        {children}
      </div>
    </section>
  );
}

/** The same on one line. */
export function DownloadLinks(props: Props): VNode {
  return (
    <p class="row no-print">
      <strong>{dossierWords.download[props.visit.lang]}</strong>
      {fileLinks(props)}
    </p>
  );
}

/** For a page's header. */
export function PdfButton({ visit, folder }: { readonly visit: Visit; readonly folder: string }): VNode {
  return (
    <a class="button" data-kind="secondary" href={visit.href(`${folder}/dossier.pdf`)} data-turbo="false">
      <Icon name="download" />
      {dossierWords.pdfButton[visit.lang]}
    </a>
  );
}
