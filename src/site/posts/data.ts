import { sql } from 'kysely';
import { changedRows, type Obligation, recordedIds } from '#kit/context/obligations.ts';
import type { DataWithFiles } from '#kit/http/territory-files.ts';
import { documentsMax } from '../core/page.rules.ts';
import { postFiles } from './download.page.ts';

/** A post or a page that was unpublished or deleted after the backup comes back unpublished. */
const withdrawnPosts: Obligation = {
  name: 'site.post_withdrawal',
  kind: 'hidden',
  rows: () => sql`select id from site.post
    where deleted_at is not null or id in (select post_id from site.post_withdrawal)`,
  apply: (tx, rows, ctx) =>
    changedRows(
      tx,
      sql`insert into site.post_withdrawal (post_id, at, reason) select id, ${ctx.now()}, '' from site.post
        where deleted_at is null and id in ${recordedIds(rows)} on conflict do nothing`,
    ),
};

export const postsData: DataWithFiles = {
  purpose: 'publishing',
  download: 'actualites.csv',
  tables: {
    'site.post': {
      page: "case kind when 'news' then '/actualites/' || slug when 'page' then '/pages/' || address end",
      plain: 'slug happened_on kind placement label_call',
      text: 'source address documents',
      files: {
        hashes: Array.from({ length: documentsMax }, (_, rank) => `documents #>> '{${rank},sha256}'`),
        name: { fr: ['PDF de page', 'PDF de page'], en: ['page PDF', 'page PDFs'] },
      },
      authors: { publishing: 'author_id' },
    },
    'site.post_draft': {},
    'site.post_image': {
      plain: 'sha256',
      text: 'alt_fr alt_en credit',
      files: {
        hashes: ['sha256'],
        name: { fr: ['image d’actualité', 'images d’actualité'], en: ['news image', 'news images'] },
      },
    },
    'site.post_version': { text: 'title_fr title_en body_fr body_en' },
    'site.post_withdrawal': { text: 'reason' },
  },
  obligations: [withdrawnPosts],
  territoryFiles: {
    contents: {
      fr: 'actualites.csv, pages.csv, images/ : vos actualités et vos pages, même non publiées',
      en: 'actualites.csv, pages.csv, images/: your news posts and pages, unpublished ones too',
    },
    write: postFiles,
  },
};
