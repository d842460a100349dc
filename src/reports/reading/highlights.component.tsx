// The markup of a report's highlights and photographs.
import type { VNode } from 'preact';
import type { Visit } from '#kit/http/visit.ts';
import { type Highlight, type Photo, photoPath } from '../core/rules.ts';
import { paragraphsOf, textLanguage } from './wording.component.ts';

interface Props {
  readonly visit: Visit;
  readonly reportKey: number;
}

export function PhotoFigure({ visit, reportKey, photo }: Props & { readonly photo: Photo }): VNode {
  const { alt, credit, width, height } = photo;
  return (
    <figure class="report-photo">
      <img
        src={visit.href(photoPath(reportKey, photo))}
        alt={alt[visit.lang]}
        lang={textLanguage(alt, visit.lang)}
        width={width}
        height={height}
      />
      {credit && <figcaption>{credit}</figcaption>}
    </figure>
  );
}

export function Highlights({
  highlights,
  ...props
}: Props & { readonly highlights: readonly Highlight[] }): VNode {
  const { lang } = props.visit;
  return (
    <div class="report-highlights">
      {highlights.map(({ title, text, photo }, rank) => (
        <article key={rank}>
          <div>
            <h3 lang={textLanguage(title, lang)}>{title[lang]}</h3>
            {paragraphsOf(text[lang]).map((paragraph) => (
              <p key={paragraph} lang={textLanguage(text, lang)}>
                {paragraph}
              </p>
            ))}
          </div>
          {photo && <PhotoFigure {...props} photo={photo} />}
        </article>
      ))}
    </div>
  );
}
