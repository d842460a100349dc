import { type DataWithFiles, jsonFile } from '#kit/http/territory-files.ts';
import { readFigures } from './queries.ts';

export const figuresData: DataWithFiles = {
  purpose: 'publishing',
  download: 'chiffres-du-territoire.json',
  tables: {
    'evidence.figure': {
      plain: 'precision as_of mark standing',
      text: `perimeter_fr perimeter_en unit_fr unit_en value_text_fr value_text_en unknown_reason_fr
        unknown_reason_en note_fr note_en`,
      authors: { publishing: 'added_by' },
    },
    'evidence.figure_withdrawal': { text: 'reason', authors: { publishing: 'withdrawn_by' } },
    'evidence.indicator': {
      plain: 'slug reading',
      text: 'name_fr name_en definition_fr definition_en unit_fr unit_en note_fr note_en',
    },
  },
  territoryFiles: jsonFile(
    'chiffres-du-territoire.json',
    {
      fr: 'les chiffres clés du territoire, avec leurs sources',
      en: 'the territory’s key figures, with their sources',
    },
    (ctx, { id }) => readFigures(ctx, { owners: { only: id } }),
  ),
};
