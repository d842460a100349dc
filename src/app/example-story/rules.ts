// The example's story: one application, taken through its five steps, then followed for a year.
import type { Lang } from '#kit/base/i18n.ts';
import { exampleId } from '#kit/base/ids.ts';

export const storyPath = '/parcours';
export const tablePath = '/territoire/acteurs';
export const applicationSlug = 'digital-grenoble-repetition';
export const applicationId = exampleId(`candidature/${applicationSlug}`);
export const applicationSubject = `label/candidature/${applicationId}`;
export const applicationPath = `/candidatures/${applicationSlug}`;
export const talkPath = `${applicationPath}/dossier/presentation`;
export const projectPath = `${applicationPath}/dossier`;
/** What the story opens as the team, by the value of `open`. */
export const teamPaths: ReadonlyMap<string, string> = new Map([
  ['landscape', '/acteurs/paysage'],
  ['import', '/acteurs/imports/nouveau'],
]);
/** Its subject in the journal says that somebody began the story. */
export const beginningSubject = 'people/example/story-begun';
/** The key of the funding line that closes the gap, and that a letter then promises. */
export const partnersKey = 'partners';
export const buildingSlug = 'halle-des-cimes-fictive';
export const supporterName = 'Nivosphère (fictive)';
export const suggestedLeader = 'Camille Roux';
export const juryMeeting = 'repetition';
/** That of the 2014 call. */
export const scoreScale = { min: 0, max: 5, step: 0.5 } as const;

/** The example's people, by their key. */
export type Player =
  | 'territory-lead'
  | 'council-secretariat'
  | 'council-president'
  | 'council-member-7'
  | 'programme-office'
  | 'expert'
  | 'deciding-authority';

/** In order. A supporter has no account. */
export const actions = [
  { key: 'finding', step: 1, player: 'territory-lead' },
  { key: 'budget', step: 2, player: 'territory-lead' },
  { key: 'support', step: 3, player: null },
  { key: 'vote', step: 3, player: 'council-member-7' },
  { key: 'dossier', step: 4, player: 'territory-lead' },
  { key: 'filing', step: 5, player: 'territory-lead' },
  { key: 'score', step: 5, player: 'expert' },
  { key: 'decision', step: 5, player: 'deciding-authority' },
  { key: 'followUp', step: 6, player: 'territory-lead' },
] as const satisfies readonly { key: string; step: number; player: Player | null }[];

export type StoryAction = (typeof actions)[number];
export type ActionKey = StoryAction['key'];
/** What follows the label is not a step of the application. */
export const stepCount = 5;

/** What an action changed. */
export interface Outcome {
  /** The numbers that its sentence gives. */
  readonly numbers: readonly number[];
  readonly path: string;
  /** Who may open that page, unless it is public. */
  readonly reader?: Player;
}

export interface ActionState {
  /** `skipped`: the application went on without it, outside the story. Null while it is to do. */
  readonly outcome: Outcome | 'skipped' | null;
  /** The page where it is done, or how its address starts. Null until it is prepared. */
  readonly formPath: string | null;
  /** The id of the form's first field, if the visitor fills it in. */
  readonly anchor?: string;
  /** Those that its instruction gives. */
  readonly numbers?: readonly number[];
}

export interface Progress {
  readonly states: Readonly<Record<ActionKey, ActionState>>;
  /** The application was withdrawn or refused, or its label has ended. */
  readonly isStopped: boolean;
}

/** The first action that is still to do. Null once the story is over. */
export function nextAction({ states, isStopped }: Progress): StoryAction | null {
  return isStopped ? null : (actions.find(({ key }) => states[key].outcome === null) ?? null);
}

/** A talk is in French unless its address says otherwise. */
export function talkIn(lang: Lang): string {
  return lang === 'en' ? `${talkPath}?langue=en` : talkPath;
}

export function mandateOf(player: Player): string {
  return exampleId(`mandate/${player}`);
}
