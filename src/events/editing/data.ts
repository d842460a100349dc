import type { DataWithFiles } from '#kit/http/territory-files.ts';
import { eventFiles } from './overview.page.tsx';

export const editingData: DataWithFiles = {
  download: 'evenements.xlsx',
  tables: {
    'events.event': { plain: 'state venue', text: 'title description place price' },
  },
  territoryFiles: {
    contents: {
      fr: 'evenements.xlsx, evenements/, invitations/ : vos événements, leurs inscrits et leurs invités',
      en: 'evenements.xlsx, evenements/, invitations/: your events, registrations and guests',
    },
    write: eventFiles,
  },
};
