import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { deliberationSeries } from './series.queries.ts';

export const deliberationsData: DataDeclaration = {
  download: { none: 'A council’s records, which have their own exports' },
  numbers: [deliberationSeries],
  tables: {
    'council.correction': { plain: 'kind former_number', text: 'reason body' },
    'council.deliberation': {
      page: "'/conseil/deliberations/' || slug",
      plain: 'slug standing subject',
    },
    'council.deliberation_matter': { plain: 'code' },
    'council.deliberation_number': { plain: 'series number acts_number', text: 'source' },
    'council.deliberation_version': {
      plain: `date_mark mode outcome minutes_precision in_office_mark present_mark represented_mark
        votes_for_mark votes_against_mark abstentions_mark`,
      text: `reason title_fr title_en object rapporteur capacity_fr capacity_en wording_fr wording_en
        note_fr note_en sources`,
    },
    'council.group_position': { plain: 'position mark', text: 'group_name objection source' },
    'council.nomination_effect': { text: 'prose_fr prose_en' },
    'council.numbering': { plain: 'pattern' },
    'council.proclamation': { plain: 'counted outcome', text: 'reason prose_fr prose_en' },
    'council.register_number': { plain: 'series number acts_number origin', text: 'source' },
  },
};
