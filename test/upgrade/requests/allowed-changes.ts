// Differences from a release that break no promise, each with its reason.

interface Change {
  readonly releases: readonly string[];
  /** Matches what the replay reports. */
  readonly report: RegExp;
  readonly reason: string;
}

const changes: readonly Change[] = [
  {
    releases: ['27228120'],
    report: /^\/en\/.*\/recouvrements\/.* answers 200 with other bytes$/,
    reason: 'A recovery letter is in the language in which it was sent, no longer in the reader’s.',
  },
  {
    releases: ['27228120'],
    report: /: journals application\.examined without award\.followed_up$/,
    reason: 'Release b8768ae6 gave the steps of a recovery this event, and an entry has only one.',
  },
];

export function isAllowedChange(release: string, report: string): boolean {
  return changes.some((one) => one.releases.includes(release) && one.report.test(report));
}
