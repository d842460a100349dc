import { type ApiClient, apiAs } from '../../harness/api-client.ts';
import type { Visitor } from '../../harness/visitor.ts';
import type { World } from '../../harness/world.ts';

/** The territory's lead, in a browser and through the API. */
export interface Team {
  readonly world: World;
  readonly team: Visitor;
  readonly api: ApiClient;
}

export async function teamOn(world: World): Promise<Team> {
  return {
    world,
    team: await world.enter('mandate/territory-lead'),
    api: await apiAs(world, 'territory-lead'),
  };
}
