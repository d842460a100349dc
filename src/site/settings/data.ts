import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { setUpLinkKind } from './link-kind.rules.ts';

export const settingsData: DataDeclaration = {
  download: 'site/',
  tables: {
    'site.identity': {
      text: 'content',
      files: {
        hashes: [`content #>> '{logo,sha256}'`],
        key: 'territory_id',
        name: { fr: ['logo du site', 'logos du site'], en: ['site logo', 'site logos'] },
      },
    },
    'site.set_up_link': { plain: 'token_hash', download: { none: 'Means of access' } },
    'site.settings': { plain: 'time_zone runs areas_off', download: { none: 'A setting of the instance' } },
  },
  links: [setUpLinkKind],
};
