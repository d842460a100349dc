/** `price` is the category and the amount in brackets, after a space, or nothing. */
export const mergedDuesWords = {
  wouldDrop: {
    fr: (year: number, name: string, price: string) =>
      `Les deux organisations adhèrent pour ${year}. Après la fusion, l’adhésion non soldée de « ${name} »${price} ne sera plus comptée ni réclamée. Ses éventuels paiements compteront pour l’autre adhésion.`,
    en: (year: number, name: string, price: string) =>
      `Both organisations are members for ${year}. After the merge, the unsettled membership of “${name}”${price} will no longer be counted or owed. Any payments made on it will count towards the other one.`,
  },
  bothPaid: {
    fr: (year: number, payers: string) =>
      `Les deux organisations ont payé pour ${year} : ${payers}. Après la fusion, leurs paiements s’additionneront.`,
    en: (year: number, payers: string) =>
      `Both organisations have paid for ${year}: ${payers}. After the merge, their payments will add up.`,
  },
  dropped: {
    fr: (year: number, price: string) =>
      `Une adhésion ${year} non soldée${price} fait doublon : elle n’est plus comptée ni réclamée. Ses éventuels paiements comptent pour l’autre adhésion. Annuler la fusion la rétablit.`,
    en: (year: number, price: string) =>
      `An unsettled ${year} membership${price} is a duplicate, and is no longer counted or owed. Any payments made on it count towards the other one. Undoing the merge restores it.`,
  },
} as const;
