import { readFile } from 'node:fs/promises';
import { sqlOn } from './other-file.ts';
import type { World } from './world.ts';

/** Keeps the first reminder as release 0.8 stored it, without its day, and upgrades it. */
export async function upgradeReminders(world: World): Promise<void> {
  const migration = await readFile('migrations/2010-reminder-for-each-deadline.sql', 'utf8');
  await sqlOn(
    world,
    `do $$ begin
      delete from intake.draft_reminder where closes_on > (select min(closes_on) from intake.draft_reminder);
      alter table intake.draft_reminder drop column closes_on,
        add constraint draft_reminded_once primary key (call, organisation_id);
      alter table intake.late_filing drop column gets_reminder;
      ${migration}
    end $$`,
  );
}
