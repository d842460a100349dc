import { createQueue } from '#kit/http/in-turn.ts';
import type { Route } from '#kit/http/route.ts';
import { at, everybody } from '#kit/http/route-line.ts';
import { postStory } from './play.page.ts';
import { storyPath } from './rules.ts';
import { showStory } from './steps.page.tsx';

export const storyRoutes: readonly Route[] = [
  at('GET', storyPath, everybody(), showStory),
  // One at a time, so that a second click finds the first one's work.
  at('POST', storyPath, everybody(), createQueue()(postStory), { unconfirmed: true }),
];
