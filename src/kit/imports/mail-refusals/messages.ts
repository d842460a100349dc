import { counted } from '../../base/grammar.ts';
import type { Said } from '../../base/i18n.ts';

export const refusalWords = {
  field: { fr: 'Refus des envois groupés', en: 'Refusal of mailings' },
  column: (column: string): Said => ({
    fr: `La colonne ${column} dit-elle qui refuse vos envois groupés ?`,
    en: `Does column ${column} say who refuses your mailings?`,
  }),
  yes: { fr: 'Oui, enregistrer ces refus', en: 'Yes, record these refusals' },
  no: { fr: 'Non', en: 'No' },
  value: (column: string, text: string): Said => ({
    fr: `Dans la colonne ${column}, que signifie ${text ? `« ${text} »` : 'une cellule vide'} ?`,
    en: `In column ${column}, what does ${text ? `“${text}”` : 'an empty cell'} mean?`,
  }),
  otherValues: (column: string): Said => ({
    fr: `Dans la colonne ${column}, que signifient les autres valeurs ?`,
    en: `In column ${column}, what do the other values mean?`,
  }),
  agreed: { fr: 'Accepte les envois groupés', en: 'Accepts mailings' },
  allowed: { fr: 'Aucun refus', en: 'No refusal' },
  objected: { fr: 'Refuse les envois groupés', en: 'Refuses mailings' },
  dead: { fr: 'Adresse invalide', en: 'Invalid address' },
  address: (column: string): Said => ({
    fr: `À quelle adresse s’applique la colonne ${column} ?`,
    en: `Which address does column ${column} apply to?`,
  }),
  everyAddress: { fr: 'À toutes les adresses de la ligne', en: 'Every address in the row' },
  subscribes: (column: string): Said => ({
    fr: `Dans la colonne ${column}, un « oui » est-il un accord pour recevoir vos actualités ?`,
    en: `In column ${column}, is “yes” a consent to get your news?`,
  }),
  subscribesYes: { fr: 'Oui, abonner ces personnes', en: 'Yes, subscribe these people' },
  withdraws: (count: number): Said => ({
    fr: `Des abonnés à vos actualités (${count}) répondent « non » dans ce fichier. Retirent-ils leur accord ?`,
    en: `Some subscribers to your news (${count}) answer “no” in this file. Are they withdrawing their consent?`,
  }),
  withdrawsNo: { fr: 'Non, ils restent abonnés', en: 'No, they stay subscribed' },
  withdrawsYes: { fr: 'Oui, enregistrer leur refus', en: 'Yes, record their refusal' },
  later: {
    fr: 'Des personnes que ce fichier exclut des envois ont confirmé elles-mêmes leur abonnement. Le fichier est-il plus récent ?',
    en: 'Some people whom this file excludes from mailings confirmed their subscription themselves. Is the file more recent?',
  },
  laterNo: { fr: 'Non, elles restent abonnées', en: 'No, they stay subscribed' },
  laterYes: { fr: 'Oui, les exclure des envois', en: 'Yes, exclude them from mailings' },
  subscribedSince: { fr: 'Abonnement confirmé depuis', en: 'Has confirmed a subscription since' },
  note: {
    fr: (count: number) =>
      `Exclusion des envois groupés (refus ou adresse invalide) : ${counted(count, 'fr', 'ligne')}.`,
    en: (count: number) =>
      `Excluded from mailings (refusal or invalid address): ${counted(count, 'en', 'row')}.`,
  },
  record: { fr: 'Enregistrer les refus', en: 'Record the refusals' },
} as const;
