import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { announcementTopic, latestTopic } from './announcements.queries.ts';

export const waitingMailData: DataDeclaration = {
  download: { none: 'Accounts and their mail: each person exports their own' },
  mail: [announcementTopic, latestTopic],
  tables: {},
};
