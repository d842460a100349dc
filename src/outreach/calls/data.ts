import { type DataWithFiles, jsonFile } from '#kit/http/territory-files.ts';
import { callById, listCalls } from './queries.ts';

export const callsData: DataWithFiles = {
  download: 'appels.json',
  tables: {
    'outreach.call': {
      page: "'/places/' || slug",
      plain: 'slug prize mission first_mission state added_kind closes_at',
      text: 'title text cancel_reason working_copy starting_grid',
    },
    'outreach.call_version': { text: 'questionnaire' },
  },
  territoryFiles: jsonFile(
    'appels.json',
    {
      fr: 'vos appels aux entreprises et leurs questions',
      en: 'your calls for companies and their questions',
    },
    async (ctx, { id }) => {
      const own = (await listCalls(ctx)).filter((call) => call.owner.id === id);
      return Promise.all(own.map((call) => callById(ctx, call.id)));
    },
  ),
};
