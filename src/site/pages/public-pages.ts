import type { Entry, PublicPages, SearchReader } from '#kit/context/public-pages.ts';
import { withoutLiteralMarks } from '#kit/formats/plain-text.ts';
import { listPosts } from '../posts/queries.ts';
import { summaryOfPage } from './added.rules.ts';
import { findAddedPages } from './queries.ts';

/** The pages that the team added, without their drafts. */
async function addedPages({ ctx, writesPosts }: SearchReader): Promise<Entry[]> {
  const posts = await listPosts(ctx, { kind: 'page', ...(writesPosts && { state: 'any' }) });
  return (await findAddedPages(ctx, posts)).map(({ post, content }) => {
    const { heading, sections } = content;
    const parts = sections.flatMap((one) => [one, ...(one.items ?? [])]);
    const texts = [heading.lead, ...parts.flatMap((one) => [one.title, one.text])];
    const pictured = [heading, ...sections.filter(({ kind }) => kind !== 'partners' && kind !== 'people')];
    return {
      path: post.path,
      title: post.title,
      detail: summaryOfPage(content),
      text: withoutLiteralMarks(texts.flatMap((one) => (one ? [one.fr, one.en] : [])).join('\n')),
      changedAt: post.versionAt,
      picture: pictured.flatMap((one) => one.images ?? [])[0]?.files[0].sha256,
      flag: post.withdrawn ? 'restricted' : null,
    };
  });
}

export const sitePages: PublicPages = {
  kinds: [
    { routes: ['/pages/:slug'], foundAs: 'pages', isBySite: true, isReadEachTime: true, entries: addedPages },
  ],
  fixed: [
    { path: '/accessibilite', section: '/', title: { fr: 'Accessibilité', en: 'Accessibility' } },
    { path: '/contact', section: '/', title: { fr: 'Contact', en: 'Contact' } },
    { path: '/mentions-legales', section: '/', title: { fr: 'Mentions légales', en: 'Legal notice' } },
    { path: '/confidentialite', section: '/', title: { fr: 'Confidentialité', en: 'Privacy' } },
  ],
  notIndexed: ['/recherche'],
};
