import { type DataWithFiles, jsonFile } from '#kit/http/territory-files.ts';
import { listEvents } from './queries.ts';

export const eventsData: DataWithFiles = {
  purpose: 'publishing',
  download: 'chronologie.json',
  tables: {
    'evidence.event': {
      plain: 'key topic at not_before not_after date_mark mark',
      text: 'date_words_fr date_words_en title_fr title_en text_fr text_en',
    },
    'evidence.event_source': {},
    'evidence.event_withdrawal': { authors: { publishing: 'withdrawn_by' } },
  },
  territoryFiles: jsonFile(
    'chronologie.json',
    { fr: 'la chronologie du territoire', en: 'the territory’s timeline' },
    (ctx, { slug }) => listEvents(ctx, slug),
  ),
};
