import { de } from '#kit/base/grammar.ts';

export const applicantWords = {
  territory: { fr: 'Territoire inscrit ici', en: 'Territory with an account here' },
  territoryHint: {
    fr: 'Si c’est son propre site : ses pages publiques mèneront à ce site, qui recevra son label. Son équipe, ses candidatures et ce qu’elle a saisi ici sont conservés.',
    en: 'If this is its own site: its public pages will lead to that site, which will receive its label. Its team, its applications and what it entered here are kept.',
  },
  check: {
    fr: 'Avant de confirmer, vérifiez auprès d’un contact indiqué sur ce site que la demande vient bien de son équipe.',
    en: 'Before you confirm, ask a contact named on that site whether the request comes from its team.',
  },
  leads: { fr: 'Responsables du compte', en: 'The account’s leads' },
  known: {
    fr: (name: string) => `Cette adresse est déjà dans le réseau, pour ${name}.`,
    en: (name: string) => `This address is already in the network, for ${name}.`,
  },
  join: { fr: 'Rattacher à son propre site', en: 'Link to its own site' },
  link: { fr: 'Rattacher à ce territoire', en: 'Link to this territory' },
  linked: {
    fr: (name: string) =>
      `Ce site est celui ${de(name)}, qui a un compte ici. Il reçoit ses décisions et son label.`,
    en: (name: string) =>
      `This is the site of ${name}, which has an account here. It receives its decisions and its label.`,
  },
  awaitsLabel: {
    fr: 'Il paraîtra sur la page publique du réseau une fois labellisé.',
    en: 'It will appear on the network’s public page once it has a label.',
  },
  separate: { fr: 'Annuler le rattachement', en: 'Undo the link' },
  separateHint: {
    fr: 'Le territoire garde son label. S’il avait un annuaire ici, celui-ci redevient public.',
    en: 'The territory keeps its label. If it had a directory here, that directory becomes public again.',
  },
  confirm: { fr: 'Confirmer les adresses', en: 'Confirm the addresses' },
  noRequest: {
    fr: 'Aucune adresse de la sélection n’est à confirmer.',
    en: 'No address in the selection needs confirming.',
  },
} as const;
