import type { DataWithFiles } from '#kit/http/territory-files.ts';
import { eventFiles } from './overview.page.tsx';

export const editingData: DataWithFiles = {
  download: 'evenements.xlsx',
  tables: {
    'events.event': {
      page: "'/agenda/' || slug",
      plain: 'state venue picture_sha256 time_zone',
      text: 'title description place price picture registration_url slug former_slugs title_en description_en',
      files: {
        hashes: ['picture_sha256'],
        name: { fr: ['image d’événement', 'images d’événement'], en: ['event picture', 'event pictures'] },
      },
    },
  },
  territoryFiles: {
    contents: {
      fr: 'evenements.xlsx, evenements/, invitations/ : vos événements, leurs inscrits et leurs invités',
      en: 'evenements.xlsx, evenements/, invitations/: your events, registrations and guests',
    },
    write: eventFiles,
  },
};
