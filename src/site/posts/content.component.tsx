import type { VNode } from 'preact';
import type { Visit } from '#kit/http/visit.ts';
import { langOf } from '../core/text.component.tsx';
import { siteWords } from './messages.ts';
import type { Post, PostImage } from './queries.ts';

interface Props {
  readonly visit: Visit;
  readonly post: Post;
  readonly image: PostImage;
  /** Adds a link to the form that removes it. */
  readonly removalPath?: string | false;
}

export function imagePath(post: Post, image: PostImage): string {
  return `${post.path}/images/${image.id}`;
}

export function PostImg({ visit, post, image }: Props): VNode {
  return (
      <img
        src={visit.href(imagePath(post, image))}
        alt={image.alt[visit.lang]}
        lang={langOf(image.alt, visit)}
        width={image.width}
        height={image.height}
        loading="lazy"
      />
  );
}

/** An image of a post with its credit. */
export function PostFigure({ visit, post, image, removalPath }: Props): VNode {
  return (
    <figure class="post-figure">
      <PostImg visit={visit} post={post} image={image} />
      {(image.credit || removalPath) && (
        <figcaption>
          {image.credit}{' '}
          {removalPath && <a href={visit.href(removalPath)}>{siteWords.removeImage[visit.lang]}</a>}
        </figcaption>
      )}
    </figure>
  );
}
