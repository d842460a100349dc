// The headings of the columns of links in files. An export that comes back is matched by them.
export const linkExportNames = {
  link_member_of: { fr: 'Lien : membre de', en: 'Link: member of' },
  link_became: { fr: 'Lien : est devenu', en: 'Link: became' },
  link_subsidiary_of: { fr: 'Lien : filiale de', en: 'Link: subsidiary of' },
  link_supervised_by: { fr: 'Lien : sous la tutelle de', en: 'Link: supervised by' },
  link_spun_off_from: { fr: 'Lien : issu de', en: 'Link: spun off from' },
  link_incubated_by: { fr: 'Lien : incubé par', en: 'Link: incubated by' },
  link_accelerated_by: { fr: 'Lien : accéléré par', en: 'Link: accelerated by' },
  link_funded_by: { fr: 'Lien : financé par', en: 'Link: funded by' },
  link_located_in: { fr: 'Lien : installé à', en: 'Link: located at' },
  link_partner_of: { fr: 'Lien : partenaire de', en: 'Link: partner of' },
} as const;
