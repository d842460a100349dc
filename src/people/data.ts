import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { accountData } from './account/data.ts';
import { addressesData } from './addresses/data.ts';
import { outboxData } from './core/outbox.data.ts';
import { documentsData } from './documents/data.ts';
import { endingsData } from './endings/data.ts';
import { functionsData } from './functions/data.ts';
import { letterheadData } from './letterhead/data.ts';
import { linksData } from './links/data.ts';
import { mandatesData } from './mandates/data.ts';
import { oidcData } from './oidc/data.ts';
import { passkeysData } from './passkeys/data.ts';
import { privacyData } from './privacy/data.ts';
import { signInData } from './sign-in/data.ts';
import { tokensData } from './tokens/data.ts';
import { waitingMailData } from './waiting-mail/data.ts';
import { webhooksData } from './webhooks/data.ts';

export const peopleData: readonly DataDeclaration[] = [
  outboxData,
  waitingMailData,
  linksData,
  letterheadData,
  documentsData,
  mandatesData,
  functionsData,
  signInData,
  passkeysData,
  oidcData,
  tokensData,
  accountData,
  webhooksData,
  endingsData,
  addressesData,
  privacyData,
];
