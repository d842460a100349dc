import { civilDay, formatInstant } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { firstParagraph } from '#kit/formats/markdown.ts';
import type { Visit } from '#kit/http/visit.ts';
import { langOf } from '../core/text.component.tsx';
import { PostImg } from './content.component.tsx';
import { siteWords } from './messages.ts';
import type { Post } from './queries.ts';

/** Posts as dated entries; the date is the fact's when it is known, else the publication's. */
export function PostList({
  visit,
  posts,
  level = 'h2',
}: {
  visit: Visit;
  posts: readonly Post[];
  level?: 'h2' | 'h3';
}) {
  const Title = level;
  return (
    <ol class="site-cards">
      {posts.map((post) => {
        const date = post.happenedOn ?? civilDay(post.publishedAt);
        return (
          <li key={post.id}>
            <p class="post-date">
              <time datetime={date}>{formatPartialDate(date, visit.lang)}</time>
            </p>
            <Title lang={langOf(post.title, visit)}>
              <a href={visit.href(`/actualites/${post.slug}`)}>{post.title[visit.lang]}</a>
            </Title>
            <p class="post-summary" lang={langOf(post.body, visit)}>
              {firstParagraph(post.body[visit.lang])}
            </p>
            {post.publishAt && (
              <p>
                {siteWords[post.isHeld ? 'held' : 'scheduled'][visit.lang](
                  formatInstant(post.publishAt, visit.lang),
                )}
              </p>
            )}
            {post.cover && <PostImg visit={visit} post={post} image={post.cover} />}
          </li>
        );
      })}
    </ol>
  );
}
