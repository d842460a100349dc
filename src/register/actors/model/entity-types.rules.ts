import type { Said } from '#kit/base/i18n.ts';
import { kinds } from '../core/vocabulary.rules.ts';

/** The two services: the actors of the register, and the legal units known here. */
export type ServiceName = 'acteurs' | 'siren';

export type Vocabulary = Readonly<Record<string, Said>>;

/** The types of each service. The first holds every entity. */
export const reconciliationTypes: Readonly<Record<ServiceName, Vocabulary>> = {
  acteurs: { actor: { fr: 'Acteur du registre', en: 'Organisation in the directory' }, ...kinds },
  // Legal forms at level I (INSEE, catégories juridiques).
  siren: {
    legal_unit: { fr: 'Unité légale (SIREN)', en: 'Legal unit (SIREN)' },
    legal_form_2: {
      fr: 'Groupement de droit privé sans personnalité morale',
      en: 'Private grouping without legal personality',
    },
    legal_form_3: { fr: 'Personne morale de droit étranger', en: 'Foreign legal person' },
    legal_form_4: {
      fr: 'Personne morale de droit public soumise au droit commercial',
      en: 'Public legal person under commercial law',
    },
    legal_form_5: { fr: 'Société commerciale', en: 'Commercial company' },
    legal_form_6: {
      fr: 'Autre personne morale immatriculée au RCS',
      en: 'Other legal entity on the trade register (RCS)',
    },
    legal_form_7: {
      fr: 'Personne morale et organisme soumis au droit administratif',
      en: 'Legal person or body under administrative law',
    },
    legal_form_8: { fr: 'Organisme privé spécialisé', en: 'Specialised private body' },
    legal_form_9: {
      fr: 'Groupement de droit privé (association, fondation…)',
      en: 'Private grouping (association, foundation…)',
    },
  },
};
