import type { Route } from '#kit/http/route.ts';
import { at, those } from '#kit/http/route-line.ts';
import { backupSettingsPath, healthPath } from '../backups/rules.ts';
import { postBackupSettings, showBackupSettings } from '../backups/settings.page.tsx';
import { sitePermissions } from '../core/permissions.ts';
import { restorePath } from '../restore/rules.ts';
import { postHealth, showHealth } from './page.tsx';
import { restoreScreens } from './restore.page.tsx';

const administrators = those(sitePermissions, 'settings.edit');

export const healthRoutes: readonly Route[] = [
  at('GET', healthPath, administrators, showHealth),
  at('POST', healthPath, administrators, postHealth),
  at('GET', backupSettingsPath, administrators, showBackupSettings),
  at('POST', backupSettingsPath, administrators, postBackupSettings),
  at('GET', restorePath, administrators, restoreScreens.show),
  at('POST', restorePath, administrators, restoreScreens.post),
];
