import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { eraseExpiredMembers, erasePaymentReferences } from './actions.ts';
import { duesTopic } from './mail-topics.queries.ts';
import { duesReceipt, receiptSeries } from './receipt.queries.ts';

const membershipAddresses = `(select own.id, other.email from register.membership as own
  join register.membership as other on other.holder = own.holder and (other.id = own.id or other.name = own.name))`;

export const membershipsData: DataDeclaration = {
  purpose: 'members',
  download: 'adherents.xlsx',
  numbers: [receiptSeries],
  documents: [duesReceipt],
  tables: {
    'register.dues_receipt': {
      page: "'/territoire/adherents/' || membership_id",
      plain: 'membership_id also_for replaces',
      text: 'document payment',
      merge: { actor_id: 'survivor' },
      download: { none: 'Each company downloads its own' },
    },
    'register.membership': {
      page: "'/territoire/adherents/' || id",
      plain: 'change_id announced repeats',
      text: 'organisation category imported payment_method',
      erasedText: 'payment_reference earlier',
      personal: 'holder name email',
      people: {
        // A member's address also leads to their other years under the same name.
        id: {
          kind: 'contact',
          erase: { clear: 'name email' },
          exported: 'rows',
          through: [membershipAddresses, 'id', 'email'],
        },
      },
      merge: { actor_id: 'survivor' },
      addressFrom: { kind: 'member', territory: 'territory_id', where: 'deleted_at is null' },
      address: { email: 'email', name: 'name' },
    },
    'register.dues_payment': {
      page: "'/territoire/adherents/' || membership_id",
      plain: 'change_id',
      text: 'method',
      erasedText: 'reference imported earlier',
      people: {
        membership_id: {
          kind: 'contact',
          erase: 'action',
          exported: 'rows',
          through: [membershipAddresses, 'id', 'email'],
        },
      },
      download: {
        file: 'paiements-cotisations.csv',
        about: { fr: 'chaque paiement ou remboursement de cotisation', en: 'each payment or refund of dues' },
        columns: 'membership_id cents paid_on method reference',
        territory:
          '(select territory_id from register.membership where id = membership_id and deleted_at is null)',
        where: 'not is_removed',
      },
    },
    'register.membership_display': {},
  },
  erase: erasePaymentReferences,
  mail: [duesTopic],
  retention: [{ name: 'members', run: (ctx) => eraseExpiredMembers(ctx) }],
};
