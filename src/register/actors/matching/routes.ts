import type { Route } from '#kit/http/route.ts';
import { at, those } from '#kit/http/route-line.ts';
import type { OnlineRegister } from '#sirene/public.ts';
import { matchPermissions } from '../core/permissions.ts';
import { unitScreens } from './add-unit.page.tsx';
import { downloadDecisions, postDecisionUndo, showDecisions } from './decisions.page.tsx';
import { questionScreens } from './question.page.tsx';
import { postMatching, postNextQuestion, showMatching } from './queue.page.tsx';
import { selectionForm, selectionUndo } from './selection.page.tsx';

const decide = those(matchPermissions, 'match.decide');

/** From actors to legal units, before the profiles: « rapprochements » is no actor. */
export const registerMatchRoutes = (online: OnlineRegister | null): readonly Route[] => {
  const question = questionScreens(online);
  const unit = unitScreens(online);
  return [
    at('GET', '/acteurs/rapprochements', decide, showMatching),
    at('POST', '/acteurs/rapprochements', decide, postMatching, { job: true }),
    at('POST', '/acteurs/rapprochements/suivante', decide, postNextQuestion),
    at('GET', '/acteurs/rapprochements/decisions', decide, showDecisions),
    at('POST', '/acteurs/rapprochements/decisions', decide, selectionForm.postOn(showMatching), {
      job: true,
    }),
    at('POST', '/acteurs/rapprochements/decisions/annulation', decide, selectionUndo.postOn(showMatching), {
      job: true,
    }),
    at('GET', '/acteurs/rapprochements/decisions.csv', decide, downloadDecisions),
    at('POST', '/acteurs/rapprochements/decisions/:id/annulation', decide, postDecisionUndo),
    at('GET', '/acteurs/rapprochements/:slug', decide, question.show),
    at('POST', '/acteurs/rapprochements/:slug', decide, question.post),
    at('POST', '/acteurs/rapprochements/:slug/repertoire-en-ligne', decide, question.ask),
    at('GET', '/acteurs/:slug/unites', decide, unit.show),
    at('POST', '/acteurs/:slug/unites', decide, unit.post),
    at('POST', '/acteurs/:slug/unites/repertoire-en-ligne', decide, unit.ask),
  ];
};
