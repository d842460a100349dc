import type { DataWithFiles } from '#kit/http/territory-files.ts';
import { documentsMax } from '../core/page.rules.ts';
import { postFiles } from './download.page.ts';
import { removedDocuments, withdrawnPosts } from './obligations.actions.ts';

export const postsData: DataWithFiles = {
  purpose: 'publishing',
  download: 'actualites.csv',
  tables: {
    'site.post': {
      page: "case kind when 'news' then '/actualites/' || slug when 'page' then '/pages/' || address end",
      plain: 'slug former_slugs happened_on kind placement label_call',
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
  obligations: [withdrawnPosts, removedDocuments],
  territoryFiles: {
    contents: {
      fr: 'actualites.csv, pages.csv, images/ : vos actualités et vos pages, même non publiées',
      en: 'actualites.csv, pages.csv, images/: your news posts and pages, unpublished ones too',
    },
    write: postFiles,
  },
};
