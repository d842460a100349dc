import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { jurorLinkKind } from './link-kind.rules.ts';
import { jurorTopic } from './mail-topic.queries.ts';

const panelEnd = `coalesce(p.closed_at, p.due_on,
  (select greatest(at, p.at) from call_end where subject = p.subject and at is not null))`;

export const panelsData: DataDeclaration = {
  purpose: 'jury',
  download: { none: 'Confidential to a call’s jury' },
  mail: [jurorTopic],
  tables: {
    'jury.assignment': {
      plain: 'application_id',
      people: {
        juror_id: {
          kind: 'jury',
          erase: 'keep',
          exported: 'own_rows',
          through: ['jury.juror', 'id', 'email'],
        },
      },
    },
    'jury.conflict': {
      plain: 'application_id origin',
      text: 'reason',
      people: {
        juror_id: {
          kind: 'jury',
          erase: 'keep',
          exported: 'own_rows',
          through: ['jury.juror', 'id', 'email'],
        },
      },
    },
    'jury.juror': {
      personal: 'name organisation siren',
      expiresAfterCall: {
        from: `(select ${panelEnd} from jury.panel as p where p.id = panel_id)`,
        erase: { clear: 'name email organisation siren' },
      },
      people: {
        email: { kind: 'outside', erase: { clear: 'name email organisation siren' }, exported: 'rows' },
      },
      addressFrom: 'appointed',
      address: { email: 'email', name: 'name' },
    },
    'jury.link': {
      plain: 'token_hash',
      expiresAfterCall: {
        from: `(select ${panelEnd} from jury.juror as j join jury.panel as p on p.id = j.panel_id where j.id = juror_id)`,
        erase: 'delete',
      },
      people: {
        juror_id: {
          kind: 'outside',
          erase: 'delete',
          exported: 'count',
          through: ['jury.juror', 'id', 'email'],
        },
      },
    },
    'jury.panel': { plain: 'subject', text: 'grid' },
  },
  links: [jurorLinkKind],
};
