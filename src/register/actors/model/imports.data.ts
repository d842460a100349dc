import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { discardUploadsWith, removeDiscardedUploads } from '../core/uploads.writes.ts';

export const importsData: DataDeclaration = {
  purpose: 'contacts',
  download: 'imports/',
  tables: {
    'register.company_fact_import': {
      plain: 'state',
      text: 'file_name content source',
      authors: { publishing: 'mandate_id' },
    },
    'register.company_fact_import_part': { plain: 'list', text: 'items' },
    'register.import': {
      page: "'/acteurs/imports/' || id",
      plain: `state file_sha256 file_kind source_published mark default_kind counts difference
        default_inclusion`,
      text: 'file_name seen source_title source_publisher source_url licence sheet columns',
      authors: { publishing: 'started_by applied_by undone_by' },
    },
    'register.import_choice': {
      text: 'choices',
      authors: { publishing: 'mandate_id' },
      download: { none: 'Working state, of no use outside Totem' },
    },
    'register.import_count': { plain: 'subject code' },
    'register.import_file': {
      plain: 'sha256 kind',
      text: 'name',
      authors: { publishing: 'mandate_id' },
      files: {
        hashes: ['sha256'],
        where: 'not exists (select from register.import_file_deletion where file_id = id)',
        name: { fr: ['fichier importé', 'fichiers importés'], en: ['imported file', 'imported files'] },
      },
    },
    'register.import_file_deletion': {},
    'register.import_mapping': {
      plain: 'default_kind default_inclusion',
      text: 'source_words columns',
      authors: { publishing: 'mandate_id' },
      download: { none: 'Working state, of no use outside Totem' },
    },
    'register.import_row': {
      plain: 'outcome',
      text: 'cells remarks changes links source site',
      merge: { actor_id: 'stays' },
    },
  },
  erase: (tx, { addresses }, ctx) => discardUploadsWith(tx, ctx, addresses),
  afterErasure: removeDiscardedUploads,
};
