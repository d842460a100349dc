import { hasAccountChanged, isPaidByCertificate, isWithAccountant, type Order } from './order.rules.ts';
import { inBooks, paymentsPath } from './paths.rules.ts';

/** What is done to orders paid by certificate, one or several at a time: the noun that ends its address, and when it is allowed. */
export const certificateSteps = {
  certify: {
    noun: 'certificat',
    allows: (order: Order): boolean =>
      isPaidByCertificate(order) &&
      ['approved', 'certified', 'rejected'].includes(order.state) &&
      !hasAccountChanged(order),
  },
  mandate: { noun: 'mandat', allows: hasCertificate },
  recordPayment: { noun: 'mandat', allows: (order: Order): boolean => order.state === 'mandated' },
  reject: { noun: 'rejet', allows: hasCertificate },
} as const;
export type CertificateStep = keyof typeof certificateSteps;

/** A cancelled order's certificate must not be sent again. */
export function hasCertificate({ approval, state }: Order): boolean {
  return Boolean(approval?.certificate) && state !== 'voided';
}

/** What the order waits for, if it is paid by certificate. */
export function nextCertificateStep(order: Order): CertificateStep | null {
  if (order.state === 'approved' && isPaidByCertificate(order)) return 'certify';
  if (order.state === 'mandated') return 'recordPayment';
  return isWithAccountant(order) || order.state === 'rejected' ? 'mandate' : null;
}

/** The query's `act` that tells the payment's form from the mandate's, whose address it shares. */
export const paymentAct = 'paiement';

export function certificateStepPath(step: CertificateStep, order?: Order): string {
  const path = `${paymentsPath}/selection/${certificateSteps[step].noun}`;
  if (!order) return path;
  const act = step === 'recordPayment' ? `&act=${paymentAct}` : '';
  return `${inBooks(path, order.award.call.envelope.standing)}${act}&ligne=${order.id}`;
}

export function certificatePath({ id }: Pick<Order, 'id'>): string {
  return `${paymentsPath}/certificats/${id}`;
}
