import type { Said } from '#kit/base/i18n.ts';
import type { MailStatus } from './rules.ts';

export const mailStatusTitle: Said = { fr: 'Envois groupés', en: 'Mailings' };

export const mailStatusNames: Readonly<Record<MailStatus['status'] | 'allowed', Said>> = {
  allowed: { fr: 'Aucun refus', en: 'No refusal' },
  unsubscribed: { fr: 'Désabonné', en: 'Unsubscribed' },
  objected: { fr: 'Opposition', en: 'Objected' },
  dead: { fr: 'Adresse invalide', en: 'Invalid address' },
};

export const mailSourceNames: Readonly<Record<MailStatus['source'], Said>> = {
  person: { fr: 'par la personne', en: 'by the person' },
  team: { fr: 'saisie par l’équipe', en: 'entered by the team' },
  import: { fr: 'd’après un fichier importé', en: 'from an imported file' },
  api: { fr: 'reçue par l’API', en: 'received through the API' },
  mail_server: { fr: 'refusée par le serveur de courriel', en: 'refused by the mail server' },
};
