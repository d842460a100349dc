import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { newKeyFile } from '#cli/backup/encryption.ts';
import { backupWords } from '#site/backups/messages.ts';
import { backupSettingsPath, healthPath } from '#site/backups/rules.ts';
import type { Visitor } from '../test/harness/visitor.ts';
import type { MeasuredJob } from './job-memory-site.ts';

/** An encrypted backup to the data folder, with its reading back. Saving the settings starts it. */
export function backupJob(directory: Pick<MeasuredJob, 'size' | 'needs'>): MeasuredJob {
  let lead: Visitor;
  return {
    ...directory,
    name: 'backup',
    async prepare({ signInAgain }) {
      lead = await signInAgain();
    },
    async run() {
      const [publicKey = ''] = (await newKeyFile()).split('\n');
      let page = await lead.send((await lead.get(backupSettingsPath)).form(backupWords.save), { publicKey });
      assert.equal(page.path, healthPath);
      while (page.has('link', backupWords.refresh)) {
        await sleep(1000);
        page = await lead.get(healthPath);
      }
      return () => void page.shows(backupWords.checked);
    },
  };
}
