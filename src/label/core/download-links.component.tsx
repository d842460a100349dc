import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { dossierWords } from './dossier.messages.ts';

/** The files of an application, which are served below `folder`. An outside writer gets none that holds the signed letters. */
export function DownloadLinks({ visit, folder }: { readonly visit: Visit; readonly folder: string }): VNode {
  const w = inLang(dossierWords, visit.lang);
  const isWriter = visit.viewer.acting?.role === 'territory_writer';
  const files = {
    'dossier.pdf': 'PDF',
    ...(!isWriter && { 'dossier-complet.pdf': w.completePdf }),
    'dossier.docx': 'DOCX',
    ...(!isWriter && { 'dossier.zip': w.withAttachments }),
  };
  return (
    <p class="row no-print">
      <strong>{w.download}</strong>
      {Object.entries(files).map(([file, name]) => (
        <a key={file} href={visit.href(`${folder}/${file}`)} data-turbo="false">
          {name}
        </a>
      ))}
    </p>
  );
}
