import type { Route } from '#kit/http/route.ts';
import { at, signedIn } from '#kit/http/route-line.ts';
import { showComparison } from './comparison.page.tsx';
import { showCompleteness } from './completeness.page.tsx';
import { showDeposit } from './deposit.page.tsx';
import { filing, showFiling } from './filing.page.tsx';
import { downloadReceipt } from './receipt.page.ts';

export const filingRoutes: readonly Route[] = [
  at('GET', '/candidatures/:slug/dossier/verification', signedIn(), showCompleteness),
  at('GET', '/candidatures/:slug/depot', signedIn(), showFiling),
  at('POST', '/candidatures/:slug/depot', signedIn(), filing.postOn(showFiling)),
  at('GET', '/candidatures/:slug/depots/:number', signedIn(), showDeposit),
  at('GET', '/candidatures/:slug/depots/:number/recepisse.pdf', signedIn(), downloadReceipt),
  at('GET', '/candidatures/:slug/depots/comparaison', signedIn(), showComparison),
];
