import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { dossierWords } from './dossier.messages.ts';

/** The three files of an application, which are served below `folder`. */
export function DownloadLinks({ visit, folder }: { readonly visit: Visit; readonly folder: string }): VNode {
  const w = inLang(dossierWords, visit.lang);
  const isWriter = visit.viewer.acting?.role === 'territory_writer';
  const formats = { pdf: 'PDF', docx: 'DOCX', ...(!isWriter && { zip: w.withAttachments }) };
  return (
    <p class="row no-print">
      <strong>{w.download}</strong>
      {Object.entries(formats).map(([extension, name]) => (
        <a key={extension} href={visit.href(`${folder}/dossier.${extension}`)} data-turbo="false">
          {name}
        </a>
      ))}
    </p>
  );
}
