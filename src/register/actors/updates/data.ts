import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { claimLinkKind } from '../core/link-kinds.rules.ts';
import { eraseClaimContacts } from './claims.actions.ts';

export const updatesData: DataDeclaration = {
  purpose: 'contacts',
  download: { none: 'History: the download has the current values' },
  tables: {
    'register.actor_confirmation': {
      text: 'looked_at url',
      authors: { publishing: 'mandate_id' },
      merge: { actor_id: 'survivor' },
    },
    'register.actor_confirmation_undone': { authors: { publishing: 'mandate_id' } },
    'register.claim': { plain: 'proof lang token_hash', merge: { actor_id: 'survivor' } },
    'register.claim_confirmation': {},
    'register.claim_contact': {
      people: { email: { kind: 'outside', erase: 'delete', exported: 'rows' } },
      addressFrom: 'owner',
      address: { email: 'email', id: 'claim_id' },
    },
    'register.claim_message': {},
    'register.correction': {
      page: "'/territoire/a-traiter?origine=corrections&fiche=corrections.' || id",
      plain: 'kind',
      text: 'reason',
      merge: { actor_id: 'survivor' },
    },
    'register.correction_answer': {
      plain: 'field answer',
      text: 'reason',
      authors: { publishing: 'mandate_id' },
    },
    'register.correction_field': { plain: 'field', text: 'before after' },
    'register.correction_undone': { authors: { publishing: 'mandate_id' } },
    'register.reference_decision': {
      plain: 'siren kind answer',
      text: 'said edition_title',
      authors: { publishing: 'mandate_id' },
      merge: { actor_id: 'stays' },
    },
    'register.reference_decision_undone': { authors: { publishing: 'mandate_id' } },
    'register.reference_decision_withdrawal': {},
    'register.unit_reading': {
      plain: 'siren aspect nomenclature',
      text: 'content edition_title',
      authors: { publishing: 'mandate_id' },
      merge: { actor_id: 'stays' },
    },
  },
  retention: [{ name: 'claim-contacts', run: (ctx) => eraseClaimContacts(ctx) }],
  links: [claimLinkKind],
};
