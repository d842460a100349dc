import type { VNode } from 'preact';
import type { Said } from '#kit/base/i18n.ts';
import { inBoth } from '#kit/context/public-pages.ts';
import type { Visit } from '#kit/http/visit.ts';
import { RichText } from '#kit/ui/rich-text/rich-text.tsx';
import { hrefOf, langOf, PageText } from '../core/text.component.tsx';
import { siteWords } from './messages.ts';
import type { Post, PostImage } from './queries.ts';
import { withPicturesLinked } from './text.rules.ts';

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

interface TextProps extends Pick<Props, 'visit' | 'post'> {
  /** Tells a writer of each picture that came without its file. */
  readonly showsMissing: boolean;
}

export function PostText({ visit, post, showsMissing }: TextProps): VNode {
  if (!post.richBody) return <PageText visit={visit} text={post.body} topHeading={2} />;
  return (
    <RichText
      visit={visit}
      text={post.richBody[visit.lang]}
      lang={langOf(post.body, visit)}
      pictures={post.pictures}
      images={`${post.path}/images`}
      topHeading={2}
      href={(address) => hrefOf(visit, address)}
      drawOther={showsMissing ? () => <p class="muted">{siteWords.missingPicture[visit.lang]}</p> : undefined}
    />
  );
}

/** A body that has tables or pictures, for a reader of plain Markdown. Null for any other. */
export function linkedBody({ richBody, path }: Post, urlOf: (path: string) => string): Said | null {
  const pictures = urlOf(`${path}/images`);
  return richBody && inBoth((lang) => withPicturesLinked(richBody[lang], pictures, siteWords.image[lang]));
}
