import type { Visit } from '#kit/http/visit.ts';
import type { Crumb } from '#kit/ui/page.tsx';
import { directoryCrumbs } from '../core/crumbs.page.ts';
import { isOpen, type MatchState, matchStates } from '../model/match-state.rules.ts';
import { matchingWords } from './messages.ts';

export const matchingPath = '/acteurs/rapprochements';

export function matchingCrumbs(visit: Visit, ...below: Crumb[]): Crumb[] {
  return [
    ...directoryCrumbs(visit.lang),
    { path: matchingPath, label: matchingWords.title[visit.lang] },
    ...below,
  ];
}

/** The state whose list is walked through: the one asked for, else what waits for an answer. */
export function stateAsked(text: string | null): MatchState {
  const known = Object.keys(matchStates) as MatchState[];
  return known.find((one) => one === text) ?? 'to_review';
}

/** The list that goes on after an answer: only open questions make one. */
export function listAsked(text: string | null): MatchState {
  const asked = stateAsked(text);
  return isOpen(asked) ? asked : 'to_review';
}

/** Whether the page comes right after an asking that went to its end. */
export function isHeard(visit: Visit): boolean {
  return visit.url.searchParams.get('entendu') === 'oui';
}

/** A field of the form that was just refused. Candidates are cards with their own radio buttons, which this fills in again. */
export async function postedText(visit: Visit, name: string): Promise<string> {
  return visit.request.method === 'POST' ? (await visit.form()).text(name) : '';
}
