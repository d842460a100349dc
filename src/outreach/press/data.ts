import { type DataWithFiles, jsonFile } from '#kit/http/territory-files.ts';
import { readPressSettings } from './queries.ts';

export const pressData: DataWithFiles = {
  purpose: 'publishing',
  download: 'presse.json',
  tables: {
    'outreach.press_contact': {
      personal: 'name phone',
      people: { email: { kind: 'contact', erase: 'delete', exported: 'rows' } },
      addressFrom: 'appointed',
      address: { email: 'email', name: 'name' },
    },
    'outreach.press_introduction': { text: 'text_fr text_en' },
  },
  territoryFiles: jsonFile(
    'presse.json',
    {
      fr: 'la présentation et le contact du dossier de presse',
      en: 'the press kit’s introduction and contact',
    },
    async (ctx) => [await readPressSettings(ctx)],
  ),
};
