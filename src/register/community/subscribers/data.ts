import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { deleteExpiredRequests, removedSubscribers } from './actions.ts';
import { subscriberLinkKind } from './link-kind.rules.ts';
import { subscriberLimits } from './rules.ts';
import { moveSubscribers } from './writes.ts';

export const subscribersData: DataDeclaration = {
  purpose: 'community',
  tables: {
    'register.subscriber': {
      page: "'/territoire/personnes/' || id",
      plain: 'state lang consent_source token_hash',
      personal: 'name first_name organisation tags consent_text imported',
      people: { email: { kind: 'contact', erase: 'delete', exported: 'rows', omit: 'imported' } },
      addressFrom: { kind: 'subscriber', territory: 'territory_id', where: "state = 'listed'" },
      address: { email: 'email', name: 'name' },
      expires: {
        from: 'active_at',
        days: subscriberLimits.keptDays,
        erase: 'delete',
        about: {
          fr: 'Abonnés aux actualités, à compter de leur dernière action ou de leur ajout par l’équipe',
          en: 'Subscribers to the news, from their last action or from when the team added them',
        },
      },
      download: {
        file: 'abonnes.csv',
        about: { fr: 'vos abonnés et leur accord', en: 'your subscribers and their consent' },
        columns: 'email name first_name organisation tags lang consent_source consent_text consented_on',
        territory: 'territory_id',
        where: "state = 'listed'",
      },
    },
    // Its rows are deleted with the subscriber's, also at the end of the retention period.
    'register.subscriber_statement': {
      plain: 'import_id',
      personal: 'said',
      people: {
        subscriber_id: {
          kind: 'contact',
          erase: 'delete',
          exported: 'rows',
          through: ['register.subscriber', 'id', 'email'],
        },
      },
      download: { none: 'History: the download has the current values' },
    },
  },
  retention: [{ name: 'subscription-requests', run: (ctx) => deleteExpiredRequests(ctx) }],
  followAddresses: moveSubscribers,
  obligations: [removedSubscribers],
  links: [subscriberLinkKind],
};
