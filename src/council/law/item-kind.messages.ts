import type { Lang, Said } from '#kit/base/i18n.ts';
import type { ItemKind } from './item-kind.rules.ts';

export const itemKindWords: Readonly<Record<ItemKind, Said>> = {
  deliberation: { fr: 'Délibération', en: 'Resolution' },
  accounts: { fr: 'Délibération sur les comptes', en: 'Resolution on the accounts' },
  initial_budget: { fr: 'Délibération sur le budget primitif', en: 'Resolution on the initial budget' },
  election_president: { fr: 'Élection du président ou du maire', en: 'Election of the president or mayor' },
  election_bureau: {
    fr: 'Élection du bureau (vice-présidents, adjoints)',
    en: 'Election of the executive committee (vice-presidents, deputy mayors)',
  },
  election_delegates: {
    fr: 'Élection de délégués à un syndicat',
    en: 'Election of delegates to a joint authority',
  },
  designation_L2121_33: {
    fr: 'Désignation dans un organisme extérieur',
    en: 'Appointment to an outside body',
  },
  nomination: { fr: 'Autre nomination', en: 'Other appointment' },
  information: { fr: 'Information', en: 'Information' },
  other_business: { fr: 'Questions diverses', en: 'Other business' },
};

export function kindChoices(kinds: readonly ItemKind[], lang: Lang): { value: ItemKind; label: string }[] {
  return kinds.map((value) => ({ value, label: itemKindWords[value][lang] }));
}

/** The questions about an item's kind, on the agenda and in the sitting. */
export const kindQuestionWords = {
  kind: { fr: 'Nature', en: 'Type' },
  kindHint: {
    fr: 'Elle fixe le mode de scrutin et reste modifiable jusqu’au vote. Les informations et les questions diverses n’ont ni vote ni numéro de délibération.',
    en: 'It sets the voting method and can be changed until the vote. Information and other business have no vote and no resolution number.',
  },
  post: { fr: 'Poste à pourvoir', en: 'Post to fill' },
  postHint: {
    fr: 'Tel qu’il sera lu, par exemple « Vice-président » ou « Délégué au syndicat des eaux ».',
    en: 'As it will be read out, for instance “Vice-president” or “Delegate to the water authority”.',
  },
  posts: { fr: 'Nombre de postes', en: 'Number of posts' },
  postsHint: { fr: 'Un seul si vous laissez vide.', en: 'One if left blank.' },
} as const;

export const postsRefusalWords = {
  POSTS_INVALID: {
    fr: 'Saisissez un nombre de postes entre 1 et 99.',
    en: 'Enter a number of posts from 1 to 99.',
  },
  ONE_PRESIDENT: {
    fr: 'Il n’y a qu’un président ou maire. Créez un autre point pour l’élection du bureau.',
    en: 'There is only one president or mayor. Use another item to elect the executive committee.',
  },
  DEPUTIES_BY_LIST: {
    fr: 'Plusieurs adjoints sont élus au scrutin de liste (L2122-7-2 CGCT). Indiquez un seul poste, puis saisissez chaque liste comme un candidat.',
    en: 'Several deputy mayors are elected as a list (L2122-7-2 CGCT). Enter one post, then add each list as a candidate.',
  },
} as const;
