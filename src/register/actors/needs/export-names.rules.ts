// Programs read these headings and values: add to them, and never reword one.
import type { ExportNames } from '#kit/fields/export-names.ts';

export const needExportNames = {
  needs: {
    fr: 'Besoins en cours',
    en: 'Current needs',
    values: {
      investors: { fr: 'Investisseurs', en: 'Investors' },
      customers: { fr: 'Clients', en: 'Customers' },
      hiring: { fr: 'Personnes à recruter', en: 'People to hire' },
      partners: { fr: 'Partenaires', en: 'Partners' },
    },
  },
  need_countries: { fr: 'Partenaires recherchés en', en: 'Seeking partners in' },
  needs_until: { fr: 'Prochaine échéance des besoins', en: 'Next need to lapse' },
  need_investors: { fr: 'Besoin d’investisseurs', en: 'Need for investors' },
  need_customers: { fr: 'Besoin de clients', en: 'Need for customers' },
  need_hiring: { fr: 'Besoin de recrutement', en: 'Need for hires' },
  need_partners: { fr: 'Besoin de partenaires', en: 'Need for partners' },
} as const satisfies ExportNames;
