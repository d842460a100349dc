/** How dues were paid. An unpaid membership has none of it. */
export interface Payment {
  readonly paidOn: string | null;
  readonly paymentMethod: string | null;
  readonly paymentReference: string | null;
}

export const paymentKeys = ['paidOn', 'paymentMethod', 'paymentReference'] as const;

export const noPayment: Payment = { paidOn: null, paymentMethod: null, paymentReference: null };

export function paymentOf({ paidOn, paymentMethod, paymentReference }: Payment): Payment {
  return { paidOn, paymentMethod, paymentReference };
}

/** The details that `given` has, and that `held` lacks or has otherwise. */
export function paymentNews(given: Partial<Payment>, held: Payment | null): (keyof Payment)[] {
  return paymentKeys.filter((key) => given[key] && given[key] !== held?.[key]);
}

/** Dues in instalments are paid on the day of the last one. */
export function joinedPayments(all: readonly Payment[]): Payment {
  const values = (key: keyof Payment): string[] => [...new Set(all.flatMap((one) => one[key] ?? []))];
  return {
    paidOn: values('paidOn').sort().at(-1) ?? null,
    paymentMethod: values('paymentMethod').join(', ') || null,
    paymentReference: values('paymentReference').join(', ') || null,
  };
}

/** Replaces a reference that named an erased person, where a receipt prints it. */
export const erasedReference = '[…]';
