import type { VNode } from 'preact';
import type { Visit } from '#kit/http/visit.ts';
import { langOf } from '../core/text.component.tsx';
import { siteWords } from './messages.ts';
import type { Post, PostImage } from './queries.ts';

interface Props {
  readonly visit: Visit;
  readonly post: Post;
}

export function imagePath(post: Post, image: PostImage): string {
  return `/actualites/${post.slug}/images/${image.id}`;
}

/** An image of a post with its credit; `editable` adds the link that removes it. */
export function PostFigure(props: Props & { readonly image: PostImage; readonly editable?: boolean }): VNode {
  const { visit, post, image, editable } = props;
  return (
    <figure class="post-figure">
      <img
        src={visit.href(imagePath(post, image))}
        alt={image.alt[visit.lang]}
        lang={langOf(image.alt, visit)}
        width={image.width}
        height={image.height}
        loading="lazy"
      />
      {(image.credit || editable) && (
        <figcaption>
          {image.credit}{' '}
          {editable && (
            <a href={visit.href(`${imagePath(post, image)}/retrait`)}>{siteWords.removeImage[visit.lang]}</a>
          )}
        </figcaption>
      )}
    </figure>
  );
}
