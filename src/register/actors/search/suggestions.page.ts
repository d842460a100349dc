import { json } from '#kit/http/answers.ts';
import type { Screen } from '#kit/http/visit.ts';
import { actorSuggestionsFor } from './suggested-actors.component.ts';

/** GET /acteurs/suggestions?q= */
export const suggestActorsTyped: Screen = async (visit) => json(await actorSuggestionsFor(visit));
