import type { VNode } from 'preact';
import type { Said } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { CoverContent } from '../../model/deposit-content.rules.ts';
import { fileId } from '../../model/rich-answer.rules.ts';

interface Props {
  readonly visit: Visit;
  readonly content: CoverContent;
  readonly callName: Said;
  /** The path below which this reader finds the dossier's pictures. */
  readonly images: string;
}

/** The cover of a draft or of a filed version, in HTML. */
export function DossierCover({ visit: { lang, href }, content, callName, images }: Props): VNode {
  const { title, carrier, cover } = content;
  return (
    <div class="dossier-cover">
      {cover && (
        <figure>
          <img
            src={href(`${images}/${fileId(cover)}`)}
            alt={cover.alt[lang]}
            width={cover.width}
            height={cover.height}
          />
          {cover.credit && <figcaption>{cover.credit}</figcaption>}
        </figure>
      )}
      <p>
        <small>{callName[lang]}</small> <strong>{title[lang]}</strong> <span>{carrier}</span>
      </p>
    </div>
  );
}
