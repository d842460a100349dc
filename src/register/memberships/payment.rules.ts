/** How dues were paid. An unpaid membership has none of it. */
export interface Payment {
  readonly paidOn: string | null;
  readonly paymentMethod: string | null;
  readonly paymentReference: string | null;
}

export const paymentKeys = ['paidOn', 'paymentMethod', 'paymentReference'] as const;

export const noPayment: Payment = { paidOn: null, paymentMethod: null, paymentReference: null };

export function paymentOf(terms: Partial<Payment> & { readonly paid: boolean }): Payment {
  const { paid, paidOn = null, paymentMethod = null, paymentReference = null } = terms;
  return paid ? { paidOn, paymentMethod, paymentReference } : noPayment;
}

/** The details that `given` has, and that `held` lacks or has otherwise. */
export function paymentNews(given: Partial<Payment>, held: Payment | null): (keyof Payment)[] {
  return paymentKeys.filter((key) => given[key] && given[key] !== held?.[key]);
}

/** Replaces a reference that named an erased person, where a receipt prints it. */
export const erasedReference = '[…]';
