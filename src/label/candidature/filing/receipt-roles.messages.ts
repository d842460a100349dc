// The roles that receipts print. Issued receipts keep their bytes, so these texts must not change.
import type { Said } from '#kit/base/i18n.ts';
import type { Role } from '#kit/context/viewer.ts';

type RoleNames = Readonly<Partial<Record<Role, Said>>>;

export const receiptRoles: RoleNames = {
  territory_lead: { fr: 'responsable de l’équipe', en: 'territory team lead' },
  territory_editor: { fr: 'membre de l’équipe', en: 'territory team member' },
};

/** Up to release 27228120. */
export const firstReceiptRoles: RoleNames = {
  territory_lead: { fr: 'responsable de la candidature', en: 'territory team lead' },
  territory_editor: { fr: 'contributeur de la candidature', en: 'territory team editor' },
};
