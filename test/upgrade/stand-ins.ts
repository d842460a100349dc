// What the story files that fill-from-stories.ts loads get instead of parts of the harness.
import { anotherFile as applicationOfStory } from '../harness/funding-steps.ts';
import { confirmImport as confirmOfStory } from '../harness/import-steps.ts';
import type { World } from '../harness/world.ts';

// biome-ignore lint/performance/noBarrelFile: a story gets the rest of the harness through this file
export * from '../harness/funding-steps.ts';
export * from '../harness/import-steps.ts';
export * from '../harness/world.ts';
export { story as onEmpty, story as onPeople };

export interface Story {
  readonly name: string;
  readonly work: (world: World) => Promise<void>;
}

export const collected: Story[] = [];

/** Keeps the story without running it. */
export function story(name: string, work: Story['work']): void {
  collected.push({ name, work });
}

/** Third-party data stays out of the fixtures. */
export function storyWithData(): void {}

let applications = 0;

/** Stories give their applications the same few keys. */
export const anotherFile: typeof applicationOfStory = (world, project) => {
  applications += 1;
  return applicationOfStory(world, { ...project, key: `story-${applications}` });
};

/** Several stories start by importing the same companies: the later ones find nothing to confirm. */
export const confirmImport: typeof confirmOfStory = async (visitor, preview, ...rest) => {
  try {
    return await confirmOfStory(visitor, preview, ...rest);
  } catch {
    return preview;
  }
};
