// The sections that are made of pictures or files.
import type { VNode } from 'preact';
import { formatBytes } from '#kit/base/numbers.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Section } from '../core/page.rules.ts';
import { langOf, TextLink } from '../core/text.component.tsx';
import { PageFigure } from './image.component.tsx';

/** Somebody without a portrait has their initials. */
export function peopleList(visit: Visit, { items = [], images = [] }: Section): VNode | false {
  const { lang } = visit;
  return (
    items.length > 0 && (
      <ul class="page-people">
        {items.map(({ title, text, address, image }, at) => {
          const file = images.find(({ id }) => id === image)?.files[0];
          const initials = title[lang].match(/(?<=^|\s)\p{L}/gu)?.slice(0, 2);
          return (
            <li key={String(at)}>
              {file ? (
                <img src={`/images/${file.sha256}`} alt="" width={144} height={144} loading="lazy" />
              ) : (
                <span aria-hidden="true">{initials?.join('')}</span>
              )}
              <p>
                <strong>
                  <TextLink visit={visit} address={address}>
                    {title[lang]}
                  </TextLink>
                </strong>{' '}
                {text && <span lang={langOf(text, visit)}>{text[lang]}</span>}
              </p>
            </li>
          );
        })}
      </ul>
    )
  );
}

export function gallery(visit: Visit, { images = [] }: Section): VNode | false {
  return (
    images.length > 0 && (
      <div class="page-gallery">
        {images.map((image) => (
          <PageFigure key={image.id} visit={visit} image={image} />
        ))}
      </div>
    )
  );
}

export function documentList(visit: Visit, { documents = [] }: Section): VNode | false {
  const { lang } = visit;
  return (
    documents.length > 0 && (
      <ul class="home-rows page-documents">
        {documents.map(({ path, title, bytes }) => (
          <li key={path}>
            <a href={visit.href(path)} download>
              <span lang={langOf(title, visit)}>{title[lang]}</span> (PDF, {formatBytes(bytes, lang)})
            </a>
          </li>
        ))}
      </ul>
    )
  );
}
