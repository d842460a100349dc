// Steps for the tables that no story can fill on a shared instance. Runs in a checkout of the released version.
import { startBackups } from '#site/backups/runs.actions.ts';
import { sqlOn } from '../harness/other-file.ts';
import type { Story } from './stand-ins.ts';

const steps: Readonly<Record<string, Story['work']>> = {
  'a site has backed up to another disk': async (world) => {
    await startBackups(world.ctx, { sendsAlerts: false });
    // What the start of such a backup stores. A story has no other disk.
    await sqlOn(world, `update totem.backup_settings set outside_place = '/mnt/backups'`);
  },
};

export const otherSteps: readonly Story[] = Object.entries(steps).map(([name, work]) => ({ name, work }));
