import type { Lang, Said } from '#kit/base/i18n.ts';
import type { SiteMode } from '#kit/context/site-mode.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import type { RestoreState } from './rules.ts';

export const restoreWords = {
  title: { fr: 'Site en service ou copie', en: 'Live site or copy' },
  task: { fr: 'Vérifier le site restauré ou déplacé', en: 'Check the restored or moved site' },
  mode: { fr: 'Ce site est', en: 'This site is' },
  modeHint: {
    fr: 'Un seul site doit être en service : arrêtez d’abord l’ancien, s’il fonctionne encore.',
    en: 'Only one site should be live: if the old one is still running, stop it first.',
  },
  live: { fr: 'Le site en service', en: 'The live site' },
  copy: { fr: 'Une copie d’essai', en: 'A test copy' },
  address: {
    fr: (address: string): string => `Adresse du site d’origine : ${address}`,
    en: (address: string): string => `Address of the original site: ${address}`,
  },
  restored: {
    fr: (date: string): string => `Ce site a été restauré depuis la sauvegarde du ${date}.`,
    en: (date: string): string => `This site was restored from the backup of ${date}.`,
  },
  applied: {
    fr: (date: string): string =>
      `Les effacements, refus d’e-mails, fins d’accès, chiffres masqués, retraits du site public et derniers numéros sont repris jusqu’au ${date}. Tout le reste est à ressaisir.`,
    en: (date: string): string =>
      `Erasures, refusals of email, ended access, hidden figures, withdrawals from the public site and last numbers are carried over up to ${date}. Everything else must be entered again.`,
  },
  missing: {
    fr: 'Totem ne sait pas ce qui a suivi cette sauvegarde. Avant tout envoi, refaites les effacements et les désinscriptions, retirez les rôles et les jetons, et retirez du site public ce qui l’avait été. Indiquez les derniers numéros attribués, sinon ils serviront deux fois.',
    en: 'Totem does not know what followed this backup. Before any mailing, repeat the erasures and unsubscriptions, end the roles and tokens, and take off the public site what had been taken off it. Enter the last numbers issued, or they will be used twice.',
  },
  payments: {
    fr: 'Les versements faits et les cotisations reçues depuis la sauvegarde sont absents, ou apparaissent comme dus. Comparez avec les relevés bancaires avant de payer ou de relancer.',
    en: 'Payments made and dues received since the backup are missing, or show as still due. Compare with the bank statements before paying or sending reminders.',
  },
  numbers: { fr: 'Derniers numéros attribués', en: 'Last numbers issued' },
  numbersHint: {
    fr: 'Si un numéro plus élevé a été attribué avant la restauration, saisissez-le : Totem reprendra au suivant.',
    en: 'If a higher number was issued before the restore, enter it: Totem will continue from the next one.',
  },
  lastKnown: {
    fr: (number = 'aucun'): string => `Dernier numéro connu : ${number}`,
    en: (number = 'none'): string => `Last known number: ${number}`,
  },
  discardsMail: {
    fr: (count: number): string => `Ne pas envoyer les e-mails en attente (${count})`,
    en: (count: number): string => `Do not send the waiting emails (${count})`,
  },
  mailWaits: {
    fr: 'Les e-mails en attente dans la sauvegarde sont peut-être déjà partis. Ils attendent que le site soit confirmé « en service », comme les rappels, les autres e-mails automatiques, les webhooks, la lecture du réseau et la signature des attestations. Les actualités et les envois programmés ne partent pas : leur équipe doit les programmer de nouveau.',
    en: 'The emails that were waiting in the backup may already have been sent. They wait until the site is confirmed as live, as do reminders, other automatic emails, webhooks, the reading of the network and the signing of credentials. Scheduled posts and mailings do not go out: their team must schedule them again.',
  },
  save: { fr: 'Enregistrer', en: 'Save' },
  inDemo: {
    fr: 'Ce choix ne se modifie pas dans cette démonstration.',
    en: 'This cannot be changed in this demo.',
  },
} as const;

export const modeWords = {
  live: { fr: 'Ce site est en service.', en: 'This site is live.' },
  unconfirmed: {
    fr: 'Ce site a été restauré ou déplacé. Il envoie les nouveaux e-mails de ses utilisateurs, mais ne supprime ni fichier ni sauvegarde antérieure tant qu’un administrateur n’a pas confirmé qu’il est le site en service.',
    en: 'This site was restored or moved. It sends its users’ new email, but deletes no file or earlier backup until an administrator confirms that it is the live site.',
  },
  held: {
    fr: 'Ce site n’a pas l’adresse du site d’origine. Les e-mails, les webhooks, les publications programmées, les attestations, les sauvegardes et la suppression des fichiers attendent le choix d’un administrateur. L’équipe reçoit toujours ses liens de connexion.',
    en: 'This site is not at the original site’s address. Email, webhooks, scheduled posts, credentials, backups and the deletion of files wait for an administrator’s choice. Staff still get their sign-in links.',
  },
  copy: {
    fr: 'Ce site est une copie d’essai. Il n’envoie que les liens de connexion de l’équipe, ne publie aucune actualité programmée, ne signe aucune attestation, ne fait aucune sauvegarde et ne supprime aucun fichier.',
    en: 'This site is a test copy. It sends only staff sign-in links, publishes no scheduled post, signs no credential, makes no backups and deletes no files.',
  },
} as const satisfies Record<SiteMode, Said>;

/** What the restore could not bring back, for the command and the page. */
export function sayRestoreLosses({ obligationsAt }: RestoreState, lang: Lang): string[] {
  const w = restoreWords;
  return [
    obligationsAt ? w.applied[lang](formatInstant(obligationsAt, lang)) : w.missing[lang],
    w.payments[lang],
  ];
}
