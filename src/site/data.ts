import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { backupsData } from './backups/data.ts';
import { legalData } from './legal/data.ts';
import { ownPagesData } from './own-pages/data.ts';
import { pagesData } from './pages/data.ts';
import { postsData } from './posts/data.ts';
import { restoreData } from './restore/data.ts';
import { settingsData } from './settings/data.ts';

export const siteData: readonly DataDeclaration[] = [
  settingsData,
  postsData,
  ownPagesData,
  legalData,
  pagesData,
  backupsData,
  restoreData,
];
