import type { DataDeclaration } from '#kit/context/data-declaration.ts';

export const backupsData: DataDeclaration = {
  download: { none: 'Describes the installation' },
  tables: {
    'totem.backup': { plain: 'name place state report failure error' },
    'totem.backup_settings': { plain: 'series state bucket public_key alerted outside_place' },
  },
  retention: [
    { name: 'upgrade-copies', run: async ({ hosting, now }) => hosting?.deleteOldUpgradeCopies(now()) },
  ],
};
