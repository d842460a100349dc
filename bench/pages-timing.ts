import { setTimeout as sleep } from 'node:timers/promises';
import { median, quantile } from './load.ts';
import type { Page, Site } from './pages-readers.ts';

/** Milliseconds until the last byte. */
export async function time(site: Site, { path, role }: Page): Promise<number> {
  const began = performance.now();
  const answer = await site(role).raw(path);
  await answer.arrayBuffer();
  if (answer.status !== 200) throw new Error(`${path} answered ${answer.status}`);
  return performance.now() - began;
}

export const ordinary = ['/', '/champions', '/acteurs', '/acteurs/minalogic', '/conseil/deliberations'];

/** Reads the ordinary pages alone, then again and again until `work` ends. */
export async function slowdown(
  site: Site,
  work: () => Promise<unknown>,
): Promise<{ text: string; seconds: string }> {
  const tours = async (goesOn: (done: number) => boolean): Promise<number[]> => {
    const taken: number[] = [];
    do {
      let total = 0;
      for (const path of ordinary) total += await time(site, { path, role: 'territory_lead' });
      taken.push(total);
      await sleep(10);
    } while (goesOn(taken.length));
    return taken;
  };
  const alone = median(await tours((done) => done < 9));
  const began = performance.now();
  let took: number | null = null;
  const working = work().finally(() => {
    took = performance.now() - began;
  });
  const [during] = await Promise.all([tours(() => took === null), working]);
  const times = (share: number): string => (quantile(during, share) / alone).toFixed(1);
  return {
    text: `median × ${times(0.5)}, worst × ${times(1)} (${during.length} samples)`,
    seconds: ((took ?? 0) / 1000).toFixed(1),
  };
}
