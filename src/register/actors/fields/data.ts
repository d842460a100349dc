import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { eraseEarlierValues } from './erasure.writes.ts';
import { expireHistory } from './history.actions.ts';

export const fieldsData: DataDeclaration = {
  purpose: 'publishing',
  download: 'organisations.xlsx',
  tables: {
    'register.actor_change': {
      erasedText: 'cells',
      merge: { actor_id: 'survivor' },
      download: { none: 'History: the download has the current values' },
    },
    'register.change': {
      plain: 'counts',
      text: 'skipped',
      erasedText: 'cells',
      authors: { publishing: 'mandate_id undone_by' },
      download: { none: 'History: the download has the current values' },
    },
    'register.own_column': { plain: 'key name_key type same_in_english', text: 'name_fr name_en choices' },
    'register.own_kind': { plain: 'code kind name_key same_in_english', text: 'name_fr name_en' },
    'register.own_value': {
      plain: 'field',
      text: 'value',
      authors: { publishing: 'mandate_id' },
      merge: { actor_id: 'survivor' },
    },
    'register.subdomain': {
      plain: 'domain key',
      text: 'name_fr name_en definition_fr definition_en',
      authors: { publishing: 'mandate_id' },
    },
  },
  erase: eraseEarlierValues,
  retention: [{ name: 'history', run: (ctx) => expireHistory(ctx) }],
};
