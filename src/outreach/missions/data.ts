import { type DataWithFiles, jsonFile } from '#kit/http/territory-files.ts';
import { ownMissions } from './download.queries.ts';
import { findFundedMissions } from './funded.component.tsx';
import { findTradeShow } from './meeting-requests.page.ts';

export const missionsData: DataWithFiles = {
  download: 'missions.json',
  tables: {
    'outreach.company_turn': { plain: 'mission siren', text: 'name' },
    'outreach.delegate_turn': { plain: 'mission actor', merge: { actor: 'survivor' } },
    'outreach.mission': { plain: 'slug standing' },
    'outreach.mission_plan': {
      plain: 'mission country requests_to checked_english merged_mission',
      text: 'name city intro picture stands',
      files: {
        key: 'seq',
        hashes: ["picture ->> 'sha256'"],
        name: { fr: ['image de mission', 'images de mission'], en: ['mission picture', 'mission pictures'] },
      },
    },
    'outreach.mission_result': { plain: 'mission measure', text: 'source' },
  },
  findTradeShow,
  findFundedMissions,
  territoryFiles: jsonFile(
    'missions.json',
    {
      fr: 'vos missions, leurs délégations et leurs résultats',
      en: 'your missions, delegations and results',
    },
    ownMissions,
  ),
};
