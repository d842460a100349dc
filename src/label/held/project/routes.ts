import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, hidden, those } from '#kit/http/route-line.ts';
import { labelPermissions, supportPermissions } from '../../core/permissions.ts';
import { withoutSteps } from './frame.page.ts';
import { leadLinkPath } from './leads/link-kind.rules.ts';
import { postAnswer, postRequest, showAnswer, showRequest } from './leads/page.tsx';
import { publicationScreens } from './outcome/page.ts';
import { publicationPath, requestPath, stockPath } from './paths.rules.ts';
import { stockScreens } from './stock.page.ts';

const team = hidden(supportPermissions, 'commitment.manage');

export const projectRoutes: readonly Route[] = [
  ...form(stockPath(':slug'), those(supportPermissions, 'commitment.manage'), stockScreens),
  ...form(publicationPath(':slug'), hidden(labelPermissions, 'candidature.file'), publicationScreens),
  at('GET', requestPath(':slug', ':id'), team, showRequest),
  at('POST', requestPath(':slug', ':id'), team, postRequest),
  at('GET', leadLinkPath(':token'), everybody(), showAnswer),
  at('POST', leadLinkPath(':token'), everybody(), postAnswer),
].map(withoutSteps);
