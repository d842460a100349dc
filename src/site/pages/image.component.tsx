import type { VNode } from 'preact';
import type { Visit } from '#kit/http/visit.ts';
import type { PageImage } from '../core/page.rules.ts';
import { langOf, TextLink } from '../core/text.component.tsx';

interface Props {
  readonly visit: Visit;
  readonly image: PageImage;
  /** At the top of the page, where it must not wait. */
  readonly eager?: boolean;
}

export function PageImg({ visit, image: { files, alt, path }, eager }: Props): VNode {
  const [{ sha256, width, height }] = files;
  return (
    <img
      src={path ? visit.href(path) : `/images/${sha256}`}
      srcset={files.length > 1 ? files.map((one) => `/images/${one.sha256} ${one.width}w`).join() : undefined}
      sizes={files.length > 1 ? '100vw' : undefined}
      alt={alt[visit.lang]}
      lang={langOf(alt, visit)}
      width={width}
      height={height}
      loading={eager ? undefined : 'lazy'}
      fetchpriority={eager ? 'high' : undefined}
    />
  );
}

export function PageFigure({ visit, image }: Props): VNode {
  return (
    <figure class="post-figure">
      <TextLink visit={visit} address={image.address}>
        <PageImg visit={visit} image={image} />
      </TextLink>
      {image.credit && <figcaption>{image.credit}</figcaption>}
    </figure>
  );
}
