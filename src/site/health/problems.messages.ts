import type { TaskState } from '#journal/public.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { formatBytes } from '#kit/base/numbers.ts';
import type { SiteMode } from '#kit/context/site-mode.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { frameWords } from '#kit/http/messages.ts';
import type { HostingProblem } from '#kit/http/workspace.ts';
import { backupFaults, backupWords } from '../backups/messages.ts';
import type { Backup, BackupFault } from '../backups/rules.ts';
import { modeWords } from '../restore/messages.ts';
import { taskLabel, healthWords as w } from './messages.ts';
import { isNodeListOld, nodeAdvisoriesUpTo, nodeFault } from './node.rules.ts';
import { lowDiskBytes, type Problem } from './rules.ts';

const said = (say: (lang: Lang) => string): Said => ({ fr: say('fr'), en: say('en') });

export function backupProblems({
  fault,
  backups,
}: {
  fault: BackupFault | null;
  backups: readonly Backup[];
}): HostingProblem[] {
  if (fault === null) return [];
  const last = backups.find(({ state }) => state === 'checked' || state === 'failed');
  const hasFailed = last?.state === 'failed';
  const text = said((lang) =>
    [backupFaults[fault][lang], hasFailed && backupWords.retried[lang], last?.error && `(${last.error})`]
      .filter(Boolean)
      .join(' '),
  );
  return [{ code: 'backup', title: hasFailed ? backupWords.failed : backupWords.attention, text }];
}

export function heldProblems(mode: SiteMode): HostingProblem[] {
  return mode === 'held' ? [{ code: 'held', title: frameWords.mailHeld, text: modeWords.held }] : [];
}

/** Failing tasks, and a disk that is nearly full. */
export function serverProblems(failing: readonly TaskState[], freeBytes: number | null): Problem[] {
  const tasks = failing.map(({ name, error }) => ({
    code: `task ${name}`,
    title: said((lang) => w.taskFailed[lang](taskLabel(name)[lang])),
    text: said((lang) => `${w.taskRetried[lang]} (${error})`),
  }));
  if (freeBytes === null || freeBytes >= lowDiskBytes) return tasks;
  const text = said((lang) => w.lowDiskText[lang](formatBytes(freeBytes, lang)));
  return [{ code: 'disk', title: w.lowDisk, text }, ...tasks];
}

export function nodeProblems(version: string, today: string): Problem[] {
  const fault = nodeFault(version, today);
  if (!fault) return [];
  const text = said((lang) => `${w[fault.kind][lang](fault.wanted)} ${sayNodeList(today, lang)}`);
  return [{ code: 'node', title: w.nodeTitle, text }];
}

export function sayNodeList(today: string, lang: Lang): string {
  const date = w.nodeAsOf[lang](formatPartialDate(nodeAdvisoriesUpTo, lang));
  return isNodeListOld(today) ? `${date} ${w.nodeListOld[lang]}` : date;
}
