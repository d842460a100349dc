import type { Said } from '#kit/base/i18n.ts';
import { type ActorField, actorFields } from '../model/actor-fields.rules.ts';
import type { ImportField, LinkField, SourceField } from '../model/import-fields.rules.ts';
import { shippedFields } from '../model/shipped-fields.rules.ts';

/** What columns of links, and of the source that each row cites, are called where columns are chosen. */
export const linkFieldNames: Readonly<Record<LinkField | SourceField, Said>> = {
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
  link_from: { fr: 'Lien : depuis', en: 'Link: since' },
  link_until: { fr: 'Lien : jusqu’à', en: 'Link: until' },
  link_acronym: { fr: 'Lien : sigle de l’organisation liée', en: 'Link: acronym of the linked organisation' },
  source_url: { fr: 'Source de la ligne : adresse', en: 'Source of the row: link' },
  source_title: { fr: 'Source de la ligne : titre', en: 'Source of the row: title' },
  source_publisher: { fr: 'Source de la ligne : éditeur', en: 'Source of the row: publisher' },
  source_published: { fr: 'Source de la ligne : date', en: 'Source of the row: date' },
  source_licence: { fr: 'Source de la ligne : licence', en: 'Source of the row: licence' },
  source_mark: {
    fr: 'Source de la ligne : fiabilité (S, P, I ou ?)',
    en: 'Source of the row: reliability (S, P, I or ?)',
  },
};

/** The facts of an actor, as its profile names them. */
export const actorFieldNames = Object.fromEntries(
  actorFields.map((field) => [field, shippedFields[field].label]),
) as Readonly<Record<ActorField, Said>>;

/** What each field of a list is called where columns are chosen. */
export const importFieldNames: Readonly<Record<ImportField, Said>> = {
  ...actorFieldNames,
  other_names: { fr: 'Autres noms, sigle, enseigne', en: 'Other names, acronym, trading name' },
  siret: { fr: 'SIRET', en: 'SIRET' },
  commune_code: { fr: 'Code INSEE de la commune', en: 'INSEE code of the town' },
  postcode: { fr: 'Code postal', en: 'Postcode' },
  department: { fr: 'Département', en: 'Department' },
  address: { fr: 'Adresse (seule la commune est gardée)', en: 'Address (only the town is kept)' },
  latitude: { fr: 'Latitude', en: 'Latitude' },
  longitude: { fr: 'Longitude', en: 'Longitude' },
  slug: { fr: 'Identifiant de la fiche', en: 'Profile ID' },
  contact_first_name: { fr: 'Contact privé : prénom', en: 'Private contact: first name' },
  contact_name: { fr: 'Contact privé : nom', en: 'Private contact: name' },
  contact_job: { fr: 'Contact privé : fonction', en: 'Private contact: job title' },
  contact_email: { fr: 'Contact privé : e-mail', en: 'Private contact: e-mail' },
  contact_phone: { fr: 'Contact privé : téléphone', en: 'Private contact: phone' },
  version: { fr: 'Version de la ligne exportée', en: 'Version of the exported row' },
  ...linkFieldNames,
};
