import type { Said } from '#kit/base/i18n.ts';

export const correctionWords: Readonly<Record<'title' | 'lead' | 'name' | 'email' | 'save', Said>> = {
  title: { fr: 'Corriger les informations du membre', en: 'Correct the member’s details' },
  lead: {
    fr: 'Pour une erreur de saisie. Si une autre personne prend le siège, remplacez le membre. Un membre qui s’est déjà connecté modifie lui-même son adresse.',
    en: 'Use this to fix a typing mistake. If someone else is taking the seat, replace the member instead. Members who have already signed in must change their address themselves.',
  },
  name: { fr: 'Nom', en: 'Name' },
  email: { fr: 'Adresse électronique', en: 'E-mail address' },
  save: { fr: 'Enregistrer', en: 'Save' },
};

export const correctionRefusals = {
  ACCOUNT_SHARED: {
    fr: 'Le secrétariat ne peut pas modifier ce compte : il a d’autres rôles dans Totem, ou c’est un compte d’exemple. Son titulaire peut le modifier lui-même.',
    en: 'The secretariat cannot edit this account because it has other roles in Totem or is an example account. Its owner can edit it from their account page.',
  },
  ACCOUNT_USED: {
    fr: 'Ce membre s’est déjà connecté : lui seul peut modifier son adresse, dans son compte.',
    en: 'This member has already signed in: only they can change the address, in their account.',
  },
  ADDRESS_TAKEN: {
    fr: 'Cette adresse est celle d’un autre compte. Pour attribuer le siège à cette personne, remplacez le membre.',
    en: 'This address belongs to another account. To give that person the seat, replace the member.',
  },
} satisfies Record<string, Said>;
