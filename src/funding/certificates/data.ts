import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { paymentCertificate } from './download.page.ts';

export const certificatesData: DataDeclaration = {
  download: { none: 'The fund’s records' },
  documents: [paymentCertificate],
  tables: {
    'funding.certificate': { text: 'content' },
    'funding.payment_mandate': { text: 'number reason' },
  },
};
