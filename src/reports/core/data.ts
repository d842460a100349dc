import { type DataWithFiles, jsonFile } from '#kit/http/territory-files.ts';
import { readDrafts } from './queries.ts';

export const coreData: DataWithFiles = {
  tables: {},
  territoryFiles: jsonFile(
    'rapports/brouillons.json',
    { fr: 'les textes et réglages de vos rapports', en: 'the texts and settings of your reports' },
    readDrafts,
  ),
};
