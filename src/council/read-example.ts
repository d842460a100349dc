import { readFileSync } from 'node:fs';
import { exampleId } from '#kit/ids.ts';
import type { NewGroupsDescription } from './rules/groups-description.ts';
import type { NewAssembly } from './rules/new-assembly.ts';
import type { PastDeliberation } from './rules/past-deliberation.ts';
import type { RehearsalPlan } from './rules/rehearsal-plan.ts';

/** In the file, a subject or a described group is named by its example name instead of its id. */
export interface CouncilExample {
  readonly assembly: Pick<NewAssembly, 'name' | 'seats' | 'source'> & { readonly slug: string };
  readonly rehearsal: RehearsalPlan & { readonly startsOn: string };
  readonly descriptions: readonly NewGroupsDescription[];
  readonly deliberation: PastDeliberation & { readonly slug: string };
}

export function readCouncilExample(): CouncilExample {
  return JSON.parse(readFileSync(new URL('../../example/council.json', import.meta.url), 'utf8'));
}

export function exampleSubject(name: string | null): string | null {
  return name && `label/candidature/${exampleId(name)}`;
}
