// Two instances in one story, which read each other on loopback.
import { readWhatIsDue } from '#network/territory/nightly.actions.ts';
import { allowLoopback, sendFile } from './network-site.ts';
import { inSandbox, testDatabase } from './test-database.ts';
import { type Receiver, startReceiver } from './webhook-receiver.ts';
import { type World, worldOn } from './world.ts';

/** A second, empty instance with its own key. Its clock starts at `world`'s, and moves on its own. */
export async function withOtherSite(world: World, work: (other: World) => Promise<void>): Promise<void> {
  await inSandbox(await testDatabase('other site', async () => {}), (source) => {
    const other = worldOn(source, { example: false });
    other.at(world.ctx.now().toISOString());
    return work(other);
  });
}

/** Serves what a visitor gets from this world, which may itself read loopback from then on. */
export async function serve(world: World): Promise<Receiver> {
  allowLoopback(world);
  const server = await startReceiver();
  server.answer = async (response, { path, headers }) => {
    const answer = await world.visitor().raw(path);
    if (answer.status !== 200) response.writeHead(answer.status).end();
    else sendFile(response, new Uint8Array(await answer.arrayBuffer()), headers['if-none-match']);
  };
  return server;
}

/** Moves each clock a day on, then runs each world's nightly reading, in this order. */
export async function night(...worlds: World[]): Promise<void> {
  for (const world of worlds) world.at(new Date(world.ctx.now().getTime() + 86_400_000).toISOString());
  for (const { ctx, parts } of worlds) await readWhatIsDue(ctx, parts);
}
